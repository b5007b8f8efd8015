// Finds the nodes that cannot be drained, because no other node has the features that one of their
// pods needs.
import type { Input, Node, Pod } from '@gardener-inplace/api';
import { requireKnownKeys, requireOptions } from '@gardener-inplace/api/internal';
import { requiredForScheduling, throwIfMistake } from '../inference.js';
import { match } from '../match.js';
import { declaredFeaturesOf, nameOf, requireEach, requireNodeName, tryRead } from '../reading.js';
import type { Registry } from '../registry/registry.js';
import { requireVersion } from '../version.js';
import { constraintsKey, mayRunOn, readHost } from './hosts.js';
import { isTerminal, isTiedToNode, referenceTo } from './pods.js';

/**
 * The nodes that `strandedPods` considers draining, and the cluster that would have to take their
 * pods.
 */
export interface StrandedPodsInput<N = Node, P = Pod> {
  /** Nodes that might be drained. */
  readonly nodes: readonly N[];
  /** Every node of the cluster. */
  readonly allNodes: readonly N[];
  /** The pods on a node. DaemonSet pods, static pods and pods that have ended are ignored. */
  readonly podsOf: (node: string) => readonly P[];
  /** Version of the scheduler: decides which features count. */
  readonly kubernetesVersion: string;
  /** The features that the scheduler knows. Default: those of its version. */
  readonly registry?: Registry;
}

/**
 * Finds the nodes that run a pod whose required features no other node declares, among those
 * that the pod's node selector, required node affinity and tolerations allow. Call it before
 * cordoning. To try a change of the nodes' features, use `preflight`.
 *
 * @returns the reason for each such node, by node name.
 * @throws TypeError as `preflight` does.
 */
export function strandedPods(
  input: StrandedPodsInput<Input<Node>, Input<Pod>>,
): Readonly<Record<string, string>> {
  requireOptions('strandedPods', input, ['nodes', 'allNodes', 'podsOf'], ['kubernetesVersion']);
  requireKnownKeys(
    input,
    ['nodes', 'allNodes', 'podsOf', 'kubernetesVersion', 'registry'],
    'option',
  );
  const { nodes, allNodes, podsOf, kubernetesVersion, registry } = input;
  requireVersion(kubernetesVersion, 'kubernetesVersion');
  const findCandidates = indexCandidates(requireEach('Node', allNodes).filter(canTakePods));

  /** Says why a pod cannot move away from its node. Returns undefined if it can, or need not. */
  function whyStranded(pod: Input<Pod>, nodeName: string): string | undefined {
    if (isTiedToNode(pod) || isTerminal(pod)) return undefined;

    const required = requiredForScheduling(pod, kubernetesVersion, registry);
    throwIfMistake(required);
    if (!required.ok) {
      return `cannot infer the features that pod ${formatPodName(pod)} needs: ${required.error.detail}`;
    }
    if (required.value.length === 0) return undefined;

    const { declaring, allowed } = findCandidates(pod, required.value);
    const isOther = (name: string | undefined): boolean => name !== nodeName;
    if (allowed.some(isOther)) return undefined;

    const need = `pod ${formatPodName(pod)} needs ${required.value.join(', ')}`;
    return declaring.some(isOther)
      ? `${need}, and its node selector, affinity or tolerations rule out the other nodes with that`
      : `${need}, which no other node declares`;
  }

  const reasons = new Map<string, string>();
  for (const nodeName of requireEach('Node', nodes).map(requireNodeName)) {
    for (const pod of requireEach('Pod', podsOf(nodeName))) {
      const reason = whyStranded(pod, nodeName);
      if (reason === undefined) continue;
      reasons.set(nodeName, reason);
      break;
    }
  }
  return Object.fromEntries(reasons);
}

/** The names of nodes that could take a pod. Two are enough: one may be the pod's own node. */
interface Candidates {
  /** Those that declare the features that it needs. */
  readonly declaring: readonly (string | undefined)[];
  /** Those among them on which it may run. */
  readonly allowed: readonly (string | undefined)[];
}

/** Returns a function that finds a pod's candidates. Replicas share one search. */
function indexCandidates(
  nodes: readonly Input<Node>[],
): (pod: Input<Pod>, required: readonly string[]) => Candidates {
  const hosts = nodes.map(readHost);
  const cache = new Map<string, Candidates>();

  return (pod, required) => {
    const key = `${required.join()} ${constraintsKey(pod)}`;
    const cached = cache.get(key);
    if (cached !== undefined) return cached;

    const declaring = hosts.filter(({ node }) => match(required, declaredFeaturesOf(node)).isMatch);
    const allowed = declaring.filter((host) => mayRunOn(pod, host));
    const candidates = {
      declaring: declaring.slice(0, 2).map(({ node }) => nameOf(node)),
      allowed: allowed.slice(0, 2).map(({ node }) => nameOf(node)),
    };
    cache.set(key, candidates);
    return candidates;
  };
}

function formatPodName(pod: Input<Pod>): string {
  const { namespace, name } = referenceTo(pod);
  return `${namespace}/${name}`;
}

/** Whether a node is ready and not cordoned. A node that cannot be read takes no pods. */
const canTakePods = (node: Input<Node>): boolean =>
  tryRead(() => node.spec?.unschedulable !== true && isReady(node)) === true;

const isReady = (node: Input<Node>): boolean =>
  node.status?.conditions?.some(
    (condition) => condition?.type === 'Ready' && condition.status === 'True',
  ) === true;
