import { parseYamlDocuments } from '../../yaml/parse.js';
import { kubeconfigYaml } from '../../yaml/values.js';

/**
 * A kubeconfig or a login plugin's answer, YAML or JSON. kubectl stops reading after the first
 * document, so what follows may be anything.
 *
 * @throws YamlError
 */
export const firstDocument = (text: string): unknown => {
  // The first line that is not a comment, a directive or the document's marker.
  const start = Math.max(text.search(/^(?!---)[ \t]*[^#%\s]/m), 0);
  const length = text.slice(start).search(/[\r\n](?:---|\.\.\.)(?:\s|$)/);
  const first = leadingJson(text) ?? (length === -1 ? text : text.slice(0, start + length + 1));
  return parseYamlDocuments(first, kubeconfigYaml)[0]?.value;
};

/** The JSON object that a string starts with. It ends its document without a marker. */
const leadingJson = (text: string): string | undefined => {
  if (!/^\s*\{/.test(text)) return undefined;
  let depth = 0;
  for (let at = 0, isQuoted = false; at < text.length; at += 1) {
    const character = text[at];
    if (character === '\\') {
      at += 1;
      continue;
    }
    if (character === '"') isQuoted = !isQuoted;
    if (isQuoted) continue;
    // In YAML's own quotes and in comments, a brace closes nothing.
    if (character === "'" || character === '#') return undefined;
    if (character === '{') depth += 1;
    if (character === '}') {
      depth -= 1;
      if (depth === 0) return text.slice(0, at + 1);
    }
  }
  return undefined;
};
