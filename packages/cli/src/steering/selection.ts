import { marks } from '@gardener-inplace/api';
import { encodeEffects, type NodePatch } from '@gardener-inplace/node-state/marks';
import { holdOf } from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import type { PoolMember } from '../pools/pool.js';
import { Problem } from '../problem/problem.js';
import { isGardenlets } from './retry.js';

/**
 * The patch that selects a node. Undefined if it is already selected or being updated.
 *
 * @param isContested whether another manual pool has an update for it
 * @throws Problem if the node cannot be selected.
 */
export function selectionPatch(
  call: Call,
  { name, pool, node, phase, isAuto, isUpdated, marks: found }: PoolMember,
  now: string,
  isContested: boolean,
): NodePatch | undefined {
  const commands = commandsFor(call, pool.namespace);
  const refusal = (code: string, detail: string, help: string): Problem =>
    new Problem(code, { where: `node/${name} of pool ${pool.name}`, detail, help });
  if (isAuto)
    throw refusal('NOT_MANUAL', 'the pool selects its nodes automatically', `follow the rollout with ${commands.watch(pool.name)}`);
  if (phase === 'Failed') throw refusal('FAILED', 'its update failed', `see ${commands.explain(name)}, then run ${commands.retry([name])}`);
  const isLeftToGardenlet = (phase === 'Candidate' || phase === 'Draining') && isGardenlets(node, found);
  if (phase === 'Idle' || isLeftToGardenlet) {
    if (isUpdated === false)
      throw refusal('NO_CANDIDATE', 'the node is not a candidate yet', `try again in a moment; see ${commands.status(pool.name)}`);
    throw refusal(
      'NO_CANDIDATE',
      isUpdated ? 'the node is already up to date' : 'the node is not a candidate',
      isUpdated ? 'select it when an update is pending' : `see ${commands.explain(name)}`,
    );
  }
  // A conductor drains a node before it selects it.
  const isRedirected = isContested && phase === 'Selected' && node.metadata?.annotations?.[marks.selectedFor] !== pool.name;
  if (!isRedirected && phase !== 'Candidate' && (phase !== 'Draining' || node.metadata?.labels?.[marks.selected] !== undefined))
    return undefined;
  // machine-controller-manager knows nothing of holds, and would drain the node.
  const hold = holdOf(node, now);
  if (hold !== undefined)
    throw refusal('HELD', `the node is held${hold.reason ? `: ${hold.reason}` : ''}`, `first run ${commands.release([name])}`);
  const metadata = { labels: { [marks.selected]: 'true' }, annotations: { [marks.selectedFor]: pool.name } };
  if (isContested) return { subresource: undefined, body: { metadata: { resourceVersion: node.metadata?.resourceVersion, ...metadata } } };
  return encodeEffects(node, ['add selected'], { vocabulary: 'shipped', now, owner: '' });
}
