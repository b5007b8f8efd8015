// Matches one label selector against the labels of many pods. Any tenant can write a selector of a
// megabyte, so the time for each pod must not depend on the size of the selector.
import type { LabelSelector } from '@gardener-inplace/api';
import { countWhere } from '../objects/helpers.js';

type Labels = Readonly<Record<string, string>>;
type Requirement = NonNullable<LabelSelector['matchExpressions']>[number];

/** All the requirements that a selector has for one label key, merged. */
interface LabelConstraint {
  /** Whether the label must be present. */
  isRequired: boolean;
  /** The only values that the label may have. Undefined if the selector sets no such limit. */
  allowedValues: ReadonlySet<string> | undefined;
  readonly forbiddenValues: Set<string>;
}

/**
 * Returns a function that gives the same result as `matches` from `api/helpers`. The function loops
 * over the pod's labels instead of the selector's requirements.
 */
export function createLabelMatcher(selector: LabelSelector): (labels: Labels) => boolean {
  const constraints = mergeRequirements(selector);
  const requiredCount = countWhere([...constraints.values()], ({ isRequired }) => isRequired);

  return (labels) => {
    let requiredPresent = 0;
    for (const key of Object.keys(labels)) {
      const constraint = constraints.get(key);
      if (constraint === undefined) continue;
      if (!allowsValue(constraint, labels[key]!)) return false;
      if (constraint.isRequired) requiredPresent += 1;
    }
    return requiredPresent === requiredCount;
  };
}

function allowsValue({ allowedValues, forbiddenValues }: LabelConstraint, value: string): boolean {
  if (forbiddenValues.has(value)) return false;
  return allowedValues === undefined || allowedValues.has(value);
}

/** Returns one constraint for each label key that the selector mentions. */
function mergeRequirements(selector: LabelSelector): ReadonlyMap<string, LabelConstraint> {
  const { matchLabels = {}, matchExpressions = [] } = selector;
  const equalities = Object.entries(matchLabels).map(([key, value]): Requirement => ({
    key,
    operator: 'In',
    values: [value],
  }));

  const constraints = new Map<string, LabelConstraint>();
  for (const requirement of [...equalities, ...matchExpressions]) {
    const constraint = constraints.get(requirement.key) ?? {
      isRequired: false,
      allowedValues: undefined,
      forbiddenValues: new Set(),
    };
    addRequirement(constraint, requirement);
    constraints.set(requirement.key, constraint);
  }
  return constraints;
}

/** Narrows the constraint in place, so that it demands the requirement too. */
function addRequirement(constraint: LabelConstraint, { operator, values = [] }: Requirement): void {
  switch (operator) {
    case 'In':
      constraint.isRequired = true;
      constraint.allowedValues = new Set(values.filter((value) => allowsValue(constraint, value)));
      break;
    case 'NotIn':
      for (const value of values) constraint.forbiddenValues.add(value);
      break;
    case 'Exists':
      constraint.isRequired = true;
      break;
    case 'DoesNotExist':
      // No value is allowed, so a pod that has the label fails. One without it is not tested.
      constraint.allowedValues = new Set();
      break;
    default:
      // An unknown operator selects nothing: the label is required, but no value is allowed.
      constraint.isRequired = true;
      constraint.allowedValues = new Set();
  }
}
