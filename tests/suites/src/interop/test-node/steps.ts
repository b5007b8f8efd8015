import { happens } from '../../checks/eventually.js';
import { marks, resources, type Secret } from '@gardener-inplace/api';
import { isApplied } from '../scenes/rest.js';
import { nodeName, type TestNode } from './test-node.js';

/** One config in a node's life. */
export interface Step {
  readonly name: string;
  /** Whether the agent must wait for a drain. */
  readonly needsDrain: boolean;
  /**
   * Sets up what the config refers to, such as images and other Secrets, and returns the pool's
   * Secret.
   */
  prepare(node: TestNode): Promise<Secret>;
}

/**
 * A point at which the agent has nothing left to do. If there are problems, it did not get there.
 */
export interface Checkpoint {
  readonly title: string;
  readonly problems: readonly string[];
}

const limitSeconds = 240;
/** The log is the only place where gardener-node-agent shows that it waits for a drain. */
const waitsForDrain = /not ready for in-place update|"for":"ready\b/;

async function checkpoint(
  node: TestNode,
  title: string,
  holds: () => Promise<boolean>,
): Promise<Checkpoint> {
  const { problems } = await happens(title, holds, limitSeconds);
  const log = problems.length === 0 ? [] : node.disk.agentLog().trim().split('\n').slice(-4);
  return { title, problems: [...problems, ...node.failures, ...log] };
}

async function setCondition({ cluster }: TestNode, reason: string): Promise<void> {
  const now = new Date().toISOString();
  const conditions = [
    {
      type: marks.inPlaceCondition,
      status: 'True',
      reason,
      lastTransitionTime: now,
      lastHeartbeatTime: now,
    },
  ];
  await cluster.client.patch(
    resources.nodes,
    { name: nodeName },
    { type: 'strategic', body: { status: { conditions } } },
    { subresource: 'status' },
  );
}

/**
 * Marks the node as machine-controller-manager does after a drain. One pod remains, as those of
 * DaemonSets do.
 */
export async function orderUpdate(node: TestNode): Promise<void> {
  const { client } = node.cluster;
  await client.create(resources.pods, {
    metadata: { generateName: 'daemon-', namespace: 'kube-system' },
    spec: {
      nodeName,
      terminationGracePeriodSeconds: 0,
      containers: [{ name: 'main', image: 'registry.example.com/daemon:1' }],
    },
  });
  const body = {
    metadata: { labels: { [marks.candidate]: 'true', [marks.selected]: 'true' } },
    spec: { unschedulable: true },
  };
  await client.patch(resources.nodes, { name: nodeName }, { type: 'merge', body });
  await setCondition(node, 'ReadyForUpdate');
}

export async function release(node: TestNode): Promise<void> {
  await setCondition(node, 'UpdateSuccessful');
  const labels = { [marks.candidate]: null, [marks.selected]: null, [marks.updateResult]: null };
  await node.cluster.client.patch(
    resources.nodes,
    { name: nodeName },
    { type: 'merge', body: { metadata: { labels }, spec: { unschedulable: null } } },
  );
}

/**
 * Publishes the step's config and, if it needs a drain, orders the update. The node stays at a
 * checkpoint until the next is asked for.
 */
export async function* playStep(
  node: TestNode,
  { name, needsDrain, prepare }: Step,
): AsyncGenerator<Checkpoint, undefined> {
  const secret = await prepare(node);
  const logged = node.disk.agentLog().length;
  await node.cluster.putSecret(secret);
  if (needsDrain) {
    yield await checkpoint(node, `${name} waits for the drain`, async () =>
      waitsForDrain.test(node.disk.agentLog().slice(logged)),
    );
    await orderUpdate(node);
  }
  yield await checkpoint(node, `${name} is applied`, async () => {
    const storedNode = (await node.get()) ?? {};
    return (
      isApplied(storedNode, [secret]) &&
      (!needsDrain || storedNode.metadata?.labels?.[marks.updateResult] === 'successful')
    );
  });
  if (needsDrain) await release(node);
}
