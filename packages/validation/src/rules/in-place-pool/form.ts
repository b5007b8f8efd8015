// Rules for the sizes and formats in an InPlacePool. Its CustomResourceDefinition enforces the same
// limits, so these rules matter for files, and for servers without that definition.
import type { InPlacePool } from '@gardener-inplace/api';
import { inPlacePoolDefinition } from '@gardener-inplace/api/internal';
import { entriesOf, memberAt, membersOf, textOf } from '../../model/input.js';
import {
  fieldPath,
  type FieldPath,
  type Finding,
  forbidden,
  invalid,
  required,
  type Rule,
} from '../../rule.js';
import { collect, type Findings, parseSeconds } from '../field-checks.js';
import { isLabelKey } from '../string-formats.js';

/** An InPlacePool that has the structure of its kind, and what is around it. */
export interface InPlacePoolState {
  readonly pool: InPlacePool;
  readonly name: string;
  /** The other pools, by name. */
  readonly others: ReadonlyMap<string, InPlacePool>;
  /** The controller's namespace, if it is known. */
  readonly namespace: string | undefined;
}

const specPath = fieldPath('spec');
const source = 'the CustomResourceDefinition of InPlacePool';

/** The fields of a pool's spec that hold a command. */
export const commandFields = ['upToDate', 'prepare', 'apply'] as const;

/** Every node watches every pool, and a pool's name becomes part of annotations on its nodes. */
export const poolWithinBounds: Rule<InPlacePoolState> = {
  id: 'V-POOL-01',
  sentence:
    'The name and the fields of an InPlacePool have the sizes and formats of its definition.',
  condition:
    'Required at metadata.name; Invalid for a string or list that is too long, or a string that does not match its pattern.',
  source,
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
    const [version] = entriesOf(inPlacePoolDefinition.spec['versions']);
    const schemas = memberAt(version, 'schema', 'openAPIV3Schema', 'properties');
    return [
      ...checkName(pool, name, memberAt(schemas, 'metadata', 'properties', 'name')),
      ...checkBounds(pool.spec, memberAt(schemas, 'spec'), specPath),
      ...checkLabelKeys(pool),
    ];
  },
};

function checkName(pool: InPlacePool, name: string, schema: unknown): Findings {
  const path = fieldPath('metadata', 'name');
  if (name) return checkBounds(name, schema, path);
  if (memberAt(pool.metadata, 'generateName')) return [];
  return [required(path, undefined, { problem: 'name' })];
}

/** Checks a value and everything in it against the size limits and patterns of its schema. */
function checkBounds(value: unknown, schema: unknown, path: FieldPath): Findings {
  if (typeof value === 'string') return checkString(value, schema, path);
  if (Array.isArray(value)) return checkList(value, schema, path);
  return checkObject(value, schema, path);
}

/** Reads a limit such as `maxLength`. An absent limit is NaN, which no size exceeds. */
const limitOf = (schema: unknown, keyword: string): number => Number(memberAt(schema, keyword));

function checkString(value: string, schema: unknown, path: FieldPath): Findings {
  const limit = limitOf(schema, 'maxLength');
  if (value.length > limit) return [invalid(path, undefined, { problem: 'long', limit })];

  const pattern = textOf(memberAt(schema, 'pattern'));
  if (pattern === undefined || new RegExp(pattern).test(value)) return [];
  return [invalid(path, undefined, { problem: choosePatternProblem(path.toString()) })];
}

function checkList(items: readonly unknown[], schema: unknown, path: FieldPath): Findings {
  const limit = limitOf(schema, 'maxItems');
  if (items.length > limit) return [invalid(path, undefined, { problem: 'many', limit })];

  return collect(items, (item, index) =>
    checkBounds(item, memberAt(schema, 'items'), path.index(index)),
  );
}

/** Checks a map or an object with named fields. Numbers and booleans have no members, and pass. */
function checkObject(value: unknown, schema: unknown, path: FieldPath): Findings {
  const members = membersOf(value);
  const keys = Object.keys(members);
  const limit = limitOf(schema, 'maxProperties');
  if (keys.length > limit) return [invalid(path, undefined, { problem: 'many', limit })];

  const mapValueSchema = memberAt(schema, 'additionalProperties');
  return collect(keys, (key) => {
    if (mapValueSchema !== undefined) {
      return checkBounds(members[key], mapValueSchema, path.key(key));
    }
    // The policy is left to `checkPolicy`, which has better messages for it.
    if (key === 'policy') return [];
    return checkBounds(members[key], memberAt(schema, 'properties', key), path.child(key));
  });
}

/** Chooses the message of V-POOL-01 that describes the pattern of a field. */
function choosePatternProblem(field: string): string {
  if (field.startsWith('spec.nodeSelector')) return field.endsWith('.key') ? 'key' : 'value';
  if (field.startsWith('spec.after') || field === 'metadata.name') return 'name';
  if (field === 'spec.kubernetesVersion') return 'version';
  if (field === 'spec.interval') return 'duration';
  // The patterns of all other fields only forbid the NUL character.
  return 'nul';
}

// These two limits keep the errors about a huge selector few and short. A valid selector stays
// below both: it has at most 50 labels, and a key has at most 317 characters.
const maxCheckedLabels = 100;
const maxQuotedKeyLength = 320;

/** Checks the keys of `matchLabels`, for which the schema has no pattern. */
function checkLabelKeys(pool: InPlacePool): Findings {
  const path = specPath.child('nodeSelector', 'matchLabels');
  return Object.keys(pool.spec.nodeSelector.matchLabels ?? {})
    .slice(0, maxCheckedLabels)
    .filter((key) => !isLabelKey(key))
    .map((key) =>
      invalid(path.key(key.slice(0, maxQuotedKeyLength)), undefined, { problem: 'key' }),
    );
}

/** `NotIn` without values would select every node, and values beside `Exists` would be ignored. */
export const poolSelectorValues: Rule<InPlacePoolState> = {
  id: 'V-POOL-02',
  sentence:
    'A requirement of the node selector has values if, and only if, its operator is In or NotIn.',
  condition: 'Required or Forbidden at its values.',
  source,
  messages: {
    'V-POOL-02/missing': 'needs at least one value for {operator}',
    'V-POOL-02/unused': 'must be left out for {operator}',
  },
  check: ({ pool }) =>
    collect(pool.spec.nodeSelector.matchExpressions ?? [], ({ operator, values }, index) => {
      const path = specPath.child('nodeSelector', 'matchExpressions').index(index).child('values');
      const needsValues = operator === 'In' || operator === 'NotIn';
      const hasValues = Boolean(values?.length);
      if (needsValues && !hasValues) {
        return [required(path, undefined, { problem: 'missing', operator })];
      }
      if (!needsValues && hasValues) {
        return [forbidden(path, values, { problem: 'unused', operator })];
      }
      return [];
    }),
};

/** A pool that neither applies anything nor reboots would drain its nodes for nothing. */
export const poolCommands: Rule<InPlacePoolState> = {
  id: 'V-POOL-03',
  sentence: 'Each command starts with a program, and a pool has `apply` unless its nodes reboot.',
  condition: 'Invalid for an empty command; Required at spec.apply.',
  source,
  messages: {
    'V-POOL-03/empty': 'must be a program and its arguments, such as [apt-get, update]',
    'V-POOL-03/apply': 'must be set unless reboot is Always or IfRequired',
  },
  check({ pool: { spec } }) {
    const findings: Finding[] = [];
    for (const field of commandFields) {
      const command = spec[field];
      if (command && !command[0]) {
        findings.push(invalid(specPath.child(field), undefined, { problem: 'empty' }));
      }
    }

    const mayReboot = (spec.reboot ?? 'Never') !== 'Never';
    if (!spec.apply && !mayReboot) {
      findings.push(required(specPath.child('apply'), undefined, { problem: 'apply' }));
    }
    return findings;
  },
};

/** Every node runs `upToDate` this often, and an answer that is too old no longer counts. */
export const poolInterval: Rule<InPlacePoolState> = {
  id: 'V-POOL-04',
  sentence: 'The interval is from 10 seconds to 12 hours.',
  condition: 'Invalid at spec.interval.',
  source,
  messages: { 'V-POOL-04': 'must be from 10s to 12h' },
  check({ pool }) {
    const seconds = parseSeconds(pool.spec.interval ?? '5m');
    return seconds >= 10 && seconds <= 12 * 3600
      ? []
      : [invalid(specPath.child('interval'), pool.spec.interval)];
  },
};
