// A user's program, which the suite newer-node runs with each major of client-node against a real
// kube-apiserver. Its argument is `lists` or `informers`. It prints each answer beside the one for
// raw JSON. A refusal counts as an answer.
import { setTimeout } from 'node:timers/promises';
import { answerReview, declaredFeaturesHandler } from '@gardener-inplace/admission-handlers';
import { type Input, marks, type Node, type Pod, resources } from '@gardener-inplace/api';
import { createNodeFeatureIndex, requiredForScheduling } from '@gardener-inplace/declared-features';
import { createKubeClient } from '@gardener-inplace/kube-runtime';
import { decodeNode, transitionNode } from '@gardener-inplace/node-state';
import {
  CoreV1Api,
  KubeConfig,
  makeInformer,
  type V1Node,
  type V1Pod,
} from '@kubernetes/client-node';

interface Objects {
  readonly nodes: readonly Input<Node>[];
  readonly pods: readonly Input<Pod>[];
}

const now = '2026-12-01T08:00:00Z';
const resizing = 'InPlacePodLevelResourcesVerticalScaling';
const restarting = 'RestartAllContainersOnContainerExits';

const config = new KubeConfig();
config.loadFromDefault();
const core = config.makeApiClient(CoreV1Api);
// The typed API drops unknown fields from what it sends too, so this client also creates the
// objects.
const raw = await createKubeClient({ kubeconfig: config, userAgent: 'user/1.0' });

const nameOf = ({ metadata }: Input<Node | Pod>): string => metadata?.name ?? '';

/**
 * Creates `PREFIX-new`, which declares features, `PREFIX-old`, which does not, and two pods that
 * need features.
 */
async function createObjects(prefix: string): Promise<void> {
  const conditions = [{ type: 'Ready', status: 'True', lastTransitionTime: now }];
  const declaredFeatures = [resizing, restarting, 'VolumeBindMountOptions'];
  await raw.create(resources.nodes, {
    metadata: { name: `${prefix}-new` },
    status: { conditions, declaredFeatures },
  });
  await raw.create(resources.nodes, {
    metadata: { name: `${prefix}-old`, labels: { [marks.candidate]: 'true' } },
    status: {
      conditions: [
        ...conditions,
        {
          type: 'InPlaceUpdate',
          status: 'True',
          reason: 'UpdateCandidate',
          lastTransitionTime: now,
        },
      ],
    },
  });
  const createPod = (name: string, container: object) =>
    raw.create(resources.pods, {
      metadata: { name: `${prefix}-${name}`, namespace: 'default' },
      spec: {
        containers: [{ name: 'app', image: 'app', ...container }],
        volumes: [{ name: 'data', emptyDir: {} }],
      },
    });
  const rule = { action: 'RestartAllContainers', exitCodes: { operator: 'In', values: [42] } };
  await createPod('restarts', { restartPolicy: 'Never', restartPolicyRules: [rule] });
  await createPod('mounts', {
    volumeMounts: [{ name: 'data', mountPath: '/data', bindMountOptions: ['noexec'] }],
  });
}

async function mayResize(nodes: Objects['nodes'], nodeName: string): Promise<unknown> {
  const handler = declaredFeaturesHandler({
    nodes: new Map(nodes.map((node) => [nameOf(node), node])),
    isReady: () => true,
    server: { version: '1.36.2' },
  });
  const podWith = (generation: number, cpu: string) => ({
    metadata: { name: 'web', generation },
    spec: { nodeName, containers: [{ name: 'app' }], resources: { limits: { cpu } } },
  });
  const request = {
    uid: '1',
    kind: { group: '', version: 'v1', kind: 'Pod' },
    resource: { group: '', version: 'v1', resource: 'pods' },
    subResource: 'resize',
    operation: 'UPDATE',
    oldObject: podWith(1, '1'),
    object: podWith(2, '2'),
  } as const;
  const review = await answerReview(
    { apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview', request },
    handler,
  );
  const { allowed, status } = review.response ?? {};
  return status?.message?.includes('client-node') ? status.message : allowed;
}

const questions: Readonly<Record<string, (objects: Objects) => unknown>> = {
  decodeNode: ({ nodes }) => nodes.map((node) => decodeNode(node)),
  // The patched node in the result holds only what the client gave, and the items of its lists have
  // no kind.
  transitionNode: ({ nodes }) =>
    nodes.map((node) => ({
      ...transitionNode(node, 'slot-granted', { now, target: 'v2' }),
      node: undefined,
    })),
  createNodeFeatureIndex: ({ nodes }) =>
    createNodeFeatureIndex(nodes).feasible([restarting]).toArray().map(nameOf),
  declaredFeaturesHandler: ({ nodes }) =>
    Promise.all(nodes.map((node) => mayResize(nodes, nameOf(node)))),
  'requiredForScheduling 1.36': ({ pods }) =>
    pods.map((pod) => requiredForScheduling(pod, '1.36.2')),
  'requiredForScheduling 1.37': ({ pods }) =>
    pods.map((pod) => requiredForScheduling(pod, '1.37.2')),
};

/** Asks every question about the objects that `createObjects` made for this prefix. */
async function compare(
  prefix: string,
  typed: { readonly nodes: readonly V1Node[]; readonly pods: readonly V1Pod[] },
): Promise<void> {
  const own = ({ nodes, pods }: Objects): Objects => ({
    nodes: nodes
      .filter((node) => nameOf(node).startsWith(prefix))
      .sort((a, b) => nameOf(a).localeCompare(nameOf(b))),
    pods: pods
      .filter((pod) => nameOf(pod).startsWith(prefix))
      .sort((a, b) => nameOf(a).localeCompare(nameOf(b))),
  });
  const json = {
    nodes: (await raw.list<Node>(resources.nodes)).items,
    pods: (await raw.list<Pod>(resources.pods)).items,
  };
  for (const [question, ask] of Object.entries(questions)) {
    const expected = await ask(own(json));
    const answer = await Promise.resolve(own(typed)).then(ask).catch(String);
    console.log(JSON.stringify({ source: prefix, question, expected, answer }));
  }
}

async function withLists(): Promise<void> {
  await createObjects('listed');
  await compare('listed', {
    nodes: (await core.listNode()).items,
    pods: (await core.listPodForAllNamespaces()).items,
  });
}

async function withInformers(): Promise<void> {
  await createObjects('synced');
  const nodes = makeInformer(config, '/api/v1/nodes', () => core.listNode());
  const pods = makeInformer(config, '/api/v1/pods', () => core.listPodForAllNamespaces());
  await Promise.all([nodes.start(), pods.start()]);
  await compare('synced', { nodes: nodes.list(), pods: pods.list() });
  await createObjects('watched');
  while (!nodes.get('watched-old') || !pods.get('watched-mounts', 'default')) await setTimeout(20);
  await compare('watched', { nodes: nodes.list(), pods: pods.list() });
  await Promise.all([nodes.stop(), pods.stop()]);
}

await (process.argv[2] === 'lists' ? withLists() : withInformers());
await raw.close();
