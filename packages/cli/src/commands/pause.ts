import { withCluster } from '../cluster/cluster.js';
import { readPools } from '../cluster/read-pools.js';
import type { Call, Name } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { warnOfLimitsOfPause } from '../pools/automatic-pools.js';
import { isBeingRolled, onlyPool } from '../pools/find-pool.js';
import type { Pool } from '../pools/pool.js';
import { Problem } from '../problem/problem.js';
import { parseDryRunMode } from '../steering/dry-run.js';
import { requirePauseRights } from '../steering/require-rights.js';
import { setPaused } from '../steering/pause.js';
import { exitCodeFor } from '../steering/unchanged.js';

/** Pauses or resumes pools: what has begun finishes, nothing new is begun while paused. */
export async function execute(call: Call): Promise<number> {
  const dryRun = parseDryRunMode(call);
  const { names = [] } = call;
  if (names.length === 0) {
    throw new Problem('USAGE', {
      where: `kubectl inplace ${call.command}`,
      detail: 'no pool specified',
      help: `see kubectl inplace ${call.command} --help`,
    });
  }
  return withCluster(call, async (cluster) => {
    const loaded = await readPools(call.command, cluster, 'none', call.positionals);
    const pools = loaded.pools.filter((pool) => 'pause' in pool);
    const named = [...new Set(names.flatMap((name) => poolsNamed(call, pools, name)))];
    const chosen = named.map((pool) => pool.pause!());
    if (dryRun !== 'client') await requirePauseRights(cluster, chosen);
    let isChanged = false;
    for (const pause of chosen) {
      isChanged = (await setPaused(call, cluster, pause, call.command === 'pause')) || isChanged;
    }
    if (call.command === 'pause') {
      warnOfLimitsOfPause(
        call,
        named,
        (pool) => pool.mayBeConducted && isBeingRolled(loaded.objects, pool.name),
      );
    }
    return exitCodeFor(call, isChanged);
  });
}

/** If an InPlacePool shares its name, the name means the other pool. */
function poolsNamed({ stderr }: Call, pools: readonly Pool[], wanted: Name): readonly Pool[] {
  const matches = onlyPool(pools, wanted);
  const others = matches.filter(({ kind }) => kind !== 'inplacepool');
  if (others.length === 0 || others.length === matches.length) return matches;
  writeLine(
    stderr,
    `note: skipping the InPlacePool of the same name; name it as inplacepool/${wanted.name}`,
  );
  return others;
}
