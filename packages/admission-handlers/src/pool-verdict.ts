// The one verdict on an InPlacePool. It is here because it needs `validation` and `rollout`, and
// neither may carry the other's weight.
import type { InPlacePool, Input } from '@gardener-inplace/api';
import {
  isRecord,
  requireKind,
  requireKnownKeys,
  sameContent,
} from '@gardener-inplace/api/internal';
import { checkPolicy, type PolicyError } from '@gardener-inplace/rollout';
import { policyWarnings } from '@gardener-inplace/rollout/policy';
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
 * ```ts
 * const { newErrors, warnings } = judgeInPlacePool(pool, { old, pools, nodes });
 * ```
 * @throws TypeError if an option is unknown
 */
export function judgeInPlacePool(
  given: Input<InPlacePool>,
  options: InPlacePoolSurroundings & {
    /**
     * The stored pool that this one replaces, and whose status it keeps. Default: the pool is new.
     */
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
  const kept = [
    ...keptErrors(review.errors, pool, old, reviewWithPolicy(old, surroundings)),
    ...(keepsVersion ? review.versionErrors : []),
  ];
  return {
    ...review,
    newErrors: errors.filter((error) => !kept.includes(error)),
    warnings: [
      ...kept.map(({ field, detail }) => `${field}: is still invalid: ${detail}`),
      ...review.warnings,
    ],
  };
}

function reviewWithPolicy(
  pool: Input<InPlacePool>,
  surroundings: InPlacePoolSurroundings,
): InPlacePoolReview {
  const review = reviewInPlacePool(pool, surroundings);
  const written = pool?.spec?.policy;
  if (!isRecord(written)) return review;
  const policy = checkPolicy(written);
  if (!policy.ok) {
    return { ...review, errors: [...review.errors, ...policy.errors.map(asFieldError)] };
  }
  const ofKeys = policyWarnings(
    policy.value,
    'nodes',
    pool.spec?.orchestrationType === 'Manual' ? 'Manual' : 'Auto',
  );
  const warnings = [
    ...ofKeys.map(({ detail, help }) => `${detail}; ${help}`),
    ...bareSelector(policy.value.drainPodSelector),
  ];
  const { errors, versionErrors, refusals } = review;
  return {
    errors,
    versionErrors,
    refusals,
    warnings: [...warnings.map((warning) => `spec.policy: ${warning}`), ...review.warnings],
  };
}

/** It has no value, because that might be a secret. */
const asFieldError = ({ code, field, detail }: PolicyError): FieldError => ({
  rule: code,
  type: 'Invalid',
  field: `spec.policy.${field}`,
  detail,
  params: {},
});

/** A single word is more often a slip than the key of a label. */
const bareSelector = (text = 'none'): readonly string[] =>
  text !== 'none' && /^[\w-]+$/.test(text)
    ? [
        `drainPodSelector drains only pods that have a label named ${text}; to drain no pod, write none`,
      ]
    : [];

/** After an error of these rules, `reviewInPlacePool` checks no others. */
const decisiveRules = ['STRUCTURE-01', 'V-POOL-01'];

/**
 * The errors that the stored pool has too. Each stored error matches only one of them, so a copy of
 * a bad entry counts as a new error.
 */
function keptErrors(
  errors: readonly FieldError[],
  pool: unknown,
  old: unknown,
  before: InPlacePoolReview,
): readonly FieldError[] {
  const stored = before.errors.map((error) => buildErrorKey(error, old));
  const hiding = before.errors.filter(({ rule }) => decisiveRules.includes(rule));
  const onlyMends =
    hiding.length > 0 && sameContent(specBeside(pool, hiding), specBeside(old, hiding));
  return errors.filter((error) => {
    const index = stored.indexOf(buildErrorKey(error, pool));
    if (index >= 0) stored.splice(index, 1);
    const wasHidden =
      onlyMends &&
      error.rule !== 'POLICY_INVALID' &&
      sameContent(valueAt(pool, error.field), valueAt(old, error.field));
    return index >= 0 || wasHidden;
  });
}

/** The fields of the spec that none of these errors is about. */
function specBeside(pool: unknown, errors: readonly FieldError[]): object {
  const named = ['paused', ...errors.map(({ field }) => field.split(/[.[]/)[1])];
  return Object.fromEntries(
    Object.entries(valueAt(pool, 'spec') ?? {}).filter(([key]) => !named.includes(key)),
  );
}

/**
 * An error stays the same when its entry moves in a list, or the list or object that it is about is
 * edited. Another bad value is new.
 */
function buildErrorKey({ rule, field, detail }: FieldError, pool: unknown): string {
  const value = valueAt(pool, field);
  return JSON.stringify([
    rule,
    field.replace(/\[\d+\]/g, ''),
    detail,
    typeof value === 'object' ? undefined : value,
  ]);
}

/**
 * Keys may contain dots, so the path cannot be split. It may also lead into a string, such as a
 * window in its short form.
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
