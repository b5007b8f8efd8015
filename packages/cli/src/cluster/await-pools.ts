// `status --wait`. It lists the objects anew each time, because a watch that is silently broken
// could end it on an old state.
import { listed, readDuration } from '@gardener-inplace/api/helpers';
import { isKubeError, retryFor, sleep, systemClock } from '@gardener-inplace/kube-runtime';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import type { Call, Name } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import { isAboutProgram, reportPools, summarizeState, waitLines } from '../output/pool-report.js';
import { writeLine } from '../output/sanitize.js';
import { knownPools, type LoadedPools, narrowPools, type NeededPods } from '../pools/find-pool.js';
import { hiddenPools } from '../pools/pool-objects.js';
import type { Doubt, ReportedPool } from '../pools/pool.js';
import { Problem } from '../problem/problem.js';
import { parseTimeLimit, withCluster } from './cluster.js';
import { readVisiblePools } from './read-pools.js';

const shortestPause = 2000;
const longestPause = 60_000;

interface End {
  readonly loaded: LoadedPools;
  /** Undefined if the pools are complete. */
  readonly problem: Problem | undefined;
}

/**
 * Reads the pools until they are complete, one needs manual action, or `--timeout` has passed. Once
 * it has read them, it waits out outages.
 */
export function awaitPools(call: Call, needed: NeededPods, policy: PoolPolicy): Promise<End> {
  const deadline = performance.now() + (parseTimeLimit(call, 'timeout') ?? Infinity);
  return withCluster(call, async (cluster) => {
    let loaded: LoadedPools | undefined;
    let last: string = '';
    for (;;) {
      const started = performance.now();
      let progress: string;
      let explain = commandsFor(call).status();
      try {
        loaded = await readVisiblePools(cluster, needed);
        const pools = reportPools(call, awaited(loaded, call.names?.[0]), policy, cluster.now());
        const problem = findManualActionProblem(pools);
        if (problem !== undefined || pools.every(isSettled)) {
          return { loaded, problem: problem ?? whyUnknown(call, loaded, pools) };
        }
        const open = pools.filter((pool) => !isSettled(pool));
        progress = listed(open.map(describeProgress));
        explain = explainCommand(open[0]!);
      } catch (error) {
        if (
          loaded === undefined ||
          call.signal?.aborted ||
          !isKubeError(error) ||
          retryFor(error).kind === 'never'
        ) {
          throw error;
        }
        progress = `the API server (${error.message})`;
      }
      if (progress !== last) writeLine(call.stderr, `waiting for ${progress}`);
      last = progress;
      const left = deadline - performance.now();
      if (left <= 0) return { loaded, problem: timedOut(progress, explain) };
      // A large cluster is read less often, so that waiting occupies neither this computer nor the
      // server.
      const pause = Math.min(
        Math.max(shortestPause, 10 * (performance.now() - started)),
        longestPause,
      );
      await sleep(systemClock, Math.min(pause, left), call.signal);
      call.signal?.throwIfAborted();
    }
  });
}

/** A pool that is not found may be the one whose Lease cannot be read. */
function awaited(loaded: LoadedPools, wanted: Name | undefined): LoadedPools {
  const name = wanted?.name;
  const [skipped] = loaded.unreadable;
  if (name === undefined || loaded.pools.some((pool) => pool.name === name)) {
    return narrowPools(loaded, wanted);
  }
  if (skipped === undefined && readDuration(name) !== undefined) throw durationAsPool(name);
  if (skipped === undefined) return narrowPools(loaded, wanted);
  const detail = `no pool that can be read has this name, and ${skipped}`;
  throw new Problem('STATE_UNKNOWN', {
    where: `pool ${name}`,
    detail,
    help: "check the name, or restart that pool's program",
  });
}

/** The `--wait` of `roll` takes a duration, so `status --wait 5m` is an easy mistake. */
const durationAsPool = (name: string): Problem =>
  new Problem('POOL_UNKNOWN', {
    where: `pool ${name}`,
    detail: 'no in-place pool has this name',
    help: `--wait takes no value; to limit the wait, use --wait --timeout ${name}`,
  });

const isSettled = ({ report, doubt }: ReportedPool): boolean =>
  report.poolStatus.state === 'done' && !doubt?.isStale;

function describeProgress(reported: ReportedPool): string {
  const { pool, report, total, doubt, absence } = reported;
  const warning = absence && report.warnings.find(isAboutProgram);
  if (warning !== undefined) return `pool ${pool} (${warning.detail}; ${warning.help})`;
  if (doubt?.isStale) return `pool ${pool} (${doubt.detail})`;
  const counts = `${summarizeState(reported)}, ${report.updated} of ${total} nodes updated`;
  return `pool ${pool} (${[counts, ...waitLines(reported)].join('; it ')})`;
}

const explainCommand = ({ advice }: ReportedPool): string =>
  advice.commands.explain(advice.argument());

const timedOut = (progress: string, explain: string): Problem =>
  new Problem('TIMED_OUT', {
    where: 'kubectl inplace status --wait',
    detail: `timed out waiting for ${progress}`,
    help: `run this command again, or see what it waits for with ${explain}`,
  });

/** A change that the pool's program has not seen yet may be the remedy. */
function findManualActionProblem(pools: readonly ReportedPool[]): Problem | undefined {
  const blockedPool = pools.find(
    ({ report, doubt }) => report.poolStatus.needsPerson !== undefined && !doubt?.isStale,
  );
  const { code = '' } = blockedPool?.report.poolStatus.needsPerson ?? {};
  return (
    blockedPool &&
    new Problem(code, {
      where: `pool ${blockedPool.pool}`,
      detail: 'the pool needs manual action',
      help: `see ${explainCommand(blockedPool)}`,
    })
  );
}

/** Why pools that look complete may not be. Waiting longer would not tell. */
function whyUnknown(
  call: Call,
  loaded: LoadedPools,
  pools: readonly ReportedPool[],
): Problem | undefined {
  const isOfAll = call.positionals.length === 0;
  const hidden = hiddenPools(call, loaded);
  const [doubt]: readonly Doubt[] = [
    pools.length === 0 ? { detail: 'there is no pool to wait for', help: knownPools([]) } : [],
    isOfAll && hidden !== undefined
      ? { detail: hidden, help: 'ask for the RBAC permission to list inplacepools, or name a pool' }
      : [],
    isOfAll
      ? loaded.unreadable.map((detail) => ({ detail, help: 'restart its program, or name a pool' }))
      : [],
    loaded.objects.pods === undefined
      ? { detail: 'you may not list pods', help: 'ask for a ClusterRole that can list pods' }
      : [],
    pools.flatMap((pool) => pool.doubt ?? []),
  ].flat();
  const where = 'kubectl inplace status --wait';
  return (
    doubt &&
    new Problem('STATE_UNKNOWN', {
      where,
      detail: `cannot tell whether all is complete: ${doubt.detail}`,
      help: doubt.help,
    })
  );
}
