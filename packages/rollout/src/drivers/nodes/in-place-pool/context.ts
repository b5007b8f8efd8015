// Builds everything that is known about an InPlacePool before the core looks at its nodes.
import type { Node } from '@gardener-inplace/api';
import { poolView } from '@gardener-inplace/node-state/agent';
import { blocked, type Blocker } from '../../../objects/blocker.js';
import { nameOf } from '../../../objects/helpers.js';
import { checkPolicy } from '../../../policy/check.js';
import type { CanonicalPolicy, PoolPolicy } from '../../../policy/policy.js';
import type { InPlacePoolSnapshot } from '../types.js';
import { findWaitForEarlierPool, type WaitForPool } from './after.js';
import { listAgentNeeds, oldAgentBlocker } from './agent-levels.js';
import { findForeignNodes } from './foreign-nodes.js';
import { readHostAnswers } from './host-answers.js';
import { chooseMembers, type PoolMembers } from './members.js';
import { type PoolFacts, readPoolFacts } from './pool-facts.js';
import { type ObservedPool, readRequests } from './requests.js';
import { observeRound, type Round } from './rounds.js';

/**
 * What applies where `spec.policy` does not say otherwise. In the vocabulary `gep`, the ready mark
 * and the results are labels, so an update leaves no condition behind.
 */
export const defaultPoolPolicy: Omit<PoolPolicy, 'window'> = { vocabulary: 'gep' };

interface CheckedPool {
  /** Names the pool's first error, if it has any. */
  readonly invalid: Blocker<'POOL_INVALID'> | undefined;
  /** Undefined if the policy cannot be used. Then not even a running update can be judged. */
  readonly policy: CanonicalPolicy | undefined;
}

export interface PoolContext extends ObservedPool, CheckedPool, PoolMembers {
  /** The names of the members whose marks only another pool may change. */
  readonly foreignNodes: ReadonlySet<string>;
  readonly round: Round;
  /** By the name of a member: why its agent is too old for the pool, if it is. */
  readonly oldAgents: ReadonlyMap<string, Blocker | undefined>;
  /** Set while the pool waits for one that it names in `spec.after`. */
  readonly earlierPool: WaitForPool | undefined;
}

export function readPoolContext(snapshot: InPlacePoolSnapshot, now: string): PoolContext {
  const facts = readPoolFacts(snapshot, now);
  const answered = { ...facts, hostAnswers: readHostAnswers(facts) };
  const observed = { ...answered, requests: readRequests(answered) };

  const { members, leftAlone, trackedNames } = chooseMembers(observed);
  const { invalid, policy } = checkPool(snapshot);
  return {
    ...observed,
    members,
    leftAlone,
    trackedNames,
    invalid,
    policy,
    foreignNodes: findForeignNodes(observed, members),
    round: observeRound(observed, members, policy),
    oldAgents: findOldAgents(facts, members, policy),
    earlierPool: findWaitForEarlierPool(snapshot, facts.allNodes),
  };
}

/**
 * Matches the fields whose errors leave the policy usable. Any other error may mean that the pool
 * is malformed, and the review of such a pool ends before the rules for its checks and hooks.
 */
const fieldsBesidePolicy = /^spec\.(?:kubernetesVersion|after)\b/;

function checkPool({ pool, review }: InPlacePoolSnapshot): CheckedPool {
  const checked = checkPolicy(pool.spec.policy ?? {});
  const policyErrors = checked.ok
    ? []
    : checked.errors.map(({ field, detail }) => ({ field: `spec.policy.${field}`, detail }));
  const errors = [...review.errors, ...policyErrors];

  const [firstError] = errors;
  const isPolicyUsable = checked.ok && errors.every(({ field }) => fieldsBesidePolicy.test(field));
  return {
    invalid: firstError && blocked('POOL_INVALID', `${firstError.field}: ${firstError.detail}`),
    policy: isPolicyUsable ? { ...defaultPoolPolicy, ...checked.value } : undefined,
  };
}

function findOldAgents(
  { pool, name }: PoolFacts,
  members: readonly Node[],
  policy: PoolPolicy | undefined,
): PoolContext['oldAgents'] {
  const needs = listAgentNeeds(pool.spec, policy);
  return new Map(
    members.map((node) => [nameOf(node), oldAgentBlocker(poolView(node, name).node, needs)]),
  );
}
