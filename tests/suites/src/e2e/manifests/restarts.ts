import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { until } from '@gardener-inplace-tests/cluster/until';
import { programOf } from '@gardener-inplace-tests/cluster';
import type { ControlPlane } from '@gardener-inplace-tests/cluster/control-plane';
import { marks, type Node, resources } from '@gardener-inplace/api';
import { createKubeClient, type KubeClient } from '@gardener-inplace/kube-runtime';
import type { Check } from '../../checks/check.js';
import { unless } from '../../checks/eventually.js';
import { finishUpdate, rollArguments } from './conductor.js';
import { type Installer, namespace } from './install.js';

/** What the release 0.1.0 prints for `manifests conductor --pools old -n old-tools`. */
const oldManifests = fileURLToPath(
  new URL('../../../fixtures/0.1.0/conductor.golden.yaml', import.meta.url),
);
const namespaces = { old: 'old-tools', current: namespace };
const size = 3;
/** The list of pods is four times as long as this, and all other answers together are shorter. */
const midListBytes = 500_000;
const limitMilliseconds = 6 * 60_000;

/**
 * Rolls two pools while kube-apiserver is killed: during the first list, and during the update of
 * each node.
 */
export async function* restartChecks(
  controlPlane: ControlPlane,
  installer: Installer,
  folder: string,
): AsyncIterable<Check> {
  const client = await createKubeClient({
    kubeconfig: controlPlane.kubeconfig(),
    userAgent: 'end-to-end/1',
  });
  await install(client, installer);
  const relay = await startRelay(new URL(controlPlane.url));
  const start = async (pool: keyof typeof namespaces) =>
    startRoll(
      await rollArguments(controlPlane, installer, folder, {
        pool,
        namespace: namespaces[pool],
        server: relay.url,
      }),
    );
  const rolls = { old: await start('old'), current: await start('current') };
  const all = Object.values(rolls);
  const isRunning = (): boolean => all.every(({ code }) => code === undefined);
  let restarts = 0;
  let mostSelected = 0;
  const restart = async (): Promise<void> => {
    await controlPlane.restartApiServer('SIGKILL');
    restarts += 1;
  };
  try {
    await until(
      'a stalled list of each conductor',
      () => !isRunning() || relay.stalled() >= all.length,
      { seconds: 300 },
    );
    const early = all.flatMap(({ output }) =>
      unless(!output.includes(' selected'), 'a node was selected before the list ended'),
    );
    relay.stopStalling();
    await restart();
    while (all.some(({ code }) => code === undefined)) {
      const { items } = await client.list<Node>(resources.nodes, { labelSelector: marks.selected });
      mostSelected = Math.max(mostSelected, items.length);
      if (isRunning() && items.length < all.length) {
        await sleep(100);
      } else {
        if (isRunning()) await restart();
        for (const { metadata } of items) await finishUpdate(client, metadata?.name ?? '');
      }
    }
    const problemsOf = ({ code, output }: (typeof all)[number]): readonly string[] => {
      const lacksRights = /may not|only selects/.test(output);
      const isFine =
        code === 0 &&
        output.match(/ selected$/gm)?.length === size &&
        output.includes('; retrying') &&
        !lacksRights;
      return isFine ? [] : [`exit code ${code}`, ...output.split('\n')];
    };
    yield {
      title:
        'conductor: it outlasts an API server that is killed during its first list and during each update',
      figures: `${restarts} restarts`,
      problems: [
        ...early,
        ...problemsOf(rolls.current),
        ...unless(restarts === size + 1, `${restarts} restarts`),
        ...unless(mostSelected <= all.length, `${mostSelected} nodes were selected at once`),
      ],
    };
    yield {
      title: 'conductor: so it does under the manifests of the release',
      problems: problemsOf(rolls.old),
    };
  } finally {
    for (const { child } of all) child.kill('SIGKILL');
    relay.server.close();
    await client.close();
  }
}

async function install(client: KubeClient, { kubectl, apply }: Installer): Promise<void> {
  await kubectl(`create namespace ${namespaces.old}`);
  await kubectl('apply -f', oldManifests);
  await apply(
    `conductor --image registry.example/inplace:1 -n ${namespaces.current} --pools current`,
  );
  for (const pool of Object.keys(namespaces)) {
    for (let number = 1; number <= size; number += 1) {
      const metadata = {
        name: `${pool}-${number}`,
        labels: { [marks.pool]: pool, [marks.candidate]: 'true' },
      };
      await client.create(resources.nodes, {
        metadata,
        status: { conditions: [{ type: 'Ready', status: 'True' }] },
      });
      await client.patch(resources.nodes, metadata, {
        type: 'merge',
        body: { spec: { taints: null } },
      });
    }
  }
  // Random, so that compression does not shorten the list.
  for (let number = 1; number <= 20; number += 1) {
    const annotations = { padding: randomBytes(midListBytes / 5).toString('base64') };
    const spec = { containers: [{ name: 'main', image: 'registry.example/main:1' }] };
    await client.create(resources.pods, {
      metadata: { namespace: 'default', name: `large-${number}`, annotations },
      spec,
    });
  }
}

function startRoll(words: readonly string[]) {
  const child = spawn(process.execPath, [programOf('cli'), ...words], {
    timeout: limitMilliseconds,
    killSignal: 'SIGKILL',
  });
  const roll = { child, output: '', code: undefined as number | string | undefined };
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (text: Buffer) => {
      roll.output += text.toString();
    });
  }
  child.on('close', (code, signal) => {
    roll.code = code ?? String(signal);
  });
  return roll;
}

/**
 * Passes connections on to the API server. Until `stopStalling`, it drops the rest of a long
 * answer, so that the list cannot end.
 */
async function startRelay({ hostname, port }: URL) {
  let isStalling = true;
  let stalled = 0;
  const server = createServer((client) => {
    const upstream = connect(Number(port), hostname);
    let isStalled = false;
    client.pipe(upstream);
    upstream.on('data', (bytes) => {
      if (isStalling && !isStalled && upstream.bytesRead > midListBytes) {
        isStalled = true;
        stalled += 1;
      }
      if (!isStalled) client.write(bytes);
    });
    upstream.on('error', () => undefined).on('close', () => client.end());
    client.on('error', () => undefined).on('close', () => upstream.destroy());
  });
  await once(server.listen(0, hostname), 'listening');
  const url = `https://${hostname}:${(server.address() as AddressInfo).port}`;
  return {
    server,
    url,
    stalled: () => stalled,
    stopStalling: () => {
      isStalling = false;
    },
  };
}
