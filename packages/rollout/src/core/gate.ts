// Has the type of the gates that callers pass in, and applies a list of gates.
import type { Node, Pod } from '@gardener-inplace/api';
import { isRecord, requireTimestamp } from '@gardener-inplace/api/internal';
import { type Blocker, createBlocker, type Cause } from '../objects/blocker.js';
import { nameOf } from '../objects/helpers.js';

/**
 * What a gate knows beside the node. To check something outside the cluster, fetch it first and let
 * the gate read the result.
 */
export interface GateFacts {
  /** The pods on the node. */
  readonly pods: readonly Pod[];
  /** RFC 3339. */
  readonly now: string;
  /**
   * The pool's other unavailable nodes: those that are being updated, have failed, are down or
   * start with this plan. One that no longer exists has only its name, and no labels. The planners
   * always set it.
   */
  readonly away?: readonly Node[];
}

/**
 * Says why a node must not start its update now, or returns undefined. It must be synchronous. It
 * is asked again after each node that gets a slot. It does not stop an update that has begun.
 *
 * A forecast calls it with simulated values for `now` and `away`, so read `now` instead of the
 * clock. If the answer has an `until`, the forecast lets the node wait until then. `kubectl
 * inplace` cannot call a gate and sees only its last answers, so prefer a policy field where one
 * fits.
 *
 * @example
 * const backup: Gate = (node) =>
 *   node.metadata?.labels?.['backup']
 *     ? { code: 'BACKUP', cause: 'a backup is running' }
 *     : undefined;
 */
export type Gate<Facts extends GateFacts = GateFacts> = (
  node: Node,
  facts: Facts,
) => Omit<Cause<string>, 'action' | 'about'> | undefined;

/**
 * Asks the caller's gates about a node, and returns the first blocker.
 *
 * @throws TypeError if a gate returns something else, such as a promise or `false`. Such a mistake
 *   must not let the node start.
 */
export function callerBlocker(
  gates: readonly Gate[],
  node: Node,
  facts: GateFacts,
): Blocker | undefined {
  const result: unknown = findFirstBlocker(gates, node, facts);
  if (result === undefined) return undefined;

  const { code, cause, help, until } = isRecord(result) ? result : {};
  const hasCodeAndCause = typeof code === 'string' && typeof cause === 'string';
  const isHelpValid = help === undefined || typeof help === 'string';
  if (!hasCodeAndCause || !isHelpValid) {
    throw new TypeError(
      `A gate must return undefined or { code, cause }, and must not be async. One did not for node ${nameOf(node)}.`,
    );
  }

  return createBlocker({
    code,
    cause,
    help,
    until: until === undefined ? undefined : requireTimestamp(until, "A gate's until"),
  });
}

/** Asks the gates in order. Those after the first one that blocks are not asked. */
export function findFirstBlocker<Arguments extends unknown[], Result>(
  gates: readonly ((...args: Arguments) => Result | undefined)[],
  ...args: Arguments
): Result | undefined {
  for (const gate of gates) {
    const blocker = gate(...args);
    if (blocker !== undefined) return blocker;
  }
  return undefined;
}
