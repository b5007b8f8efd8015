// The loop of `status --wait`. It lists the objects anew each time, because a watch that has broken
// silently could end the wait on an outdated state.
import { readDuration } from '@gardener-inplace/api/helpers';
import { listed } from '@gardener-inplace/api/internal';
import { isKubeError, type KubeError, retryFor, systemClock } from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import { listUnfinishedNodes } from '@gardener-inplace/rollout/internal';
import type { Call, Name } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import { summarizeState, waitLines } from '../output/pool-lines.js';
import { isAboutMissingLeader, reportPools } from '../output/pool-report.js';
import { writeLine } from '../output/sanitize.js';
import type { LoadedPools, NeededPods } from '../pools/cluster-objects.js';
import { availablePoolsHelp, narrowPools } from '../pools/find-pool.js';
import { describeHiddenPools } from '../pools/load-pools.js';
import type { Doubt, ReportedPool } from '../pools/pool.js';
import { Problem } from '../problem/problem.js';
import { parseTimeLimit, withCluster } from './cluster.js';
import { readVisiblePools } from './read-pools.js';

const minPauseMilliseconds = 2000;
const maxPauseMilliseconds = 60_000;
/**
 * A pause lasts this many times as long as the last read, so that waiting for a large cluster
 * overloads neither this computer nor the server.
 */
const pausePerRead = 10;

interface WaitResult {
  /** The pools as they were last read. */
  readonly loaded: LoadedPools;
  /** Undefined if the pools are complete. */
  readonly problem: Problem | undefined;
  /** The nodes that complete pools have not updated, because they are set aside. */
  readonly leftOut?: readonly string[];
}

interface Ended extends Omit<WaitResult, 'loaded'> {
  readonly kind: 'ended';
}

interface Waiting {
  readonly kind: 'waiting';
  /** Completes the sentence "waiting for …". */
  readonly waitingFor: string;
  /** The command that shows the details, which is suggested after a timeout. */
  readonly detailsCommand: string;
}

/**
 * Reads the pools until they are complete, one needs manual action, or `--timeout` has passed.
 * After the first successful read, an outage of the API server does not end the wait.
 */
export function awaitPools(
  call: Call,
  needed: NeededPods,
  policy: PoolPolicy,
): Promise<WaitResult> {
  const deadline = performance.now() + (parseTimeLimit(call, 'timeout') ?? Infinity);

  return withCluster(call, async (cluster) => {
    let loaded: LoadedPools | undefined;
    let lastWaitingFor = '';

    while (true) {
      const startedAt = performance.now();
      let state: Ended | Waiting;
      try {
        loaded = await readVisiblePools(cluster, needed);
        const awaited = selectAwaitedPools(loaded, call.names?.[0]);
        state = judgePools(call, loaded, reportPools(call, awaited, policy, cluster.now()));
      } catch (error) {
        if (loaded === undefined || !isOutage(call, error)) throw error;
        state = waitForServer(call, error);
      }
      if (state.kind === 'ended') return { ...state, loaded };

      const { waitingFor } = state;
      if (waitingFor !== lastWaitingFor) writeLine(call.stderr, `waiting for ${waitingFor}`);
      lastWaitingFor = waitingFor;

      const timeLeft = deadline - performance.now();
      if (timeLeft <= 0) return { loaded, problem: timedOut(state) };

      const pause = pauseAfter(performance.now() - startedAt);
      await sleep(systemClock, Math.min(pause, timeLeft), call.signal);
      call.signal?.throwIfAborted();
    }
  });
}

/** Keeps only the named pool, if the user has named one. */
function selectAwaitedPools(loaded: LoadedPools, wanted: Name | undefined): LoadedPools {
  if (wanted !== undefined && !loaded.pools.some(({ name }) => name === wanted.name)) {
    // The missing pool may be the one whose Lease cannot be read.
    const [unreadable] = loaded.unreadable;
    if (unreadable !== undefined) throw poolMayBeUnreadable(wanted.name, unreadable);

    // The `--wait` of `roll` takes a duration, so `status --wait 5m` is an easy mistake.
    if (readDuration(wanted.name) !== undefined) throw durationAsPool(wanted.name);
  }
  return narrowPools(loaded, wanted);
}

/** Decides whether the wait is over. */
function judgePools(
  call: Call,
  loaded: LoadedPools,
  pools: readonly ReportedPool[],
): Ended | Waiting {
  const blockedPool = pools.find(needsManualAction);
  if (blockedPool !== undefined) return { kind: 'ended', problem: manualActionNeeded(blockedPool) };

  const incompletePools = pools.filter((pool) => !isComplete(pool));
  const [firstIncomplete] = incompletePools;
  if (firstIncomplete !== undefined) {
    return {
      kind: 'waiting',
      waitingFor: listed(incompletePools.map(describeProgress)),
      detailsCommand: explainCommand(firstIncomplete),
    };
  }

  const doubt = findDoubt(call, loaded, pools);
  if (doubt !== undefined) return { kind: 'ended', problem: stateUnknown(doubt) };

  const leftOut = pools.flatMap(({ report }) => listUnfinishedNodes(report.poolStatus));
  return { kind: 'ended', problem: undefined, leftOut: [...new Set(leftOut)] };
}

/** A stale report does not count, because the change that it lacks may be the remedy. */
const needsManualAction = ({ report, doubt }: ReportedPool): boolean =>
  report.poolStatus.needsPerson !== undefined && !doubt?.isStale;

const isComplete = ({ report, doubt }: ReportedPool): boolean =>
  report.poolStatus.state === 'done' && !doubt?.isStale;

/** Finds a reason why pools that look complete may not be. Waiting longer would not settle it. */
function findDoubt(
  call: Call,
  loaded: LoadedPools,
  pools: readonly ReportedPool[],
): Doubt | undefined {
  if (pools.length === 0) {
    return { detail: 'there is no pool to wait for', help: availablePoolsHelp([]) };
  }

  const awaitsAllPools = call.positionals.length === 0;
  if (awaitsAllPools) {
    const hidden = describeHiddenPools(call, loaded);
    if (hidden !== undefined) {
      const help = 'ask for the RBAC permission to list inplacepools, or name a pool';
      return { detail: hidden, help };
    }

    const [unreadable] = loaded.unreadable;
    if (unreadable !== undefined) {
      return { detail: unreadable, help: 'restart its program, or name a pool' };
    }
  }

  if (loaded.objects.pods === undefined) {
    return { detail: 'you may not list pods', help: 'ask for a ClusterRole that can list pods' };
  }
  return pools.find(({ doubt }) => doubt !== undefined)?.doubt;
}

function describeProgress(reported: ReportedPool): string {
  const { pool, report, total, doubt, absence } = reported;

  // If the pool's program is not running, that matters more than the numbers.
  const warning = absence === undefined ? undefined : report.warnings.find(isAboutMissingLeader);
  if (warning !== undefined) return `pool ${pool} (${warning.detail}; ${warning.help})`;
  if (doubt?.isStale) return `pool ${pool} (${doubt.detail})`;

  const counts = `${summarizeState(reported)}, ${report.updated} of ${total} nodes updated`;
  const details = [counts, ...waitLines(reported)].join('; it ');
  return `pool ${pool} (${details})`;
}

const explainCommand = ({ advice }: ReportedPool): string =>
  advice.commands.explain(advice.argument());

/** Whether a request failed in a way that a later attempt may overcome. */
function isOutage({ signal }: Call, error: unknown): error is KubeError {
  if (signal?.aborted) return false;
  return isKubeError(error) && retryFor(error).kind !== 'never';
}

const waitForServer = (call: Call, error: KubeError): Waiting => ({
  kind: 'waiting',
  waitingFor: `the API server (${error.message})`,
  detailsCommand: commandsFor(call).status(),
});

function pauseAfter(readMilliseconds: number): number {
  const pause = Math.max(minPauseMilliseconds, pausePerRead * readMilliseconds);
  return Math.min(pause, maxPauseMilliseconds);
}

const manualActionNeeded = (reported: ReportedPool): Problem =>
  new Problem(reported.report.poolStatus.needsPerson?.code ?? '', {
    where: `pool ${reported.pool}`,
    detail: 'the pool needs manual action',
    help: `see ${explainCommand(reported)}`,
  });

const stateUnknown = ({ detail, help }: Doubt): Problem =>
  new Problem('STATE_UNKNOWN', {
    where: 'kubectl inplace status --wait',
    detail: `cannot tell whether all is complete: ${detail}`,
    help,
  });

const timedOut = ({ waitingFor, detailsCommand }: Waiting): Problem =>
  new Problem('TIMED_OUT', {
    where: 'kubectl inplace status --wait',
    detail: `timed out waiting for ${waitingFor}`,
    help: `run this command again, or see what it waits for with ${detailsCommand}`,
  });

const poolMayBeUnreadable = (name: string, reason: string): Problem =>
  new Problem('STATE_UNKNOWN', {
    where: `pool ${name}`,
    detail: `no pool that can be read has this name, and ${reason}`,
    help: "check the name, or restart that pool's program",
  });

const durationAsPool = (name: string): Problem =>
  new Problem('POOL_UNKNOWN', {
    where: `pool ${name}`,
    detail: 'no in-place pool has this name',
    help: `--wait takes no value; to limit the wait, use --wait --timeout ${name}`,
  });
