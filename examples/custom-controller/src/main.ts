import { setInterval as every, setTimeout as sleep } from 'node:timers/promises';
import { createEvictionMemory, sendWrites } from '@gardener-inplace/controller';
import { planNodes } from '@gardener-inplace/rollout';
import {
  CoreV1Api,
  KubeConfig,
  type KubernetesObject,
  type ListPromise,
  ListWatch,
  PolicyV1Api,
  Watch,
} from '@kubernetes/client-node';

const config = new KubeConfig();
config.loadFromDefault();
const core = config.makeApiClient(CoreV1Api);
const policyApi = config.makeApiClient(PolicyV1Api);
const configMap = { namespace: 'node-rollout', name: 'rollout' };
const memory = createEvictionMemory();
let dueAt = 0;

async function startInformer<T extends KubernetesObject>(path: string, list: ListPromise<T>) {
  const informer = new ListWatch(path, new Watch(config), list);
  informer.on('change', () => {
    dueAt = 0;
  });
  informer.on('error', (error) => console.error(path, error));
  informer.on('error', () =>
    setTimeout(() => {
      void informer.start();
    }, 1000),
  );
  while (!informer.latestResourceVersion()) await sleep(100); // until its first list has arrived
  return informer;
}
const nodeCache = await startInformer('/api/v1/nodes', () => core.listNode());
const podCache = await startInformer('/api/v1/pods', () => core.listPodForAllNamespaces());
const budgetCache = await startInformer('/apis/policy/v1/poddisruptionbudgets', () =>
  policyApi.listPodDisruptionBudgetForAllNamespaces(),
);

async function reconcile() {
  const stored = await core.readNamespacedConfigMap(configMap);
  const { pool, target = '', policy = '{}', record } = stored.data ?? {};
  const isInPool = (node: KubernetesObject) =>
    pool !== undefined && node.metadata?.labels?.['pool'] === pool;
  const facts = { target, record, budgets: budgetCache.list(), evictions: memory.answers() };
  let nodes = nodeCache.list();
  let pods = podCache.list();
  const planNow = () =>
    planNodes(
      { ...facts, nodes: nodes.filter(isInPool), otherNodes: nodes, pods },
      JSON.parse(policy),
      new Date(),
    );
  // A watch can lag, so read the nodes whose health is judged from the server.
  for (const name of planNow().reliesOn) {
    const live = await core.listPodForAllNamespaces({ fieldSelector: `spec.nodeName=${name}` });
    pods = [...pods.filter((pod) => pod.spec?.nodeName !== name), ...live.items];
    nodes = [
      ...nodes.filter((node) => node.metadata?.name !== name),
      await core.readNode({ name }),
    ];
  }
  const plan = planNow();
  stored.data = {
    ...stored.data,
    record: plan.record,
    status: plan.isComplete ? `${target} is complete` : (plan.blocker?.detail ?? ''),
  };
  // before any write; throws if it has changed since it was read
  await core.replaceNamespacedConfigMap({ ...configMap, body: stored });
  for (const { subject, why, writes } of plan.decisions) {
    console.log(subject, why, await sendWrites(writes, config, { evictions: memory }));
  }
  dueAt = Math.min(dueAt, Date.now() + (plan.requeueAfter ?? Infinity));
}

for await (const _ of every(250)) {
  if (Date.now() < dueAt) continue;
  dueAt = Date.now() + 15_000; // to notice a new target, and to retry after an error
  await reconcile().catch(console.error);
}
