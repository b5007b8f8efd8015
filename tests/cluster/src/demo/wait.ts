import { setImmediate as nextTurn } from 'node:timers/promises';
import { type Pod, resources } from '@gardener-inplace/api';
import type { run } from '@gardener-inplace/cli';
import type { Workload } from '@gardener-inplace/simulation';
import type { TestCluster } from '@gardener-inplace/test-cluster';
import { TimedOut, until } from '@gardener-inplace-tests/cluster/until';
import { progressLine, type Views } from '../landscape/views.js';
import type { Manifests } from '../manifests/contents.js';
import { poolsOf } from '../manifests/pools.js';
import { ClusterProblem } from '../problem.js';
import type { Screen } from './screen.js';

/**
 * Resolves when the condition holds. It is asked again after every stored write, since some states last only a moment.
 *
 * @param seconds how long to wait without progress, so that a busy machine is slow but does not fail
 * @param showProgress shows the current state and returns it; a state that was not seen before is progress
 */
export async function waitUntil(
  cluster: Pick<TestCluster, 'onWrite'>,
  what: string,
  seconds: number,
  condition: () => boolean,
  showProgress: () => string = () => '',
): Promise<void> {
  let wake = (): void => undefined;
  const stopListening = cluster.onWrite(() => wake());
  const wakeUp = () => new Promise<void>((resolve) => (wake = resolve)).then(() => nextTurn());
  const seen = new Set<string>();
  let holds = false;
  const hasAdvanced = (): boolean => {
    const state = showProgress();
    const isNew = !seen.has(state);
    seen.add(state);
    holds = condition();
    return holds || isNew;
  };
  try {
    while (!holds) await until(what, hasAdvanced, { seconds, pauseMilliseconds: 200, wakeUp });
  } catch (error) {
    if (!(error instanceof TimedOut)) throw error;
    throw new ClusterProblem('NOT_OBSERVED', {
      where: what,
      detail: `no progress for ${seconds} s`,
      help: 'if the machine is busy, try again; `npm start -- --keep` keeps the logs',
    });
  } finally {
    stopListening();
  }
}

/** Each wait fails with NOT_OBSERVED after some time without progress. */
export interface Waits {
  /** `show` names the pools whose progress is shown meanwhile. */
  until(what: string, seconds: number, condition: () => boolean, options?: { readonly show: readonly string[] }): Promise<void>;
  /** Until every pool has its minimum of nodes. Resolves with their number. */
  forNodes(): Promise<number>;
  /** Until every workload has all its pods running. */
  forWorkloads(): Promise<void>;
  /** Until a command of the plugin ends. Its output counts as progress, and it is interrupted if the wait fails. */
  forCommand(name: string, start: (io: Parameters<typeof run>[1]) => Promise<number>): Promise<{ code: number; errors: string }>;
}

const countRunning = (pods: readonly Pod[]): number => pods.filter(({ status }) => status?.phase === 'Running').length;

export function createWaits(cluster: TestCluster, manifests: Manifests, views: Views, screen: Screen): Waits {
  const pools = poolsOf(manifests);
  const countNodes = (): number => pools.reduce((sum, { name }) => sum + views.nodes(name).length, 0);
  const isServed = ({ kind = '', metadata, spec }: Workload): boolean =>
    countRunning(views.podsOf(kind, metadata?.name ?? '')) === (kind === 'DaemonSet' ? countNodes() : (spec?.replicas ?? 1));
  const live = (lines: readonly string[]): string => {
    screen.live(lines);
    return lines.join('\n');
  };
  return {
    until: (what, seconds, condition, options) => {
      const progress = options && (() => live(options.show.map((pool) => progressLine(pool, views.report(pool)))));
      return waitUntil(cluster, what, seconds, condition, progress);
    },
    forNodes: async () => {
      const total = pools.reduce((sum, { minimum = 0 }) => sum + minimum, 0);
      const haveJoined = (): boolean => views.shoot()?.status?.lastOperation?.state === 'Succeeded' && countNodes() === total;
      await waitUntil(cluster, 'nodes of both pools', 60, haveJoined, () => live([`${countNodes()} of ${total} nodes have joined`]));
      return total;
    },
    forWorkloads: () => {
      const workloads = (manifests.workloads as readonly Workload[]).filter(({ kind }) => kind !== 'PodDisruptionBudget');
      const progress = (): string => String(countRunning(cluster.store.list(resources.pods) as readonly Pod[]));
      return waitUntil(cluster, 'running workloads', 30, () => workloads.every(isServed), progress);
    },
    forCommand: async (name, start) => {
      let [output, errors, hasEnded] = ['', '', false];
      const interrupt = new AbortController();
      const running = start({
        stdout: { write: (text) => (output += text) },
        stderr: { write: (text) => (errors += text) },
        env: {},
        signal: interrupt.signal,
      }).finally(() => (hasEnded = true));
      const [isOver, progress] = [() => hasEnded, () => output];
      const waiting = waitUntil(cluster, `the end of ${name}`, 60, isOver, progress);
      const [code] = await Promise.all([running, waiting]).finally(() => interrupt.abort());
      return { code, errors };
    },
  };
}
