import { isRecord, marks, type Node, requireOptions, resources } from '@gardener-inplace/api';
import { readableMetadata, stagingOf } from '@gardener-inplace/node-state/internal';
import { readNodeObjects } from '../../drain/cluster.js';
import { closingPatch, openingPatch } from '../../node/closed.js';
import { nameOf } from '../../objects/helpers.js';
import { listClosedNodes } from '../../core/gates/closing.js';
import { formatProgress, parseProgress } from '../../core/record/progress-format.js';
import type { Starts } from '../../core/outcome.js';
import { rejoinWrites, releaseWrites } from './drain.js';
import { type ObservedNode, observeNode } from './observe.js';
import { conductorLease, readConductorRecord } from './record.js';
import type { ConductorSnapshot, ConductorWrite } from './types.js';
import type { ConductorView } from './view.js';
import { nodeWrite, recordWrite } from './writes.js';

/**
 * The taint names the pool's Lease as its owner, so every conductor of the pool knows it, even on a
 * node that has left.
 */
function taintWrites(
  purpose: 'close' | 'open',
  pool: string,
  nodes: readonly Node[],
): readonly ConductorWrite[] {
  const owner = conductorLease(pool).name;
  return nodes.flatMap((node): ConductorWrite | [] => {
    const body = (purpose === 'close' ? closingPatch : openingPatch)(node, owner);
    const object = { name: nameOf(node) };
    return body === undefined
      ? []
      : {
          purpose,
          store: 'target',
          resource: resources.nodes,
          object,
          verb: 'patch',
          type: 'merge',
          body,
        };
  });
}

/**
 * The writes that bring the taints in line with the decision. A selected node keeps its own up to
 * the cordon, or a job would land.
 */
export function closingWrites(
  view: ConductorView,
  pool: string,
  { progress, start }: Starts,
  now: string,
) {
  // A newer conductor may be at work.
  if (!view.stored.ok) return { open: [], close: [] };
  const names = listClosedNodes(progress, now);
  const isAboutToDrain = ({ name, step, node }: ObservedNode): boolean =>
    start.includes(name) ||
    ((step === 'selected' || step === 'draining') && node.spec?.unschedulable !== true);
  const others = view.nodes
    .filter((observedNode) => !isAboutToDrain(observedNode))
    .map(({ node }) => node);
  const isWanted = (node: Node): boolean => names.includes(nameOf(node));
  return {
    open: taintWrites('open', pool, [
      ...others.filter((node) => !isWanted(node)),
      ...view.otherNodes,
    ]),
    close: taintWrites('close', pool, others.filter(isWanted)),
  };
}

/**
 * The writes with which a conductor that stops takes back its unused marks: it gives back the nodes
 * that it has not handed over, opens those that it has closed to new pods, frees their slots,
 * withdraws its requests to stage, and returns nodes to their load balancers. Nothing else would
 * before its next run.
 * The writes are independent of each other. If one is refused, read again and ask again.
 *
 * @throws TypeError if a field of the snapshot is missing
 * @example for (const write of withdrawalWrites({ pool: 'gpu', lease, nodes })) await send(write);
 */
export function withdrawalWrites(
  snapshot: Pick<ConductorSnapshot, 'pool' | 'lease' | 'nodes'>,
): readonly ConductorWrite[] {
  requireOptions('withdrawalWrites', snapshot, ['pool', 'nodes'], ['lease']);
  const { pool, lease } = snapshot;
  const { nodes } = readNodeObjects('withdrawalWrites', { nodes: snapshot.nodes });
  const owner = conductorLease(pool).name;
  const writes = nodes.flatMap((node): ConductorWrite | [] => {
    const observedNode = observeNode(node);
    const unasked =
      stagingOf(node).request?.owner === owner
        ? [nodeWrite('stage', observedNode, { annotations: { [marks.stagingRequest]: null } })]
        : [];
    const all = [
      ...releaseWrites(observedNode, owner),
      ...rejoinWrites(observedNode, owner),
      ...taintWrites('open', pool, [node]),
      ...unasked,
    ];
    return all[0] === undefined
      ? []
      : { ...all[0], body: all.map(({ body }) => body).reduce(joinPatches) };
  });
  const stored = readConductorRecord(lease);
  const record = stored.ok ? stored.value : undefined;
  const progress = parseProgress(record?.progress);
  // Writing the record would drop a policy that this version cannot read.
  if (record === undefined || record.policyError !== undefined || progress?.closed === undefined) {
    return writes;
  }
  return [
    ...writes,
    recordWrite(pool, readableMetadata(lease), {
      ...record,
      progress: formatProgress({ ...progress, closed: undefined }),
    }),
  ];
}

/** Unlike applying one to the other, this keeps each null. */
const joinPatches = (first: object, second: object): object => ({
  ...first,
  ...Object.fromEntries(
    Object.entries(second).map(([key, value]) => [
      key,
      isRecord(value) ? joinPatches(Object(Reflect.get(first, key)), value) : value,
    ]),
  ),
});
