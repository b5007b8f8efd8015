import type { Check } from '../../checks/check.js';
import { podChecks } from '../image/pods.js';
import type { Orders } from './apart.js';
import { type Landscape, startLandscape } from './landscape.js';
import { keepLogs } from './logs.js';
import { enterGroups } from './machines/cgroups.js';
import { run } from './parts/run.js';
import { birth } from './scenes/birth.js';
import { scenes } from './scenes/scenes.js';
import { CheckFailed, createStage } from './stage.js';

// The first process of namespaces of its own: when it ends, everything that it started is over.
process.once('disconnect', () => process.exit(1));

/**
 * systemd-nspawn keeps locks in /run, which are this machine's otherwise. The nodes' addresses
 * belong to an interface that leads nowhere.
 */
async function prepare({ groups, nodes }: Orders): Promise<void> {
  await enterGroups(groups);
  await run('mount', ['-t', 'tmpfs', 'tmpfs', '/run']);
  await run('ip', ['link', 'set', 'lo', 'up']);
  await run('ip', ['link', 'add', 'nodes', 'type', 'veth', 'peer', 'name', 'nowhere']);
  for (const name of ['nodes', 'nowhere']) await run('ip', ['link', 'set', name, 'up']);
  for (let node = 1; node <= nodes; node += 1) {
    await run('ip', ['address', 'add', `10.99.0.${node}/24`, 'dev', 'nodes']);
  }
  // The kubelet and the API server look for the interface of the default route.
  await run('ip', ['route', 'add', 'default', 'via', '10.99.0.254', 'dev', 'nodes']);
}

let sent: Promise<unknown> = Promise.resolve();
let hasFailed = false;
function report(check: Check): void {
  hasFailed ||= check.problems.length > 0;
  sent = new Promise((resolve) => process.send?.(check, resolve));
}

const problemsOf = (error: unknown): readonly string[] => {
  if (error instanceof CheckFailed) return error.problems;
  return String(error instanceof Error ? error.stack : error).split('\n');
};

const reportEnd = ({ name }: Orders, error: unknown): void =>
  report({ title: `cluster ${name} runs to its end`, problems: problemsOf(error) });

/** A failed scene leaves the nodes in an unknown state, so it is the last one in its cluster. */
async function playScenes(orders: Orders, landscape: Landscape): Promise<void> {
  const program = [
    [`birth (${orders.name})`, birth] as const,
    ...[...scenes].filter(([name]) => orders.scenes.includes(name)),
  ];
  for (const [index, [name, scene]] of program.entries()) {
    try {
      await scene(
        createStage(landscape, (check) => report({ ...check, title: `${name}: ${check.title}` })),
      );
    } catch (error) {
      const rest = orders.scenes.slice(index);
      return report({
        title: `${name}: ${error instanceof CheckFailed ? error.message : 'the scene runs to its end'}`,
        problems: problemsOf(error),
        ...(rest.length > 0 && { figures: `not played: ${rest.join(', ')}` }),
      });
    }
  }
  if (orders.imageArchive !== undefined) {
    for await (const check of podChecks(landscape, orders.folder)) report(check);
  }
}

async function play(orders: Orders): Promise<void> {
  await prepare(orders);
  const landscape = await startLandscape(orders);
  await playScenes(orders, landscape).catch((error: unknown) => reportEnd(orders, error));
  if (hasFailed) await keepLogs(landscape);
}

process.once('message', (orders: Orders) => {
  void play(orders)
    .catch((error: unknown) => reportEnd(orders, error))
    .then(() => sent)
    .then(() => process.exit(0));
});
