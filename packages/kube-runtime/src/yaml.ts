/** YAML as kubectl reads and writes it, for the packages of this project. It loads no client. */
export { lineFinder, parseYaml, parseYamlDocuments, type YamlDocument } from './yaml/parse.js';
export { YamlError } from './yaml/syntax.js';
export { type Anchors, createAnchors, kubeconfigYaml, type YamlOptions } from './yaml/values.js';
export { stringifyYaml } from './yaml/stringify.js';
export { decodeText, streamAsUtf8, TextError } from './text/decode-text.js';
