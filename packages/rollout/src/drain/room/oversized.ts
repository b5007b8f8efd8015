// Protects the drain check from pods with huge specs. The check compares a pod's lists, such as its
// tolerations, with every node and with other pods. The API server lets one pod have a megabyte of
// such lists, so any tenant could otherwise stall the check.
import type { Pod } from '@gardener-inplace/api';
import { nodeSelectionKey } from '@gardener-inplace/api/internal';
import { controllerOf, counted, listed, podName } from '../../objects/helpers.js';
import { volumeClaimsOf } from '../volumes.js';
import { readAntiAffinityTerms } from './pod-spec.js';
import { readRequirements } from './requirements.js';

/** Limits anti-affinity terms plus spread constraints. Each can cost a pass over all pods. */
const maximumRulesPerPod = 20;
/** Limits the length of a pod's lists as JSON. An ordinary pod has less than a thousand. */
const maximumCharactersPerPod = 20_000;

/** Replaces each pod that is too large to check with a placeholder, and names them in a note. */
export function replaceOversizedPods(pods: readonly Pod[]): {
  readonly pods: readonly Pod[];
  readonly note?: string;
} {
  const oversizedPods = new Set(pods.filter(isOversized));
  if (oversizedPods.size === 0) return { pods };

  const names = listed([...oversizedPods].map(podName));
  return {
    pods: pods.map((pod) => (oversizedPods.has(pod) ? createPlaceholder(pod) : pod)),
    note: `not checked: the requests and rules of ${counted(oversizedPods.size, 'pod')}, which are too large to read (${names})`,
  };
}

function isOversized(pod: Pod): boolean {
  const { requests = [], hostPorts, spreadConstraints = [] } = readRequirements(pod) ?? {};
  const antiAffinityTerms = readAntiAffinityTerms(pod);
  if (antiAffinityTerms.length + spreadConstraints.length > maximumRulesPerPod) return true;

  // These are the parts of a pod that the check goes through again for each node, selector or other
  // pod. The list is kept by hand. If the check begins to compare another part, add it here, and
  // add a case to test/drain/large-objects.slow.test.ts.
  const comparedLists = [
    pod.metadata?.labels,
    pod.metadata?.ownerReferences,
    nodeSelectionKey(pod),
    pod.spec?.tolerations,
    volumeClaimsOf(pod),
    [...requests],
    hostPorts,
    spreadConstraints,
    antiAffinityTerms,
  ];
  return JSON.stringify(comparedLists).length > maximumCharactersPerPod;
}

/**
 * Builds a copy of a pod that no simulated drain has to move: it requests nothing, and it needs no
 * other node because it tolerates the cordon. The copy keeps what the other checks read, so the
 * pod's disruption budget, controller and volumes are still checked.
 *
 * The labels and volumes stay whole, even if they are what made the pod too large. Without its
 * labels, the pod would escape a budget that may block the drain, and without its volumes, its
 * local data would not be reported. They are still read, then. What the copy saves is the search
 * for another node, which compares them with the nodes and with the rules of other pods.
 */
function createPlaceholder(pod: Pod): Pod {
  const { nodeName, priority, restartPolicy, terminationGracePeriodSeconds, volumes } =
    pod.spec ?? {};
  const keptFields = { nodeName, priority, restartPolicy, terminationGracePeriodSeconds, volumes };
  const definedFields = Object.entries(keptFields).filter(([, value]) => value !== undefined);
  const controller = controllerOf(pod);

  return {
    ...pod,
    metadata: { ...pod.metadata, ownerReferences: controller === undefined ? [] : [controller] },
    spec: {
      ...Object.fromEntries(definedFields),
      containers: [],
      tolerations: [{ operator: 'Exists' }],
    },
  };
}
