// The shipped alerts and dashboard under a real Prometheus, which scrapes the real programs of
// every kind of pool in two playgrounds.
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startPlayground } from '@gardener-inplace-examples/playground';
import { programOf, technicalID } from '@gardener-inplace-tests/cluster';
import { freePorts } from '@gardener-inplace-tests/cluster/control-plane';
import { marks, type Node, resources } from '@gardener-inplace/api';
import { readDuration } from '@gardener-inplace/api/helpers';
import { createKubeClient } from '@gardener-inplace/kube-runtime';
import { parse } from 'yaml';
import type { Check, Story, StoryContext } from '../../checks/check.js';
import { eventually, unless } from '../../checks/eventually.js';
import { inRepository } from '../chart/charts.js';
import { run } from '../real-node/parts/run.js';
import { readDashboard } from './dashboard.js';
import { providePrometheus, startPrometheus } from './prometheus.js';

interface Group {
  readonly rules: readonly { readonly expr: string; readonly for: string }[];
}

const limitSeconds = 120;
const machines = `${technicalID}/gpu`;
const conducted = 'gpu';
const plain = 'reboot';

const adviceOnRemoval = ['charts/gardener-inplace/templates/NOTES.txt', 'examples/flux.yaml'];

/** The arguments of each line that is a command of the plugin. */
const argumentsIn = (text: string): readonly (readonly string[])[] =>
  [...text.matchAll(/^ *kubectl inplace (.+)$/gm)].map(([, args = '']) => args.split(' '));

/** A minute of an alert's `for` takes two seconds. Ten more allow for the first scrape. */
const quickened = (groups: readonly Group[]): readonly Group[] =>
  groups.map((group) => ({
    ...group,
    rules: group.rules.map((rule) => ({
      ...rule,
      for: `${readDuration(rule.for.replace(/^(\d+)d$/, (_, days) => `${days * 24}h`))! / 30 + 10_000}ms`,
    })),
  }));

async function startCluster(inPlacePool: boolean, folder: string, { undo }: StoryContext) {
  const playground = await startPlayground({ inPlacePool, nodesOnly: false, noController: true });
  await undo.add(() => playground.stop());
  const client = await createKubeClient({
    kubeconfig: playground.kubeconfig,
    userAgent: 'end-to-end/1',
  });
  await undo.add(() => client.close());
  const env = { ...process.env, KUBECONFIG: join(folder, `${inPlacePool}.kubeconfig`) };
  await writeFile(env.KUBECONFIG, playground.kubeconfig);
  const children: ChildProcess[] = [];
  return {
    client,
    stopPrograms: (): void => children.forEach((child) => child.kill('SIGKILL')),
    url: playground.cluster.url,
    inplace: (...args: string[]) => run(process.execPath, [programOf('cli'), ...args], env),
    installKernel: (version: string) =>
      run(
        process.execPath,
        [inRepository('examples/playground/dist/install-kernel.js'), version],
        env,
      ),
    /**
     * Returns the target to scrape. The program's last argument is a file with these settings, or
     * its port.
     */
    async start(
      job: string,
      namespace: string,
      [program, ...args]: readonly [Parameters<typeof programOf>[0], ...string[]],
      config?: object,
    ) {
      const [probePort] = await freePorts(1);
      const file = join(folder, `${job}-${namespace}.json`);
      await writeFile(file, JSON.stringify({ ...config, probePort }));
      const child = spawn(
        process.execPath,
        [programOf(program), ...args, config ? file : String(probePort)],
        { env, stdio: 'ignore' },
      );
      children.push(child);
      await undo.add(() => {
        child.kill('SIGKILL');
      });
      return { targets: [`127.0.0.1:${probePort}`], labels: { job, namespace } };
    },
  };
}

export const monitoring: Story = async function* (context) {
  const folder = await mkdtemp(join(tmpdir(), 'gardener-inplace-monitoring-'));
  await context.undo.add(() => rm(folder, { recursive: true, force: true }));
  const { groups } = parse(await readFile(inRepository('examples/alerts.yaml'), 'utf8')) as {
    readonly groups: readonly Group[];
  };
  const dashboard = await readDashboard();
  const shoot = await startCluster(false, folder, context);
  const hosts = await startCluster(true, folder, context);
  await shoot.inplace('hold', 'gpu-3');
  await writeFile(
    join(folder, 'policy.json'),
    JSON.stringify({ checks: [{ name: 'up', url: `${hosts.url}/version` }] }),
  );
  const roll = [
    'roll',
    'gpu',
    '--follow',
    '--yes',
    `--policy=${join(folder, 'policy.json')}`,
    '--probe-port',
  ];
  const targets = [
    await shoot.start('gardener-inplace-controller', technicalID, ['controller', '--config'], {
      namespace: technicalID,
    }),
    await shoot.start('inplace-conductor-gpu', 'kube-system', ['cli', ...roll]),
    await hosts.start('gardener-inplace-controller', 'inplace', ['controller', '--config'], {
      namespace: 'default',
      inPlacePools: true,
    }),
    await hosts.start('gardener-inplace-admission', 'inplace', ['admission', '--config'], {
      kubernetesVersion: '1.36.2',
      inPlacePools: true,
      port: 0,
    }),
  ];
  const isServing = async (address: string) =>
    await fetch(`http://${address}/readyz`).then(
      ({ ok }) => ok,
      () => false,
    );
  yield await eventually(
    'the programs are ready',
    async () => ({
      problems: (
        await Promise.all(
          targets.map(async ({ targets: [at] }) => unless(await isServing(at!), at!)),
        )
      ).flat(),
    }),
    limitSeconds,
  );
  const jobs = [{ job_name: 'programs', static_configs: targets }];
  const prometheus = await startPrometheus(await providePrometheus(folder), folder, {
    groups: quickened(groups),
    jobs,
  });
  await context.undo.add(() => prometheus.stop());
  const answer = (title: string, ...queries: readonly string[]): Promise<Check> =>
    eventually(
      title,
      async () => ({
        problems: (
          await Promise.all(
            queries.map(async (each) =>
              unless((await prometheus.query(each)).length > 0, `no series: ${each}`),
            ),
          )
        ).flat(),
      }),
      limitSeconds,
      1000,
    );
  const wasIn = (pool: string, state: string): string =>
    `max_over_time(gardener_inplace_rollout_state{pool="${pool}", state="${state}"}[1h]) == 1`;

  yield await answer('the InPlacePool is at rest', wasIn(plain, 'done'));
  await hosts.installKernel('6.12.2');
  yield await answer('it rolls', wasIn(plain, 'rolling'));
  const idle = (pool: string, count: number): string =>
    `gardener_inplace_nodes{pool="${pool}", phase="Idle"} == ${count}`;
  yield await answer(
    'the nodes of all three kinds of pool are updated',
    idle(plain, 4),
    idle(machines, 2),
    idle(conducted, 2),
  );
  const shows = (
    title: string,
    panel: string,
    columns: readonly string[],
    expected: readonly string[],
  ): Promise<Check> =>
    eventually(
      title,
      async () => {
        const rows = await dashboard.rowsOf(prometheus, panel, columns);
        return {
          problems: unless(
            rows.join() === expected.join(),
            `${panel} shows ${JSON.stringify(rows)}`,
          ),
        };
      },
      limitSeconds,
      1000,
    );
  yield await shows('the dashboard shows that the controllers run', 'Controller', ['value'], ['1']);
  yield await shows(
    'it shows how far each pool is',
    'Progress of each pool',
    ['pool', 'updated', 'state'],
    [
      `${conducted} 2 of 3 held`,
      `${plain} 4 of 4 done`,
      `${machines} 2 of 3 held`,
      `${technicalID}/workers 12 of 12 done`,
    ],
  );
  yield await shows('it calls for nobody', 'What needs manual action', ['pool'], []);
  const expressions = groups.flatMap(({ rules }) => rules.map(({ expr }) => expr));
  const errors = await Promise.all(
    expressions.map((each) => prometheus.query(each).then(() => [], String)),
  );
  yield {
    title: 'every alert can be evaluated',
    problems: errors.flat(),
    figures: `${expressions.length} queries`,
  };
  const fired = await prometheus.query('count_over_time(ALERTS{alertstate="firing"}[1h])');
  yield {
    title: 'no alert has fired for the healthy pools',
    problems: fired.map((series) => JSON.stringify(series)),
  };

  await hosts.installKernel('6.12.3-broken');
  await shoot.client.patch(
    resources.nodes,
    { name: 'gpu-3' },
    { type: 'merge', body: { metadata: { labels: { 'playground/broken': 'true' } } } },
  );
  await shoot.inplace('release', 'gpu-3');
  const failed = [
    `${conducted} gpu-3 FAILED`,
    `${plain} metal-1 FAILED`,
    `${machines} gpu-3 FAILED`,
  ];
  yield await shows(
    'the dashboard names the failed nodes',
    'What needs manual action',
    ['pool', 'node', 'reason'],
    failed,
  );
  const ofPools = async () =>
    (await prometheus.alerts()).filter(({ labels }) => labels['pool'] !== undefined);
  const named = async (): Promise<{ problems: readonly string[] }> => {
    const actual = (await ofPools())
      .map(({ labels: { pool, node, reason } }) => `${pool} ${node} ${reason}`)
      .sort();
    return { problems: unless(actual.join() === failed.join(), JSON.stringify(actual)) };
  };
  yield await eventually(
    'each kind of pool raises one alert, which names its node',
    named,
    limitSeconds,
    1000,
  );
  yield {
    ...(await answer(
      'every panel of the dashboard has had data',
      ...dashboard.queries.map((each) => `count_over_time((${each})[10m:1s])`),
    )),
    figures: `${dashboard.queries.length} queries`,
  };

  const refusals: string[] = [];
  for (const { labels, annotations } of await ofPools()) {
    const cluster = labels['pool'] === plain ? hosts : shoot;
    const commands = argumentsIn(annotations['description'] ?? '');
    refusals.push(
      ...unless(commands.length === 2, `no explain and retry in ${annotations['description']}`),
    );
    for (const args of commands) {
      const flags = args[0] === 'retry' ? ['--dry-run=server'] : [];
      await cluster
        .inplace(...args, ...flags)
        .catch((error: unknown) => refusals.push(String(error)));
    }
  }
  yield { title: 'the commands of each alert can be pasted', problems: refusals };

  hosts.stopPrograms();
  yield await shows(
    'the dashboard shows that one controller is gone',
    'Controller',
    ['value'],
    ['0'],
  );
  shoot.stopPrograms();
  yield await shows(
    'without a controller, the number of failed nodes is unknown',
    'Failed nodes',
    ['value'],
    [],
  );
  yield { title: 'the alerts go on firing', ...(await named()) };

  const nodes = async () =>
    (await hosts.client.list<Node>(resources.nodes, { labelSelector: `!${marks.pool}` })).items;
  const closed = async () =>
    (await nodes()).filter(
      ({ spec }) => spec?.unschedulable === true || (spec?.taints ?? []).length > 0,
    );
  await hosts.client.delete(resources.inPlacePools, { name: plain });
  yield {
    title: 'removing controller and pool together leaves cordons and taints',
    problems: unless((await closed()).length > 1, 'no'),
  };
  const texts = await Promise.all(
    adviceOnRemoval.map((path) => readFile(inRepository(path), 'utf8')),
  );
  const command = `kubectl inplace release --failed $(kubectl get nodes -o name -l '!${marks.pool}')`;
  await hosts.inplace(
    'release',
    '--failed',
    ...(await nodes()).map(({ metadata }) => `node/${metadata?.name}`),
  );
  yield {
    title: 'the command in the notes of the chart and in the Flux example clears them',
    problems: [
      ...texts.flatMap((text) => unless(text.includes(command), text)),
      ...(await closed()).map((node) => JSON.stringify(node)),
    ],
  };
};
