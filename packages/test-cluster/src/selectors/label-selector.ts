import { own } from '@gardener-inplace/api/internal';
import { arrayAt, isJsonObject, objectAt, stringAt, type JsonObject } from '../json/json-object.js';
import type { KubeObject } from '../kube-object.js';
import { int64, parseLabelTerms, type LabelTerm } from './parse-label-selector.js';

export type Labels = Readonly<Record<string, string>>;
type Requirement = (labels: Labels) => boolean;
export type Predicate = (object: KubeObject) => boolean;

/** Reads a selector of a query string, such as `app=web,tier in (a,b),!legacy`. */
export function parseLabelSelector(text: string): Predicate {
  const requirements = parseLabelTerms(text).map(compileRequirement);
  return ({ metadata }) => requirements.every((matches) => matches(metadata.labels ?? {}));
}

function compileRequirement({ key, operator, values }: LabelTerm): Requirement {
  switch (operator) {
    case 'in':
      return isIn(key, values);
    case 'notin':
      return isNotIn(key, values);
    case '>':
      return (labels) => parseWholeNumber(own(labels, key)) > Number(values[0]);
    case '<':
      return (labels) => parseWholeNumber(own(labels, key)) < Number(values[0]);
    case 'exists':
      return (labels) => own(labels, key) !== undefined;
    case 'absent':
      return (labels) => own(labels, key) === undefined;
  }
}

/** NaN if the label is not a whole number, so that no comparison with it holds. */
const parseWholeNumber = (label: string | undefined): number =>
  label !== undefined && int64.test(label) ? Number(label) : Number.NaN;

const isOneOf = (value: string | undefined, values: readonly string[]): boolean =>
  value !== undefined && values.includes(value);

const isIn =
  (key: string, values: readonly string[]): Requirement =>
  (labels) =>
    isOneOf(own(labels, key), values);
const isNotIn =
  (key: string, values: readonly string[]): Requirement =>
  (labels) =>
    !isOneOf(own(labels, key), values);

/** Reads a `LabelSelector` field: absent selects nothing, an empty one everything. */
export function compileLabelSelector(selector: unknown): (labels: Labels) => boolean {
  if (!isJsonObject(selector)) return () => false;
  const requirements = [
    ...Object.entries(objectAt(selector, 'matchLabels')).map(([key, value]) =>
      isIn(key, [String(value)]),
    ),
    ...arrayAt(selector, 'matchExpressions').filter(isJsonObject).map(expression),
  ];
  return (labels) => requirements.every((matches) => matches(labels));
}

function expression(requirement: JsonObject): Requirement {
  const key = stringAt(requirement, 'key') ?? '';
  const values = arrayAt(requirement, 'values').map(String);
  switch (requirement['operator']) {
    case 'In':
      return isIn(key, values);
    case 'NotIn':
      return isNotIn(key, values);
    case 'Exists':
      return (labels) => own(labels, key) !== undefined;
    case 'DoesNotExist':
      return (labels) => own(labels, key) === undefined;
    default:
      return () => false;
  }
}
