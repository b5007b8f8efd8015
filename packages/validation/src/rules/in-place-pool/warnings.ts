// Finds what is allowed in an InPlacePool, but probably not meant. This file covers the nodes that
// a pool selects and its order among other pools. An API server may cut a warning after 120
// characters, so each warning makes its point first.
import {
  type InPlacePool,
  type LabelSelector,
  marks,
  type Node,
  orderVersions,
  parseVersion,
} from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import {
  isControlPlaneNode,
  matches,
  sameContent,
  selectsNode,
} from '@gardener-inplace/api/internal';
import { findActionWarnings, findCommandWarnings } from './command-warnings.js';
import type { InPlacePoolState } from './form.js';

interface Cluster {
  readonly nodes: readonly Node[];
  /** Whether the caller has passed every pool. If not, a pool that seems missing may exist. */
  readonly hasAllPools: boolean;
}

/** Lists the warnings about a pool. Each begins with its field. */
export function findPoolWarnings(
  state: InPlacePoolState,
  { nodes, hasAllPools }: Cluster,
): readonly string[] {
  return [
    ...findSelectorWarnings(state, nodes),
    ...(hasAllPools ? findMissingPredecessors(state) : []),
    ...findWorkersBeforeControlPlane(state, nodes),
    ...findCommandWarnings(state.pool.spec),
    ...findActionWarnings(state.pool.spec),
  ];
}

/**
 * Warns if `matchLabels` or one of its labels has no value, which YAML reads as `null`. An API
 * server drops such a key, and an empty selector selects every node.
 */
export function findLabelsWithoutValue({ spec }: InPlacePool): readonly string[] {
  const { matchLabels } = spec.nodeSelector;
  const hasNull = matchLabels === null || Object.values<unknown>(matchLabels ?? {}).includes(null);
  if (!hasNull) return [];
  return [
    'spec.nodeSelector.matchLabels: a key without a value is dropped, so more nodes are selected',
  ];
}

/** Names nodes in a message: `node a`, or `3 nodes (a, b, …)`. */
export function describeNodes(nodes: readonly Node[]): string {
  const names = nodes.map(nameOf).sort();
  if (names.length === 1) return `node ${names[0]}`;
  const ellipsis = names.length > 2 ? ', …' : '';
  return `${names.length} nodes (${names.slice(0, 2).join(', ')}${ellipsis})`;
}

function findSelectorWarnings(
  { pool, others }: InPlacePoolState,
  nodes: readonly Node[],
): readonly string[] {
  const { nodeSelector } = pool.spec;
  const matchingNodes = nodes.filter((node) => matches(nodeSelector, node.metadata?.labels ?? {}));
  const warnings: string[] = [];

  if (canAnyKubeletJoin(nodeSelector)) {
    warnings.push(
      'spec.nodeSelector: any kubelet can set these labels and join; use one under node-restriction.kubernetes.io/',
    );
  }
  if (nodes.length > 0 && matchingNodes.length === 0) {
    warnings.push('spec.nodeSelector: selects none of the nodes');
  }

  for (const [name, otherPool] of others) {
    if (!haveDifferentVersions(pool, otherPool)) continue;
    const sharedNodes = matchingNodes.filter((node) => selectsNode(otherPool, node));
    if (sharedNodes.length > 0) {
      warnings.push(
        `spec.nodeSelector: ${name} names another version, so neither pool updates ${describeNodes(sharedNodes)}`,
      );
    } else if (sameContent(nodeSelector, otherPool.spec.nodeSelector)) {
      warnings.push(
        `spec.nodeSelector: ${name} has the same one and another version, so neither pool updates a node`,
      );
    }
  }

  const gardenerNodes = matchingNodes.filter(
    (node) => node.metadata?.labels?.[marks.pool] !== undefined,
  );
  if (gardenerNodes.length > 0) {
    warnings.push(
      `spec.nodeSelector: nodes of Gardener's pools are left alone: ${describeNodes(gardenerNodes)}`,
    );
  }
  return warnings;
}

/** Whether both pools name a readable Kubernetes version, and the two versions differ. */
function haveDifferentVersions(a: InPlacePool, b: InPlacePool): boolean {
  const order = orderVersions(a.spec.kubernetesVersion ?? '', b.spec.kubernetesVersion ?? '');
  return order.ok && order.value !== 0;
}

/** Whether a kubelet can join the pool by changing the labels of its own node. */
function canAnyKubeletJoin(selector: LabelSelector): boolean {
  const keys = [
    ...Object.keys(selector.matchLabels ?? {}),
    ...(selector.matchExpressions ?? []).map(({ key }) => key),
  ];
  // Only a protected label that must be present keeps a kubelet out. One that must be absent does
  // not help, because most nodes lack it anyway.
  return keys.some(kubeletMaySet) && listRequiredLabels(selector).every(kubeletMaySet);
}

/** Lists the keys of the labels that a node must have to match a selector. */
function listRequiredLabels(selector: LabelSelector): readonly string[] {
  const { matchLabels = {}, matchExpressions = [] } = selector;
  const expressionKeys = matchExpressions
    .filter(({ operator }) => operator === 'In' || operator === 'Exists')
    .map(({ key }) => key);
  return [...Object.keys(matchLabels), ...expressionKeys];
}

const kubernetesDomain = /(?:^|\.)(?:kubernetes|k8s)\.io\//;
const kubeletDomain = /(?:^|\.)(?:kubelet|node)\.kubernetes\.io\//;
const kubeletLabel =
  /^(?:(?:beta\.)?kubernetes\.io\/(?:os|arch)|kubernetes\.io\/hostname|beta\.kubernetes\.io\/instance-type)$/;
const topologyLabel = /^(?:topology|failure-domain\.beta)\.kubernetes\.io\/(?:zone|region)$/;

/**
 * A kubelet may set and remove every label outside of Kubernetes' own domains, and a few inside
 * them.
 *
 * @source Kubernetes, the admission plugin NodeRestriction
 */
function kubeletMaySet(key: string): boolean {
  if (!kubernetesDomain.test(key)) return true;
  return [kubeletDomain, kubeletLabel, topologyLabel].some((pattern) => pattern.test(key));
}

function findMissingPredecessors({ pool, others }: InPlacePoolState): readonly string[] {
  return (pool.spec.after ?? [])
    .filter((name) => !others.has(name) && name !== pool.metadata?.name)
    .map((name) => `spec.after: no node starts until a pool ${name} exists and is complete`);
}

/**
 * Warns if a pool of control plane nodes waits for a pool of workers, and both go to a new minor
 * version. Workers wait until the control plane has that version, so neither pool would start.
 */
function findWorkersBeforeControlPlane(
  state: InPlacePoolState,
  nodes: readonly Node[],
): readonly string[] {
  const { pool, others } = state;
  if (pool.spec.after === undefined || !hasControlPlane(pool, nodes)) return [];

  const targetMinor = parseMinor(pool.spec.kubernetesVersion);
  const runningMinors = nodes
    .filter(isControlPlaneNode)
    .map(({ status }) => parseMinor(status?.nodeInfo?.kubeletVersion));
  const isControlPlaneUpdated =
    runningMinors.length > 0 && runningMinors.every((minor) => minor >= targetMinor);
  if (isControlPlaneUpdated) return [];

  const warnings: string[] = [];
  for (const name of findAllPredecessors(state)) {
    const predecessor = others.get(name);
    if (predecessor === undefined) continue;
    const needsTargetMinor = parseMinor(predecessor.spec.kubernetesVersion) >= targetMinor;
    if (needsTargetMinor && hasOnlyWorkers(predecessor, nodes)) {
      warnings.push(
        `spec.after: reverse the order; a new minor version must reach the control plane before the workers of ${name}`,
      );
    }
  }
  return warnings;
}

/** Returns the names of the pools that a pool waits for, directly or through other pools. */
function findAllPredecessors({ pool, others }: InPlacePoolState): ReadonlySet<string> {
  const names = new Set(pool.spec.after);
  // The loop also visits the names that it adds.
  for (const name of names) {
    for (const next of others.get(name)?.spec.after ?? []) names.add(next);
  }
  return names;
}

/** Whether a pool has control plane nodes. The selector counts too, as a file may have no nodes. */
const hasControlPlane = (pool: InPlacePool, nodes: readonly Node[]): boolean =>
  listRequiredLabels(pool.spec.nodeSelector).includes(marks.controlPlane) ||
  nodes.some((node) => isControlPlaneNode(node) && selectsNode(pool, node));

function hasOnlyWorkers(pool: InPlacePool, nodes: readonly Node[]): boolean {
  const { matchExpressions = [] } = pool.spec.nodeSelector;
  const excludesControlPlane = matchExpressions.some(
    ({ key, operator }) => key === marks.controlPlane && operator === 'DoesNotExist',
  );
  if (excludesControlPlane) return true;
  return !hasControlPlane(pool, nodes) && nodes.some((node) => selectsNode(pool, node));
}

/** Returns the minor number. It is NaN for an unreadable version, so that no comparison holds. */
function parseMinor(text: string | undefined): number {
  const version = parseVersion(text ?? '');
  return version.ok ? version.value.minor : Number.NaN;
}
