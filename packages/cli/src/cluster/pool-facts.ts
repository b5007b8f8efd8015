import { marks, resources, type Secret } from '@gardener-inplace/api';
import { isKubeError, type KubeObject } from '@gardener-inplace/kube-runtime';
import { agentSecretOf, leaderLeases, leadersOf, type LeaseFacts, type NamedPool, needsChecksum } from '@gardener-inplace/state-machine';
import type { Cluster } from './cluster.js';

/** Who works on the pools of a namespace; nothing where the Leases can't be read. */
export async function readLeaders(cluster: Cluster, namespace: string): Promise<ReturnType<typeof leadersOf>> {
  const leases = await Promise.all(
    leaderLeases.map((name) =>
      ifVisible(cluster.control.get<KubeObject & LeaseFacts>(resources.leases, { namespace, name }, cluster.options)),
    ),
  );
  return leadersOf(
    leases.flatMap((lease) => lease ?? []),
    cluster.now(),
  );
}

/** The pools with what only some may read: who works on them, and which configuration their agents follow. */
export async function withFacts(cluster: Cluster, pools: readonly NamedPool[]): Promise<readonly NamedPool[]> {
  const namespaces = [...new Set(pools.map(({ namespace }) => namespace))];
  const leaders = new Map(await Promise.all(namespaces.map(async (each) => [each, await readLeaders(cluster, each)] as const)));
  return Promise.all(
    pools.map(async (pool) => {
      const checksum = await checksumOf(cluster, pool);
      const expected = checksum === undefined ? {} : { expected: { checksum } };
      return { ...pool, snapshot: { ...pool.snapshot, ...leaders.get(pool.namespace), ...expected } };
    }),
  );
}

async function checksumOf({ target, options }: Cluster, { snapshot }: NamedPool): Promise<string | undefined> {
  const secret = needsChecksum(snapshot) ? agentSecretOf(snapshot) : undefined;
  const found = secret && (await ifVisible(target.get<Secret>(resources.secrets, secret, options)));
  return found?.metadata?.annotations?.[marks.secretChecksum];
}

/** Undefined if the user may not read it or the cluster does not have it. */
export async function ifVisible<T>(answer: Promise<T>): Promise<T | undefined> {
  try {
    return await answer;
  } catch (error) {
    if (isKubeError(error) && (error.code === 403 || error.code === 404)) return undefined;
    throw error;
  }
}
