// Checks that an object has the fields and types of its kind. The api package finds the problems,
// and this file turns them into errors with advice.
import type { schemas } from '@gardener-inplace/api';
import { kindProblem, nearestName, own } from '@gardener-inplace/api/internal';
import { check, checkShoot, type StructureProblem } from '@gardener-inplace/api/check';
import type { Contradiction, Defect } from '../model/input.js';
import {
  formatMessage,
  invalid,
  type ErrorType,
  type FieldError,
  type Params,
  type Rule,
} from '../rule.js';

/** The other rules treat a value of the wrong type as absent, so they would not report it. */
export const readable: Rule<{ readonly defects: readonly Defect[] }> = {
  id: 'SHAPE-01',
  sentence: 'Every field that a rule looks at has the type its schema promises.',
  condition: 'Invalid for a field of the wrong type.',
  source: 'this project; an API server refuses such an object while decoding it',
  messages: { 'SHAPE-01': 'must be {expected}' },
  check: ({ defects }) =>
    defects.map(({ path, value, expected }) => invalid(path, value, { expected })),
};

/**
 * GEP-0031 and Gardener's releases name some fields differently. If both names are set and
 * disagree, the intent is unclear.
 */
export const oneVocabulary: Rule<{ readonly contradictions: readonly Contradiction[] }> = {
  id: 'VOCABULARY-01',
  sentence: 'The two spellings of a field do not contradict each other.',
  condition: 'Invalid when GEP-0031 spelling and shipped spelling are both used and disagree.',
  source: 'this project; GEP-0031 against the shipped API',
  messages: { 'VOCABULARY-01': '{conflict}: {help}' },
  check: ({ contradictions }) =>
    contradictions.map(({ path, detail, help }) =>
      invalid(path, undefined, { conflict: detail, help }),
    ),
};

/** Kinds whose structure can be checked. */
export type StructureKind = Exclude<keyof typeof schemas, 'InPlacePool'>;

/** Whether a field that this package does not know is an error. */
export interface StructureOptions {
  /**
   * `error` (default) is for files that users write: it refuses unknown fields, as `kubectl apply`
   * does. `ignore` is for objects from a server that may be newer: it accepts unknown fields, and
   * in Shoots and profiles also new enum values and fields that became optional.
   */
  readonly unknownFields?: 'error' | 'ignore';
}

/** Rules treat a misspelled or mistyped field as absent, so the structure is checked first. */
export const knownStructure: Omit<Rule<never>, 'check'> = {
  id: 'STRUCTURE-01',
  sentence: 'An object has the fields and types of its kind.',
  condition:
    'Required, Invalid or NotSupported for what the JSON Schema of the kind rejects, and optionally for unknown fields.',
  source: 'JSON Schemas of @gardener-inplace/api',
  messages: {
    'STRUCTURE-01/missing': 'must be set',
    'STRUCTURE-01/unknown': 'there is no field {name} here',
    'STRUCTURE-01/type': 'must be {expected}',
    'STRUCTURE-01/enum': 'must be one of {supported}',
    'STRUCTURE-01/range': 'must be {comparison} {limit}',
    'STRUCTURE-01/size':
      'has more than {limit} values: look for YAML aliases that repeat each other',
  },
};

/**
 * Checks that an object has the fields and types of its kind, as of Gardener v1.155. Call it before
 * the rules, which treat a field of the wrong type as absent. Times may be Dates. Returns at most
 * 1000 errors; an error about the whole object has the kind as its `field`. For a Shoot,
 * `judgeShoot` does this for you.
 *
 * @example
 * checkStructure('Shoot', { spec: { kubernetes: { version: 1.3 }, provider: {} } })[0];
 * // { type: 'Invalid', field: 'spec.kubernetes.version', detail: 'must be a string: put it in
 * //   quotes', … }
 */
export function checkStructure(
  kind: StructureKind | 'InPlacePool',
  object: unknown,
  options: StructureOptions = {},
): readonly FieldError[] {
  return toStructureErrors(kind, object, check(kind, object, options?.unknownFields ?? 'error'));
}

/** {@link checkStructure} for a Shoot, which keeps the code of the other kinds out of a bundle. */
export function checkShootStructure(
  object: unknown,
  options: StructureOptions = {},
): readonly FieldError[] {
  return toStructureErrors('Shoot', object, checkShoot(object, options?.unknownFields ?? 'error'));
}

/**
 * Turns problems into errors. A schema takes a promise for an empty object, so such an argument
 * gets one error that names the mistake. That is not needed if the schema has already rejected the
 * whole object or its `kind`.
 */
export function toStructureErrors(
  kind: string,
  object: unknown,
  problems: readonly StructureProblem[],
): readonly FieldError[] {
  const isKindRejected = problems.some(({ path }) => path.length === 0 || path[0] === 'kind');
  const problem = isKindRejected ? undefined : kindProblem(object, kind);
  return problem === undefined
    ? problems.map((each) => toStructureError(kind, each))
    : [kindError(kind, problem)];
}

/** Builds the error for an argument that is not of its kind. `expected` follows "must be". */
export const kindError = (field: string, expected: string): FieldError => ({
  rule: 'STRUCTURE-01',
  type: 'Invalid',
  field,
  detail: `must be ${expected}`,
  params: { problem: 'type', expected },
});

function toStructureError(kind: string, structureProblem: StructureProblem): FieldError {
  const { problem, path, value } = structureProblem;
  const { id, sentence, messages } = knownStructure;
  const { type, details, hint } = explain(structureProblem);
  const params = { problem, ...details };
  const message = formatMessage(id, params, sentence, messages);
  return {
    rule: id,
    type,
    // A problem of the whole object has an empty path.
    field: formatFieldPath(path) || kind,
    ...(value === undefined ? {} : { value }),
    detail: hint === undefined ? message : `${message}: ${hint}`,
    params,
  };
}

interface Explanation {
  readonly type: ErrorType;
  /** The parameters of the problem's message. */
  readonly details?: Params;
  /** Advice that follows the message. */
  readonly hint?: string | undefined;
}

function explain(structureProblem: StructureProblem): Explanation {
  const { problem, path, value, expected = [], limit = 0 } = structureProblem;
  switch (problem) {
    case 'missing':
      return { type: 'Required' };
    case 'unknown': {
      const name = path.at(-1) as string;
      const suggestion = nearestName(name, expected);
      return suggestion === undefined
        ? { type: 'Invalid', details: { name }, hint: 'check its spelling and indentation' }
        : { type: 'Invalid', details: { name, suggestion }, hint: `did you mean ${suggestion}?` };
    }
    case 'type':
      return {
        type: 'Invalid',
        details: { expected: expected.map((type) => typeNames[type]).join(' or ') },
        hint: own(formatHints, formatFieldPath(path)) ?? findYamlHint(value, expected.join()),
      };
    case 'enum':
      return { type: 'NotSupported', details: { supported: expected } };
    case 'range': {
      const comparison = Number(value) > limit ? 'at most' : 'at least';
      return { type: 'Invalid', details: { comparison, limit } };
    }
    case 'size':
      return { type: 'Invalid', details: { limit } };
  }
}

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

/**
 * Advice for three fields of an InPlacePool. It replaces "put it in quotes", which would only lead
 * to the next error there.
 */
const formatHints: Readonly<Record<string, string>> = {
  'spec.reboot': 'write Always, IfRequired or Never',
  'spec.kubernetesVersion': 'write all three numbers, as in 1.34.3',
  'spec.interval': 'add a unit, as in 5m',
};

/** Matches a string that YAML would read as the given type if it had no quotes. */
const literalPatterns: Readonly<Record<string, RegExp>> = {
  boolean: /^(true|false)$/i,
  integer: /^-?\d+$/,
  number: /^-?\d+(\.\d+)?$/,
};

/** Returns advice if a common YAML mistake explains why a value does not have the expected type. */
function findYamlHint(value: unknown, expectedType: string): string | undefined {
  const isNumberOrBoolean = typeof value === 'number' || typeof value === 'boolean';
  if (expectedType === 'string' && isNumberOrBoolean) return 'put it in quotes';
  if (expectedType === 'array' && value !== null) return 'start each item with "- "';
  const isQuotedLiteral = typeof value === 'string' && literalPatterns[expectedType]?.test(value);
  return isQuotedLiteral ? 'remove the quotes' : undefined;
}

const fieldName = /^[A-Za-z]\w*$/;

/** Prints a path as Kubernetes does, such as `spec.workers[0].labels[app]`. */
const formatFieldPath = (path: StructureProblem['path']): string =>
  path
    .map((step, depth) => {
      if (typeof step === 'object') return `[${step.key}]`;
      if (typeof step === 'number' || !fieldName.test(step)) return `[${step}]`;
      return depth === 0 ? step : `.${step}`;
    })
    .join('');
