// Reads a conductor's record that is stored in parts. Such a record has some keys of its policy in
// `morePolicy`, and some fields of its progress in `moreProgress`. We store a record whole.
import { isRecord } from '@gardener-inplace/api/internal';
import { checkPolicyInUse } from '../../policy/check.js';
import { type CanonicalPolicy, configuredEntries } from '../../policy/policy.js';
import { formatProgress, parseProgress, readProgress } from '../../core/record/progress-format.js';

/** Joins the two parts of a stored policy, or says why that policy cannot be read. */
export function joinPolicy(
  policy: unknown,
  morePolicy: unknown,
): { readonly policy?: CanonicalPolicy | undefined; readonly policyError?: string } {
  const parts = [policy, morePolicy].filter((part) => part !== undefined);
  if (parts.length === 0) return {};

  // If a part is not an object, null is checked instead, so that the check supplies the message.
  const joined = parts.every(isRecord)
    ? Object.fromEntries(parts.flatMap(configuredEntries))
    : null;
  const checked = checkPolicyInUse(joined);
  if (checked.ok) return { policy: checked.value };

  const { field, detail } = checked.errors[0] ?? { field: '', detail: '' };
  const [firstClause] = detail.split('; ');
  return { policy: undefined, policyError: `${field || 'it'} ${firstClause}` };
}

/**
 * Joins the two parts of a stored progress. Returns no keys if there is nothing to join, and
 * undefined if a part is damaged.
 */
export function joinProgress(
  text: string | undefined,
  moreProgress: unknown,
): { readonly progress?: string } | undefined {
  // The record of a rollout that has ended may still have a `moreProgress`, which is stale.
  if (text === undefined) return {};

  const firstPart = parseProgress(text);
  if (firstPart === undefined) return undefined;
  if (moreProgress === undefined) return {};
  if (!isRecord(moreProgress)) return undefined;

  const progress = readProgress({ ...firstPart, ...moreProgress });
  return progress && { progress: formatProgress(progress) };
}
