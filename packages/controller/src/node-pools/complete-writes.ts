// The client through which the loop of a node pool writes.
import type { KubeClient, Resource } from '@gardener-inplace/kube-runtime';

/** An access review is sent with `create`, but it is a question and stores nothing. */
const isReview = ({ group }: Resource): boolean => group === 'authorization.k8s.io';

/**
 * Wraps a client so that its writes ignore their signals, and follow the mode of a dry run. A write
 * that is aborted on its way might be applied without being reported. Evictions keep their signals,
 * because they are not reported and may hang.
 */
export function withCompleteWrites(client: KubeClient, mode?: 'client' | 'server'): KubeClient {
  const dryRun = mode === 'server';
  const skippedWrite = mode === 'client' ? Promise.resolve({} as never) : undefined;
  return {
    ...client,
    create(resource, object, call) {
      if (isReview(resource)) return client.create(resource, object, call);
      return (
        skippedWrite ?? client.create(resource, object, { ...call, signal: undefined, dryRun })
      );
    },
    patch: (resource, object, patch, call) =>
      skippedWrite ?? client.patch(resource, object, patch, { ...call, signal: undefined, dryRun }),
    delete: (resource, object, call) =>
      skippedWrite ?? client.delete(resource, object, { ...call, signal: undefined, dryRun }),
    evict: (pod, call) => skippedWrite ?? client.evict(pod, { ...call, dryRun }),
  };
}
