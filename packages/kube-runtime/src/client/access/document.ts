import { parseYamlDocuments } from '../../yaml/parse.js';
import { kubeconfigYaml } from '../../yaml/values.js';

/** Windows PowerShell writes redirected output as UTF-16 with a byte order mark. */
export const decodeText = (bytes: Uint8Array): string =>
  new TextDecoder(bytes[0] === 0xff ? 'utf-16le' : bytes[0] === 0xfe ? 'utf-16be' : 'utf-8').decode(bytes);

/**
 * A kubeconfig or a login plugin's answer, YAML or JSON. kubectl stops reading after the first document, so what follows may be anything.
 *
 * @throws YamlError
 */
export const firstDocument = (text: string): unknown => {
  // The first line that is not a comment, a directive or the document's marker.
  const start = Math.max(text.search(/^(?!---)[ \t]*[^#%\s]/m), 0);
  const length = text.slice(start).search(/[\r\n](?:---|\.\.\.)(?:\s|$)/);
  return parseYamlDocuments(length === -1 ? text : text.slice(0, start + length + 1), kubeconfigYaml)[0]?.value;
};
