// Sorts pods into demands: kinds of pod that request the same and may run on the same nodes. A wave
// of nodes can then be counted by kind, although it may evict thousands of pods.
import type { Pod } from '@gardener-inplace/api';
import { podSelectsNode } from '@gardener-inplace/api/internal';
import { indexTiedClaims } from '../local-volumes.js';
import { toleratesCordon } from '../pods.js';
import { volumeClaimsOf } from '../volumes.js';
import type { ClusterModel } from './cluster-model.js';
import type { NodeInfo } from './node-info.js';
import { criteriaKey, readCriteria, whyExcluded } from './node-search.js';
import { noRequirements, type PodRequirements, readRequirements } from './requirements.js';
import { dropUnlistedRequests } from './unlisted-resources.js';

export interface Demand {
  /** Only the requests. Host ports and topology spread are rules between pods. */
  readonly requirements: PodRequirements;
  /** The nodes that would take such a pod if they were empty. Demands share equal lists. */
  readonly hosts: readonly NodeInfo[];
}

const hostnameLabel = 'kubernetes.io/hostname';
const resourcesOfEveryNode = new Set(['cpu', 'memory', 'ephemeral-storage']);

export class Demands {
  private readonly demandsByKey = new Map<string, Demand>();
  private readonly hostsByKey = new Map<string, readonly NodeInfo[]>();
  private readonly hostsByPattern = new Map<string, readonly NodeInfo[]>();
  private readonly claimsTiedTo: ReturnType<typeof indexTiedClaims>;

  constructor(private readonly cluster: ClusterModel) {
    const volumes = [...cluster.volumes.values()].map((spec) => (spec ? { spec } : {}));
    this.claimsTiedTo = indexTiedClaims(volumes);
  }

  /** Returns undefined for a pod that is tied to its node, or may return despite the cordon. */
  of(pod: Pod): Demand | undefined {
    if (toleratesCordon(pod)) return undefined;

    const node = this.cluster.nodesByName.get(pod.spec?.nodeName ?? '');
    if (node !== undefined && this.hasTiedVolume(pod, node)) return undefined;

    const { requests: allRequests } = readRequirements(pod) ?? noRequirements;
    const requests = dropUnlistedRequests(this.cluster.resourceIndex, allRequests, node);
    const requirements = { ...noRequirements, requests };
    const key = criteriaKey(readCriteria(this.cluster, pod, requirements));
    const demand = this.demandsByKey.get(key) ?? {
      requirements,
      hosts: this.findHosts(pod, requirements),
    };
    this.demandsByKey.set(key, demand);

    const hasOtherHost = demand.hosts.some((host) => host !== node);
    return node !== undefined && !hasOtherHost && selectsByName(pod, node) ? undefined : demand;
  }

  private hasTiedVolume(pod: Pod, node: NodeInfo): boolean {
    return volumeClaimsOf(pod).some((claim) => this.claimsTiedTo(node.object).has(claim));
  }

  private findHosts(pod: Pod, { requests }: PodRequirements): readonly NodeInfo[] {
    // A request for a GPU restricts a pod as a node selector does.
    const devices = [...requests]
      .filter(([resource, amount]) => amount > 0 && !resourcesOfEveryNode.has(resource))
      .map(([resource]) => resource);
    const criteria = readCriteria(this.cluster, pod, noRequirements);
    const key = `${criteriaKey(criteria)} ${devices.join()}`;
    const known = this.hostsByKey.get(key);
    if (known !== undefined) return known;

    const { nodes, effort } = this.cluster;
    effort.steps += nodes.length;
    // A node of unknown size offers no room.
    const hosts = nodes
      .filter(({ allocatable }) => allocatable && devices.every((each) => allocatable.get(each)))
      .filter((node) => whyExcluded(criteria, node) === undefined);

    const isHost = new Set(hosts);
    const pattern = nodes.map((node) => Number(isHost.has(node))).join('');
    const shared = this.hostsByPattern.get(pattern) ?? hosts;
    this.hostsByPattern.set(pattern, shared);
    this.hostsByKey.set(key, shared);
    return shared;
  }
}

/** Whether the pod would refuse a node that differs from its own only in its name. */
function selectsByName(pod: Pod, { labels }: NodeInfo): boolean {
  const twin = { metadata: { name: '', labels: { ...labels, [hostnameLabel]: '' } } };
  return !podSelectsNode(pod, twin);
}
