// Pauses or resumes the objects that describe a pool. A Lease is paused by an annotation, and every
// other object by `spec.paused`.
import { marks, type ObjectMeta, resources } from '@gardener-inplace/api';
import type { Cluster } from '../cluster/cluster.js';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import type { Pause } from '../pools/pool.js';
import { type DryRunMode, formatOutcome, parseDryRunMode } from './dry-run.js';
import { retryOnConflict } from './retry-on-conflict.js';

interface Pausable {
  readonly metadata?: ObjectMeta;
  readonly spec?: object;
}

/**
 * Pauses or resumes each object of a pool, and prints a line for it. Resolves to whether any object
 * was changed.
 */
export async function setPaused(
  call: Call,
  cluster: Cluster,
  pause: Pause,
  paused: boolean,
): Promise<boolean> {
  const dryRun = parseDryRunMode(call);
  const kind = pause.resource.kind.toLowerCase();
  const action = paused ? 'paused' : 'resumed';

  let isAnyChanged = false;
  for (const object of pause.objects) {
    const isChanged = await patchIfNeeded(cluster, pause, object, { paused, dryRun });
    const outcome = formatOutcome(action, { isChanged, dryRun });
    writeLine(call.stdout, `${kind}/${object.metadata?.name ?? ''} ${outcome}`);
    isAnyChanged ||= isChanged;
  }
  return isAnyChanged;
}

/** Resolves to whether the object was changed, or would have been without the dry run. */
function patchIfNeeded(
  cluster: Cluster,
  pause: Pause,
  object: Pausable,
  { paused, dryRun }: { readonly paused: boolean; readonly dryRun: DryRunMode },
): Promise<boolean> {
  const client = cluster[pause.store];
  const reference = { namespace: object.metadata?.namespace, name: object.metadata?.name ?? '' };

  return retryOnConflict({
    initial: object,
    async write(current) {
      if (isPaused(pause, current) === paused) return false;
      if (dryRun === 'client') return true;

      await client.patch(
        pause.resource,
        reference,
        { type: 'merge', body: buildPatch(pause, current, paused) },
        { ...cluster.options, dryRun: dryRun === 'server' },
      );
      return true;
    },
    reread: () => client.get<Pausable>(pause.resource, reference, cluster.options),
  });
}

function isPaused({ resource }: Pause, { metadata, spec = {} }: Pausable): boolean {
  if (resource === resources.leases) return metadata?.annotations?.[marks.paused] === 'true';
  return 'paused' in spec && spec.paused === true;
}

/** Builds the merge patch. To resume, it removes the annotation or the field with `null`. */
function buildPatch({ resource }: Pause, { metadata }: Pausable, paused: boolean) {
  const { uid, resourceVersion } = metadata ?? {};
  if (resource === resources.leases) {
    return { metadata: { uid, annotations: { [marks.paused]: paused ? 'true' : null } } };
  }
  return { metadata: { uid, resourceVersion }, spec: { paused: paused ? true : null } };
}
