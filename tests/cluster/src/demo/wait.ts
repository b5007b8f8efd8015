import { setImmediate as nextTurn } from 'node:timers/promises';
import { type Pod, resources } from '@gardener-inplace/api';
import type { run } from '@gardener-inplace/cli';
import type { Workload } from '@gardener-inplace/simulation';
import type { TestCluster } from '@gardener-inplace/test-cluster';
import { falseIfLate, until } from '@gardener-inplace-tests/cluster/until';
import type { Landscape } from '../landscape/landscape.js';
import { progressLine, type Views } from '../landscape/views.js';
import type { Manifests } from '../manifests/contents.js';
import { poolsOf } from '../manifests/pools.js';
import { ClusterProblem } from '../problem.js';
import { checkNoCrash, checkNoFailure, keepLogs } from './checks.js';
import type { Screen } from './screen.js';

/** Without progress for this long, the wait says what it is waiting for. */
const slowSeconds = 45;

/** Without progress for this long, the run has hung. A busy machine must not reach it. */
const hungSeconds = 600;

interface Display {
  /** Shows the current state and returns it. A state that was not seen before is progress. */
  readonly showProgress?: (() => string) | undefined;
  readonly line: Screen['line'];
  /** The folder with the programs' logs. */
  readonly logs: string;
}

/**
 * Resolves when the condition holds. It is asked again after every stored write, since some states
 * last only a moment.
 */
export async function waitUntil(
  cluster: Pick<TestCluster, 'onWrite'>,
  what: string,
  condition: () => boolean,
  { showProgress = () => '', line, logs }: Display,
): Promise<void> {
  let wake = (): void => undefined;
  const stopListening = cluster.onWrite(() => wake());
  const wakeUp = () =>
    new Promise<void>((resolve) => {
      wake = resolve;
    }).then(() => nextTurn());
  const visited = new Set<string>();
  let holds = false;
  const hasAdvanced = (): boolean => {
    const state = showProgress();
    const isNew = !visited.has(state);
    visited.add(state);
    holds = condition();
    return holds || isNew;
  };
  const advancesWithin = (seconds: number): Promise<boolean> =>
    until(what, hasAdvanced, { seconds, pauseMilliseconds: 200, wakeUp }).then(
      () => true,
      falseIfLate,
    );
  try {
    while (!holds) {
      if (await advancesWithin(slowSeconds)) continue;
      line(
        `still waiting for ${what}, for up to ${hungSeconds / 60} minutes; while this runs, the logs are in ${logs}`,
      );
      if (await advancesWithin(hungSeconds - slowSeconds)) continue;
      throw new ClusterProblem('NOT_OBSERVED', {
        where: what,
        detail: `no progress for ${hungSeconds / 60} minutes`,
        help: keepLogs,
      });
    }
  } finally {
    stopListening();
  }
}

/**
 * Each wait fails at once if a node fails or a program crashes, and after ten minutes without
 * progress.
 */
export interface Waits {
  /** `show` names the pools whose progress is shown meanwhile. */
  until(
    what: string,
    condition: () => boolean,
    options?: { readonly show: readonly string[] },
  ): Promise<void>;
  /** Until every pool has its minimum of nodes. Resolves with their number. */
  forNodes(): Promise<number>;
  /** Until every workload has all its pods running. */
  forWorkloads(): Promise<void>;
  /**
   * Until a command of the plugin ends. Its output counts as progress, and it is interrupted if the
   * wait fails.
   */
  forCommand(
    name: string,
    start: (io: Parameters<typeof run>[1]) => Promise<number>,
  ): Promise<{ code: number; errors: string }>;
}

const countRunning = (pods: readonly Pod[]): number =>
  pods.filter(({ status }) => status?.phase === 'Running').length;

export function createWaits(
  cluster: TestCluster,
  manifests: Manifests,
  views: Views,
  screen: Screen,
  landscape: Landscape,
): Waits {
  const pools = poolsOf(manifests);
  const countNodes = (): number =>
    pools.reduce((sum, { name }) => sum + views.nodes(name).length, 0);
  const isServed = ({ kind = '', metadata, spec }: Workload): boolean =>
    countRunning(views.podsOf(kind, metadata?.name ?? '')) ===
    (kind === 'DaemonSet' ? countNodes() : (spec?.replicas ?? 1));
  const live = (lines: readonly string[]): string => {
    screen.live(lines);
    return lines.join('\n');
  };
  const wait = (
    what: string,
    condition: () => boolean,
    showProgress?: () => string,
  ): Promise<void> => {
    const holds = (): boolean => {
      checkNoFailure(views.nodes());
      checkNoCrash(landscape.programs.firstCrash(), landscape.directory);
      return condition();
    };
    return waitUntil(cluster, what, holds, {
      showProgress,
      line: screen.line,
      logs: landscape.directory,
    });
  };
  return {
    until: (what, condition, options) => {
      const progress =
        options && (() => live(options.show.map((pool) => progressLine(pool, views.report(pool)))));
      return wait(what, condition, progress);
    },
    forNodes: async () => {
      const total = pools.reduce((sum, { minimum = 0 }) => sum + minimum, 0);
      const haveJoined = (): boolean =>
        views.shoot()?.status?.lastOperation?.state === 'Succeeded' && countNodes() === total;
      await wait('nodes of both pools', haveJoined, () =>
        live([`${countNodes()} of ${total} nodes have joined`]),
      );
      return total;
    },
    forWorkloads: () => {
      const workloads = (manifests.workloads as readonly Workload[]).filter(
        ({ kind }) => kind !== 'PodDisruptionBudget',
      );
      const progress = (): string =>
        String(countRunning(cluster.store.list(resources.pods) as readonly Pod[]));
      return wait('running workloads', () => workloads.every(isServed), progress);
    },
    forCommand: async (name, start) => {
      let output = '';
      let errors = '';
      let hasEnded = false;
      const interrupt = new AbortController();
      const running = start({
        stdout: {
          write: (text) => {
            output += text;
          },
        },
        stderr: {
          write: (text) => {
            errors += text;
          },
        },
        env: {},
        signal: interrupt.signal,
      }).finally(() => {
        hasEnded = true;
      });
      const isOver = () => hasEnded;
      const progress = () => output;
      const waiting = wait(`the end of ${name}`, isOver, progress);
      const [code] = await Promise.all([running, waiting]).finally(() => interrupt.abort());
      return { code, errors };
    },
  };
}
