import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { programOf } from '@gardener-inplace-tests/cluster';
import {
  type ControlPlane,
  startControlPlane,
} from '@gardener-inplace-tests/cluster/control-plane';
import { marks, type Node, resources } from '@gardener-inplace/api';
import { createKubeClient, type KubeClient } from '@gardener-inplace/kube-runtime';
import type { Check } from '../../checks/check.js';
import { finishUpdate, rollArguments } from '../manifests/conductor.js';
import { type Installer, namespace, prepareInstallation } from '../manifests/install.js';
import { run } from '../real-node/parts/run.js';
import { eventually, unless } from '../../checks/eventually.js';
import { login, type Prometheus, providePrometheus, startPrometheus } from './prometheus.js';

const pool = 'storage';
const first = 'storage-1';
const second = 'storage-2';
const limitSeconds = 120;

interface Cast {
  readonly controlPlane: ControlPlane;
  readonly client: KubeClient;
  readonly installer: Installer;
  readonly prometheus: Prometheus;
  readonly folder: string;
}

/**
 * A conductor with the rights of its manifests rolls a pool as the alerts of a real Prometheus
 * allow.
 */
export async function* prometheusChecks(): AsyncIterable<Check> {
  const folder = await mkdtemp(join(tmpdir(), 'gardener-inplace-prometheus-'));
  const undo: (() => Promise<unknown>)[] = [() => rm(folder, { recursive: true })];
  try {
    const prometheus = await startPrometheus(await providePrometheus(folder), folder);
    undo.unshift(() => prometheus.stop());
    const controlPlane = await startControlPlane({ serviceAccounts: true });
    undo.unshift(() => controlPlane.stop());
    const client = await createKubeClient({
      kubeconfig: controlPlane.kubeconfig(),
      userAgent: 'end-to-end/1',
    });
    const installer = await prepareInstallation(controlPlane, folder, 'registry.example/inplace:1');
    const cast = { controlPlane, client, installer, prometheus, folder };
    const conductor = spawn(process.execPath, [programOf('cli'), ...(await install(cast))], {
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    const ended = once(conductor, 'close');
    undo.unshift(() => {
      conductor.kill('SIGKILL');
      return ended;
    });
    const conductorRun = { output: '', exitCode: () => conductor.exitCode };
    for (const stream of [conductor.stdout, conductor.stderr]) {
      stream.on('data', (chunk) => {
        conductorRun.output += String(chunk);
      });
    }
    for await (const check of acts(cast, conductorRun)) {
      yield check;
      if (check.problems.length > 0) break;
    }
  } finally {
    for (const step of undo) await step();
  }
}

/** Returns the conductor's arguments. Its Secret has a wrong password at first. */
async function install({
  controlPlane,
  client,
  installer,
  prometheus,
  folder,
}: Cast): Promise<readonly string[]> {
  const status = { conditions: [{ type: 'Ready', status: 'True' } as const] };
  for (const name of [first, second]) {
    await client.create<Node>(resources.nodes, {
      metadata: { name, labels: { [marks.pool]: pool, [marks.candidate]: 'true' } },
      status,
    });
  }
  await installer.kubectl(
    `create secret generic prometheus --from-literal=username=${login.username} --from-literal=password=hidden-old`,
  );
  const source = { url: prometheus.url, secret: 'default/prometheus' };
  const checks = [
    { name: 'alerts', when: 'before', query: 'ALERTS{alertstate="firing"}', ...source },
    {
      name: 'node-alerts',
      when: 'after',
      query: 'ALERTS{alertstate="firing",node="$(NODE)"}',
      ...source,
    },
    { name: 'ready', when: 'before', ...source, url: `${prometheus.url}/-/ready` },
  ];
  await writeFile(join(folder, 'policy.yaml'), JSON.stringify({ checks }));
  await installer.apply(
    `conductor --image registry.example/inplace:1 -n ${namespace} --pools ${pool} --policy`,
    join(folder, 'policy.yaml'),
  );
  return rollArguments(controlPlane, installer, folder, { pool, namespace });
}

async function* acts(
  cast: Cast,
  conductor: { readonly output: string; exitCode(): number | null },
): AsyncIterable<Check> {
  const { client, installer, prometheus, folder } = cast;
  const selected = async (): Promise<string> =>
    (await client.list<Node>(resources.nodes, { labelSelector: marks.selected })).items
      .map(({ metadata }) => metadata?.name)
      .join();
  const prints = (title: string, line: string, expected: string): Promise<Check> =>
    eventually(
      title,
      async () => ({
        problems: [
          ...(conductor.output.includes(line)
            ? []
            : [`it has not printed "${line}":`, ...conductor.output.split('\n').slice(-8)]),
          ...(await selected().then((found) => unless(found === expected, `selected: ${found}`))),
        ],
      }),
      limitSeconds,
    );
  const fire = (node: string): Promise<Check> => {
    prometheus.degraded.add(node);
    const look = async () => ({
      problems: unless(
        (await prometheus.query(`ALERTS{node="${node}"}`)).length > 0,
        'it does not',
      ),
    });
    return eventually(`an alert fires for ${node}`, look, limitSeconds);
  };

  yield await prints(
    'a wrong password blocks',
    `check alerts before node/${first} failed: answered 401`,
    '',
  );
  yield await fire('another');
  const body = { stringData: { password: login.password } };
  await client.patch(
    resources.secrets,
    { namespace: 'default', name: 'prometheus' },
    { type: 'merge', body },
  );
  yield await prints(
    'the new password is used, and the alert blocks',
    `check alerts fails before ${first}: returned 1 series`,
    '',
  );
  const explained = await run(process.execPath, [
    programOf('cli'),
    'explain',
    first,
    '--kubeconfig',
    join(folder, 'installer.kubeconfig'),
  ]);
  yield {
    title: 'explain shows the result without the policy',
    problems: unless(explained.includes('returned 1 series'), explained),
  };

  prometheus.degraded.clear();
  yield await prints(
    'the alert resolves, and the first node starts',
    `node/${first} selected`,
    first,
  );
  yield await fire(first);
  await finishUpdate(client, first);
  yield await prints(
    'it is not back while its alert fires',
    `check node-alerts after node/${first} failed: returned 1 series`,
    '',
  );
  prometheus.degraded.clear();
  yield await prints(
    'that alert resolves, and the second node starts',
    `node/${second} selected`,
    second,
  );

  await prometheus.stop();
  await finishUpdate(client, second);
  yield await prints(
    'a Prometheus that is down blocks',
    `after node/${second} failed: could not connect (ECONNREFUSED)`,
    '',
  );
  const shown = [
    conductor.output,
    explained,
    await installer.kubectl('get leases,events,nodes -A -o json'),
  ].join('\n');
  yield {
    title: 'the conductor has not ended',
    problems: unless(conductor.exitCode() === null, conductor.output),
  };
  yield {
    title: 'no address, query or password is in the output, the Lease, an Event or a Node',
    problems: [prometheus.url.replace('http://', ''), 'ALERTS', 'hidden'].flatMap((word) =>
      unless(!shown.includes(word), `found ${word}`),
    ),
  };
}
