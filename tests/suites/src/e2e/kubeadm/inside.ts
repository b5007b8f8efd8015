import type { Check } from '../../checks/check.js';
import { keepLogs, type Orders, startCluster } from './cluster/cluster.js';
import { scenes } from './scenes.js';
import { createStage } from './stage.js';

// The first process of namespaces of its own: when it ends, everything that it started is over.
process.once('disconnect', () => process.exit(1));

const send = (check: Check): Promise<unknown> =>
  new Promise((resolve) => process.send?.(check, resolve));
const failure = (title: string, error: unknown): Check => ({
  title,
  problems: String(error instanceof Error ? error.stack : error).split('\n'),
});

/** Each scene builds on the one before, so the first failure ends the play. */
async function play(orders: Orders): Promise<unknown> {
  const cluster = await startCluster(orders);
  const stage = createStage(cluster);
  for (const [name, scene] of Object.entries(scenes)) {
    try {
      for await (const check of scene(stage)) {
        await send({ ...check, title: `${name}: ${check.title}` });
        if (check.problems.length > 0) return await keepLogs(cluster);
      }
    } catch (error) {
      await send(failure(`${name}: the scene runs to its end`, error));
      return keepLogs(cluster);
    }
  }
  return undefined;
}

process.once('message', (orders: Orders) => {
  void play(orders)
    .catch((error: unknown) => send(failure('the cluster starts', error)))
    .then(() => process.exit(0));
});
