import {
  DEFAULT_SCALAR_STYLE_RULES,
  dump,
  SCALAR_STYLE,
  type ScalarStyleRule,
} from 'js-yaml/browser';
import { plainValue } from './scalars.js';

/**
 * Parsers disagree about a block with invisible characters, spaces at the end of a line, or blanks
 * around it.
 */
const invisible = /[^\P{C}\n]|[\u2028\u2029]|^\s| \n|\s\n$| $/u;

/**
 * The library quotes what YAML 1.1 or 1.2 takes for another type. kubectl has further numbers, such
 * as `1_2e3` and `0X1F`.
 */
const quoteForKubectl: ScalarStyleRule = (layout) => {
  const { tag, value } = layout.node;
  if (tag.endsWith(':str') && (plainValue(value) !== value || invisible.test(value))) {
    layout.style = SCALAR_STYLE.DOUBLE_QUOTED;
  }
};

/**
 * Writes one document that kubectl, and parsers of YAML 1.1 and 1.2, read back as the value that
 * `JSON.stringify` would write. Lines are not folded, and there are no aliases.
 *
 * @example stringifyYaml({ on: 'no' }); // '"on": "no"\n'
 */
export const stringifyYaml = (value: unknown): string =>
  dump(JSON.parse(JSON.stringify(value ?? null)), {
    lineWidth: -1,
    quoteStyle: 'double',
    scalarStyleRules: [quoteForKubectl, ...Object.values(DEFAULT_SCALAR_STYLE_RULES)],
  });
