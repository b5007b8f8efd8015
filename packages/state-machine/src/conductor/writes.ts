import { marks, type ObjectMeta, resources } from '@gardener-inplace/api';
import type { ObservedNode } from './observe.js';
import { conductorLease, type ConductorRecord, recordAnnotation } from './record.js';
import type { ConductorWrite } from './types.js';

/** Without a version a patch would apply unconditionally. No stored object has version 1, so it fails instead. */
const precondition = ({ resourceVersion }: ObjectMeta = {}): ObjectMeta => ({ resourceVersion: resourceVersion || '1' });

/** Stores the record. Of two conductors that read the same Lease, or none, only one succeeds. */
export function recordWrite(pool: string, lease: ObjectMeta | undefined, record: ConductorRecord): ConductorWrite {
  const object = conductorLease(pool);
  const annotations = { [recordAnnotation]: JSON.stringify(record) };
  const address = { purpose: 'record', store: 'target', resource: resources.leases, object } as const;
  if (lease !== undefined) return { ...address, verb: 'patch', type: 'merge', body: { metadata: { ...precondition(lease), annotations } } };
  return {
    ...address,
    verb: 'create',
    body: { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata: { ...object, annotations } },
  };
}

/** Sets or removes the label. The patch fails if the node has changed at all: if it was held, say, or is no longer a candidate. */
export const labelWrite = (purpose: 'select' | 'remove-stray-selection', { name, node }: ObservedNode): ConductorWrite => ({
  purpose,
  store: 'target',
  resource: resources.nodes,
  object: { name },
  verb: 'patch',
  type: 'merge',
  body: { metadata: { ...precondition(node.metadata), labels: { [marks.selected]: purpose === 'select' ? 'true' : null } } },
});
