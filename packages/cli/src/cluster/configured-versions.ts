import {
  inPlaceSpecOf,
  marks,
  type Node,
  type OperatingSystemConfig,
  resources,
  type Secret,
} from '@gardener-inplace/api';
import { versionsText } from '@gardener-inplace/api/helpers';
import { isKubeError } from '@gardener-inplace/kube-runtime';
import { nodePools } from '@gardener-inplace/rollout';
import { readObjects } from '../files/read-objects.js';
import type { ConfiguredVersions } from '../pools/find-pool.js';
import { Problem } from '../problem/problem.js';
import type { Cluster } from './cluster.js';

/**
 * The versions that each pool's agents are to install, by pool. Their Secret is read only until the
 * first node is updated and shows them. A pool is left out if its Secret cannot be read.
 */
export async function readConfiguredVersions(
  cluster: Cluster,
  nodes: readonly Node[],
  isAsked: (pool: string) => boolean,
): Promise<ReadonlyMap<string, ConfiguredVersions>> {
  const pools = nodePools({ nodes }).filter(
    ({ name, members }) => isAsked(name) && members.every(({ phase }) => phase !== 'Idle'),
  );
  const entries = pools.map(async (pool) => {
    const versions = await readPoolVersions(cluster, pool);
    return versions === undefined ? [] : [[pool.name, versions] as const];
  });
  return new Map((await Promise.all(entries)).flat());
}

/**
 * What the pool's agents are to install, such as `kubelet 1.36.2, OS 1592.4.0`. Undefined if their
 * Secret cannot be read.
 */
export async function describeTarget(
  cluster: Cluster,
  nodes: readonly Node[],
  name: string,
): Promise<string | undefined> {
  const pool = nodePools({ nodes }).find((each) => each.name === name);
  const { kubelet, os } = (pool && (await readPoolVersions(cluster, pool))) ?? {};
  return versionsText(kubelet, os);
}

async function readPoolVersions(
  { target, options }: Cluster,
  { members }: ReturnType<typeof nodePools>[number],
): Promise<ConfiguredVersions | undefined> {
  const [name, other] = new Set(
    members.map(({ node }) => node.metadata?.labels?.[marks.nodeAgentSecretName]),
  );
  if (name === undefined || other !== undefined) return undefined;
  try {
    const secret = await target.get<Secret>(
      resources.secrets,
      { namespace: 'kube-system', name },
      options,
    );
    const checksum = secret.metadata?.annotations?.[marks.secretChecksum];
    // gardenlet may write the config after the template. Until then it is the one that waiting
    // nodes have applied.
    if (
      members.some(
        ({ phase, node }) =>
          phase === 'Candidate' && node.metadata?.annotations?.[marks.appliedChecksum] === checksum,
      )
    ) {
      return undefined;
    }
    return await parseSecretVersions(secret);
  } catch (error) {
    if (!options.signal?.aborted && (isKubeError(error) || error instanceof Problem)) {
      return undefined;
    }
    throw error;
  }
}

async function parseSecretVersions({ data }: Secret): Promise<ConfiguredVersions> {
  const stdin = (async function* () {
    yield Buffer.from(data?.['osc.yaml'] ?? '', 'base64');
  })();
  const [{ value }] = await readObjects({ stdin }, '-');
  const { kubelet, operatingSystemVersion } =
    inPlaceSpecOf(value as unknown as OperatingSystemConfig).value ?? {};
  const plain = (version: unknown): string | undefined =>
    (typeof version === 'string' && version.replace(/^v/, '')) || undefined;
  return { kubelet: plain(kubelet), os: plain(operatingSystemVersion) };
}
