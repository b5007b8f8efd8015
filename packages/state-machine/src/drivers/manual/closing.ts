import { marks, type Node, requireOptions, resources } from '@gardener-inplace/api';
import { readNodeObjects } from '../../drain/cluster.js';
import { closingPatch, openingPatch } from '../../node/closed.js';
import { stagingOf } from '../../node/staging.js';
import { nameOf } from '../../objects/helpers.js';
import { readableMetadata } from '../../objects/read.js';
import { closedNames } from '../../rollout/gates/closing.js';
import { formatProgress, parseProgress } from '../../rollout/record/progress.js';
import type { Starts } from '../../rollout/types.js';
import type { ObservedNode } from './observe.js';
import { conductorLease, readConductorRecord } from './record.js';
import type { ConductorSnapshot, ConductorWrite } from './types.js';
import type { ConductorView } from './view.js';
import { nodeWrite, recordWrite } from './writes.js';

/** The taint names the pool's Lease as its owner, so every conductor of the pool knows it, even on a node that has left. */
function taintWrites(purpose: 'close' | 'open', pool: string, nodes: readonly Node[]): readonly ConductorWrite[] {
  const owner = conductorLease(pool).name;
  return nodes.flatMap((node): ConductorWrite | [] => {
    const body = (purpose === 'close' ? closingPatch : openingPatch)(node, owner);
    const object = { name: nameOf(node) };
    return body === undefined ? [] : { purpose, store: 'target', resource: resources.nodes, object, verb: 'patch', type: 'merge', body };
  });
}

/** The writes that bring the taints in line with the decision. A selected node keeps its own up to the cordon, or a job would land. */
export function closingWrites(view: ConductorView, pool: string, { progress, start }: Starts, now: string) {
  // A newer conductor may be at work.
  if (!view.stored.ok) return { open: [], close: [] };
  const names = closedNames(progress, now);
  const isAboutToDrain = ({ name, step, node }: ObservedNode): boolean =>
    start.includes(name) || ((step === 'selected' || step === 'draining') && node.spec?.unschedulable !== true);
  const others = view.nodes.filter((seen) => !isAboutToDrain(seen)).map(({ node }) => node);
  const isWanted = (node: Node): boolean => names.includes(nameOf(node));
  return {
    open: taintWrites('open', pool, [...others.filter((node) => !isWanted(node)), ...view.otherNodes]),
    close: taintWrites('close', pool, others.filter(isWanted)),
  };
}

/**
 * The writes with which a conductor that stops takes back its unused marks: it opens the nodes that it has closed to new pods, gives up
 * their turns, and withdraws its requests to stage. Nothing else would before its next run. The writes are independent of each other. If one is refused, read again and ask again.
 *
 * @throws TypeError if a field of the snapshot is missing
 * @example for (const write of withdrawalWrites({ pool: 'gpu', lease, nodes })) await send(write);
 */
export function withdrawalWrites(snapshot: Pick<ConductorSnapshot, 'pool' | 'lease' | 'nodes'>): readonly ConductorWrite[] {
  requireOptions('withdrawalWrites', snapshot, ['pool', 'nodes'], ['lease']);
  const { pool, lease } = snapshot;
  const { nodes } = readNodeObjects('withdrawalWrites', { nodes: snapshot.nodes });
  const opened = taintWrites('open', pool, nodes);
  const withdrawn = { [marks.stagingRequest]: null };
  const writes = nodes.flatMap((node): ConductorWrite | [] => {
    const open = opened.find(({ object }) => object.name === nameOf(node));
    if (stagingOf(node).request?.owner !== conductorLease(pool).name) return open ?? [];
    const write = nodeWrite('stage', { name: nameOf(node), node }, { annotations: withdrawn });
    return open === undefined ? write : { ...open, body: { ...open.body, ...write.body } };
  });
  const stored = readConductorRecord(lease);
  const record = stored.ok ? stored.value : undefined;
  const progress = parseProgress(record?.progress);
  // Writing the record would drop a policy that this version cannot read.
  if (record === undefined || record.policyError !== undefined || progress?.closed === undefined) return writes;
  return [
    ...writes,
    recordWrite(pool, readableMetadata(lease), { ...record, progress: formatProgress({ ...progress, closed: undefined }) }),
  ];
}
