// The check compares a pod's lists with every node and with other pods. The API server lets one pod
// have a megabyte of them.
import type { Pod } from '@gardener-inplace/api';
import { controllerOf, counted, listed, podName } from '../../objects/helpers.js';
import { nodeSelectionKey } from '../placement.js';
import { volumeClaimsOf } from '../volumes.js';
import { antiAffinityOf, readNeeds } from './needs.js';

/** Anti-affinity terms and spreads. Each can cost a pass over all pods. */
const maximumRules = 20;
/** As JSON. An ordinary pod has less than a thousand. */
const maximumPodCharacters = 20_000;

function isOversized(pod: Pod): boolean {
  const { requests = [], ports, spreads = [] } = readNeeds(pod) ?? {};
  const terms = antiAffinityOf(pod);
  if (terms.length + spreads.length > maximumRules) return true;
  const { labels, ownerReferences } = pod.metadata ?? {};
  const lists = [
    labels,
    ownerReferences,
    nodeSelectionKey(pod),
    pod.spec?.tolerations,
    volumeClaimsOf(pod),
    [...requests],
    ports,
    spreads,
    terms,
  ];
  return JSON.stringify(lists).length > maximumPodCharacters;
}

/**
 * The stand-in uses no capacity and needs no other node, so nothing is predicted from it. Its
 * budget, its owner and its data are still checked.
 */
function standInFor(pod: Pod): Pod {
  const { nodeName, priority, restartPolicy, terminationGracePeriodSeconds, volumes } =
    pod.spec ?? {};
  const owner = controllerOf(pod);
  const kept = Object.entries({
    nodeName,
    priority,
    restartPolicy,
    terminationGracePeriodSeconds,
    volumes,
  });
  return {
    ...pod,
    metadata: { ...pod.metadata, ownerReferences: owner === undefined ? [] : [owner] },
    spec: {
      ...Object.fromEntries(kept.filter(([, value]) => value !== undefined)),
      containers: [],
      tolerations: [{ operator: 'Exists' }],
    },
  };
}

/** The same pods, with a stand-in for each that is too large to be read. */
export function withoutOversized(
  pods: readonly Pod[],
  onNote: ((note: string) => void) | undefined,
): readonly Pod[] {
  const oversized = new Set(pods.filter(isOversized));
  if (oversized.size === 0) return pods;
  const names = listed([...oversized].map(podName));
  onNote?.(
    `not checked: the requests and rules of ${counted(oversized.size, 'pod')}, which are too large to read (${names})`,
  );
  return pods.map((pod) => (oversized.has(pod) ? standInFor(pod) : pod));
}
