import type { Check } from '../check.js';
import { podChecks } from '../image/pods.js';
import type { Message, Orders } from './apart.js';
import { crashLoopChecks, endedCommandCheck, rotationChecks } from './failures.js';
import { type Landscape, startLandscape } from './landscape.js';
import { enterGroups } from './machines/cgroups.js';
import { run } from './parts/run.js';
import { type PoolState, replicas } from './pool/pool.js';
import { birthChecks, updateChecks } from './rollout.js';

// The first process of namespaces of its own: when it ends, everything that it started is over.
process.once('disconnect', () => process.exit(1));

/** systemd-nspawn keeps locks in /run, which are this machine's otherwise. The nodes' addresses belong to an interface that leads nowhere. */
async function prepare({ groups }: Orders): Promise<void> {
  await enterGroups(groups);
  await run('mount', ['-t', 'tmpfs', 'tmpfs', '/run']);
  await run('ip', ['link', 'set', 'lo', 'up']);
  await run('ip', ['link', 'add', 'nodes', 'type', 'veth', 'peer', 'name', 'nowhere']);
  for (const name of ['nodes', 'nowhere']) await run('ip', ['link', 'set', name, 'up']);
  for (let node = 1; node <= replicas; node += 1) await run('ip', ['address', 'add', `10.99.0.${node}/24`, 'dev', 'nodes']);
  // The kubelet and the API server look for the interface of the default route.
  await run('ip', ['route', 'add', 'default', 'via', '10.99.0.254', 'dev', 'nodes']);
}

/** Each check goes on where the last one ended, so the first that fails is the last, with what the programs said. */
async function* checks(orders: Orders): AsyncIterable<Check> {
  await prepare(orders);
  const first = { os: '1.0.0', kubelet: orders.kubelets.old.version };
  const landscape = await startLandscape(orders, first);
  for await (const check of story(landscape, first, orders)) {
    const hasFailed = check.problems.length > 0;
    yield hasFailed ? { ...check, problems: [...check.problems, ...(await landscape.lastWords())] } : check;
    if (hasFailed) return;
  }
}

async function* story(landscape: Landscape, first: PoolState, { kubelets, folder, imageArchive }: Orders): AsyncIterable<Check> {
  yield* birthChecks(landscape, first);
  if (imageArchive !== undefined) return yield* podChecks(landscape, folder);
  const updated = { os: '1.1.0', kubelet: kubelets.new.version };
  yield* updateChecks(landscape, updated);
  const rotated = { ...updated, rotatedAt: new Date().toISOString() };
  yield* rotationChecks(landscape, rotated);
  const again = { ...rotated, os: '1.2.0', secondsAfterReboot: 60 };
  yield await endedCommandCheck(landscape, again);
  yield* crashLoopChecks(landscape, again);
}

const tell = (message: Message): Promise<void> =>
  new Promise((resolve, reject) => process.send?.(message, (error: Error | null) => (error === null ? resolve() : reject(error))));

process.once('message', (orders: Orders) => {
  void (async () => {
    try {
      for await (const check of checks(orders)) await tell({ check });
    } catch (error) {
      await tell({ failure: error instanceof Error ? (error.stack ?? error.message) : String(error) });
    }
    process.exit(0);
  })();
});
