import { fork } from 'node:child_process';
import { once } from 'node:events';
import { copyFile, mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { copyLogs, type Undo } from '@gardener-inplace-tools/cluster';
import { logFolder, logsVariable } from '@gardener-inplace-tools/cluster/control-plane';
import type { Check } from '../../checks/check.js';
import { compiled } from '../../compiled.js';
import { childrenOf, makeGroups, ownGroups, removeGroups, weighGroups } from './machines/cgroups.js';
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

/** The input of a cluster's process. */
export interface Orders extends ClusterPlan, Parts {
  /** For everything that it writes. */
  readonly folder: string;
  readonly groups: readonly string[];
}

const prefix = 'gardener-inplace-real-node-';
/** `--kill-child`: when `unshare` is killed, so is the first process, and with it the kernel ends every other. */
const namespaces = ['--fork', '--kill-child', '--pid', '--mount-proc', '--mount', '--net'];
const program = compiled('e2e/real-node/inside');

/**
 * Runs the clusters side by side, each under the first process of its own namespaces. Processes, mounts and network interfaces end with
 * that process. Folders and control groups are removed by `undo`; those of a killed run are removed by the next one.
 */
export async function* runApart(parts: Parts, plans: readonly ClusterPlan[], undo: Undo): AsyncIterable<Check> {
  await removeAbandoned();
  const checks = new PassThrough({ objectMode: true });
  const clusters = await Promise.all(plans.map((plan) => startCluster({ ...parts, ...plan }, (check) => checks.write(check))));
  await undo.add(() => Promise.all(clusters.map((cluster) => cluster.remove())));
  void Promise.allSettled(clusters.map(({ over }) => over)).then(() => checks.end());
  yield* checks as AsyncIterable<Check>;
}

async function startCluster(plan: ClusterPlan & Parts, report: (check: Check) => void) {
  const name = `${prefix}${plan.name}-${process.pid}`;
  const folder = await mkdtemp(join(tmpdir(), `${name}.`));
  // A build in another checkout may replace the cached executable while machines use it.
  const agent = join(folder, 'agent');
  await copyFile(plan.agent, agent);
  const logs = logFolder();
  const groups = await makeGroups(await ownGroups(), name);
  await weighGroups(groups, 2 + plan.nodes);
  const child = fork(program, {
    execPath: 'unshare',
    execArgv: [...namespaces, process.execPath],
    env: { ...process.env, TMPDIR: folder, [logsVariable]: logs },
    // A process group of its own: Ctrl-C reaches only this process, which ends the other one.
    detached: true,
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  });
  child.on('message', (check: Check) => report(check));
  child.send({ ...plan, agent, folder, groups } satisfies Orders);
  // The last checks may arrive after the exit.
  const over = Promise.all([once(child, 'exit'), once(child, 'disconnect')]).then(([[code, signal]]) => {
    if (code !== 0) report({ title: `cluster ${plan.name} runs to its end`, problems: [`it ended with ${String(code ?? signal)}`] });
  });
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
  for (const name of (await readdir(tmpdir())).filter(isLeftOver)) await rm(join(tmpdir(), name), { recursive: true, force: true });
}
