import { withCluster } from '../cluster/cluster.js';
import { readPools } from '../cluster/read-pools.js';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { type LoadedPools, onlyPool } from '../pools/find-pool.js';
import { Problem } from '../problem/problem.js';
import { dryRunOf } from '../steering/dry-run.js';
import { requirePauseRights } from '../steering/require-rights.js';
import { type PausablePool, setPaused } from '../steering/pause.js';
import { exitCodeFor } from '../steering/unchanged.js';

/** Pauses or resumes pools: what has begun finishes, nothing new is begun while paused. */
export async function execute(call: Call): Promise<number> {
  const dryRun = dryRunOf(call);
  const names = call.positionals;
  if (names.length === 0)
    throw new Problem('USAGE', {
      where: `kubectl inplace ${call.command}`,
      detail: 'no pool specified',
      help: `see kubectl inplace ${call.command} --help`,
    });
  return withCluster(call, async (cluster) => {
    const loaded = await readPools(cluster, 'none', names);
    const chosen = [...new Set(names.flatMap((name) => poolsNamed(call, loaded, name)))];
    if (dryRun !== 'client') await requirePauseRights(cluster, chosen);
    let isChanged = false;
    for (const pool of chosen) isChanged = (await setPaused(call, cluster, pool, call.command === 'pause')) || isChanged;
    return exitCodeFor(call, isChanged);
  });
}

/** If pools of both kinds have the name, it means Gardener's. */
function poolsNamed({ stderr }: Call, { pools, plainPools }: LoadedPools, name: string): readonly PausablePool[] {
  const [, plainName] = /^inplacepools?\/(.+)/.exec(name) ?? [];
  if (plainName !== undefined) return onlyPool(plainPools, plainName);
  const found = onlyPool([...pools, ...plainPools], name);
  const withMachines = found.filter((pool) => 'snapshot' in pool);
  if (withMachines.length === 0 || withMachines.length === found.length) return found;
  writeLine(stderr, `note: skipping the InPlacePool of the same name; name it as inplacepool/${name}`);
  return withMachines;
}
