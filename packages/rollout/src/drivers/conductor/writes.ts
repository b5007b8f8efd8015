// Builds a conductor's writes to its Lease and to nodes. Each patch applies only to the version of
// the object that the plan has read.
import { marks, type ObjectMeta, resources } from '@gardener-inplace/api';
import { stagingOf } from '@gardener-inplace/node-state/internal';
import { formatStagingRequest } from '../../node/staging-requests.js';
import type { ObservedNode } from './observe.js';
import {
  conductorLease,
  type ConductorRecord,
  conductorRecordAnnotation,
  formatConductorRecord,
} from './record.js';
import type { ConductorWrite } from './types.js';

/**
 * Node annotation, set by `kubectl inplace roll`. Says that `roll` added `scale-down-disabled` to a
 * canary, and holds the previous value.
 */
const protectionAnnotation = 'inplace.gardener.cloud/canary-protection';

/** Stores the record. Of two conductors that read the same Lease, or none, only one succeeds. */
export function recordWrite(
  pool: string,
  lease: ObjectMeta | undefined,
  record: ConductorRecord,
): ConductorWrite {
  return leaseWrite(pool, lease, { [conductorRecordAnnotation]: formatConductorRecord(record) });
}

/** Sets annotations of the pool's Lease, and creates the Lease if there is none. */
export function leaseWrite(
  pool: string,
  lease: ObjectMeta | undefined,
  annotations: Readonly<Record<string, string>>,
): ConductorWrite {
  const object = conductorLease(pool);
  const address = {
    purpose: 'record',
    store: 'target',
    resource: resources.leases,
    object,
  } as const;

  if (lease !== undefined) {
    return {
      ...address,
      verb: 'patch',
      type: 'merge',
      body: { metadata: { ...precondition(lease), annotations } },
    };
  }
  return {
    ...address,
    verb: 'create',
    body: {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { ...object, annotations },
    },
  };
}

/**
 * Selects a node for its update. The patch fails if the node has changed at all, for example
 * because a user has put it on hold or it is no longer a candidate.
 */
export const selectionWrite = (observed: ObservedNode): ConductorWrite =>
  nodeWrite('select', observed, { labels: { [marks.selected]: 'true' } });

/** Removes the selection from a node that is not a candidate. */
export const straySelectionWrite = (observed: ObservedNode): ConductorWrite =>
  nodeWrite('remove-stray-selection', observed, { labels: { [marks.selected]: null } });

/**
 * Protects a canary from the cluster autoscaler, unless it is protected already. A canary is empty,
 * so it is the first node that the autoscaler would remove.
 */
export function protectionWrites(observed: ObservedNode): readonly ConductorWrite[] {
  const current = observed.node.metadata?.annotations ?? {};
  const scaleDownDisabled = current[marks.autoscalerScaleDownDisabled];
  if (scaleDownDisabled === 'true') return [];

  // The first value that was saved is kept. An empty one means that the annotation was not set.
  const annotations = {
    [marks.autoscalerScaleDownDisabled]: 'true',
    [protectionAnnotation]: current[protectionAnnotation] ?? scaleDownDisabled ?? '',
  };
  return [nodeWrite('autoscaler', observed, { annotations })];
}

/** Ends our protection from the cluster autoscaler, and restores the previous setting. */
export function endProtectionWrites(observed: ObservedNode): readonly ConductorWrite[] {
  const current = observed.node.metadata?.annotations ?? {};
  const previousValue = current[protectionAnnotation];
  if (previousValue === undefined) return [];

  // If the pool's controller has set the annotation too, that controller removes it. The previous
  // value then goes where the controller will restore it from.
  const isSetByController = current[marks.autoscalerScaleDownDisabledByUs] !== undefined;
  const key = isSetByController ? marks.autoscalerPrevious : marks.autoscalerScaleDownDisabled;
  const annotations = { [key]: previousValue || null, [protectionAnnotation]: null };
  return [nodeWrite('autoscaler', observed, { annotations })];
}

interface StagingRequests {
  /** The names of the nodes that are asked to stage their update. */
  readonly toStage: readonly string[];
  readonly owner: string;
  readonly now: string;
}

/** Asks a node to stage its update if it is due, or removes our request if that is left over. */
export function stagingWrites(
  observed: ObservedNode,
  { toStage, owner, now }: StagingRequests,
): readonly ConductorWrite[] {
  const { report, request } = stagingOf(observed.node);
  const hasNothingToStage = report === undefined || !observed.isCandidate;
  if (request?.owner === owner && hasNothingToStage) return [stagingRequestWrite(observed, null)];

  if (!toStage.includes(observed.name)) return [];
  return [stagingRequestWrite(observed, formatStagingRequest(observed.node, owner, now))];
}

/** Sets the request to stage an update. Null removes it. */
export const stagingRequestWrite = (
  observed: ObservedNode,
  request: string | null,
): ConductorWrite =>
  nodeWrite('stage', observed, { annotations: { [marks.stagingRequest]: request } });

/** Patches a node's metadata, and its spec if one is given. */
export function nodeWrite(
  purpose: ConductorWrite['purpose'],
  { name, node }: ObservedNode,
  metadata: object,
  spec?: object,
): ConductorWrite {
  const body = { metadata: { ...precondition(node.metadata), ...metadata }, ...(spec && { spec }) };
  return nodePatchWrite(purpose, name, body);
}

/** Sends a merge patch to a node. The patch has to contain its own precondition. */
export const nodePatchWrite = (
  purpose: ConductorWrite['purpose'],
  name: string,
  body: object,
): ConductorWrite => ({
  purpose,
  store: 'target',
  resource: resources.nodes,
  object: { name },
  verb: 'patch',
  type: 'merge',
  body,
});

/**
 * Returns the version that a patch applies to. Without a version, a patch would apply
 * unconditionally. No stored object has version 1, so the patch fails instead.
 */
const precondition = ({ resourceVersion }: ObjectMeta = {}): ObjectMeta => ({
  resourceVersion: resourceVersion || '1',
});
