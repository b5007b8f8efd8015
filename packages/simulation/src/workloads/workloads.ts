import {
  type LabelSelector,
  type Node,
  type ObjectMeta,
  type Pod,
  type PodSpec,
  resources,
} from '@gardener-inplace/api';
import { isReady } from '@gardener-inplace/api/helpers';
import {
  createInformer,
  keyOf,
  type ReconcileResult,
  systemClock,
} from '@gardener-inplace/kube-runtime';
import {
  asInformers,
  startActor,
  type SimulationOptions,
  unlessGone,
  waking,
} from '../actor/actor.js';
import { createFailedPodBackoff } from './failed-pods.js';
import { createUnseenPods } from './unseen-pods.js';
import { demandGiven, isClient, isLog } from '../actor/demand-given.js';

/** The part of Deployments and DaemonSets that is acted on. */
export interface Workload {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: {
    readonly replicas?: number;
    readonly selector?: LabelSelector;
    readonly template?: { readonly metadata?: ObjectMeta; readonly spec?: PodSpec };
  };
}

/** `startWorkloads` needs only the options that all components share. */
export type WorkloadsOptions = SimulationOptions;

/**
 * Creates and replaces the pods of Deployments (without ReplicaSets) and DaemonSets. Repeated
 * failures are backed off.
 *
 * The pods have no volumes. On a real control plane, limit kube-controller-manager to garbage
 * collection, PodDisruptionBudgets and certificate signing, or both create each pod.
 *
 * @example
 * const { stopped } = startWorkloads({ client, log }, signal);
 */
export function startWorkloads(
  options: WorkloadsOptions,
  signal: AbortSignal,
): {
  /** Resolves when the signal has aborted and all work has ended. */
  readonly stopped: Promise<void>;
} {
  demandGiven('startWorkloads', options, { client: isClient, log: isLog }, signal);
  const { client, log, clock = systemClock } = options;
  const deployments = createInformer<Workload>(client, resources.deployments);
  const daemonSets = createInformer<Workload>(client, resources.daemonSets);
  const nodes = createInformer<Node>(client, resources.nodes);
  const pods = createInformer<Pod>(client, resources.pods, {
    indexers: { owner: (pod) => (pod.metadata?.ownerReferences ?? []).map(({ uid }) => uid) },
  });
  const unseen = createUnseenPods(client, (key) => pods.get(key));
  const backoff = createFailedPodBackoff(clock);

  const ownedBy = (workload: Workload): readonly Pod[] =>
    pods
      .byIndex('owner', workload.metadata?.uid ?? '')
      .filter(({ metadata }) => metadata?.deletionTimestamp === undefined);
  const isSpent = (pod: Pod): boolean =>
    pod.status?.phase === 'Failed' && backoff.remaining(pod) === 0;
  const podsOf = (workload: Workload): readonly Pod[] =>
    ownedBy(workload).filter((pod) => !isSpent(pod));

  const remove = (
    { metadata: { namespace, name = '', uid } = {} }: Pod,
    abort: AbortSignal,
  ): Promise<unknown> =>
    unlessGone(
      client.delete(resources.pods, { namespace, name }, { signal: abort, preconditions: { uid } }),
    );
  const create = (
    workload: Workload,
    nodeName: string | undefined,
    abort: AbortSignal,
  ): Promise<void> =>
    unseen.track(
      workload.metadata?.uid ?? '',
      client.create<Pod>(resources.pods, podFrom(workload, nodeName), { signal: abort }),
    );

  const reconcileDeployment = async (deployment: Workload, abort: AbortSignal): Promise<void> => {
    const missing = (deployment.spec?.replicas ?? 1) - podsOf(deployment).length;
    await Promise.all(
      Array.from({ length: Math.max(0, missing) }, () => create(deployment, undefined, abort)),
    );
    const surplus = podsOf(deployment).slice(0, Math.max(0, -missing));
    await Promise.all(surplus.map((pod) => remove(pod, abort)));
  };
  const reconcileDaemonSet = async (daemonSet: Workload, abort: AbortSignal): Promise<void> => {
    const spent = ownedBy(daemonSet).filter(isSpent);
    await Promise.all(spent.map((pod) => remove(pod, abort)));
    const served = new Set(podsOf(daemonSet).map(({ spec }) => spec?.nodeName));
    const lacking = nodes
      .list()
      .filter((node) => isReady(node) && !served.has(node.metadata?.name));
    await Promise.all(lacking.map((node) => create(daemonSet, node.metadata?.name, abort)));
  };

  const reconcile = async (key: string, abort: AbortSignal): Promise<ReconcileResult> => {
    const [kind = '', ...rest] = key.split('|');
    const workload = (kind === 'Deployment' ? deployments : daemonSets).get(rest.join('|'));
    if (workload === undefined || workload.metadata?.deletionTimestamp !== undefined) return;
    if (await unseen.hasAny(workload.metadata?.uid ?? '', abort)) {
      return { againAfterMilliseconds: 20 };
    }
    const wait = ownedBy(workload).reduce(
      (least, pod) => Math.min(least, backoff.remaining(pod) || Infinity),
      Infinity,
    );
    await (kind === 'Deployment'
      ? reconcileDeployment(workload, abort)
      : reconcileDaemonSet(workload, abort));
    return wait === Infinity ? undefined : { againAfterMilliseconds: wait };
  };

  const actor = startActor(
    {
      name: 'workloads',
      informers: asInformers(deployments, daemonSets, nodes, pods),
      reconcile,
      log,
      clock,
      concurrency: 4,
    },
    signal,
  );
  deployments.onChange(waking((deployment) => `Deployment|${keyOf(deployment)}`, actor.wake));
  daemonSets.onChange(waking((daemonSet) => `DaemonSet|${keyOf(daemonSet)}`, actor.wake));
  const wakeDaemonSets = (): void =>
    daemonSets.list().forEach((daemonSet) => actor.wake(`DaemonSet|${keyOf(daemonSet)}`));
  nodes.onChange({ added: wakeDaemonSets, updated: wakeDaemonSets });
  const wakeOwners = ({ metadata }: Pod): void =>
    metadata?.ownerReferences?.forEach(({ kind, name }) =>
      actor.wake(`${kind}|${metadata.namespace ?? ''}/${name}`),
    );
  pods.onChange({
    added: wakeOwners,
    updated: wakeOwners,
    deleted: (pod) => {
      unseen.forget(pod.metadata?.uid ?? '');
      backoff.forget(pod.metadata?.uid ?? '');
      wakeOwners(pod);
    },
  });
  return { stopped: actor.stopped };
}

const podFrom = (
  { apiVersion = 'apps/v1', kind = '', metadata, spec }: Workload,
  nodeName: string | undefined,
): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: {
    generateName: `${metadata?.name ?? ''}-`,
    ...(metadata?.namespace === undefined ? {} : { namespace: metadata.namespace }),
    ...spec?.template?.metadata,
    ownerReferences: [
      {
        apiVersion,
        kind,
        name: metadata?.name ?? '',
        uid: metadata?.uid ?? '',
        controller: true,
        blockOwnerDeletion: true,
      },
    ],
  },
  spec: { ...spec?.template?.spec, ...(nodeName === undefined ? {} : { nodeName }) },
});
