import { type InPlacePool, type MachineDeployment, resources } from '@gardener-inplace/api';
import { isKubeError } from '@gardener-inplace/kube-runtime';
import { type NamedPool, recordHolder } from '@gardener-inplace/state-machine';
import type { Cluster } from '../cluster/cluster.js';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import type { PlainPool } from '../pools/find-pool.js';
import { dryRunOf, dryRunSuffix } from './dry-run.js';

/** How often an object is looked at again when something else changed it meanwhile. */
const attempts = 5;

export type PausablePool = NamedPool | PlainPool;
type Pausable = MachineDeployment | InPlacePool;

/**
 * Pauses or resumes an InPlacePool, or every deployment of a pool. The one that holds the pool's record comes first: once its pause is stored no new
 * selection can be written.
 */
export async function setPaused(call: Call, cluster: Cluster, pool: PausablePool, paused: boolean): Promise<boolean> {
  const dryRun = dryRunOf(call);
  const isPlain = 'pool' in pool;
  let isChanged = false;
  for (const object of isPlain ? [pool.pool] : holderFirst(pool)) {
    const changes = dryRun === 'client' ? isPaused(object) !== paused : await write(cluster, isPlain, object, paused, dryRun === 'server');
    isChanged ||= changes;
    const verb = changes ? `${paused ? 'paused' : 'resumed'}${dryRunSuffix(dryRun)}` : 'unchanged';
    writeLine(call.stdout, `${isPlain ? 'inplacepool' : 'machinedeployment'}/${object.metadata?.name ?? ''} ${verb}`);
  }
  return isChanged;
}

function holderFirst({ snapshot: { deployments } }: NamedPool): readonly MachineDeployment[] {
  const holder = recordHolder(deployments);
  return [...deployments].sort((a, b) => Number(b === holder) - Number(a === holder));
}

const isPaused = ({ spec }: Pausable): boolean => spec.paused === true;

async function write(cluster: Cluster, isPlain: boolean, first: Pausable, paused: boolean, dryRun: boolean): Promise<boolean> {
  const [client, resource] = isPlain ? [cluster.target, resources.inPlacePools] : [cluster.control, resources.machineDeployments];
  const reference = { namespace: first.metadata?.namespace, name: first.metadata?.name ?? '' };
  for (let attempt = 1, object = first; ; attempt += 1) {
    if (isPaused(object) === paused) return false;
    const { uid, resourceVersion } = object.metadata ?? {};
    const body = { metadata: { uid, resourceVersion }, spec: { paused: paused || null } };
    try {
      await client.patch(resource, reference, { type: 'merge', body }, { ...cluster.options, dryRun });
      return true;
    } catch (error) {
      if (!isKubeError(error, 'Conflict') || attempt === attempts) throw error;
      object = await client.get<Pausable>(resource, reference, cluster.options);
    }
  }
}
