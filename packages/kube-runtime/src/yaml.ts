/** YAML as kubectl reads and writes it, for the packages of this project. It loads no client. */
export { parseYaml, parseYamlDocuments, type YamlDocument } from './yaml/parse.js';
export { YamlError } from './yaml/syntax.js';
export { kubeconfigYaml, type YamlOptions } from './yaml/values.js';
export { stringifyYaml } from './yaml/stringify.js';
