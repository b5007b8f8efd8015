/** YAML as kubectl reads and writes it. This entry loads no client. */

export { parseYaml, parseYamlDocuments, type YamlDocument } from './yaml/parse.js';
export { YamlError } from './yaml/syntax.js';
export type { Anchors, YamlOptions } from './yaml/values.js';
export { stringifyYaml } from './yaml/stringify.js';
