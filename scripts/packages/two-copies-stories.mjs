// A user's program, in which a library has its own copy of our packages. two-copies.mjs runs it
// beside the installed tarballs, and passes the names of all entries.
import assert from 'node:assert/strict';
import { test } from 'node:test';

const { load } = await import(new URL('library/load.mjs', import.meta.url).href);

const entries = process.argv.slice(2);

/** All entries of one copy, by their names without the scope. */
async function loadCopy(loadEntry) {
  const copy = {};
  for (const entry of entries) {
    copy[entry.replace('@gardener-inplace/', '')] = await loadEntry(entry);
  }
  return copy;
}

const ofProgram = await loadCopy((entry) => import(entry));
const ofLibrary = await loadCopy(load);

const findExports = (isWanted) =>
  Object.entries(ofProgram).flatMap(([entry, exports]) =>
    Object.keys(exports)
      .filter((name) => isWanted(exports[name]))
      .map((name) => ({ entry, name })),
  );

const isClass = (value) => typeof value === 'function' && String(value).startsWith('class');
const classes = findExports(isClass);
const symbols = findExports((value) => typeof value === 'symbol');

const now = new Date('2026-12-01T08:00:00Z');
const readyNode = (name, labels) => ({
  metadata: { name, labels },
  status: { conditions: [{ type: 'Ready', status: 'True' }], nodeInfo: { bootID: 'boot-1' } },
});
const candidate = readyNode('metal-1', { 'node.machine.sapcloud.io/candidate-for-update': 'true' });

await test('the library has other copies than the program', () => {
  assert.ok(classes.length > 0 && symbols.length > 0, 'the exports were not found');
  for (const { entry, name } of classes) {
    assert.notEqual(ofLibrary[entry][name], ofProgram[entry][name], `${name} of ${entry}`);
  }
});

await test('every exported symbol is the same in both copies', () => {
  for (const { entry, name } of symbols) {
    assert.equal(ofLibrary[entry][name], ofProgram[entry][name], `${name} of ${entry}`);
  }
});

for (const [title, maker, taker] of [
  ['from the program to the library', ofProgram, ofLibrary],
  ['from the library to the program', ofLibrary, ofProgram],
]) {
  await test(title, async (direction) => {
    await passErrors(direction, maker, taker);
    await passClient(direction, maker, taker);
    await passCheckedObjects(direction, maker, taker);
    await passRegistry(direction, maker, taker);
    await passPorts(direction, maker, taker);
  });
}

async function passErrors(direction, maker, taker) {
  for (const { entry, name } of classes) {
    await direction.test(
      `instanceof ${name} accepts the other copy's errors of that class, and no others`,
      () => {
        const ownClass = maker[entry][name];
        for (const other of classes) {
          const error = Object.create(maker[other.entry][other.name].prototype);
          const expected = Object.prototype.isPrototypeOf.call(ownClass.prototype, error);
          assert.equal(error instanceof taker[entry][name], expected, `a ${other.name}`);
        }
      },
    );
  }

  await direction.test('a work queue does not retry a TerminalError', () => {
    const error = new maker['kube-runtime'].TerminalError('no such rack');
    assert.deepEqual(taker['kube-runtime'].retryFor(error), { kind: 'never' });
  });

  await direction.test('a program that cannot start prints the advice of the error', () => {
    const facts = { object: 'config.yaml', detail: 'is empty', help: 'add a namespace' };
    const error = new maker['kube-runtime'].ConfigError('CONFIG_INVALID', facts);
    assert.equal(
      taker['kube-runtime/internal'].describeStartFailure(error),
      'CONFIG_INVALID: config.yaml: is empty\n  help: add a namespace',
    );
  });
}

async function passClient(direction, maker, taker) {
  const runtime = maker['kube-runtime'];

  await direction.test(
    'a rollout updates every node with a client, a clock and a logger',
    async (story) => {
      const cluster = await taker['test-cluster'].startTestCluster();
      story.after(() => cluster.stop());
      const client = await runtime.createKubeClient({
        server: { url: cluster.url },
        userAgent: 'firmware/1.0.0',
      });
      story.after(() => client.close());
      for (const name of ['metal-1', 'metal-2']) {
        cluster.store.put(maker.api.resources.nodes, readyNode(name, { pool: 'metal' }));
      }

      const updated = [];
      await taker.controller.runNodeRollout({
        client,
        clock: runtime.systemClock,
        log: runtime.silentLogger,
        labels: { pool: 'metal' },
        lease: { namespace: 'kube-system', name: 'firmware' },
        target: '2.4.1',
        update: async (node) => {
          updated.push(node.metadata.name);
        },
        isFinal: (plan) => plan.isComplete,
      });
      assert.deepEqual(updated, ['metal-1', 'metal-2']);
    },
  );
}

async function passCheckedObjects(direction, maker, taker) {
  const selectedBy = (objects) =>
    taker.rollout
      .planNodes({ pods: [], budgets: [], target: 'v2', record: undefined, ...objects }, {}, now)
      .decisions.map(({ kind, subject }) => `${kind} ${subject}`);

  await direction.test('the state machine and the planner take a checked node', () => {
    const checked = maker['rollout/reading'].readObject('Node', candidate);
    assert.equal(taker['node-state'].decodeNode(checked).phase, 'Candidate');
    assert.deepEqual(selectedBy({ nodes: [checked] }), ['select Node/metal-1']);
  });

  await direction.test('a checked snapshot is not read again', () => {
    const objects = { deployments: [], machineSets: [], machines: [], nodes: [candidate] };
    const checked = maker['rollout/machines'].readSnapshot(objects);
    assert.equal(taker['rollout/machines'].readSnapshot(checked), checked);
    assert.deepEqual(
      taker.rollout.planPool(checked, {}, now),
      taker.rollout.planPool(objects, {}, now),
    );
  });

  await direction.test('objects with a shared reading have each list read once', () => {
    const objects = maker['rollout/internal'].withSharedReading({ nodes: [candidate] });
    const readNodes = () => taker['rollout/internal'].readOnce(objects, Array.from, objects.nodes);
    assert.equal(readNodes(), readNodes());
  });
}

async function passRegistry(direction, maker, taker) {
  await direction.test('a built-in registry gives the same features', () => {
    const pod = { spec: { hostNetwork: true, hostUsers: false } };
    const registry = maker['declared-features'].forVersion('1.36');
    assert.deepEqual(taker['declared-features'].requiredForScheduling(pod, '1.36.2', registry), {
      ok: true,
      value: ['UserNamespacesHostNetworkSupport'],
    });
  });
}

async function passPorts(direction, maker, taker) {
  await direction.test(
    'the agent follows a slow unit that a port reports, and does not fail it',
    async () => {
      const unit = 'hello.service';
      const units = [{ name: unit, enable: true, content: '[Service]\nExecStart=/bin/true' }];
      const secret = maker['worker-pool'].nodeAgentSecretOf({
        metadata: { name: 'workers' },
        spec: { type: 'gardenlinux', purpose: 'reconcile', units },
      });
      const labels = {
        'worker.gardener.cloud/gardener-node-agent-secret-name': secret.metadata.name,
      };
      const machine = maker['node-update'].createMemoryNode({
        node: { metadata: { name: 'worker-1', labels } },
        secrets: [secret],
        osRelease: 'PRETTY_NAME="Garden Linux 1592.4.0"',
      });
      const done = new AbortController();
      const restart = async () => {
        // By then the agent has handled the error.
        setImmediate(() => done.abort());
        const state = { unit, activeState: 'activating', subState: 'start' };
        throw new maker['node-update/internal'].UnitBusy(state);
      };
      const ports = { ...machine.ports, services: { ...machine.ports.services, restart } };

      await taker['node-update'].runNodeAgent({ ports, nodeName: 'worker-1', signal: done.signal });
      assert.match(machine.log.join('\n'), /following a slow unit/);
    },
  );
}
