// Reads the versions that a Shoot's pool is being updated to, from the OperatingSystemConfig in the
// Secret of its node agents. The nodes show these versions only after the first has been updated.
import {
  inPlaceSpecOf,
  marks,
  type Node,
  type OperatingSystemConfig,
  resources,
  type Secret,
} from '@gardener-inplace/api';
import { kindProblem, versionsText } from '@gardener-inplace/api/internal';
import { isKubeError } from '@gardener-inplace/kube-runtime';
import { type NodePool, nodePools } from '@gardener-inplace/rollout';
import { readAllObjects } from '../files/read-objects.js';
import type { ConfiguredVersions } from '../pools/cluster-objects.js';
import { Problem } from '../problem/problem.js';
import type { Cluster } from './cluster.js';

/**
 * Reads the target versions of each pool in which all nodes still need the update or are getting
 * it. A pool is left out if its Secret cannot be read.
 */
export async function readConfiguredVersions(
  cluster: Cluster,
  nodes: readonly Node[],
  isAskedAbout: (pool: string) => boolean,
): Promise<ReadonlyMap<string, ConfiguredVersions>> {
  const pools = nodePools({ nodes }).filter(
    ({ name, members }) => isAskedAbout(name) && members.every(({ phase }) => phase !== 'Idle'),
  );
  const results = await Promise.all(
    pools.map(async (pool) => ({ pool, versions: await readPoolVersions(cluster, pool) })),
  );

  const versionsByPool = new Map<string, ConfiguredVersions>();
  for (const { pool, versions } of results) {
    if (versions !== undefined) versionsByPool.set(pool.name, versions);
  }
  return versionsByPool;
}

/**
 * Describes the target versions of a pool, such as `kubelet 1.36.2, OS 1592.4.0`. Returns undefined
 * if its Secret cannot be read.
 */
export async function describeTarget(
  cluster: Cluster,
  nodes: readonly Node[],
  poolName: string,
): Promise<string | undefined> {
  const pool = nodePools({ nodes }).find(({ name }) => name === poolName);
  const versions = pool === undefined ? undefined : await readPoolVersions(cluster, pool);
  return versionsText(versions?.kubelet, versions?.os);
}

async function readPoolVersions(
  { target, options }: Cluster,
  pool: NodePool,
): Promise<ConfiguredVersions | undefined> {
  const name = findSecretName(pool);
  if (name === undefined) return undefined;

  try {
    const secretName = { namespace: 'kube-system', name };
    const secret = await target.get<Secret>(resources.secrets, secretName, options);
    if (isOutdated(secret, pool)) return undefined;
    return await parseVersions(secret);
  } catch (error) {
    // The versions are optional, so a refused request or an invalid config fails no command.
    const isUnreadable = isKubeError(error) || error instanceof Problem;
    if (isUnreadable && !options.signal?.aborted) return undefined;
    throw error;
  }
}

/** Returns the name of the agents' Secret, unless the nodes name different ones. */
function findSecretName({ members }: NodePool): string | undefined {
  const [name, otherName] = new Set(
    members.map(({ node }) => node.metadata?.labels?.[marks.nodeAgentSecretName]),
  );
  return otherName === undefined ? name : undefined;
}

/**
 * Whether the Secret still has the config that a waiting node has already applied. gardenlet may
 * write the new config later than the new machine template.
 */
function isOutdated(secret: Secret, { members }: NodePool): boolean {
  const checksum = secret.metadata?.annotations?.[marks.secretChecksum];
  return members.some(
    ({ phase, node }) =>
      phase === 'Candidate' && node.metadata?.annotations?.[marks.appliedChecksum] === checksum,
  );
}

async function parseVersions({ data }: Secret): Promise<ConfiguredVersions | undefined> {
  // The config is passed as stdin, so that it is parsed like any manifest.
  async function* configAsStream() {
    yield Buffer.from(data?.['osc.yaml'] ?? '', 'base64');
  }
  const [{ value }] = await readAllObjects({ stdin: configAsStream() }, '-');
  if (kindProblem(value, 'OperatingSystemConfig') !== undefined) return undefined;

  const spec = inPlaceSpecOf(value as unknown as OperatingSystemConfig).value;
  return {
    kubelet: normalizeVersion(spec?.kubelet),
    os: normalizeVersion(spec?.operatingSystemVersion),
  };
}

/** Removes a leading `v`. The config is unchecked, so the value may be empty or of any type. */
function normalizeVersion(version: unknown): string | undefined {
  if (typeof version !== 'string') return undefined;
  return version.replace(/^v/, '') || undefined;
}
