// The library's writes for `select` and `retry`, with advice for each refusal.
import { type PatchWrite, retryWrite, selectWrite } from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import type { PoolMember } from '../pools/pool.js';
import { Problem } from '../problem/problem.js';

const factsOf = ({ phase, isAuto }: PoolMember) =>
  ({ phase, updateStrategy: isAuto === true ? 'AutoInPlaceUpdate' : undefined }) as const;

const describeMember = ({ name, pool }: PoolMember): string => `node/${name} of pool ${pool.name}`;

/**
 * Undefined if the node is already selected or being updated.
 *
 * @param isContested whether another manual pool has an update for it
 * @throws Problem if the node cannot be selected.
 */
export function planSelection(
  call: Call,
  member: PoolMember,
  now: string,
  isContested: boolean,
): PatchWrite | undefined {
  const { name, pool, node, isUpdated } = member;
  const result = selectWrite(node, {
    now,
    ...factsOf(member),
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

/** @throws Problem if the node has not failed. */
export function planRetry(call: Call, member: PoolMember, now: string): PatchWrite | undefined {
  const { name, pool, node, phase, isAuto, target } = member;
  const result = retryWrite(node, {
    now,
    ...factsOf(member),
    target,
    leader: target === undefined ? 'machine-controller-manager' : undefined,
  });
  if (result.ok) return result.value;
  const isWaitingForAgent = isAuto === undefined && (phase === 'Ready' || phase === 'Updating');
  const help = isWaitingForAgent
    ? "wait for the node agent; you can retry after 20 minutes, or after the updateTimeout of roll's policy"
    : `see ${commandsFor(call, pool.namespace).explain(name)}`;
  throw new Problem(result.error.code, {
    where: describeMember(member),
    detail: result.error.detail,
    help,
  });
}
