import type { schemas } from '@gardener-inplace/api';
import { check, checkShoot, type StructureProblem } from '@gardener-inplace/api/check';
import type { ErrorType, FieldError, Params } from '../field-error.js';
import { describe } from '../messages.js';
import { nearestName } from './nearest-name.js';

/** Kinds whose structure can be checked. */
export type StructureKind = keyof typeof schemas;

export interface StructureOptions {
  /**
   * `error` (default) is for files that people write: it refuses unknown fields, as `kubectl apply` does. `ignore` is for objects
   * from a server that may be newer: it accepts unknown fields, and in Shoots and profiles also new enum values and fields that
   * became optional.
   */
  readonly unknownFields?: 'error' | 'ignore';
}

const rule = 'STRUCTURE-01';

export const structureMessages = {
  'STRUCTURE-01/missing': 'must be set',
  'STRUCTURE-01/unknown': 'there is no field {name} here',
  'STRUCTURE-01/type': 'must be {expected}',
  'STRUCTURE-01/enum': 'must be one of {supported}',
  'STRUCTURE-01/range': 'must be {comparison} {limit}',
  'STRUCTURE-01/size': 'has more than {limit} values: look for YAML aliases that repeat each other',
};

const typeNames: Readonly<Record<string, string>> = {
  object: 'an object',
  array: 'a list',
  string: 'a string',
  boolean: 'true or false',
  integer: 'an integer',
  number: 'a number',
  time: 'a time such as 2026-01-02T03:04:05Z',
  duration: 'a duration such as 1h20m',
  quantity: 'a quantity such as 500m or 2Gi',
};

/** The way out of the usual YAML slips. */
function typeHint(value: unknown, type: string): string | undefined {
  if (type === 'string' && (typeof value === 'number' || typeof value === 'boolean')) return 'put it in quotes';
  if (type === 'array' && value !== null) return 'start each item with "- "';
  const literal = { boolean: /^(true|false)$/i, integer: /^-?\d+$/, number: /^-?\d+(\.\d+)?$/ }[type];
  return typeof value === 'string' && literal?.test(value) ? 'remove the quotes' : undefined;
}

const fieldName = /^[A-Za-z]\w*$/;

const fieldOf = ({ path }: StructureProblem): string =>
  path
    .map((step, depth) => {
      if (typeof step === 'object') return `[${step.key}]`;
      if (typeof step === 'number' || !fieldName.test(step)) return `[${step}]`;
      return depth === 0 ? step : `.${step}`;
    })
    .join('');

function explain({ problem, path, value, expected = [], limit = 0 }: StructureProblem): [ErrorType, Params, (string | undefined)?] {
  switch (problem) {
    case 'missing':
      return ['Required', {}];
    case 'unknown': {
      const name = path.at(-1) as string;
      const suggestion = nearestName(name, expected);
      return suggestion === undefined
        ? ['Invalid', { name }, 'check its spelling and indentation']
        : ['Invalid', { name, suggestion }, `did you mean ${suggestion}?`];
    }
    case 'type':
      return ['Invalid', { expected: expected.map((type) => typeNames[type]).join(' or ') }, typeHint(value, expected.join())];
    case 'enum':
      return ['NotSupported', { supported: expected }];
    case 'range':
      return ['Invalid', { comparison: Number(value) > limit ? 'at most' : 'at least', limit }];
    case 'size':
      return ['Invalid', { limit }];
  }
}

function toError(kind: string, found: StructureProblem): FieldError {
  const [type, details, hint] = explain(found);
  const params = { problem: found.problem, ...details };
  const message = describe(rule, params, 'does not have the structure of its kind', structureMessages);
  return {
    rule,
    type,
    field: fieldOf(found) || kind,
    ...(found.value === undefined ? {} : { value: found.value }),
    detail: hint === undefined ? message : `${message}: ${hint}`,
    params,
  };
}

/**
 * Does an object have the fields and types of its kind? Ask this first: rules read a field of the wrong type as absent. It knows
 * every field of Gardener's kinds up to v1.155, and takes a Date for a time. Returns at most 1000 errors; an error about the object as
 * a whole has the kind as its `field`.
 *
 * ```ts
 * checkStructure('Shoot', { spec: { kubernetes: { version: 1.3 }, provider: {} } })[0];
 * // { type: 'Invalid', field: 'spec.kubernetes.version', detail: 'must be a string: put it in quotes', … }
 * ```
 */
export function checkStructure(kind: StructureKind, object: unknown, options: StructureOptions = {}): readonly FieldError[] {
  return check(kind, object, options?.unknownFields ?? 'error').map((problem) => toError(kind, problem));
}

/** {@link checkStructure} for a Shoot, which keeps the code of the other kinds out of a bundle. */
export function checkShootStructure(object: unknown, options: StructureOptions = {}): readonly FieldError[] {
  return checkShoot(object, options?.unknownFields ?? 'error').map((problem) => toError('Shoot', problem));
}
