import { resources } from '@gardener-inplace/api';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { interruptAt, type ShootCluster, startShootCluster } from './shoot-cluster.js';

let shoot: ShootCluster;
beforeEach(async () => {
  shoot = await startShootCluster(['a', 'b']);
});
afterEach(() => shoot.stop());

it('roll, status, explain and simulate each warn once about a node that fits no window', async () => {
  const spec = { nodeName: 'a', terminationGracePeriodSeconds: 5400 };
  shoot.cluster.store.put(resources.pods, {
    metadata: { namespace: 'lab', name: 'trainer' },
    spec,
  });
  const outcomes = [
    await shoot.run('roll gpu --yes --window 11:30-12:30', interruptAt('1 of 2 nodes up to date')),
  ];
  for (const command of ['status', 'explain gpu', 'explain a', 'simulate']) {
    outcomes.push(await shoot.run(command));
  }
  const warnings = outcomes.map(
    ({ stdout, stderr }) => (stdout + stderr).match(/no window is long enough for a /g)?.length,
  );
  expect([shoot.selections, warnings]).toEqual([['b'], [1, 1, 1, 1, 1]]);
});

it('roll names the whole job of a node that it selects', async () => {
  for (const nodeName of ['a', 'b']) {
    const metadata = {
      namespace: 'lab',
      name: `worker-${nodeName}`,
      labels: { 'jobset.sigs.k8s.io/jobset-name': 'llm' },
    };
    const ownerReferences = [
      { apiVersion: 'batch/v1', kind: 'Job', name: nodeName, uid: nodeName, controller: true },
    ];
    shoot.cluster.store.put(resources.pods, {
      metadata: { ...metadata, ownerReferences },
      spec: { nodeName },
    });
  }
  expect((await shoot.run('roll gpu --yes')).stderr).toMatch(
    /pod lab\/worker-a on a belongs to JobSet llm, .* on 2 nodes \(a, b\)/,
  );
});
