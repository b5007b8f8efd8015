import { parseYamlDocuments } from '../../yaml/parse.js';
import { kubeconfigYaml } from '../../yaml/values.js';

/** A line that is not blank, a comment, a directive or the marker `---`. */
const contentLine = /^(?!---)[ \t]*[^#%\s]/m;
const documentEnd = /[\r\n](?:---|\.\.\.)(?:\s|$)/;

/**
 * A kubeconfig or a login plugin's answer, YAML or JSON. kubectl stops reading after the first
 * document, so what follows its end marker may be anything.
 *
 * @throws YamlError
 */
export const firstDocument = (text: string): unknown => {
  const start = Math.max(text.search(contentLine), 0);
  const length = text.slice(start).search(documentEnd);
  const first = length === -1 ? text : text.slice(0, start + length + 1);
  return parseYamlDocuments(first, kubeconfigYaml)[0]?.value;
};
