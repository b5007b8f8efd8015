// The drain check, which predicts what the drain of a node would do to its pods. This file runs the
// checks of `risks.ts`, `room/` and `jobs.ts` on the facts from `facts.ts`.
import type { Input, Node, Pod } from '@gardener-inplace/api';
import {
  readClassFields,
  refuseMisspeltOptions,
  requireKeptFields,
  requireKnownKeys,
  requireOneOf,
  requireOptions,
} from '@gardener-inplace/api/internal';
import { groupByNonEmptyKey, listed, podName } from '../objects/helpers.js';
import { readablePod } from '../objects/read.js';
import { readOnce } from '../objects/shared-reading.js';
import { acceptedKeys } from '../policy/check.js';
import type { PoolPolicy } from '../policy/policy.js';
import { evictionBlocker } from './budgets.js';
import { type NodeObjects, requireNodeObjects } from './cluster.js';
import { withOurAnnotation } from './do-not-disturb.js';
import { gatherDrainFacts, noFeatures, podNodeName } from './facts.js';
import { findJobRisks, listJobs } from './jobs.js';
import { readVolumes } from './local-volumes.js';
import { isAwaitedJob, isAwaitedToItsEnd } from './pod-holds.js';
import { indexPods, podsToDrain, selectedPods, servesItsNode } from './pods.js';
import { assessPod, checkDoNotDisturb, type DrainFacts, type DrainRisk } from './risks.js';
import { replaceOversizedPods } from './room/oversized.js';
import { findRoomRisks } from './room/room.js';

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
   * The pool's policy, for its timeouts and selectors. A pod that `drainPodSelector` leaves on the
   * node is reported only if it belongs to a running job, or holds the node. Default: unknown.
   */
  readonly policy?: PoolPolicy | undefined;
  /**
   * The pods for which the nodes wait before their drain. `all`: those with a do-not-disturb
   * annotation or without a controller, as in an InPlacePool, under `runNodeRollout` and under
   * `roll`. `marked`: as in a Shoot's automatic pool. Default: `none`, as when you select the
   * nodes of a Shoot.
   */
  readonly podHolds?: 'all' | 'marked' | 'none' | undefined;
  /**
   * The current time. Default: unknown. A do-not-disturb annotation with a duration then never
   * expires, and even a job that has just started is reported with the effect `disrupts`.
   */
  readonly now?: string | Date | undefined;
  /**
   * Returns the declared features that a pod needs; see `requiredForScheduling` in
   * `declared-features`. A pod of `@kubernetes/client-node` is passed as it is. Default: features
   * are not checked.
   */
  readonly requiredFeatures?: ((pod: Input<Pod>) => readonly string[]) | undefined;
  /**
   * The cluster's PersistentVolumes, to find pods that are tied to their node. Default: the
   * `volumes` of the objects.
   */
  readonly persistentVolumes?: readonly object[] | undefined;
  /**
   * Is called with a sentence for each thing that the check did not consider or is unsure of. Show
   * these notes with the result. Default: the notes are dropped.
   */
  readonly onNote?: ((note: string) => void) | undefined;
}

/**
 * Lists the pods that a drain would disrupt or wait for, each with a reason and a remedy. Pass the
 * objects of the whole cluster, since replicas, jobs, features and free capacity on other nodes
 * count.
 *
 * @throws TypeError if `nodeNames` contains a node that is not among the objects, an entry is of
 *   another kind, or a pod needs features and the client has dropped those of the nodes.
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
  requireValidOptions(options);
  const { persistentVolumes, policy, onNote } = options;

  const checkedObjects = requireNodeObjects('checkDrain', objects);
  const requiredFeatures = askAboutOriginals(objects, options.requiredFeatures);
  const checkablePods = readOnce(objects, replaceOversizedPods, checkedObjects.pods);
  if (checkablePods.note !== undefined) onNote?.(checkablePods.note);
  const cluster = {
    ...checkedObjects,
    pods: checkablePods.pods,
    volumes: readOnce(objects, readVolumes, persistentVolumes ?? checkedObjects.volumes),
  };
  requireKnownNodes(options.nodeNames, cluster.nodes);

  const facts = gatherDrainFacts(cluster, { ...options, requiredFeatures });
  const nodeNames = new Set(options.nodeNames);
  const podsOn = readOnce(objects, indexPods, cluster.pods);
  const drains = listLeavingPodsByNode(nodeNames, podsOn, policy?.drainPodSelector);

  for (const note of listHoldNotes(cluster.pods, drains, facts, policy)) onNote?.(note);

  const isAwaited = (pod: Pod): boolean => {
    const hold = facts.holdOf(pod);
    return hold !== undefined && isAwaitedToItsEnd(hold);
  };
  const isInterrupted = (pod: Pod): boolean => nodeNames.has(podNodeName(pod)) && !isAwaited(pod);
  const wouldMarkHelp = (pod: Pod): boolean => isAwaited(withOurAnnotation(pod));

  return [
    ...[...drains.values()].flatMap((pods) => findPodRisks(pods, facts)),
    ...findHoldsOfStayingPods(drains, podsOn, facts),
    ...findRoomRisks(
      { ...cluster, drains: withoutAwaitedJobs(drains, facts), requiredFeatures, onNote },
      facts,
    ),
    // Jobs are checked on the original pods. `replaceOversizedPods` removes the containers of a
    // large pod, and those name the devices that a job uses.
    ...findJobRisks(readOnce(objects, listJobs, checkedObjects.pods), {
      isInterrupted,
      wouldMarkHelp,
      now: facts.now,
    }),
  ];
}

function withoutAwaitedJobs(
  drains: ReadonlyMap<string, readonly Pod[]>,
  { holdOf }: DrainFacts,
): ReadonlyMap<string, readonly Pod[]> {
  const isEvicted = (pod: Pod): boolean => !isAwaitedJob(holdOf(pod));
  return new Map([...drains].map(([node, pods]) => [node, pods.filter(isEvicted)]));
}

/** Says which pods the nodes do not wait for, where a user may expect otherwise. */
function* listHoldNotes(
  pods: readonly Pod[],
  drains: ReadonlyMap<string, readonly Pod[]>,
  facts: DrainFacts,
  { podHoldSelector }: PoolPolicy = {},
): Iterable<string> {
  const servingPods = [...drains.values()].flatMap((leaving) => leaving.filter(servesItsNode));
  if (servingPods.length > 0) {
    const names = listed(servingPods.map(podName), 3);
    yield `pods without a controller that are node-critical or annotated with daemonset-pod are taken to serve their node, and are evicted last: ${names}`;
  }

  const keptPods = servingPods.filter((pod) => evictionBlocker(pod, facts.budgetsOf(pod)));
  if (keptPods.length > 0) {
    const names = listed(keptPods.map(podName), 3);
    yield `a disruption budget refuses the eviction of these pods, so the drain waits until their driver removes them: ${names}`;
  }

  const isSelected = (pod: Pod): boolean => facts.holdOf(pod)?.cause === 'selector';
  if (podHoldSelector !== undefined && !pods.some(isSelected)) {
    yield `podHoldSelector (${podHoldSelector}) protects no pod now`;
  }
}

/** Reports the pods that stay on their node, and that `podHoldSelector` makes it wait for. */
function findHoldsOfStayingPods(
  drains: ReadonlyMap<string, readonly Pod[]>,
  podsOn: (node: string) => readonly Pod[],
  facts: DrainFacts,
): readonly DrainRisk[] {
  return [...drains].flatMap(([node, leaving]) =>
    podsOn(node)
      .filter((pod) => facts.holdOf(pod)?.cause === 'selector' && !leaving.includes(pod))
      .map((pod) => ({ node, pod: podName(pod), ...checkDoNotDisturb(pod, facts)! })),
  );
}

const optionNames: readonly (keyof DrainCheckOptions)[] = [
  'nodeNames',
  'drainTimeoutMilliseconds',
  'policy',
  'podHolds',
  'now',
  'requiredFeatures',
  'persistentVolumes',
  'onNote',
];

function requireValidOptions(options: DrainCheckOptions): void {
  requireKnownKeys(options, optionNames, 'option');
  requireOneOf(options.podHolds ?? 'none', ['all', 'marked', 'none'], 'checkDrain: "podHolds"');
  refuseMisspeltOptions('checkDrain: policy', options.policy ?? {}, acceptedKeys());
}

/**
 * Makes `requiredFeatures` see the caller's own pods, if they come from client-node. Only their
 * classes show that a field was dropped, and a checked copy has lost its class.
 */
function askAboutOriginals(
  { nodes, pods = [] }: Input<NodeObjects>,
  requiredFeatures: DrainCheckOptions['requiredFeatures'],
): (pod: Pod) => readonly string[] {
  if (requiredFeatures === undefined) return noFeatures;

  const typedPods = pods.filter((pod) => readClassFields(pod) !== undefined);
  const originals = new Map(typedPods.map((pod) => [podName(readablePod(pod)), pod]));
  let areNodesChecked = false;
  return (pod) => {
    const features = requiredFeatures(originals.get(podName(pod)) ?? pod);
    if (features.length > 0 && !areNodesChecked) {
      for (const node of nodes) requireKeptFields(node, [['status', 'declaredFeatures']]);
      areNodesChecked = true;
    }
    return features;
  };
}

/** Throws for a name that no node has. A misspelt node has no pods, and would pass the check. */
function requireKnownNodes(names: readonly string[], nodes: readonly Node[]): void {
  const knownNames = new Set(nodes.map(({ metadata }) => metadata?.name));
  const unknownName = names.find((name) => !knownNames.has(name));
  if (unknownName !== undefined) {
    throw new TypeError(`checkDrain: node ${JSON.stringify(unknownName)} is not among the nodes.`);
  }
}

function listLeavingPodsByNode(
  nodeNames: ReadonlySet<string>,
  podsOn: (node: string) => readonly Pod[],
  drainPodSelector: string | undefined,
): ReadonlyMap<string, readonly Pod[]> {
  const leavingPods = new Map<string, readonly Pod[]>();
  for (const name of nodeNames) {
    leavingPods.set(name, podsToDrain(selectedPods(podsOn(name), drainPodSelector)));
  }
  return leavingPods;
}

/** Lists the risks of pods that have to leave their node, in the order of the pods. */
export function findPodRisks(pods: readonly Pod[], facts: DrainFacts): readonly DrainRisk[] {
  return pods.flatMap((pod) =>
    assessPod(pod, facts).map((risk) => ({ node: podNodeName(pod), pod: podName(pod), ...risk })),
  );
}

/**
 * Condenses risks into one sentence for each combination of kind and remedy. A sentence names the
 * first pod with such a risk, and counts the others.
 */
export function summarizeRisks(risks: readonly DrainRisk[]): readonly string[] {
  const sentences: string[] = [];
  for (const [first, ...others] of groupByNonEmptyKey(
    risks,
    ({ kind, help }) => kind + help,
  ).values()) {
    if (first === undefined) continue;
    const countOfOthers = others.length === 0 ? '' : ` (${others.length} more like it)`;
    sentences.push(`pod ${first.pod} ${first.detail}${countOfOthers}; ${first.help}`);
  }
  return sentences;
}
