import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import type { Check } from '../../checks/check.js';
import { unless } from '../../checks/eventually.js';
import { resources, type ShootWorker } from '@gardener-inplace/api';
import { manual } from '../landscape/example.js';
import { image } from '../scenes/changes.js';
import { restCheck } from '../scenes/rest.js';
import { changeCheck } from '../scenes/rollout.js';
import type { Stage } from '../scenes/stage.js';
import { limitSeconds, soon } from './conductor.js';
import { type Conductors, startConductors } from './conductors.js';
import { nameOf, type Observer, startObserver } from './observer.js';

const size = 3;
const token = 'hidden-token';

export const threeManualNodes = (pools: readonly ShootWorker[]): readonly ShootWorker[] =>
  pools
    .filter(({ name }) => name === manual)
    .map((pool) => ({ ...pool, minimum: size, maximum: size }));

/** A storage system, which answers the check and receives the hook. */
interface Storage {
  isHealthy: boolean;
  /** How often it has answered that it is not. */
  refusals: number;
  readonly hooks: { readonly node: string; readonly event: string; readonly at: number }[];
}

/** Two conductors roll a manual pool with a check that closes and opens, and a hook. */
export async function* conductWithChecks(stage: Stage): AsyncIterable<Check> {
  const { clusters, directory } = stage.landscape;
  yield await restCheck('every node is in service', clusters, [manual], limitSeconds);
  const storage: Storage = { isHealthy: false, refusals: 0, hooks: [] };
  async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    if (request.headers.authorization !== `Bearer ${token}`) {
      response.statusCode = 401;
    } else if (request.method === 'POST') {
      const {
        node,
        when,
        outcome = when,
      } = (await json(request)) as { node: string; when: string; outcome?: string };
      storage.hooks.push({ node, event: outcome, at: Date.now() });
    } else if (!storage.isHealthy) {
      response.statusCode = 503;
      storage.refusals += 1;
    }
    response.end();
  }
  const server = createServer((request, response) => {
    void answer(request, response);
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const request = {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/$(NODE)`,
    secret: 'default/storage',
  };
  const secret = { metadata: { namespace: 'default', name: 'storage' }, stringData: { token } };
  await clusters.target.client.create(resources.secrets, secret);
  const policy = join(directory, 'policy.yaml');
  await writeFile(
    policy,
    JSON.stringify({
      checks: [{ name: 'storage', ...request }],
      hooks: [{ name: 'maintenance', ...request }],
    }),
  );

  const ending = new AbortController();
  const conductors = await startConductors(stage.landscape, ['--policy', policy]);
  try {
    for await (const check of acts(
      stage,
      storage,
      conductors,
      await startObserver(clusters.target.client, ending.signal),
    )) {
      yield check;
      if (check.problems.length > 0) break;
    }
  } finally {
    ending.abort();
    await conductors.stop();
    server.close();
  }
}

async function* acts(
  stage: Stage,
  storage: Storage,
  conductors: Conductors,
  observer: Observer,
): AsyncIterable<Check> {
  const { cordons, selections, returns } = observer;
  /** Each of the two conductors asks at least twice more. */
  async function* staysClosed(title: string, started: number): AsyncIterable<Check> {
    const enough = storage.refusals + 6;
    yield await soon('the check keeps failing', () => storage.refusals >= enough);
    const summary = `${cordons.length} nodes were cordoned and ${selections.length} selected`;
    yield {
      title,
      problems: unless(cordons.length === started && selections.length === started, summary),
    };
  }
  const timeOf = (node: string, event: string): number =>
    storage.hooks.find((each) => each.node === node && each.event === event)?.at ?? NaN;

  yield await changeCheck(stage, image('1592.4.0'));
  yield* staysClosed('no node starts while it is closed', 0);
  storage.isHealthy = true;
  yield await soon('it opens, and a node starts', () => selections.length > 0);
  storage.isHealthy = false;
  yield await soon('it closes, and that node is still updated', () => returns.length > 0);
  await conductors.killAndRestart();
  yield* staysClosed('no other node starts, also after a kill -9', 1);
  storage.isHealthy = true;
  const names = observer.nodes().map(nameOf);
  yield await soon('it opens, and the hook learns that every node is updated', () =>
    names.every((node) => timeOf(node, 'updated') > 0),
  );
  yield await restCheck(
    'every node is updated and clean',
    stage.landscape.clusters,
    [manual],
    limitSeconds,
  );

  yield {
    title: 'each node was cordoned and selected once, between its hooks',
    figures: `${storage.hooks.length} calls`,
    problems: [
      ...unless(selections.length === size, `${selections.length} selections`),
      ...unless(cordons.length === size, `${cordons.length} cordons`),
      ...[...cordons, ...selections].flatMap(({ node, at }) =>
        unless(timeOf(node, 'before') <= at && at <= timeOf(node, 'updated'), `not so for ${node}`),
      ),
    ],
  };
  const output = await conductors.output();
  const leaks = [token, '127.0.0.1'].filter((word) =>
    `${output}${JSON.stringify(observer.record())}`.includes(word),
  );
  yield {
    title: 'neither the output nor the record has the address or the token',
    problems: leaks,
  };
}
