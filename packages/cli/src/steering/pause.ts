import { marks, resources } from '@gardener-inplace/api';
import { isKubeError } from '@gardener-inplace/kube-runtime';
import type { Cluster } from '../cluster/cluster.js';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import type { Pause } from '../pools/pool.js';
import { parseDryRunMode, dryRunSuffix } from './dry-run.js';

/** How often an object is looked at again when something else changed it meanwhile. */
const pauseWriteAttempts = 5;

type Pausable = Pause['objects'][number];

/** Pauses or resumes each object of a pool. Resolves to whether any was changed. */
export async function setPaused(
  call: Call,
  cluster: Cluster,
  pause: Pause,
  paused: boolean,
): Promise<boolean> {
  const dryRun = parseDryRunMode(call);
  const verb = paused ? 'paused' : 'resumed';
  let isChanged = false;
  for (const object of pause.objects) {
    const changes =
      dryRun === 'client'
        ? isPaused(object, pause) !== paused
        : await write(cluster, pause, object, paused, dryRun === 'server');
    isChanged ||= changes;
    const outcome = changes ? `${verb}${dryRunSuffix(dryRun)}` : 'unchanged';
    writeLine(
      call.stdout,
      `${pause.resource.kind.toLowerCase()}/${object.metadata?.name ?? ''} ${outcome}`,
    );
  }
  return isChanged;
}

const isPaused = ({ metadata, spec = {} }: Pausable, { resource }: Pause): boolean =>
  resource === resources.leases
    ? metadata?.annotations?.[marks.paused] === 'true'
    : 'paused' in spec && spec.paused === true;

async function write(
  cluster: Cluster,
  pause: Pause,
  first: Pausable,
  paused: boolean,
  dryRun: boolean,
): Promise<boolean> {
  const client = cluster[pause.store];
  const { resource } = pause;
  const reference = { namespace: first.metadata?.namespace, name: first.metadata?.name ?? '' };
  const annotationValue = paused ? 'true' : null;
  for (let attempt = 1, object = first; ; attempt += 1) {
    if (isPaused(object, pause) === paused) return false;
    const { uid, resourceVersion } = object.metadata ?? {};
    const body =
      resource === resources.leases
        ? { metadata: { uid, annotations: { [marks.paused]: annotationValue } } }
        : { metadata: { uid, resourceVersion }, spec: { paused: paused || null } };
    try {
      await client.patch(
        resource,
        reference,
        { type: 'merge', body },
        { ...cluster.options, dryRun },
      );
      return true;
    } catch (error) {
      if (!isKubeError(error, 'Conflict') || attempt === pauseWriteAttempts) throw error;
      object = await client.get<Pausable>(resource, reference, cluster.options);
    }
  }
}
