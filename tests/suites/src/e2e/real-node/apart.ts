import { fork } from 'node:child_process';
import { once } from 'node:events';
import { copyFile, mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { copyLogs, type Undo } from '@gardener-inplace-tests/cluster';
import { logFolder, logsVariable } from '@gardener-inplace-tests/cluster/control-plane';
import type { Check } from '../../checks/check.js';
import { compiled } from '../../compiled.js';
import {
  childrenOf,
  makeGroups,
  ownGroups,
  removeGroups,
  weighGroups,
} from './machines/cgroups.js';
import type { Kubelet } from './parts/kubelets.js';
import { isAbandoned } from './parts/cache.js';

/** One cluster, and what happens in it. */
export interface ClusterPlan {
  readonly name: string;
  readonly nodes: number;
  /** Names of the scenes to play after the nodes have joined. */
  readonly scenes: readonly string[];
  /** An image to run on the nodes. */
  readonly imageArchive?: string;
}

/** What nodes are made of. */
export interface Parts {
  readonly root: string;
  readonly kubelets: { readonly old: Kubelet; readonly new: Kubelet };
  /** The agent's single executable. */
  readonly agent: string;
}

/** What a cluster's process has to itself. */
export interface Place {
  /** For everything that it writes. */
  readonly folder: string;
  readonly groups: readonly string[];
}

/** The input of a cluster's process. */
export interface Orders extends ClusterPlan, Parts, Place {}

/** The process of one cluster. It gets its orders as a message, and sends checks. */
interface ClusterProcess {
  readonly name: string;
  readonly nodes: number;
  readonly program: string;
  readonly ordersFor: (place: Place) => Promise<Place>;
}

const prefix = 'gardener-inplace-real-node-';
/**
 * `--kill-child`: when `unshare` is killed, so is the first process, and with it the kernel ends
 * every other.
 */
const namespaces = ['--fork', '--kill-child', '--pid', '--mount-proc', '--mount', '--net'];

/** Plays the plans with `inside.ts`. */
export function runApart(
  parts: Parts,
  plans: readonly ClusterPlan[],
  undo: Undo,
): AsyncIterable<Check> {
  const processOf = (plan: ClusterPlan): ClusterProcess => ({
    ...plan,
    program: compiled('e2e/real-node/inside'),
    ordersFor: async (place): Promise<Orders> => {
      // A build in another checkout may replace the cached executable while machines use it.
      const agent = join(place.folder, 'agent');
      await copyFile(parts.agent, agent);
      return { ...parts, ...plan, ...place, agent };
    },
  });
  return runProcesses(plans.map(processOf), undo);
}

/**
 * Runs the clusters side by side, each under the first process of its own namespaces. Processes,
 * mounts and network interfaces end with that process. Folders and control groups are removed by
 * `undo`; those of a killed run are removed by the next one.
 */
export async function* runProcesses(
  plans: readonly ClusterProcess[],
  undo: Undo,
): AsyncIterable<Check> {
  await removeAbandoned();
  const checks = new PassThrough({ objectMode: true });
  const clusters = await Promise.all(
    plans.map((plan) => startCluster(plan, (check) => checks.write(check))),
  );
  await undo.add(() => Promise.all(clusters.map((cluster) => cluster.remove())));
  void Promise.allSettled(clusters.map(({ over }) => over)).then(() => checks.end());
  yield* checks as AsyncIterable<Check>;
}

async function startCluster(plan: ClusterProcess, report: (check: Check) => void) {
  const name = `${prefix}${plan.name}-${process.pid}`;
  const folder = await mkdtemp(join(tmpdir(), `${name}.`));
  const logs = logFolder();
  const groups = await makeGroups(await ownGroups(), name);
  await weighGroups(groups, 2 + plan.nodes);
  const orders = await plan.ordersFor({ folder, groups });
  const child = fork(plan.program, {
    execPath: 'unshare',
    execArgv: [...namespaces, process.execPath],
    env: { ...process.env, TMPDIR: folder, [logsVariable]: logs },
    // A process group of its own: Ctrl-C reaches only this process, which ends the other one.
    detached: true,
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  });
  child.on('message', (check: Check) => report(check));
  child.send(orders);
  // The last checks may arrive after the exit.
  const over = Promise.all([once(child, 'exit'), once(child, 'disconnect')]).then(
    ([[code, signal]]) => {
      if (code !== 0) {
        report({
          title: `cluster ${plan.name} runs to its end`,
          problems: [`it ended with ${String(code ?? signal)}`],
        });
      }
    },
  );
  const remove = async (): Promise<void> => {
    child.kill('SIGKILL');
    await over;
    await removeGroups(groups, { self: true });
    copyLogs(folder, logs);
    await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  };
  return { over, remove };
}

/** What killed runs left behind. */
async function removeAbandoned(): Promise<void> {
  const isLeftOver = (name: string): boolean => name.startsWith(prefix) && isAbandoned(name);
  for (const parent of await ownGroups()) {
    const left = (await childrenOf(parent)).filter(isLeftOver);
    await removeGroups(
      left.map((name) => join(parent, name)),
      { self: true },
    );
  }
  for (const name of (await readdir(tmpdir())).filter(isLeftOver)) {
    await rm(join(tmpdir(), name), { recursive: true, force: true });
  }
}
