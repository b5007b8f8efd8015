import { isRecord } from '@gardener-inplace/api';
import { isNode, Scalar, type ScalarTag, type SchemaOptions, type Tags } from 'yaml';

/** Words that YAML 1.1 has for true and false, as far as kubectl's parser knows them: `yeS` is a string. */
const booleans = new Map<string, boolean>([
  ...['y', 'Y', 'yes', 'Yes', 'YES', 'true', 'True', 'TRUE', 'on', 'On', 'ON'].map((word) => [word, true] as const),
  ...['n', 'N', 'no', 'No', 'NO', 'false', 'False', 'FALSE', 'off', 'Off', 'OFF'].map((word) => [word, false] as const),
]);
const nulls = new Set(['', '~', 'null', 'Null', 'NULL']);
const notFinite = /^[-+]?\.(inf|Inf|INF)$|^\.(nan|NaN|NAN)$/;

const radices = [
  [/^[-+]?0[xX][\da-fA-F]+$/, 16, 2],
  [/^[-+]?0[bB][01]+$/, 2, 2],
  [/^[-+]?0[oO][0-7]+$/, 8, 2],
  // A file mode such as 0644.
  [/^[-+]?0[0-7]+$/, 8, 1],
] as const;
const decimal = /^[-+]?(\.\d+|\d+(\.\d*)?)([eE][-+]?\d+)?$/;

/** Numbers may be grouped as in 1_000. Those that begin with a zero are octal, or decimal where a digit forbids that. */
function parseNumber(text: string): number | undefined {
  if (!/^[-+]?\.?\d/.test(text)) return undefined;
  const plain = text.replaceAll('_', '');
  const sign = plain.startsWith('-') ? -1 : 1;
  const based = radices.find(([form]) => form.test(plain));
  if (based !== undefined) return sign * Number.parseInt(plain.replace(/^[-+]/, '').slice(based[2]), based[1]);
  const value = decimal.test(plain) ? Number(plain) : Number.NaN;
  // -0 is an integer there, and integers have no negative zero.
  return Number.isFinite(value) ? value + 0 : undefined;
}

/** What a scalar without quotes means. Times stay strings: Kubernetes objects have no other. */
function plainValue(text: string, onError: (message: string) => void): unknown {
  if (nulls.has(text)) return null;
  if (notFinite.test(text)) onError(`${text} is not a value that a Kubernetes object can have`);
  return booleans.get(text) ?? parseNumber(text) ?? text;
}

const yamlTag = (name: string): string => `tag:yaml.org,2002:${name}`;

/** A tag that somebody wrote, such as `!!int "5"`. */
const explicit = (name: string, fits: (value: unknown) => boolean): ScalarTag => ({
  tag: yamlTag(name),
  resolve: (text, onError) => {
    const value = plainValue(text, onError);
    if (!fits(value)) onError(`the value is not of type ${name}`);
    return value;
  },
});

type MergeInto = NonNullable<Scalar['addToJSMap']>;

/** As in kubectl, what is merged overrides what the map said before, and gives way to what it says after. */
const mergeInto: MergeInto = (context, map, value) => {
  const given: unknown = isNode(value) ? value.toJSON(undefined, context) : value;
  // Of several sources the first one wins.
  for (const source of Array.isArray(given) ? given.toReversed() : [given]) {
    if (!isRecord(source)) throw new TypeError('only a map, or a list of maps, can follow <<');
    for (const [key, member] of Object.entries(source))
      Object.defineProperty(map, key, { value: member, writable: true, enumerable: true, configurable: true });
  }
};

const merge: ScalarTag = {
  tag: yamlTag('merge'),
  default: 'key',
  test: /^<<$/,
  resolve: () => Object.assign(new Scalar(Symbol('<<')), { addToJSMap: mergeInto }),
};

const plain: ScalarTag = { tag: yamlTag('plain'), default: true, test: /^/, resolve: plainValue };

/**
 * How kubectl reads YAML: `sigs.k8s.io/yaml`, which is YAML 1.1 with merge keys, and a reading of scalars of its own. The library's own
 * schema for YAML 1.1 also has times, sets and numbers to the base of 60, which kubectl sends as strings.
 */
export const kubectlYaml = {
  schema: 'failsafe',
  resolveKnownTags: false,
  customTags: (tags): Tags => [
    merge,
    ...tags,
    explicit('int', Number.isInteger),
    explicit('float', (value) => typeof value === 'number'),
    explicit('bool', (value) => typeof value === 'boolean'),
    explicit('null', (value) => value === null),
    plain,
  ],
} as const satisfies SchemaOptions;
