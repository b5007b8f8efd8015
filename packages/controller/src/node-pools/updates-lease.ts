// The Lease in which the processes of `runNodeRollout` note their calls of `update`: its name, its
// annotations and its requests. `kubectl inplace` reads that Lease too.
import { createHash } from 'node:crypto';
import { resources } from '@gardener-inplace/api';
import {
  type Clock,
  isKubeError,
  type KubeClient,
  type KubeObject,
} from '@gardener-inplace/kube-runtime';

interface LeaseAddress {
  readonly namespace: string;
  readonly name: string;
}

/** A request that hangs must end well before other replicas take this process for dead. */
const requestMilliseconds = 8000;

/** The annotations of a merge patch. Null removes an annotation. */
export type Annotations = Readonly<Record<string, string | null>>;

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

export class UpdatesLease {
  /** The monotonic time of the last write. It is -Infinity at first, and after a failed read. */
  lastWriteAt = -Infinity;

  constructor(
    private readonly client: KubeClient,
    private readonly address: LeaseAddress,
    private readonly clock: Clock,
  ) {}

  /** Patches the annotations, and creates the Lease first if it is missing. */
  async write(annotations: Annotations = {}): Promise<void> {
    const { client, address, clock } = this;
    const body = buildLeasePatch(annotations, clock.now());
    const options = { signal: AbortSignal.timeout(requestMilliseconds) };
    const send = () => client.patch(resources.leases, address, { type: 'merge', body }, options);
    await send().catch((error: unknown) =>
      isKubeError(error, 'NotFound')
        ? client.create(resources.leases, { metadata: address }, options).then(send)
        : Promise.reject(error as Error),
    );
    this.lastWriteAt = clock.monotonic();
  }

  /**
   * Rejects on a 404 too. That may come from a proxy, so it must not count as a Lease without
   * notes. If the Lease is really gone, the next write creates it again.
   */
  async read(signal: AbortSignal): Promise<KubeObject> {
    try {
      return await this.client.get(resources.leases, this.address, { signal });
    } catch (error) {
      this.lastWriteAt = -Infinity;
      throw error;
    }
  }
}

function buildLeasePatch(annotations: Annotations, now: number): object {
  // A patch that changes nothing succeeds even if the server's store is full, so every patch sets
  // `renewTime`. That field needs six digits after the second.
  const renewTime = new Date(now).toISOString().replace('Z', '000Z');
  return { metadata: { annotations }, spec: { renewTime } };
}
