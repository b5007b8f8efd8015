// Names the Lease in which the processes of `runNodeRollout` note their calls of `update`, and its
// annotations. `kubectl inplace` reads that Lease too.
import { createHash } from 'node:crypto';

interface LeaseAddress {
  readonly namespace: string;
  readonly name: string;
}

/**
 * Lease annotation, set by `runNodeRollout`. Followed by a hash of a node's name. Tells other
 * replicas about that node's update.
 */
export const noteKeyPrefix = 'inplace.gardener.cloud/update-';

/**
 * Lease annotation, set by `runNodeRollout`. Followed by a hash of a node's name. Says that the
 * process which updates that node is silent, and when a replica will take over.
 */
const reportKeyPrefix = 'inplace.gardener.cloud/silent-';

/** The notes have a Lease of their own, because each renewal would conflict with the record. */
export const updatesLeaseOf = ({ namespace, name }: LeaseAddress): LeaseAddress => ({
  namespace,
  name: `${name}-updates`,
});

/** Returns the keys of the annotations about a node. */
export function callKeysOf(node: string): { readonly note: string; readonly report: string } {
  // The node's name may be too long for the key of an annotation.
  const hash = createHash('sha256').update(node).digest('hex').slice(0, 32);
  return { note: noteKeyPrefix + hash, report: reportKeyPrefix + hash };
}
