import { marks, type ObjectMeta, resources } from '@gardener-inplace/api';
import { stagingOf } from '@gardener-inplace/node-state/internal';
import { requestText } from '../../node/staging-requests.js';
import type { Starts } from '../../core/outcome.js';
import type { ObservedNode } from './observe.js';
import {
  conductorLease,
  type ConductorRecord,
  formatConductorRecord,
  conductorRecordAnnotation,
} from './record.js';
import type { ConductorWrite } from './types.js';

/**
 * Without a version a patch would apply unconditionally. No stored object has version 1, so it
 * fails instead.
 */
const precondition = ({ resourceVersion }: ObjectMeta = {}): ObjectMeta => ({
  resourceVersion: resourceVersion || '1',
});

/** Stores the record. Of two conductors that read the same Lease, or none, only one succeeds. */
export function recordWrite(
  pool: string,
  lease: ObjectMeta | undefined,
  record: ConductorRecord,
): ConductorWrite {
  return leaseWrite(pool, lease, { [conductorRecordAnnotation]: formatConductorRecord(record) });
}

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
 * Node annotation, set by `kubectl inplace roll`. Says that `roll` added `scale-down-disabled` to a
 * canary, and holds the previous value.
 */
const protectionAnnotation = 'inplace.gardener.cloud/canary-protection';

/**
 * Protects a canary from the cluster autoscaler, or ends that protection. A canary is empty, and so
 * the first node that the autoscaler would remove. While the pool's controller has set the
 * annotation too, that controller removes it.
 */
export function autoscalerWrite(
  { name, node }: ObservedNode,
  isSoaking: boolean,
): readonly ConductorWrite[] {
  const {
    autoscalerScaleDownDisabled: key,
    autoscalerScaleDownDisabledByUs: byController,
    autoscalerPrevious,
  } = marks;
  const current = node.metadata?.annotations ?? {};
  const replaced = current[protectionAnnotation];
  if (isSoaking ? current[key] === 'true' : replaced === undefined) return [];
  const restoredKey = current[byController] === undefined ? key : autoscalerPrevious;
  const annotations = isSoaking
    ? { [key]: 'true', [protectionAnnotation]: replaced ?? current[key] ?? '' }
    : { [restoredKey]: replaced || null, [protectionAnnotation]: null };
  return [nodeWrite('autoscaler', { name, node }, { annotations })];
}

/**
 * Asks the next nodes to stage their update, and removes our requests that are left over. A node
 * gets one write per plan.
 */
export function stagingWrites(
  nodes: readonly ObservedNode[],
  { toStage = [] }: Starts,
  earlier: readonly Pick<ConductorWrite, 'object'>[],
  owner: string,
  now: string,
): readonly ConductorWrite[] {
  return nodes.flatMap((observed) => {
    const { report, request } = stagingOf(observed.node);
    const isLeftOver = request?.owner === owner && (report === undefined || !observed.isCandidate);
    if (
      !(isLeftOver || toStage.includes(observed.name)) ||
      earlier.some(({ object }) => object.name === observed.name)
    ) {
      return [];
    }
    return nodeWrite('stage', observed, {
      annotations: {
        [marks.stagingRequest]: isLeftOver ? null : requestText(observed.node, owner, now),
      },
    });
  });
}

/**
 * Sets or removes the label. The patch fails if the node has changed at all: if it was held, say,
 * or is no longer a candidate.
 */
export const labelWrite = (
  purpose: 'select' | 'remove-stray-selection',
  observed: ObservedNode,
): ConductorWrite =>
  nodeWrite(purpose, observed, {
    labels: { [marks.selected]: purpose === 'select' ? 'true' : null },
  });

export const nodeWrite = (
  purpose: ConductorWrite['purpose'],
  { name, node }: Pick<ObservedNode, 'name' | 'node'>,
  metadata: object,
  spec?: object,
): ConductorWrite => ({
  purpose,
  store: 'target',
  resource: resources.nodes,
  object: { name },
  verb: 'patch',
  type: 'merge',
  body: { metadata: { ...precondition(node.metadata), ...metadata }, ...(spec && { spec }) },
});
