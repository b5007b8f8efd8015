// Runs examples/node-state-controller on a node whose pod is slow to leave. Every
// patch conflicts at its first try, and the server is unreachable for a moment after each
// installation.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { decodeNode, lint, transitionNode } from '@gardener-inplace/node-state';
import {
  CoreV1Api,
  KubeConfig,
  PatchStrategy,
  PolicyV1Api,
  setHeaderOptions,
} from '@kubernetes/client-node';
import { updateNode } from './update-node.mjs';

const config = new KubeConfig();
config.loadFromDefault();
const core = config.makeApiClient(CoreV1Api);
const policy = config.makeApiClient(PolicyV1Api);
const asMergePatch = () => setHeaderOptions('Content-Type', PatchStrategy.MergePatch);
const name = 'metal-1';
const namespace = 'default';
const ready = [{ type: 'Ready', status: 'True' }];

// The test cluster has these already.
const unlessThere = (error) => assert.equal(error.code, 409);
await core
  .createNode({ body: { metadata: { name }, status: { conditions: ready } } })
  .catch(unlessThere);
await core
  .createNamespacedServiceAccount({ namespace, body: { metadata: { name: 'default' } } })
  .catch(unlessThere);

async function runPod(metadata) {
  const spec = { nodeName: name, containers: [{ name: 'main', image: 'example.com/main' }] };
  await core.createNamespacedPod({ namespace, body: { metadata, spec } });
  const body = { status: { phase: 'Running', conditions: ready } };
  await core.patchNamespacedPodStatus({ namespace, name: metadata.name, body }, asMergePatch());
}
await runPod({ name: 'app', labels: { app: 'app' } });
await runPod({
  name: 'daemon',
  ownerReferences: [
    { apiVersion: 'apps/v1', kind: 'DaemonSet', name: 'daemon', uid: 'd', controller: true },
  ],
});

const budget = {
  metadata: { name: 'app' },
  spec: { minAvailable: 1, selector: { matchLabels: { app: 'app' } } },
};
await policy.createNamespacedPodDisruptionBudget({ namespace, body: budget });
const status = {
  observedGeneration: 1,
  currentHealthy: 1,
  desiredHealthy: 1,
  expectedPods: 1,
  disruptionsAllowed: 0,
};
await policy.patchNamespacedPodDisruptionBudgetStatus(
  { namespace, name: 'app', body: { status } },
  asMergePatch(),
);

const podNames = async () =>
  (await core.listNamespacedPod({ namespace })).items.map(({ metadata }) => metadata.name).sort();
const { createNamespacedPodEviction, patchNode, patchNodeStatus } = CoreV1Api.prototype;

// The budget refuses the first eviction. After the second the pod shuts down, and its kubelet
// removes it after the third.
const evictions = [];
CoreV1Api.prototype.createNamespacedPodEviction = async function (request) {
  try {
    await createNamespacedPodEviction.call(this, request);
    evictions.push('accepted');
  } catch (error) {
    evictions.push(error.code);
    await policy.deleteNamespacedPodDisruptionBudget({ namespace, name: 'app' });
    throw error;
  }
  if (evictions.length === 3) {
    await core.deleteNamespacedPod({ namespace, name: 'app', gracePeriodSeconds: 0 });
  }
};

let beats = 0;
let conflicts = 0;
const amidConflicts = (send) =>
  async function (request, options) {
    const canConflict = request.body.metadata.resourceVersion !== undefined;
    if (canConflict) beats += 1;
    if (canConflict && beats % 2 === 1) {
      await patchNode.call(
        core,
        { name, body: { metadata: { annotations: { beat: String(beats) } } } },
        asMergePatch(),
      );
    }
    const stored = await send.call(this, request, options).catch((error) => {
      if (error.code === 409) conflicts += 1;
      throw error;
    });
    const { marks } = decodeNode(stored);
    if (marks.ready) {
      assert.deepEqual(
        [marks.cordoned, await podNames()],
        [true, ['daemon']],
        'it is marked ready, but not drained',
      );
    }
    return stored;
  };
CoreV1Api.prototype.patchNode = amidConflicts(patchNode);
CoreV1Api.prototype.patchNodeStatus = amidConflicts(patchNodeStatus);

let installs = 0;
let isUnreachable = false;
const nowhere = new KubeConfig();
nowhere.loadFromClusterAndUser({ name: 'away', server: await closedAddress() }, { name: 'nobody' });
const { readNode } = CoreV1Api.prototype;
CoreV1Api.prototype.readNode = function (request) {
  const api = isUnreachable ? nowhere.makeApiClient(CoreV1Api) : this;
  isUnreachable = false;
  return readNode.call(api, request);
};

async function closedAddress() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  await once(server.close(), 'close');
  return `https://127.0.0.1:${port}`;
}

async function install() {
  isUnreachable = true;
  installs += 1;
  if (installs <= 2) throw new Error('no answer from the BMC');
}

await assert.rejects(updateNode(name, 'v2', install), /no answer from the BMC/);
assert.deepEqual(evictions, [429, 'accepted', 'accepted']);
const failed = await core.readNode({ name });
assert.deepEqual(
  [decodeNode(failed).marks.cordoned, decodeNode(failed).marks.ready],
  [true, false],
);

for (const { body } of transitionNode(failed, 'retry-requested', { now: new Date() }).patches) {
  const withoutPrecondition = {
    ...body,
    metadata: { ...body.metadata, resourceVersion: undefined },
  };
  await patchNodeStatus.call(
    core,
    { name, body: withoutPrecondition },
    setHeaderOptions('Content-Type', PatchStrategy.StrategicMergePatch),
  );
}
await assert.rejects(updateNode(name, 'v2', install), /no answer from the BMC/);
// The other way to retry.
await patchNode.call(
  core,
  { name, body: { metadata: { labels: { 'node.machine.sapcloud.io/update-result': null } } } },
  asMergePatch(),
);
await updateNode(name, 'v2', install);
// It has the target now, so this does nothing.
await updateNode(name, 'v2', install);

const updated = await core.readNode({ name });
const { phase, marks } = decodeNode(updated);
assert.deepEqual(
  [phase, marks.cordoned, marks.ready, lint(updated), installs],
  ['Idle', false, false, [], 3],
);
assert.ok(conflicts >= 10, `only ${conflicts} patches conflicted`);
