import { readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, expect, it } from '@jest/globals';
import { resources } from '@gardener-inplace/api';
import { createMetrics } from '@gardener-inplace/kube-runtime';
import { namespace, type PoolWorld, startPoolWorld } from './pool-world.js';

let world: PoolWorld;
afterEach(() => world.stop());

it('counts nodes by phase, including one that missed its deadline, until the pool is deleted', async () => {
  const metrics = createMetrics({ program: 'controller', version: '1', withProcess: false });
  const pattern = new RegExp(
    `^gardener_inplace_nodes{pool="${namespace}/pool",phase="(\\w+)"} ([1-9])`,
    'gm',
  );
  const counts = async (): Promise<string> =>
    [...(await metrics.text()).matchAll(pattern)]
      .map(([, phase, count]) => `${count} ${phase}`)
      .join(', ');
  const reaches = async (wanted: string): Promise<void> => {
    while ((await counts()) !== wanted) await sleep(20);
  };
  world = await startPoolWorld({ agents: false });
  world.startController({ updateTimeout: '1s' }, { metrics });
  await reaches('3 Idle');
  await world.useClass('metal-v2');
  await reaches('2 Candidate, 1 Failed');
  await world.client.delete(resources.machineDeployments, { namespace, name: 'pool-z1' });
  await reaches('');
});

it('exports every metric that the manual lists or alerts on, and the manual lists all of its own', async () => {
  const metrics = createMetrics({ program: 'controller', version: '1' });
  metrics.webhook.certificateRead(true);
  world = await startPoolWorld({ replicas: 1 });
  world.startController({}, { metrics });
  await world.until(() => world.nodes().length === 1);
  const text = await metrics.text();
  const files = ['docs/reference/metrics.md', 'docs/monitor.md', 'examples/alerts.yaml'].map(
    (path) => readFile(new URL(`../../../${path}`, import.meta.url), 'utf8'),
  );
  const page = (await Promise.all(files)).join();
  // The webhook registers the first itself, and its tests look for it. The others are words of
  // Prometheus.
  const others = [
    'gardener_inplace_cache_stale',
    'last_over_time',
    'absent_over_time',
    'runbook_url',
  ];
  const names = (page.match(/\b[a-z]+_[a-z_]*\*?/g) ?? []).filter((name) => !others.includes(name));
  expect(names).toContain('gardener_inplace_nodes');
  expect(
    names.filter(
      (name) => !text.includes(`# TYPE ${name.endsWith('*') ? name.slice(0, -1) : `${name} `}`),
    ),
  ).toEqual([]);
  const reference = await files[0]!;
  expect(
    text
      .match(/(?<=# TYPE )gardener_inplace_\w+/g)
      ?.filter((name) => !reference.includes(`\`${name}\``)),
  ).toEqual([]);
});
