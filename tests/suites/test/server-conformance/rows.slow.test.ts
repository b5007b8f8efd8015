import { expect, it } from '@jest/globals';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { connect } from '../../src/server-conformance/rows/both-servers.js';
import { deletes } from '../../src/server-conformance/rows/deletes.js';
import { evictions } from '../../src/server-conformance/rows/evictions.js';
import { patches } from '../../src/server-conformance/rows/patches.js';
import { refusals } from '../../src/server-conformance/rows/refusals.js';
import type { Row } from '../../src/server-conformance/rows/row.js';
import { table } from '../../src/server-conformance/rows/table.js';
import type { Server } from '../../src/server-conformance/session/server.js';
import type { Session } from '../../src/server-conformance/session/session.js';
import { recordWrites } from '../../src/server-conformance/written/record-writes.js';

// A busy machine is no failure.

const serverOf = (cluster: TestCluster): Server => ({
  name: 'test-cluster',
  kubeconfig: cluster.kubeconfig(),
  isOurs: true,
  forget: () => cluster.store.compact(),
});

/** What each row fails with between two test clusters, or "passed". */
async function outcomesOf(rows: readonly Row[]): Promise<readonly string[]> {
  const clusters = [
    await startTestCluster({ namespaces: 'required' }),
    await startTestCluster({ namespaces: 'required' }),
  ] as const;
  const both = await connect(
    [serverOf(clusters[0]), { ...serverOf(clusters[1]), name: 'control plane' }],
    'kubectl',
  );
  const outcomes: string[] = [];
  for (const row of rows) {
    outcomes.push(
      await both.compare(row).then(
        () => 'passed',
        ({ message }: Error) => message,
      ),
    );
  }
  await Promise.all([both.close(), ...clusters.map((cluster) => cluster.stop())]);
  return outcomes;
}

it('asks nothing whose answer depends on the run: a server agrees with another of its kind', async () => {
  const rows = [...patches, ...deletes, ...evictions];
  expect(await outcomesOf(rows)).toEqual(rows.map(() => 'passed'));
});

it('a row whose answers are refusals alike fails, unless it is written down that they are', async () => {
  const get = (path: string) => (session: Session) => session.call('GET', path);
  const rows = [
    { title: 'get node: it is not there', run: get('/api/v1/nodes/none') },
    { title: 'a slip in its path', run: get('/api/v1/nodez') },
    { title: 'get: no such group', run: get('/api/v1/nodes') },
  ];
  expect(await outcomesOf(rows)).toEqual([
    'passed',
    'both refuse 404; refusals.ts says nothing',
    'both refuse nothing; refusals.ts says 404',
  ]);
});

it('a row fails if the servers differ, or if it breaks on one of them', async () => {
  const rows: readonly Row[] = [
    { title: 'differs', run: async (on) => on.record('name', on.server.name) },
    { title: 'breaks', run: async (on) => expect(on.server.name).not.toBe('control plane') },
  ];
  expect(await outcomesOf(rows)).toEqual([
    expect.stringMatching(/"control plane"[^]*"test-cluster"/),
    'the row failed on control plane',
  ]);
});

it('has a row for everything that is written down as refused', () => {
  const titles = new Set(table.map(({ title }) => title));
  expect(
    Object.keys(refusals).filter((title) => !titles.has(title) && !title.startsWith('compacted: ')),
  ).toEqual([]);
});

it('has no two rows of one title', () => {
  const titles = table.map(({ title }) => title);
  expect(titles.filter((title, index) => titles.indexOf(title) !== index)).toEqual([]);
});

it('knows an object of every custom kind that a rollout writes', async () => {
  expect([...new Set((await recordWrites()).map(({ kind }) => kind))].toSorted()).toEqual([
    'Machine',
    'MachineClass',
    'MachineDeployment',
    'MachineSet',
    'OperatingSystemConfig',
    'Shoot',
    'Worker',
  ]);
});
