// Plans the patches of `select` and `retry`. The library `rollout` decides whether a node may get
// one, and this file adds advice to each refusal.
import { type PatchWrite, retryWrite, selectWrite } from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import type { PoolMember } from '../pools/pool.js';
import { Problem } from '../problem/problem.js';

interface SelectionOptions {
  readonly now: string;
  /** Whether another manual pool has an update for the node too. */
  readonly isContested: boolean;
}

/**
 * Plans the patch that selects a node. Returns undefined if the node is already selected or being
 * updated.
 *
 * @throws Problem if the node cannot be selected.
 */
export function planSelection(
  call: Call,
  member: PoolMember,
  { now, isContested }: SelectionOptions,
): PatchWrite | undefined {
  const { name, pool, node, phase, isUpdated } = member;
  const result = selectWrite(node, {
    now,
    phase,
    updateStrategy: updateStrategyOf(member),
    pool: isContested ? pool.name : undefined,
  });
  if (result.ok) return result.value;

  const { code } = result.error;
  const commands = commandsFor(call, pool.namespace);
  const refusal = (help: string, detail = result.error.detail): Problem =>
    new Problem(code, { where: describeMember(member), detail, help });

  if (code === 'NOT_MANUAL') throw refusal(`follow the rollout with ${commands.watch(pool.name)}`);
  if (code === 'FAILED') {
    throw refusal(`see ${commands.explain(name)}, then run ${commands.retry([name])}`);
  }
  if (code === 'HELD') throw refusal(`first run ${commands.release([name])}`);
  if (isUpdated === true) {
    throw refusal('select it when an update is pending', 'the node is already up to date');
  }
  if (isUpdated === false) {
    throw refusal(
      `try again in a moment; see ${commands.status(pool.name)}`,
      'the node is not a candidate yet',
    );
  }
  throw refusal(`see ${commands.explain(name)}`);
}

/**
 * Plans the patch that retries the update of a node.
 *
 * @throws Problem if the node has not failed.
 */
export function planRetry(call: Call, member: PoolMember, now: string): PatchWrite | undefined {
  const { name, pool, node, phase, isAuto, target } = member;
  const result = retryWrite(node, {
    now,
    phase,
    updateStrategy: updateStrategyOf(member),
    target,
    // Without a target the node cannot be claimed, so Gardener's components have to drain it.
    leader: target === undefined ? 'machine-controller-manager' : undefined,
  });
  if (result.ok) return result.value;

  const isStrategyUnknown = isAuto === undefined;
  const isWaitingForAgent = phase === 'Ready' || phase === 'Updating';
  const help =
    isStrategyUnknown && isWaitingForAgent
      ? "wait for the node agent; you can retry after 20 minutes, or after the updateTimeout of roll's policy"
      : `see ${commandsFor(call, pool.namespace).explain(name)}`;
  throw new Problem(result.error.code, {
    where: describeMember(member),
    detail: result.error.detail,
    help,
  });
}

const updateStrategyOf = ({ isAuto }: PoolMember): 'AutoInPlaceUpdate' | undefined =>
  isAuto === true ? 'AutoInPlaceUpdate' : undefined;

const describeMember = ({ name, pool }: PoolMember): string => `node/${name} of pool ${pool.name}`;
