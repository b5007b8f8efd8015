import { isKubeError } from './error.js';
import type { CallOptions, KubeClient, KubeObject, ObjectReference, Resource } from './port.js';

interface Workload extends KubeObject {
  readonly spec?: { readonly replicas?: number };
}

/**
 * The desired replicas of workloads, by UID. It is 0 for one that was deleted or replaced. Those
 * that may not be read are left out.
 *
 * @throws KubeError if a request fails for another reason.
 */
export async function readReplicas(
  client: Pick<KubeClient, 'get'>,
  workloads: readonly {
    readonly uid: string;
    readonly resource: Resource;
    readonly object: ObjectReference;
  }[],
  options?: CallOptions,
): Promise<Readonly<Record<string, number>>> {
  const entries = workloads.map(
    async ({ uid, resource, object }): Promise<readonly (readonly [string, number])[]> => {
      try {
        const { metadata, spec } = await client.get<Workload>(resource, object, options);
        const exists = metadata?.uid === uid && metadata.deletionTimestamp === undefined;
        return [[uid, exists ? (spec?.replicas ?? 1) : 0]];
      } catch (error) {
        if (!isKubeError(error) || (error.code !== 403 && error.code !== 404)) throw error;
        return error.code === 404 ? [[uid, 0]] : [];
      }
    },
  );
  return Object.fromEntries((await Promise.all(entries)).flat());
}
