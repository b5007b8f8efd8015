import { stringifyYaml } from '@gardener-inplace/kube-runtime/yaml';
import { escapedInQuotes } from './sanitize.js';

/** JSON that a terminal can show; parsed it is the same value. */
export const jsonOf = (data: unknown): string => `${escapedInQuotes(JSON.stringify(data, undefined, 2))}\n`;

/** YAML likewise, which kubectl reads back as the same value. */
export const yamlOf = (data: unknown): string => escapedInQuotes(stringifyYaml(data));

/** A manifest to apply. */
export const documentOf = (object: object): string => `---\n${yamlOf(object)}`;
