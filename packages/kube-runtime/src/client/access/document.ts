import { parseYamlDocuments } from '../../yaml/parse.js';
import { kubeconfigYaml } from '../../yaml/values.js';

/**
 * A kubeconfig or a login plugin's answer, YAML or JSON. kubectl stops reading after the first
 * document, so what follows its end marker may be anything.
 *
 * @throws YamlError
 */
export const firstDocument = (text: string): unknown => {
  // The first line that is not a comment, a directive or the document's marker.
  const start = Math.max(text.search(/^(?!---)[ \t]*[^#%\s]/m), 0);
  const length = text.slice(start).search(/[\r\n](?:---|\.\.\.)(?:\s|$)/);
  const first = length === -1 ? text : text.slice(0, start + length + 1);
  return parseYamlDocuments(first, kubeconfigYaml)[0]?.value;
};
