// Reads the checks and hooks of a policy, which are together called actions. A record stores only
// the name of an action and when it runs, and never its definition.
import { readDuration } from '@gardener-inplace/api/helpers';
import { maximumActions } from './action-values.js';
import type { PoolPolicy } from './types.generated.js';
import type { Check } from './values.js';

type Actions = Pick<PoolPolicy, 'checks' | 'hooks'>;

/** The keys of a policy that list actions. */
export const actionKeys = ['checks', 'hooks'] as const;

/** Whether an action runs before or after the update of a node. */
export type Moment = 'before' | 'after';

/** Returns the actions that run at the given moment. */
export function actionsAt(actions: readonly Check[] = [], moment: Moment): readonly Check[] {
  return actions.filter(({ when = 'both' }) => when === 'both' || when === moment);
}

/** Returns the timeout of an action in milliseconds. The policy must have been checked. */
export function actionTimeout({ timeout = '10s' }: Check): number {
  return Math.ceil(readDuration(timeout)!);
}

/**
 * Returns whether an action says what to call. A Secret is enough, because it may have the address.
 * An action from a record has none of these fields.
 */
export function isCallable({
  url,
  command,
  secret,
  secretDirectory,
}: Partial<Record<keyof Check, unknown>>): boolean {
  return (url ?? command ?? secret ?? secretDirectory) !== undefined;
}

/**
 * Returns the policy without addresses, queries, commands and credentials. A record must not have
 * them, because every user of the cluster may be able to read it.
 */
export function withoutDefinitions<Policy extends Actions>(policy: Policy): Policy {
  let result = policy;
  for (const key of actionKeys) {
    const actions = policy[key];
    if (actions) result = { ...result, [key]: actions.flatMap(toStoredActions) };
  }
  return result;
}

/**
 * Returns what a record stores of one action: its name and when it runs, or nothing for a
 * notification. No rollout waits for a notification, so a later policy may lack it.
 */
function toStoredActions({ name, when, notification }: Check): readonly Check[] {
  if (notification === true) return [];
  return [{ name, ...(when && { when }) }];
}

/**
 * Adds the actions that a record names and the policy lacks, as when a rollout is continued with
 * another policy. Those have no definition and cannot be called, so a caller that makes calls
 * starts no node (`CHECK_MISSING`). A report shows their stored results instead.
 */
export function withRecordedActions<Policy extends Actions>(
  policy: Policy,
  recorded: Actions = {},
): Policy {
  let result = policy;
  for (const key of actionKeys) {
    const recordedActions = recorded[key];
    if (!recordedActions?.length) continue;

    const defined = policy[key] ?? [];
    const missing = recordedActions.filter(({ name }) => !hasActionNamed(defined, name));
    if (missing.length === 0) continue;

    // A missing action stops the rollout, so the actions that are cut off would never be reached.
    result = { ...result, [key]: [...missing, ...defined].slice(0, maximumActions) };
  }
  return result;
}

function hasActionNamed(actions: readonly Check[], name: string): boolean {
  return actions.some((action) => action.name === name);
}
