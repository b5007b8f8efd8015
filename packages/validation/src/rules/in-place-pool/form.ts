// The form of an InPlacePool. Its definition refuses the same, so these rules matter for files and
// for servers without that definition.
import { type InPlacePool, inPlacePoolDefinition } from '@gardener-inplace/api';
import { entriesOf, memberAt, membersOf, textOf } from '../../model/input.js';
import { fieldPath, type FieldPath, forbidden, invalid, required, type Rule } from '../../rule.js';
import { collect, type Findings, isLabelKey, parseSeconds } from '../field-checks.js';

/** An InPlacePool that has the structure of its kind, and what is around it. */
export interface InPlacePoolState {
  readonly pool: InPlacePool;
  readonly name: string;
  /** The other pools, by name. */
  readonly others: ReadonlyMap<string, InPlacePool>;
  /** The controller's, if it is known. */
  readonly namespace: string | undefined;
}

const spec = fieldPath('spec');
const definition = 'the CustomResourceDefinition of InPlacePool';

/**
 * The bounds and patterns of a structural schema. The policy is left to `checkPolicy`, which has
 * better words for it.
 */
function outOfBounds(value: unknown, schema: unknown, path: FieldPath): Findings {
  const limit = (keyword: string): number => Number(memberAt(schema, keyword));
  if (typeof value === 'string') {
    if (value.length > limit('maxLength')) {
      return [invalid(path, undefined, { problem: 'long', limit: limit('maxLength') })];
    }
    const pattern = textOf(memberAt(schema, 'pattern'));
    return pattern === undefined || new RegExp(pattern).test(value)
      ? []
      : [invalid(path, undefined, { problem: formatAt(path.toString()) })];
  }
  const entries = Array.isArray(value) ? value : Object.keys(membersOf(value));
  const most = limit(Array.isArray(value) ? 'maxItems' : 'maxProperties');
  if (entries.length > most) return [invalid(path, undefined, { problem: 'many', limit: most })];
  if (Array.isArray(value)) {
    return collect(value, (item, index) =>
      outOfBounds(item, memberAt(schema, 'items'), path.index(index)),
    );
  }
  const entry = memberAt(schema, 'additionalProperties');
  return collect(Object.entries(membersOf(value)), ([key, inner]) => {
    if (entry !== undefined) return outOfBounds(inner, entry, path.key(key));
    return key === 'policy'
      ? []
      : outOfBounds(inner, memberAt(schema, 'properties', key), path.child(key));
  });
}

function formatAt(field: string): string {
  if (field.startsWith('spec.nodeSelector')) return field.endsWith('.key') ? 'key' : 'value';
  if (field.startsWith('spec.after') || field === 'metadata.name') return 'name';
  if (field === 'spec.kubernetesVersion') return 'version';
  if (field === 'spec.interval') return 'duration';
  return 'nul';
}

/** Every node watches every pool, and a pool's name becomes part of annotations on its nodes. */
export const poolWithinBounds: Rule<InPlacePoolState> = {
  id: 'V-POOL-01',
  sentence:
    'The name and the fields of an InPlacePool have the sizes and formats of its definition.',
  condition:
    'Required at metadata.name; Invalid for a string or list that is too long, or a string that does not match its pattern.',
  source: definition,
  decisive: true,
  messages: {
    'V-POOL-01/long': 'must have at most {limit} characters',
    'V-POOL-01/many': 'must have at most {limit} entries',
    'V-POOL-01/key': 'must be a label key such as example.com/role',
    'V-POOL-01/value':
      'must be a label value: letters and digits, with dashes, dots and underscores between them',
    'V-POOL-01/name':
      'must be the name of a pool: lower-case letters and digits, with dashes and dots between them',
    'V-POOL-01/version': 'must be a version with three numbers, such as 1.34.3',
    'V-POOL-01/duration': 'must be a duration such as 5m',
    'V-POOL-01/nul': 'must not contain a NUL character',
  },
  check({ pool, name }) {
    const fields = memberAt(
      entriesOf(inPlacePoolDefinition.spec['versions'])[0],
      'schema',
      'openAPIV3Schema',
      'properties',
    );
    const { matchLabels } = pool.spec.nodeSelector;
    return [
      ...(name || memberAt(pool.metadata, 'generateName')
        ? []
        : [required(fieldPath('metadata', 'name'), undefined, { problem: 'name' })]),
      ...outOfBounds(
        name || undefined,
        memberAt(fields, 'metadata', 'properties', 'name'),
        fieldPath('metadata', 'name'),
      ),
      ...outOfBounds(pool.spec, memberAt(fields, 'spec'), spec),
      ...collect(Object.keys(matchLabels ?? {}).slice(0, 100), (key) =>
        isLabelKey(key)
          ? []
          : [
              invalid(spec.child('nodeSelector', 'matchLabels').key(key.slice(0, 320)), undefined, {
                problem: 'key',
              }),
            ],
      ),
    ];
  },
};

/** `NotIn` without values would select every node, and values beside `Exists` would be ignored. */
export const poolSelectorValues: Rule<InPlacePoolState> = {
  id: 'V-POOL-02',
  sentence:
    'A requirement of the node selector has values if, and only if, its operator is In or NotIn.',
  condition: 'Required or Forbidden at its values.',
  source: definition,
  messages: {
    'V-POOL-02/missing': 'needs at least one value for {operator}',
    'V-POOL-02/unused': 'must be left out for {operator}',
  },
  check: ({ pool }) =>
    collect(pool.spec.nodeSelector.matchExpressions ?? [], ({ operator, values }, index) => {
      const path = spec.child('nodeSelector', 'matchExpressions').index(index).child('values');
      const needsValues = operator === 'In' || operator === 'NotIn';
      if (needsValues === Boolean(values?.length)) return [];
      return [
        needsValues
          ? required(path, undefined, { problem: 'missing', operator })
          : forbidden(path, values, { problem: 'unused', operator }),
      ];
    }),
};

/** A pool that neither applies anything nor reboots would drain its nodes for nothing. */
export const poolCommands: Rule<InPlacePoolState> = {
  id: 'V-POOL-03',
  sentence: 'Each command starts with a program, and a pool has `apply` unless its nodes reboot.',
  condition: 'Invalid for an empty command; Required at spec.apply.',
  source: definition,
  messages: {
    'V-POOL-03/empty': 'must be a program and its arguments, such as [apt-get, update]',
    'V-POOL-03/apply': 'must be set unless reboot is Always or IfRequired',
  },
  check: ({ pool: { spec: given } }) => [
    ...collect(['upToDate', 'prepare', 'apply'] as const, (key) =>
      given[key] && !given[key][0]
        ? [invalid(spec.child(key), undefined, { problem: 'empty' })]
        : [],
    ),
    ...(given.apply || (given.reboot ?? 'Never') !== 'Never'
      ? []
      : [required(spec.child('apply'), undefined, { problem: 'apply' })]),
  ],
};

/** Every node runs `upToDate` this often, and an answer that is too old no longer counts. */
export const poolInterval: Rule<InPlacePoolState> = {
  id: 'V-POOL-04',
  sentence: 'The interval is from 10 seconds to 12 hours.',
  condition: 'Invalid at spec.interval.',
  source: definition,
  messages: { 'V-POOL-04': 'must be from 10s to 12h' },
  check({ pool }) {
    const seconds = parseSeconds(pool.spec.interval ?? '5m');
    return seconds >= 10 && seconds <= 12 * 3600
      ? []
      : [invalid(spec.child('interval'), pool.spec.interval)];
  },
};
