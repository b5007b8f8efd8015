import { encodeEffects, type NodePatch, transitionFor } from '@gardener-inplace/state-machine';
import type { PoolMember } from '../pools/members.js';
import { Problem } from '../problem/problem.js';

/**
 * The patch that retries a failed update. Under our controller it writes a new claim, so that a late result of the failed attempt is
 * ignored.
 *
 * @throws Problem if the node has not failed.
 */
export function retryPatch({ name, pool, node, phase, marks, machine, plain }: PoolMember, now: string): NodePatch | undefined {
  // Without the machines, only a claim shows that our controller is in charge. It replaces a target that is out of date.
  const target = machine === undefined ? marks.claim?.target : machine.targetHash;
  const isManaged = target === undefined || machine?.leader === 'machine-controller-manager';
  const row = transitionFor(phase, isManaged ? 'drain-requested' : 'retry-requested', 'user');
  if (row === undefined) {
    const isWaitingForAgent = (machine ?? plain) === undefined && (phase === 'Ready' || phase === 'Updating');
    throw new Problem('NOT_FAILED', {
      where: `node/${name} of pool ${pool}`,
      detail: `its update did not fail: it is ${phase}`,
      help: isWaitingForAgent
        ? "wait for the node agent; you can retry after 20 minutes, or after the updateTimeout of the conductor's policy"
        : `see kubectl inplace explain ${name}`,
    });
  }
  // machine-controller-manager drains only a selected node, and the label may have been removed since the failure.
  return encodeEffects(node, isManaged && marks.candidate ? [...row.then, 'add selected'] : row.then, {
    // This vocabulary resets the condition as well as the labels of GEP-0031.
    vocabulary: 'shipped',
    now,
    owner: '',
    ...(target !== undefined && { claim: { target, since: now } }),
    keepsSelection: isManaged || (machine ?? plain)?.isAuto !== true || marks.claim === undefined,
  });
}
