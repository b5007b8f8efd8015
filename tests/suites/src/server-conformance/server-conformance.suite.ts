import { afterAll, beforeAll, test } from '@jest/globals';
import { createUndo } from '@gardener-inplace-tests/cluster';
import {
  type ControlPlane,
  findControlPlane,
  startControlPlane,
} from '@gardener-inplace-tests/cluster/control-plane';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { Unavailable } from '../checks/check.js';
import { everyQuestion } from './questions.js';
import { type BothServers, connect } from './rows/both-servers.js';
import { installDefinitions } from './session/definitions.js';
import { endInOrder, interrupted } from './session/interruption.js';
import type { Server } from './session/server.js';
import { knownDefinitions } from './session/upstream.js';

const minutes = 60_000;
const source = findControlPlane();
const undo = createUndo();
let plane: ControlPlane;
let both: BothServers;

/** kube-apiserver remembers recent states by itself until it ends. */
async function forget(): Promise<void> {
  await plane.compact();
  await plane.restartApiServer('SIGKILL');
}

async function start(): Promise<void> {
  if (source.from === 'nowhere') return;
  plane = await startControlPlane();
  await undo.add(() => plane.stop());
  // One of our own ends with this process.
  if (!plane.isOurs) endInOrder();
  const cluster = await startTestCluster({ namespaces: 'required' });
  await undo.add(() => cluster.stop());
  const mine: Server = {
    name: 'test-cluster',
    kubeconfig: cluster.kubeconfig(),
    isOurs: true,
    forget: () => cluster.store.compact(),
  };
  const real: Server = {
    name: 'control plane',
    kubeconfig: plane.kubeconfig(),
    isOurs: plane.isOurs,
    forget,
  };
  console.log(`test-cluster ${cluster.url} and control plane ${plane.url}`);
  await installDefinitions([mine, real], knownDefinitions(), undo);
  both = await connect([mine, real], plane.kubectl);
  await undo.add(() => both.close());
}

/** The body of a test. One that is harmful breaks the server on purpose. */
const testBody =
  (ask: () => Promise<void>, { isHarmful = false } = {}) =>
  async (): Promise<void> => {
    if (source.from === 'nowhere') throw new Unavailable(`no control plane: ${source.reason}`);
    if (isHarmful && !plane.isOurs) {
      throw new Unavailable('it would harm the cluster of KUBECONFIG');
    }
    if (interrupted.aborted) throw new Unavailable('the run was interrupted');
    await ask();
  };

// The first start on a machine builds Kubernetes.
beforeAll(start, 40 * minutes);
afterAll(() => undo.run(), 5 * minutes);
// An interrupted run has failed, even if every row that was asked has passed.
afterAll(() => interrupted.throwIfAborted());

const { rows, afterForgetting, checks } = await everyQuestion();
const limit = 10 * minutes;
for (const row of rows) {
  test.concurrent(
    row.title,
    testBody(() => both.compare(row)),
    limit,
  );
}
// These run one after the other, each on what the one before left of the server.
for (const row of afterForgetting) {
  test(
    row.title,
    testBody(() => both.compare(row), { isHarmful: true }),
    limit,
  );
}
for (const { title, run } of checks) {
  test(
    title,
    testBody(() => run(plane), { isHarmful: true }),
    limit,
  );
}
