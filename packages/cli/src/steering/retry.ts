import { marks as keys, type Node } from '@gardener-inplace/api';
import { type NodeMarks, transitionFor } from '@gardener-inplace/node-state';
import { encodeEffects, type NodePatch } from '@gardener-inplace/node-state/marks';
import type { Call } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import type { PoolMember } from '../pools/pool.js';
import { Problem } from '../problem/problem.js';

/**
 * The patch that retries a failed update. Under our controller it writes a new claim, so that a late result of the failed attempt is
 * ignored.
 *
 * @throws Problem if the node has not failed.
 */
export function retryPatch(call: Call, member: PoolMember, now: string): NodePatch | undefined {
  const { name, pool, node, phase, marks, isAuto, target } = member;
  const isManaged = target === undefined;
  const row = transitionFor(phase, isManaged ? 'drain-requested' : 'retry-requested', 'user');
  if (row === undefined) {
    const isWaitingForAgent = isAuto === undefined && (phase === 'Ready' || phase === 'Updating');
    throw new Problem('NOT_FAILED', {
      where: `node/${name} of pool ${pool.name}`,
      detail: `its update did not fail: it is ${phase}`,
      help: isWaitingForAgent
        ? "wait for the node agent; you can retry after 20 minutes, or after the updateTimeout of the conductor's policy"
        : `see ${commandsFor(call, pool.namespace).explain(name)}`,
    });
  }
  // machine-controller-manager drains only a selected node, and the label may have been removed since the failure.
  const patch = encodeEffects(node, isManaged && marks.candidate ? [...row.then, 'add selected'] : row.then, {
    // This vocabulary resets the condition as well as the labels of GEP-0031.
    vocabulary: 'shipped',
    now,
    owner: '',
    ...(target !== undefined && { claim: { target, since: now } }),
    keepsSelection: isManaged || isAuto !== true || marks.claim === undefined,
  });
  return patch && isGardenlets(node, marks) ? withDrainRequest(patch, marks, now) : patch;
}

/** In a self-hosted Shoot, gardenlet updates the control plane nodes that have no Machine. It uses neither candidates nor claims. */
export function isGardenlets({ metadata }: Node, { candidate, claim }: NodeMarks): boolean {
  const has = (label: string): boolean => metadata?.labels?.[label] !== undefined;
  return has(keys.pool) && has(keys.controlPlane) && !has(keys.nodeMachineName) && !candidate && claim === undefined;
}

/**
 * gardenlet drains a node whose agent asks for it, but takes one that is cordoned already for one in progress. It drains that only if the
 * node has a start time, and then tells the agent to begin.
 *
 * @source gardener v1.155, pkg/gardenlet/controller/shoot/inplaceupdate/reconciler.go
 */
function withDrainRequest({ subresource, body }: NodePatch, { cordoned }: NodeMarks, now: string): NodePatch {
  const { metadata } = body as Node;
  const annotations = {
    ...metadata?.annotations,
    [keys.gardenletNeedsDrain]: 'true',
    ...(cordoned && { [keys.gardenletDrainStart]: now }),
  };
  return { subresource, body: { ...body, metadata: { ...metadata, annotations } } };
}
