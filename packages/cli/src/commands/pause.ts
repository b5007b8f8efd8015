// `kubectl inplace pause` and `kubectl inplace resume`. In a paused pool, updates that have begun
// are finished, and no new ones begin.
import { withCluster } from '../cluster/cluster.js';
import { readPools } from '../cluster/read-pools.js';
import type { Call, Name } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { warnOfLimitsOfPause } from '../pools/automatic-pools.js';
import { isBeingRolled } from '../pools/conductor-state.js';
import { filterPoolsByName } from '../pools/find-pool.js';
import type { Pool } from '../pools/pool.js';
import { Problem } from '../problem/problem.js';
import { parseDryRunMode } from '../steering/dry-run.js';
import { exitCodeFor } from '../steering/exit-code.js';
import { setPaused } from '../steering/pause.js';
import { requirePauseRights } from '../steering/require-rights.js';

type PausablePool = Pool & Required<Pick<Pool, 'pause'>>;

export async function execute(call: Call): Promise<number> {
  const dryRun = parseDryRunMode(call);
  const names = requirePoolNames(call);
  const paused = call.command === 'pause';

  return withCluster(call, async (cluster) => {
    const loaded = await readPools(cluster, {
      command: call.command,
      needed: 'none',
      names: call.positionals,
    });
    const pausable = loaded.pools.filter(isPausable);
    const pools = [...new Set(names.flatMap((name) => findPools(call, pausable, name)))];
    const pauses = pools.map((pool) => pool.pause());
    if (dryRun !== 'client') await requirePauseRights(cluster, pauses);

    let isAnyChanged = false;
    for (const pause of pauses) {
      const isChanged = await setPaused(call, cluster, pause, paused);
      isAnyChanged ||= isChanged;
    }

    if (paused) {
      const isConducted = (pool: Pool): boolean =>
        pool.mayBeConducted && isBeingRolled(loaded.objects, pool.name);
      warnOfLimitsOfPause(call, pools, isConducted);
    }
    return exitCodeFor(call, isAnyChanged);
  });
}

function requirePoolNames({ names = [], command }: Call): readonly Name[] {
  if (names.length > 0) return names;
  throw new Problem('USAGE', {
    where: `kubectl inplace ${command}`,
    detail: 'no pool specified',
    help: `see kubectl inplace ${command} --help`,
  });
}

const isPausable = (pool: Pool): pool is PausablePool => 'pause' in pool;

/** Finds the pools of a name. If an InPlacePool shares the name, the name means the other pool. */
function findPools(
  { stderr }: Call,
  pools: readonly PausablePool[],
  wanted: Name,
): readonly PausablePool[] {
  const matches = filterPoolsByName(pools, wanted);
  const otherKinds = matches.filter(({ kind }) => kind !== 'inplacepool');
  const isNameShared = otherKinds.length > 0 && otherKinds.length < matches.length;
  if (!isNameShared) return matches;

  writeLine(
    stderr,
    `note: skipping the InPlacePool of the same name; name it as inplacepool/${wanted.name}`,
  );
  return otherKinds;
}
