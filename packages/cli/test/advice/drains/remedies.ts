// What a user does after reading a piece of advice. Names and numbers come only from its text.
import { resources, type ResourceType } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { namespace, type World } from './world.js';

export interface Remedy {
  readonly words: RegExp;
  /** Gets the groups of `words`. */
  readonly act: (world: World, ...groups: readonly string[]) => unknown;
}

const patch = ({ client }: World, resource: ResourceType, name: string, body: object) =>
  client.patch(resource, resource.namespaced ? { namespace, name } : { name }, {
    type: 'merge',
    body,
  });

const patchBudget = (world: World, spec: object) =>
  patch(world, resources.podDisruptionBudgets, 'web', { spec });

const patchPods = (world: World, metadata: object) =>
  Promise.all(world.pods().map((pod) => patch(world, resources.pods, nameOf(pod), { metadata })));

const changeTemplate = (world: World, spec: object) =>
  patch(world, resources.deployments, 'web', { spec: { template: { spec } } });

/** Where no Deployment has the pods, this stands in for their operator. */
async function scale(world: World, replicas: number): Promise<void> {
  const pods = world.pods();
  const { labels, ownerReferences } = pods[0]?.metadata ?? {};
  if (ownerReferences?.[0]?.kind === 'Deployment') {
    await patch(world, resources.deployments, 'web', { spec: { replicas } });
    return;
  }
  for (let index = pods.length; index < replicas; index += 1) {
    const metadata = { namespace, name: `web-${index}`, labels, ownerReferences };
    await world.client.create(resources.pods, {
      metadata,
      spec: { containers: pods[0]?.spec?.containers },
    } as never);
  }
}

const repairPods = (world: World) => world.setUnready([]);
const endFaults = ({ cluster }: World) => cluster.faults.clear();
const addNode = (world: World) => world.addNode('added', { disk: 'fast' });

export const remedies = {
  raiseMaxUnavailable: {
    words: /raise the PodDisruptionBudget's maxUnavailable to (\d+)/,
    act: (world, count) => patchBudget(world, { maxUnavailable: Number(count) }),
  },
  lowerMinAvailable: {
    words: /lower the PodDisruptionBudget's minAvailable to (\d+)/,
    act: (world, count) => patchBudget(world, { minAvailable: Number(count) }),
  },
  addReplicas: {
    words: /run at least (\d+) replicas/,
    act: (world, count) => scale(world, Number(count)),
  },
  countPods: {
    words: /use minAvailable with a whole number that is less than the number of its pods/,
    act: (world) =>
      patchBudget(world, { maxUnavailable: null, minAvailable: world.pods().length - 1 }),
  },
  allowUnavailable: {
    words: /let the PodDisruptionBudget allow (\d+) unavailable pods/,
    act: (world, count) => patchBudget(world, { maxUnavailable: Number(count) }),
  },
  allowUnready: {
    words: /set the PodDisruptionBudget's (\w+) to (\w+)/,
    act: (world, field = '', value) => patchBudget(world, { [field]: value }),
  },
  separateBudgets: {
    words: /change the selectors so that only one PodDisruptionBudget covers the pod/,
    act: (world) => patchBudget(world, { selector: { matchLabels: { app: 'other' } } }),
  },
  repairPod: { words: /the pod itself is not ready, so repair it/, act: repairPods },
  repairOthers: {
    words: /get (?:the|its) other pods (?:of the PodDisruptionBudget )?ready again/,
    act: repairPods,
  },
  addFittingNode: { words: /add or uncordon a node that fits the pod's selectors/, act: addNode },
  addRoom: { words: /add a node or /, act: addNode },
  letPodsStay: {
    words: /(\w+) can let the pod stay/,
    act: (world, key = '') =>
      patch(world, resources.inPlacePools, 'gpu', { spec: { policy: { [key]: 'app!=web' } } }),
  },
  removeNodeName: {
    words: /remove spec\.nodeName from its workload/,
    act: (world) => changeTemplate(world, { nodeName: null }),
  },
  tolerateCordon: {
    words: /let its pods tolerate the cordon/,
    act: (world) =>
      changeTemplate(world, {
        tolerations: [{ key: 'node.kubernetes.io/unschedulable', operator: 'Exists' }],
      }),
  },
  tryAgain: {
    words: /to try again now, remove the annotation (\S+) from (\S+)/,
    act: (world, key = '', node = '') =>
      patch(world, resources.nodes, node, { metadata: { annotations: { [key]: null } } }),
  },
  removeMark: {
    words: /(\S+)=true.*(?:remove|lose) the annotation/s,
    act: (world, key = '') => patchPods(world, { annotations: { [key]: null } }),
  },
  runFinalizer: {
    words:
      /has to be removed by its owner|check that the controller responsible for them is running/,
    act: (world) => patchPods(world, { finalizers: null }),
  },
  repairWebhook: {
    words: /webhook "guard\.example\.com".*(?:check|repair) (?:the pod and )?what/s,
    act: endFaults,
  },
  grantEviction: { words: /allow the controller to create pods\/eviction/, act: endFaults },
  awaitServer: { words: /the eviction is retried after the delay/, act: endFaults },
  repairDriver: {
    words: /check the CSI driver/,
    act: (world) =>
      world.cluster.store.put(resources.nodes, {
        ...world.node(),
        status: { ...world.node().status, volumesInUse: [] },
      }),
  },
  repairNode: {
    words: /the node is unreachable.*repair it/s,
    act: (world) => world.startKubelet(),
  },
} as const satisfies Readonly<Record<string, Remedy>>;
