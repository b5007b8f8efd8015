// Which nodes could take a pod before a drain begins. A drain only fills the other nodes, so no
// further one can take it later.
import type { Node, Pod, Taint } from '@gardener-inplace/api';
import { readPoolNode } from '../../node/pool-node.js';
import { findCondition, lazy, nameOf } from '../../objects/helpers.js';
import type { PersistentVolume } from '../local-volumes.js';
import {
  isSelectedBy,
  permanentTaints,
  nodeSelectionKey,
  termSelectsNode,
  toleratesAll,
} from '../placement.js';
import { volumeClaimsOf } from '../volumes.js';
import {
  parseAmount,
  type ResourceAmounts,
  anyAddress,
  type HostPort,
  type Needs,
  readNeeds,
} from './needs.js';

/** What a node has left. */
export interface Space {
  /** Undefined if the node does not state what it has. */
  readonly free: ResourceAmounts | undefined;
  readonly ports: readonly HostPort[];
}

export interface Host {
  readonly name: string;
  readonly node: Node;
  readonly labels: Readonly<Record<string, string>>;
  readonly taints: readonly Taint[];
  readonly isDown: boolean;
  readonly allocatable: ResourceAmounts | undefined;
  readonly space: () => Space;
}

/** Counts the nodes and pods that were looked at, so that a check can stop in time. */
export interface Effort {
  steps: number;
}

export const noNeeds: Needs = { requests: new Map(), ports: [], spreads: [] };
const onePod = 1000;

export function spaceAfter(space: Space, pods: readonly Needs[]): Space {
  const ports = space.ports.concat(...pods.map((each) => each.ports));
  if (space.free === undefined) return { free: undefined, ports };
  const free = new Map(space.free);
  for (const { requests } of pods) {
    for (const [name, amount] of requests) free.set(name, (free.get(name) ?? 0) - amount);
  }
  free.set('pods', (free.get('pods') ?? Infinity) - pods.length * onePod);
  return { free, ports };
}

/**
 * If a pod runs with a resource that its node does not list, something else serves it there, in an
 * unknown amount.
 */
function spaceBeside(pods: readonly Pod[], allocatable: ResourceAmounts | undefined): Space {
  const needs = pods.map((pod) => readNeeds(pod) ?? noNeeds);
  const free = allocatable && new Map(allocatable);
  for (const { requests } of needs) {
    for (const [name, amount] of requests) {
      if (amount > 0 && !free?.has(name)) free?.set(name, Infinity);
    }
  }
  return spaceAfter({ free, ports: [] }, needs);
}

export function createHost(node: Node, pods: readonly Pod[]): Host {
  const reported = Object.entries(node.status?.allocatable ?? {}).map(
    ([name, quantity]) => [name, parseAmount(quantity)] as const,
  );
  const allocatable =
    reported.length > 0 && reported.every(([, amount]) => amount >= 0)
      ? new Map(reported)
      : undefined;
  const isUnready = (findCondition(node, 'Ready')?.status ?? 'True') !== 'True';
  return {
    name: nameOf(node),
    node,
    labels: node.metadata?.labels ?? {},
    taints: permanentTaints(node),
    isDown: isUnready && readPoolNode(node).away === 'not-ready',
    allocatable,
    space: lazy(() => spaceBeside(pods, allocatable)),
  };
}

function collide(a: HostPort, b: HostPort): boolean {
  const shareAddress = a.hostIP === b.hostIP || a.hostIP === anyAddress || b.hostIP === anyAddress;
  return shareAddress && a.hostPort === b.hostPort && a.protocol === b.protocol;
}

/** Why a pod does not fit. Like every refusal, it is a phrase that "on 3 nodes" can follow. */
export function findShortage({ free, ports }: Space, needs: Needs): string | undefined {
  const taken = needs.ports.find((port) => ports.some((other) => collide(port, other)));
  if (taken !== undefined) return `host port ${taken.hostPort} in use`;
  if (free === undefined) return undefined;
  for (const [name, amount] of needs.requests) {
    if (amount > 0 && amount > (free.get(name) ?? 0)) return `too little ${name}`;
  }
  return (free.get('pods') ?? Infinity) < onePod ? 'too many pods' : undefined;
}

/**
 * The hosts that suit a pod. They are looked for only as they are asked for, and pods with the same
 * demands share the search.
 */
export interface Search {
  readonly at: (index: number) => Host | undefined;
  readonly findRefusal: (host: Host) => string | undefined;
  /** How many hosts each refusal has ruled out so far. */
  readonly refusals: ReadonlyMap<string, number>;
}

function startSearch(
  hosts: readonly Host[],
  findRefusal: Search['findRefusal'],
  effort: Effort,
): Search {
  const suitable: Host[] = [];
  const refusals = new Map<string, number>();
  let next = 0;
  function at(index: number): Host | undefined {
    for (; suitable.length <= index && next < hosts.length; next += 1) {
      const refusal = findRefusal(hosts[next]!);
      if (refusal === undefined) suitable.push(hosts[next]!);
      else refusals.set(refusal, (refusals.get(refusal) ?? 0) + 1);
      effort.steps += 1;
    }
    return suitable[index];
  }
  return { at, findRefusal, refusals };
}

export interface SearchFacts {
  readonly hosts: readonly Host[];
  /** By claim. */
  readonly volumes: ReadonlyMap<string, PersistentVolume['spec']>;
  readonly requiredFeatures: (pod: Pod) => readonly string[];
  readonly effort: Effort;
}

/** Where every pod has requests of its own, their searches would fill the memory. */
const maximumSearches = 5000;

export function indexSearches({
  hosts,
  volumes,
  requiredFeatures,
  effort,
}: SearchFacts): (pod: Pod, needs: Needs) => Search {
  const known = new Map<string, Search>();
  return (pod, needs) => {
    const features = requiredFeatures(pod);
    const mounts = volumeClaimsOf(pod).flatMap(
      (claim) => volumes.get(claim)?.nodeAffinity?.required ?? [],
    );
    function findRefusal({ node, taints, isDown, space }: Host): string | undefined {
      if (isDown) return 'not Ready';
      if (!toleratesAll(pod, taints)) return 'a cordon or taint';
      if (!isSelectedBy(pod, node)) return 'no match for its node selector';
      if (!features.every((name) => node.status?.declaredFeatures?.includes(name))) {
        return 'a missing feature';
      }
      if (
        !mounts.every(({ nodeSelectorTerms = [] }) =>
          nodeSelectorTerms.some((term) => termSelectsNode(term, node)),
        )
      ) {
        return 'no access to its volume';
      }
      return findShortage(space(), needs);
    }
    const key = JSON.stringify([
      nodeSelectionKey(pod),
      pod.spec?.tolerations,
      features,
      mounts,
      [...needs.requests],
      needs.ports,
    ]);
    const search = known.get(key) ?? startSearch(hosts, findRefusal, effort);
    if (known.size >= maximumSearches) known.clear();
    known.set(key, search);
    return search;
  };
}
