// A database of three replicas, each with a disk in its own node. One crashes on the new version,
// and the other two hold the quorum.
import { type Pod, resources } from '@gardener-inplace/api';
import { findCondition, isReady, nameOf } from '@gardener-inplace/api/helpers';
import type { KubeClient } from '@gardener-inplace/kube-runtime';
import type { Check, StoryContext } from '../../checks/check.js';
import { unless } from '../../checks/eventually.js';
import { blockOf, createRollout, hold, minute } from './rollout.js';
import { namespace, raiseStage } from './stage.js';

const old = 'old-1';
/** The node of each replica, by ordinal. */
const hosts = ['metal-0', 'metal-1', old];
const affected = 'db-1';

const statefulSets = { ...resources.replicaSets, plural: 'statefulsets', kind: 'StatefulSet' };

/** No volume controller runs, so the claims are bound from the start. */
async function installDatabase(client: KubeClient): Promise<void> {
  const accessModes = ['ReadWriteOnce'];
  const size = { storage: '1Gi' };
  const claim = { accessModes, resources: { requests: size } };
  for (const [ordinal, host] of hosts.entries()) {
    const claimRef = { namespace, name: `data-db-${ordinal}` };
    const volumeName = `disk-of-${host}`;
    const onHost = {
      matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: [host] }],
    };
    const nodeAffinity = { required: { nodeSelectorTerms: [onHost] } };
    await client.create(resources.persistentVolumes, {
      metadata: { name: volumeName },
      spec: { accessModes, capacity: size, local: { path: '/data' }, claimRef, nodeAffinity },
    });
    await client.create(resources.persistentVolumeClaims, {
      metadata: { ...claimRef, annotations: { 'pv.kubernetes.io/bind-completed': 'yes' } },
      spec: { ...claim, volumeName },
    });
  }
  const app = { app: 'db' };
  await client.create(statefulSets, {
    metadata: { namespace, name: 'db' },
    spec: {
      replicas: hosts.length,
      podManagementPolicy: 'Parallel',
      selector: { matchLabels: app },
      template: {
        metadata: { labels: app },
        spec: { containers: [{ name: 'app', image: 'app' }] },
      },
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }],
    },
  });
}

const isAffected = (pod: Pod): boolean => nameOf(pod) === affected;
const isCrashing = (pod: Pod): boolean => pod.status?.phase === 'Running' && !isReady(pod);
const isUnschedulable = (pod: Pod): boolean =>
  findCondition(pod, 'PodScheduled')?.reason === 'Unschedulable';
const isServing = (pod: Pod): boolean =>
  isReady(pod) && pod.metadata?.deletionTimestamp === undefined;

/** With their UIDs, because a replacement has the same name. */
const servingIn = (pods: readonly Pod[]): readonly string[] =>
  pods.filter(isServing).map((pod) => `${nameOf(pod)} (${pod.metadata?.uid})`);

export async function* withLocalVolumes(context: StoryContext): AsyncIterable<Check> {
  const stage = await raiseStage(context.undo, isAffected);
  const { versions, inplace, paste } = stage;
  const { start, reaches, skip, status } = createRollout(stage, context);

  for (const name of hosts) await stage.addNode(name);
  await hold(stage, [old]);
  await installDatabase(stage.client);
  yield await reaches('the database runs', (pods) => servingIn(pods).length === 3);
  await start(1);
  const hasOneCrashing = (pods: readonly Pod[]): boolean =>
    versions.size === 2 && servingIn(pods).length === 2 && pods.some(isCrashing);
  yield await reaches(
    'two nodes are updated, and the replica on one of them crashes',
    hasOneCrashing,
    minute / 12,
  );
  yield await reaches(
    'an alert is raised',
    () => status()?.needsPerson?.action?.workload === 'apps/db',
    minute,
  );
  await inplace('release', old);

  const quorum = servingIn(await stage.playKubelets());
  async function keepsQuorum(title: string): Promise<Check> {
    const serving = servingIn(await stage.playKubelets());
    return {
      title,
      problems: quorum
        .filter((pod) => !serving.includes(pod))
        .map((pod) => `${pod} was ready, and was taken down`),
    };
  }
  async function* staysStopped(when: string): AsyncIterable<Check> {
    const hasPlanned = skip(60 * minute);
    yield await reaches(
      `${when}, the pool is still stopped`,
      () => hasPlanned() && status()?.state === 'stopped',
    );
    yield {
      title: `${when}, the old node has not been updated`,
      problems: unless(!versions.has(old), 'it has the bad version'),
    };
    yield await keepsQuorum(`${when}, the same two pods hold the quorum`);
  }

  const printed = await inplace('status');
  await paste(blockOf('To move', printed));
  yield await keepsQuorum('the pasted commands delete no ready pod');
  yield await reaches('the replica that crashed waits for the node with its disk', (pods) =>
    pods.filter(isAffected).some(isUnschedulable),
  );
  yield* staysStopped('an hour after the way back');

  await paste(blockOf('To undo', printed));
  yield await reaches(
    'after the undo without a fix, the replica crashes again',
    hasOneCrashing,
    minute,
  );
  yield* staysStopped('an hour after the undo');

  for (const name of hosts) versions.set(name, 'repaired');
  const isOver = (pods: readonly Pod[]): boolean =>
    status()?.state === 'done' && servingIn(pods).length === 3;
  yield await reaches(
    'after a repair, the rollout finishes and all replicas are ready',
    isOver,
    minute / 12,
  );
}
