// An InPlacePool is judged by `validation`, and its policy by `rollout`. They meet here, so that
// the bundle of neither package has to include the other.
import type { InPlacePool, Input } from '@gardener-inplace/api';
import {
  isRecord,
  requireKind,
  requireKnownKeys,
  sameContent,
} from '@gardener-inplace/api/internal';
import { checkPolicy, type PolicyError, policyWarnings } from '@gardener-inplace/rollout/policy';
import {
  type FieldError,
  type InPlacePoolReview,
  type InPlacePoolSurroundings,
  reviewInPlacePool,
} from '@gardener-inplace/validation';

/** The result of `judgeInPlacePool`. `planInPlacePool` takes it as `review`. */
export interface InPlacePoolVerdict extends InPlacePoolReview {
  /**
   * Why the write must be refused: those of `errors` and `versionErrors` that `old` does not have.
   * The others become warnings.
   */
  readonly newErrors: readonly FieldError[];
}

/**
 * Judges an InPlacePool with its policy, as `kubectl inplace validate`, the webhook and the
 * controller do. It never throws on a malformed pool.
 *
 * @throws TypeError if an option is unknown
 * @example
 * const { newErrors, warnings } = judgeInPlacePool(pool, { old, pools, nodes });
 */
export function judgeInPlacePool(
  given: Input<InPlacePool>,
  options: InPlacePoolSurroundings & {
    /** The stored pool that this one replaces, keeping its status. Default: the pool is new. */
    readonly old?: Input<InPlacePool> | null | undefined;
  } = {},
): InPlacePoolVerdict {
  requireKind(options, 'set of options');
  requireKnownKeys(options, ['old', 'pools', 'nodes', 'serverVersion', 'namespace'], 'option');
  const { old, ...surroundings } = options;
  const pool = old?.status ? { ...given, status: old.status } : given;
  const review = reviewWithPolicy(pool, surroundings);
  const errors = [...review.errors, ...review.versionErrors];
  if (!old || errors.length === 0) return { ...review, newErrors: errors };

  // Nodes come and go, and one with another version must not keep the pool's other fields from
  // being changed.
  const keepsVersion = pool?.spec?.kubernetesVersion === old.spec?.kubernetesVersion;
  const existing = [
    ...findExistingErrors(review.errors, pool, old, reviewWithPolicy(old, surroundings)),
    ...(keepsVersion ? review.versionErrors : []),
  ];
  return {
    ...review,
    newErrors: errors.filter((error) => !existing.includes(error)),
    warnings: [
      ...existing.map(({ field, detail }) => `${field}: is still invalid: ${detail}`),
      ...review.warnings,
    ],
  };
}

function reviewWithPolicy(
  pool: Input<InPlacePool>,
  surroundings: InPlacePoolSurroundings,
): InPlacePoolReview {
  const review = reviewInPlacePool(pool, surroundings);
  const writtenPolicy = pool?.spec?.policy;
  if (!isRecord(writtenPolicy)) return review;
  const policy = checkPolicy(writtenPolicy);
  if (!policy.ok) {
    return { ...review, errors: [...review.errors, ...policy.errors.map(asFieldError)] };
  }
  const keyWarnings = policyWarnings(
    policy.value,
    'nodes',
    pool.spec?.orchestrationType === 'Manual' ? 'Manual' : 'Auto',
  );
  const warnings = [
    ...keyWarnings.map(({ detail, help }) => `${detail}; ${help}`),
    ...selectorWarnings(policy.value.drainPodSelector),
    ...holdSelectorWarnings(policy.value.podHoldSelector),
  ];
  const { errors, versionErrors, refusals } = review;
  return {
    errors,
    versionErrors,
    refusals,
    warnings: [...warnings.map((warning) => `spec.policy: ${warning}`), ...review.warnings],
  };
}

/** The error leaves out the bad value, which might be a secret. */
const asFieldError = ({ code, field, detail }: PolicyError): FieldError => ({
  rule: code,
  type: 'Invalid',
  field: `spec.policy.${field}`,
  detail,
  params: {},
});

const singleWord = /^[\w-]+$/;

/** A selector of one word is more often a mistake than the key of a label. */
const selectorWarnings = (selector = 'none'): readonly string[] =>
  selector !== 'none' && singleWord.test(selector)
    ? [
        `drainPodSelector drains only pods that have a label named ${selector}; to drain no pod, write none`,
      ]
    : [];

const holdSelectorWarnings = (selector = ''): readonly string[] =>
  singleWord.test(selector)
    ? [`podHoldSelector protects only pods that have a label named ${selector}; write key=value`]
    : [];

/** After an error of these rules, `reviewInPlacePool` checks no others. */
const hidingRules = ['STRUCTURE-01', 'V-POOL-01'];

/**
 * The errors that the stored pool has too. Each stored error matches only one of them, so a copy of
 * a bad entry counts as a new error.
 */
function findExistingErrors(
  errors: readonly FieldError[],
  pool: unknown,
  old: unknown,
  oldReview: InPlacePoolReview,
): readonly FieldError[] {
  const unmatched = oldReview.errors.map((error) => buildErrorKey(error, old));
  const mayRevealErrors = onlyMendsHidingErrors(pool, old, oldReview.errors);
  return errors.filter((error) => {
    const index = unmatched.indexOf(buildErrorKey(error, pool));
    if (index >= 0) {
      unmatched.splice(index, 1);
      return true;
    }
    // The policy is checked apart from the other rules, so its errors are never hidden.
    if (!mayRevealErrors || error.rule === 'POLICY_INVALID') return false;
    return sameContent(valueAt(pool, error.field), valueAt(old, error.field));
  });
}

/**
 * Whether the write changes only fields whose errors have hidden others. The errors that it reveals
 * in unchanged fields are then not its fault.
 */
function onlyMendsHidingErrors(
  pool: unknown,
  old: unknown,
  oldErrors: readonly FieldError[],
): boolean {
  const hiding = oldErrors.filter(({ rule }) => hidingRules.includes(rule));
  return hiding.length > 0 && sameContent(specWithout(pool, hiding), specWithout(old, hiding));
}

/** `policy` for `spec.policy.canary`, and `upToDate` for `spec.upToDate[0]`. */
const specKeyOf = (field: string): string | undefined => field.split(/[.[]/)[1];

/** The spec without `paused`, and without the fields that these errors are about. */
function specWithout(pool: unknown, errors: readonly FieldError[]): object {
  const omitted = ['paused', ...errors.map(({ field }) => specKeyOf(field))];
  return Object.fromEntries(
    Object.entries(valueAt(pool, 'spec') ?? {}).filter(([key]) => !omitted.includes(key)),
  );
}

const listIndexes = /\[\d+\]/g;

/**
 * Two errors with the same key count as the same. The key survives when an entry moves in its list,
 * or when a bad list or object is edited. It changes with a bad string or number.
 */
function buildErrorKey({ rule, field, detail }: FieldError, pool: unknown): string {
  const value = valueAt(pool, field);
  return JSON.stringify([
    rule,
    field.replace(listIndexes, ''),
    detail,
    typeof value === 'object' ? undefined : value,
  ]);
}

/**
 * The value at the field path of an error. Keys may contain dots, so the path cannot be split. It
 * may also lead into a string, such as a window in its short form.
 */
function valueAt(value: unknown, field: string): unknown {
  if (field === '' || typeof value !== 'object' || value === null) return value;
  for (const [key, inner] of Object.entries(value)) {
    const step = [key, `[${key}]`].find(
      (each) => field === each || field.startsWith(`${each}.`) || field.startsWith(`${each}[`),
    );
    if (step) return valueAt(inner, field.slice(step.length).replace(/^\./, ''));
  }
  return undefined;
}
