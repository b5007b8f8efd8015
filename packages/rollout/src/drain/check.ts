import {
  type Input,
  type Node,
  type Pod,
  requireOptions,
  requireTimestamp,
} from '@gardener-inplace/api';
import { controllerOf, groupBy, isReady, podName } from '../objects/helpers.js';
import { warnOfDroppedFeatures } from '../objects/read.js';
import { type PoolPolicy, resolvePolicy } from '../policy/policy.js';
import { indexBudgets, isHealthyForBudget } from './budgets.js';
import { type NodeObjects, readNodeObjects } from './cluster.js';
import { indexEvictions } from './evictions.js';
import { longestGrace } from './force.js';
import { jobRisks } from './jobs.js';
import { indexLocalClaims, readVolumes } from './local-volumes.js';
import { permanentDrainBlocker, overriddenBudgets, bindingBlocker } from './override.js';
import { selectedPods } from '../policy/pod-selector.js';
import { podsToDrain } from './pods.js';
import { checksFor, type DrainFacts, type DrainRisk } from './risks.js';
import { withoutOversized } from './room/oversized.js';
import { roomRisks } from './room/room.js';

/** Which nodes `checkDrain` looks at, and what it may assume about their drain. */
export interface DrainCheckOptions {
  /** The nodes to check. Each is checked as if it were the only one being drained. */
  readonly nodeNames: readonly string[];
  /**
   * Time after which the drain deletes the remaining pods, in milliseconds. Default: as the
   * `policy` says, or unknown.
   */
  readonly drainTimeoutMilliseconds?: number | undefined;
  /**
   * The pool's policy, for its timeout and its `drainPodSelector`. Of pods that stay, only jobs are
   * reported. Default: unknown.
   */
  readonly policy?: PoolPolicy | undefined;
  /**
   * The current time. Default: unknown, so a do-not-disturb mark with a duration counts as running,
   * and no job counts as young.
   */
  readonly now?: string | Date | undefined;
  /**
   * The declared features that a pod needs; see `requiredForScheduling` in `declared-features`.
   * Default: features are not checked.
   */
  readonly requiredFeatures?: ((pod: Pod) => readonly string[]) | undefined;
  /**
   * The cluster's PersistentVolumes, to find pods that are tied to their node. Default: the
   * `volumes` of the objects.
   */
  readonly persistentVolumes?: readonly object[] | undefined;
  /**
   * Gets a sentence for each thing that the check did not consider or is unsure of. Show them with
   * the result. Default: none.
   */
  readonly onNote?: ((note: string) => void) | undefined;
}

/**
 * Lists the pods that a drain would disrupt or wait for, each with a reason and a remedy. Pass the
 * objects of the whole cluster, since replicas, jobs, features and free capacity on other nodes
 * count.
 *
 * @throws TypeError if `nodeNames` contains a node that is not among the objects.
 * @example
 * checkDrain({ nodes, pods, budgets }, { nodeNames: ['worker-1'] }).filter(
 *   ({ effect }) => effect === 'blocks',
 * );
 */
export function checkDrain(
  objects: Input<NodeObjects>,
  options: DrainCheckOptions,
): readonly DrainRisk[] {
  requireOptions('checkDrain', options, ['nodeNames']);
  requireOptions('checkDrain', objects, ['nodes', 'pods', 'budgets']);
  const { persistentVolumes, policy, requiredFeatures = () => [], onNote } = options;
  const given = readNodeObjects('checkDrain', objects);
  if (options.requiredFeatures !== undefined) {
    for (const node of objects.nodes) warnOfDroppedFeatures(node);
  }
  const cluster = {
    ...given,
    pods: withoutOversized(given.pods, onNote),
    volumes: readVolumes(persistentVolumes ?? given.volumes),
  };
  const known = new Set(cluster.nodes.map(({ metadata }) => metadata?.name));
  const unknown = options.nodeNames.find((name) => !known.has(name));
  if (unknown !== undefined) {
    throw new TypeError(`checkDrain: node ${JSON.stringify(unknown)} is not among the nodes.`);
  }
  const facts = drainFacts(cluster, options);
  const podsByNode = groupBy(cluster.pods, podNodeName);
  const names = new Set(options.nodeNames);
  const drains = new Map(
    [...names].map((name) => [
      name,
      podsToDrain(selectedPods(podsByNode.get(name) ?? [], policy?.drainPodSelector)),
    ]),
  );
  return [
    ...[...drains.values()].flatMap((pods) => findPodRisks(pods, facts)),
    ...roomRisks({ ...cluster, drains, requiredFeatures, onNote }, facts),
    ...jobRisks(given.pods, names, facts.now),
  ];
}

/** The risks of pods that have to leave their node. */
export const findPodRisks = (pods: readonly Pod[], facts: DrainFacts): readonly DrainRisk[] =>
  pods.flatMap((pod) =>
    checksFor(pod)
      .map((check) => check(pod, facts))
      .filter((risk) => risk !== undefined)
      .map((risk) => ({ node: podNodeName(pod), pod: podName(pod), ...risk })),
  );

export function drainFacts(
  {
    nodes,
    pods,
    budgets,
    volumes = [],
  }: NodeObjects & Required<Pick<NodeObjects, 'pods' | 'budgets'>>,
  {
    drainTimeoutMilliseconds,
    now,
    requiredFeatures = () => [],
    policy,
  }: Omit<DrainCheckOptions, 'nodeNames'> = {},
): DrainFacts {
  const podsByNode = groupBy(pods, podNodeName);
  const evictions = indexEvictions({
    nodes,
    // A single node may be all that the caller has saved of a cluster.
    otherNodes: nodes.length > 1 ? () => [] : undefined,
    podSelector: policy?.drainPodSelector,
    podsOn: (name) => podsByNode.get(name) ?? [],
    budgets,
    volumes,
  });
  const evictionOf = (pod: Pod) => evictions.on(podNodeName(pod)).find((each) => each.pod === pod);
  const override = { budgets: overriddenBudgets(policy ?? {}) };
  return {
    drainTimeoutMilliseconds:
      drainTimeoutMilliseconds ?? (policy && longestGrace(resolvePolicy(policy))),
    now: now === undefined ? undefined : requireTimestamp(now, 'checkDrain: now'),
    budgetsOf: indexBudgets(budgets),
    deadlockOf: (pod) => evictionOf(pod)?.deadlock,
    isOverridden: (pod, eviction = evictionOf(pod)) =>
      Boolean(eviction && permanentDrainBlocker(eviction) && !bindingBlocker(eviction, override)),
    replicasOf: indexReplicas(pods),
    localClaims: indexLocalClaims(volumes, nodes),
    missingFeatures: indexFeatures(nodes, requiredFeatures),
  };
}

const podNodeName = ({ spec }: Pod): string => spec?.nodeName ?? '';

function indexReplicas(pods: readonly Pod[]): DrainFacts['replicasOf'] {
  const workloads = [...groupBy(pods.filter(isHealthyForBudget), replicatedBy)];
  const replicas = new Map(
    workloads.map(([key, own]) => [
      key,
      { count: own.length, nodes: new Set(own.map(podNodeName)) },
    ]),
  );
  return (pod) => (isHealthyForBudget(pod) ? replicas.get(replicatedBy(pod) ?? '') : undefined);
}

/**
 * The ReplicaSets of one Deployment count as one workload; their names differ only in the template
 * hash.
 */
export function replicatedBy(pod: Pod): string | undefined {
  const owner = controllerOf(pod);
  if (owner?.name === undefined) return undefined;
  const suffix = `-${pod.metadata?.labels?.['pod-template-hash'] ?? ''}`;
  const name = owner.name.endsWith(suffix) ? owner.name.slice(0, -suffix.length) : owner.name;
  return `${pod.metadata?.namespace ?? ''}/${owner.kind}/${name}`;
}

function indexFeatures(
  nodes: readonly Node[],
  requiredFeatures: (pod: Pod) => readonly string[],
): DrainFacts['missingFeatures'] {
  const available = nodes.filter((node) => isReady(node) && node.spec?.unschedulable !== true);
  const hostsByFeatures = new Map<string, readonly Node[]>();
  return (pod) => {
    const required = requiredFeatures(pod);
    if (required.length === 0) return [];
    const key = required.join();
    const hosts =
      hostsByFeatures.get(key) ??
      available.filter(({ status }) =>
        required.every((name) => status?.declaredFeatures?.includes(name)),
      );
    hostsByFeatures.set(key, hosts);
    return hosts.some(({ metadata }) => metadata?.name !== podNodeName(pod)) ? [] : required;
  };
}

/** One sentence for each kind of risk, about the first pod that has it. */
export const summarizeRisks = (risks: readonly DrainRisk[]): readonly string[] =>
  [...groupBy(risks, ({ kind, help }) => kind + help).values()].flatMap(([first, ...others]) => {
    if (!first) return [];
    const more = others.length === 0 ? '' : ` (${others.length} more like it)`;
    return [`pod ${first.pod} ${first.detail}${more}; ${first.help}`];
  });
