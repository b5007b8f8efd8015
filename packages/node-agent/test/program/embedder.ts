// A program that embeds the agent. It ends by itself, or not at all: nothing here exits.
import { createKubeClient } from '@gardener-inplace/kube-runtime';
import { createMemoryNode, createNodeApi, runNodeAgent, systemClock } from '../../src/index.js';

const [url = '', wayOut] = process.argv.slice(2);
const stop = new AbortController();
const { ports } = createMemoryNode({ osRelease: 'PRETTY_NAME="Test Linux 1.0.0"' });
const client = await createKubeClient({ server: { url }, userAgent: 'embedder/1' });
const logger = {
  error: () => undefined,
  info: (_: object, message: string): void => {
    if (message !== 'waiting') return;
    if (wayOut === 'signal') stop.abort();
    if (wayOut === 'error') throw new Error('the log is full');
  },
};
const api = createNodeApi(client, { nodeName: 'node-1', clock: systemClock });
const end = await runNodeAgent({
  ports: { ...ports, api, logger, clock: systemClock },
  nodeName: 'node-1',
  signal: stop.signal,
}).catch((error: unknown) => String(error));
process.stdout.write(`${end}, aborted: ${stop.signal.aborted}`);
