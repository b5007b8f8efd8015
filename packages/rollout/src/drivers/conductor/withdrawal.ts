// Takes back the marks that a conductor has set and not used, when that conductor exits.
import type { Node } from '@gardener-inplace/api';
import { isRecord, requireOptions } from '@gardener-inplace/api/internal';
import { readableMetadata, stagingOf } from '@gardener-inplace/node-state/internal';
import { formatProgress, parseProgress } from '../../core/record/progress-format.js';
import { readNodeObjects } from '../../drain/cluster.js';
import { openWrites } from './closing.js';
import { rejoinWrites, releaseWrites } from './cordon.js';
import { observeNode } from './observe.js';
import { conductorLease, readConductorRecord } from './record.js';
import type { ConductorSnapshot, ConductorWrite } from './types.js';
import { recordWrite, stagingRequestWrite } from './writes.js';

/**
 * Returns the writes with which a conductor that stops takes back its unused marks. They give back
 * the nodes that it has not handed over, open those that it has closed to new pods, free their
 * slots, withdraw its requests to stage, and return nodes to their load balancers. Nothing else
 * would do that before its next run.
 *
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

  const nodeWrites = nodes.flatMap((node) => withdrawFromNode(node, owner));
  return [...nodeWrites, ...freeSlotsOfClosedNodes(pool, lease)];
}

/** Removes our marks from a node in a single patch, because a second one would conflict. */
function withdrawFromNode(node: Node, owner: string): readonly ConductorWrite[] {
  const observed = observeNode(node);
  const hasOurStagingRequest = stagingOf(node).request?.owner === owner;
  const writes = [
    ...releaseWrites(observed, owner),
    ...rejoinWrites(observed, owner),
    ...openWrites(node, owner),
    ...(hasOurStagingRequest ? [stagingRequestWrite(observed, null)] : []),
  ];

  const [first] = writes;
  if (first === undefined) return [];
  return [{ ...first, body: writes.map(({ body }) => body).reduce(joinPatches) }];
}

/**
 * Joins two merge patches. Unlike applying one to the other, this keeps each null. An array in the
 * second replaces one in the first. Here only `openWrites` has an array, the node's taints.
 */
function joinPatches(first: object, second: object): object {
  const joined: Record<string, unknown> = { ...first };
  for (const [key, value] of Object.entries(second)) {
    joined[key] = isRecord(value) ? joinPatches(Object(joined[key]), value) : value;
  }
  return joined;
}

/**
 * A node that is closed to new pods takes a slot before it starts. This frees those slots.
 *
 * If the patch that opens a node is refused, the node keeps its taint without a slot. It has not
 * been drained, and the next conductor opens each waiting node that it does not want closed
 * (`planClosingWrites`).
 */
function freeSlotsOfClosedNodes(
  pool: string,
  lease: ConductorSnapshot['lease'],
): readonly ConductorWrite[] {
  const stored = readConductorRecord(lease);
  const record = stored.ok ? stored.value : undefined;
  if (record === undefined) return [];

  // Writing the record would drop a policy that this version cannot read.
  if (record.policyError !== undefined) return [];

  const progress = parseProgress(record.progress);
  if (progress?.closed === undefined) return [];

  const next = { ...record, progress: formatProgress({ ...progress, closed: undefined }) };
  return [recordWrite(pool, readableMetadata(lease), next)];
}
