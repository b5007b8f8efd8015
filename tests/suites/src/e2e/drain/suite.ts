// The real `kubectl drain` is the oracle: it and our two drains each get a node with the same pods,
// and must do the same to them.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createPrograms, programOf } from '@gardener-inplace-tests/cluster';
import { startControlPlane } from '@gardener-inplace-tests/cluster/control-plane';
import { marks, type Node, resources } from '@gardener-inplace/api';
import { findCondition } from '@gardener-inplace/api/helpers';
import { runNodeRollout } from '@gardener-inplace/controller';
import { createKubeClient, createLogger, type KubeClient } from '@gardener-inplace/kube-runtime';
import { memoryHost, startKubelets } from '@gardener-inplace/simulation';
import { type AuditedCall, auditRulesFor, readAuditLog } from '../../checks/audit-log.js';
import type { Check, Story, StoryContext } from '../../checks/check.js';
import { eventually, happens, unless } from '../../checks/eventually.js';
import {
  createOperatedPod,
  installStorage,
  podsOn,
  startStorageOperator,
  storageOn,
} from '../../checks/storage-operator.js';
import { version } from '../declared-features/features.js';
import { refusal, startEvictionWebhook } from './webhook.js';

/**
 * Each name is that of a user and of the node that it drains. All are administrators, so no missing
 * right prevents a deletion.
 */
const ours = ['conductor', 'controller'];
const drainers = ['kubectl', ...ours];
const guestOn = (node: string): string => `guest-${node}`;
const webOn = (node: string): string => `web-${node}`;
const limitSeconds = 90;

const nodeLabels = {
  kubectl: {},
  conductor: { [marks.pool]: 'manual', [marks.candidate]: 'true' },
  controller: { pool: 'metal' },
  spare: {},
};

export const drain: Story = async function* (context) {
  const stage = await raiseStage(context);
  const { client, kubectl, inplace, calls } = stage;
  const protectedPods = new Set(drainers.map(guestOn));
  await startEvictionWebhook(client, protectedPods, context.undo);
  for (const node of drainers) {
    for (const pod of [webOn(node), guestOn(node)]) await createOperatedPod(client, pod, node);
  }
  yield await installStorage(client, drainers);
  await startStorageOperator(client, drainers, context.undo);
  const isRefused = async (): Promise<boolean> =>
    (
      await kubectl('person', 'drain', 'kubectl', '--dry-run=server', '--timeout=1s')
    ).output.includes(refusal);
  yield await happens('a webhook refuses to evict the guests', isRefused, limitSeconds);

  const oracle = kubectl('kubectl', 'drain', 'kubectl', `--timeout=${3 * limitSeconds}s`);
  void inplace('conductor', 'roll', 'manual', '--yes');
  await stage.startController();
  yield await onEach(
    drainers,
    'each drain evicts the free pod, and keeps asking for the guest',
    async (node) => {
      const left = (await podsOn(client, node)).join();
      const { length: refusals } = (await calls(node)).filter(
        ({ name, code }) => name === guestOn(node) && code === 429,
      );
      return [
        ...unless(left === `${guestOn(node)},${storageOn(node)}`, `it has the pods ${left}`),
        ...unless(refusals > 1, `${refusals} refusals`),
        ...unless(!(await isHandedOver(client, node)), 'its update has begun'),
      ];
    },
  );
  yield await onEach(ours, 'kubectl inplace explain quotes the webhook', async (node) => {
    const { output } = await inplace('person', 'explain', node);
    return unless(output.replaceAll(/\s+/g, ' ').includes(refusal), output);
  });

  protectedPods.clear();
  const { code, output } = await oracle;
  yield {
    title: 'the webhook relents, and kubectl drain ends',
    problems: unless(code === 0, output),
  };
  yield await onEach(drainers, 'all three nodes are empty', (node) => podsOn(client, node));
  yield await onEach(ours, 'our nodes go on to their update', async (node) =>
    unless(await isHandedOver(client, node), 'it still waits'),
  );
  yield await onEach(
    drainers,
    'each drain has evicted the same pods in the same order, and deleted none',
    async (node) => removalProblems(node, await calls(node)),
  );
};

function onEach(
  nodes: readonly string[],
  title: string,
  problemsOf: (node: string) => Promise<readonly string[]>,
): Promise<Check> {
  const named = async (node: string) =>
    (await problemsOf(node)).map((problem) => `${node}: ${problem}`);
  return eventually(
    title,
    async () => ({ problems: (await Promise.all(nodes.map(named))).flat() }),
    limitSeconds,
    500,
  );
}

async function isHandedOver(client: KubeClient, name: string): Promise<boolean> {
  const node = await client.get<Node>(resources.nodes, { name });
  return name === 'conductor'
    ? node.metadata?.labels?.[marks.selected] !== undefined
    : findCondition(node, marks.inPlaceCondition)?.reason === 'ReadyForUpdate';
}

function removalProblems(node: string, calls: readonly AuditedCall[]): readonly string[] {
  const evicted = [
    ...new Set(
      calls
        .filter(({ subresource, code }) => subresource === 'eviction' && code < 300)
        .map(({ name }) => name),
    ),
  ];
  return [
    ...unless(
      evicted.join() === [webOn(node), guestOn(node), storageOn(node)].join(),
      `evicted ${evicted.join(', ')}`,
    ),
    ...calls
      .filter(({ verb }) => verb.startsWith('delete'))
      .map(({ plural, name }) => `deleted ${plural}/${name}`),
  ];
}

/** A control plane with the real disruption controller, and nodes under simulated kubelets. */
async function raiseStage({ undo, report }: StoryContext) {
  const folder = await mkdtemp(join(tmpdir(), 'gardener-inplace-drain-'));
  await undo.add(() => rm(folder, { recursive: true }));
  const controlPlane = await startControlPlane({
    controllers: ['disruption-controller'],
    audit: auditRulesFor(drainers),
  });
  await undo.add(() => controlPlane.stop());
  const kubeconfigOf = (user: string): Promise<string> =>
    controlPlane.kubeconfigFor({ user, groups: ['system:masters'] });
  for (const user of ['person', 'kubectl', 'conductor']) {
    await writeFile(join(folder, user), await kubeconfigOf(user), { mode: 0o600 });
  }
  const connect = async (user: string): Promise<KubeClient> => {
    const connected = await createKubeClient({
      kubeconfig: await kubeconfigOf(user),
      userAgent: 'end-to-end/1',
    });
    await undo.add(() => connected.close());
    return connected;
  };
  const client = await connect('person');
  const programs = createPrograms();
  const stopping = new AbortController();
  const kubelets = startKubelets(
    { client, log: createLogger({ level: 'error' }) },
    stopping.signal,
  );
  await undo.add(() => {
    stopping.abort();
    return Promise.all([kubelets.stopped, programs.stop()]);
  });
  for (const [name, labels] of Object.entries(nodeLabels)) {
    kubelets.join(
      { metadata: { name, labels } },
      memoryHost({ osImage: 'Linux 1.0.0', kubeletVersion: version }),
    );
  }
  const command =
    (file: string, ...flags: readonly string[]) =>
    (user: string, ...words: readonly string[]) =>
      programs.run(file, [...words, ...flags, '--kubeconfig', join(folder, user)]);
  return {
    client,
    kubectl: command(controlPlane.kubectl, '--cache-dir', join(folder, 'cache')),
    inplace: command(programOf('cli')),
    calls: async (name: string) =>
      (await readAuditLog(join(controlPlane.folder ?? '', 'audit.log'))).filter(
        ({ user }) => user === name,
      ),
    async startController(): Promise<void> {
      const pool = {
        labels: nodeLabels.controller,
        lease: { namespace: 'default', name: 'metal' },
        target: 'v2',
      };
      const running = runNodeRollout(
        { ...pool, client: await connect('controller'), onWarning: report },
        stopping.signal,
      );
      running.catch((error: unknown) => report(String(error)));
      await undo.add(() => {
        stopping.abort();
        return running;
      });
    },
  };
}
