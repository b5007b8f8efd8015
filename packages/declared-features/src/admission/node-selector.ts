// Validates the node selector of a ResourceSlice, and matches nodes against it.
import type { Input, Node } from '@gardener-inplace/api';
import {
  type NodeSelectorTerm as ValidTerm,
  parseInt64,
  termSelectsNode,
} from '@gardener-inplace/api/internal';
import { stringOrEmpty } from '../text.js';

interface SelectorRequirement {
  readonly key?: string;
  readonly operator?: string;
  readonly values?: readonly string[] | null;
}

/** Requirements on a node's labels and fields, which must all be met. */
export interface NodeSelectorTerm {
  readonly matchExpressions?: readonly SelectorRequirement[] | null;
  readonly matchFields?: readonly SelectorRequirement[] | null;
}

/** Terms are alternatives; the requirements of one term must all be met. */
export interface NodeSelector {
  readonly nodeSelectorTerms?: readonly NodeSelectorTerm[] | null;
}

/** A requirement in which every missing or malformed field has been replaced by an empty one. */
interface NormalizedRequirement {
  readonly key: string;
  readonly operator: string;
  readonly values: readonly string[];
}

/** Up to 63 characters that begin and end with a letter or digit. */
const labelName = '[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?';
/** A name with an optional DNS subdomain as its prefix, such as `example.com/gpu`. */
const labelKey = new RegExp(
  `^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*/)?${labelName}$`,
);
const labelValue = new RegExp(`^(?:${labelName})?$`);

/** Says why a selector is invalid. Returns undefined if it is valid. @internal */
export const findSelectorProblem = (selector: NodeSelector): string | undefined => {
  const terms: unknown = selector.nodeSelectorTerms ?? [];
  if (typeof selector !== 'object' || !Array.isArray(terms)) {
    return 'nodeSelectorTerms is not a list';
  }
  return presentEntries(selector.nodeSelectorTerms)
    .flatMap((term) => [
      ...presentEntries(term.matchExpressions).map(findExpressionProblem),
      ...presentEntries(term.matchFields).map(findFieldProblem),
    ])
    .find((problem) => problem !== undefined);
};

const findExpressionProblem = (requirement: SelectorRequirement): string | undefined => {
  const { key, operator, values } = normalize(requirement);
  if (!labelKey.test(key)) return `"${key}" is not a label key`;
  switch (operator) {
    case 'In':
    case 'NotIn':
      if (values.length === 0) return `${operator} needs values`;
      break;
    case 'Exists':
    case 'DoesNotExist':
      if (values.length > 0) return `${operator} takes no values`;
      break;
    case 'Gt':
    case 'Lt':
      if (values.length !== 1 || parseInt64(values[0]) === undefined) {
        return `${operator} needs one integer`;
      }
      break;
    default:
      return `"${operator}" is not a node selector operator`;
  }
  const invalidValue = values.find((value) => !labelValue.test(value));
  return invalidValue === undefined ? undefined : `"${invalidValue}" is not a label value`;
};

const findFieldProblem = (requirement: SelectorRequirement): string | undefined => {
  const { key, operator, values } = normalize(requirement);
  if (key !== 'metadata.name') return `"${key}" is not a selectable node field`;
  if (operator !== 'In' && operator !== 'NotIn') {
    return `"${operator}" is not an operator for node fields`;
  }
  return values.length === 1 ? undefined : `${operator} needs one value`;
};

/** Whether a selector selects the node. Check it with `findSelectorProblem` first. @internal */
export const selectsNode = (selector: NodeSelector, node: Input<Node>): boolean =>
  presentEntries(selector.nodeSelectorTerms).some((term) =>
    termSelectsNode(normalizeTerm(term), node as Node),
  );

/** The selector has been validated, so its operators are those that the matching knows. */
const normalizeTerm = ({ matchExpressions, matchFields }: NodeSelectorTerm): ValidTerm =>
  ({
    matchExpressions: presentEntries(matchExpressions).map(normalize),
    matchFields: presentEntries(matchFields).map(normalize),
  }) as ValidTerm;

/** Returns the entries of a list without nulls, or none if the value is not a list. */
const presentEntries = <T>(value: readonly T[] | null | undefined): readonly T[] =>
  Array.isArray(value) ? value.filter((item) => item) : [];

const normalize = ({ key, operator, values }: SelectorRequirement): NormalizedRequirement => ({
  key: stringOrEmpty(key),
  operator: stringOrEmpty(operator),
  values: (Array.isArray(values) ? values : []).map(stringOrEmpty),
});
