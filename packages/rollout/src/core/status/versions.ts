// Reads which versions the nodes run, and says from which versions to which a pool is updated.
import { marks, type Node } from '@gardener-inplace/api';
import type { Phase } from '@gardener-inplace/node-state';

/** What a node runs, as its kubelet reports it. */
export interface NodeVersions {
  /** Without the leading `v`. */
  readonly kubelet?: string | undefined;
  /** Name and version, such as `Garden Linux 1592.4`. */
  readonly os?: string | undefined;
  /** As `uname -r` prints it. */
  readonly kernel?: string | undefined;
}

/** How one version changes in a pool. */
interface VersionChange {
  /**
   * What the nodes that still need the update run. Empty if there are none, or if they do not
   * report it.
   */
  readonly from: readonly string[];
  /**
   * Absent unless it is configured for the pool, a node is installing it, or all updated nodes
   * agree on it.
   */
  readonly to?: string | undefined;
}

/** From which versions to which a pool is updated. */
export type PoolVersions = Readonly<Record<'kubelet' | 'os', VersionChange>>;

interface NodeInPhase {
  readonly node: Node;
  readonly phase: Phase;
}

/**
 * Returns the field `versions` of a report, or an empty object if no version is known.
 *
 * @param updated nodes that are known to have the pool's current target
 * @param configuredKubelet the kubelet version that is configured for the pool, if any
 */
export function poolVersions(
  outdated: readonly NodeInPhase[],
  updated: readonly Node[],
  configuredKubelet?: string,
): { versions?: PoolVersions } {
  const oldNodes = findNodesWithOldVersion(outdated);
  const newKubelet =
    withoutLeadingV(configuredKubelet) ?? soleVersion(listVersions(updated, 'kubelet'));
  const newOs = findNewOsVersion(outdated, updated);

  const kubelet = describeChange(listVersions(oldNodes, 'kubelet'), newKubelet);
  const os = describeChange(listVersions(oldNodes, 'os'), newOs);

  const isAnyKnown = [kubelet, os].some(({ from, to }) => from.length > 0 || to !== undefined);
  return isAnyKnown ? { versions: { kubelet, os } } : {};
}

/** Prefers the nodes whose update has not begun, because the others may run either version. */
function findNodesWithOldVersion(outdated: readonly NodeInPhase[]): readonly Node[] {
  const untouched = outdated.filter((member) => !hasBegunUpdate(member));
  if (untouched.length > 0) return untouched.map(({ node }) => node);
  return outdated.filter(({ phase }) => phase !== 'Succeeded').map(({ node }) => node);
}

/** Whether the node has got its ready mark. From then on, it may run either version. */
export function hasBegunUpdate({ phase }: NodeInPhase): boolean {
  return ['Ready', 'Updating', 'Succeeded', 'Failed'].includes(phase);
}

function findNewOsVersion(
  outdated: readonly NodeInPhase[],
  updated: readonly Node[],
): string | undefined {
  if (updated.length > 0) return soleVersion(listVersions(updated, 'os'));

  // A failed node does not count, because its annotation outlives a corrected target.
  const installing = outdated.filter(({ phase }) => phase === 'Ready' || phase === 'Updating');
  return soleVersion(
    installing.map(({ node }) => node.metadata?.annotations?.[marks.updatingOsVersion]),
  );
}

function listVersions(
  nodes: readonly Node[],
  part: keyof NodeVersions,
): readonly (string | undefined)[] {
  return nodes.map((node) => readNodeVersions(node)?.[part]);
}

/** Returns the versions that a node reports, or undefined if it reports none. */
export function readNodeVersions({ status }: Node): NodeVersions | undefined {
  const kubelet = withoutLeadingV(status?.nodeInfo?.kubeletVersion);
  const os = status?.nodeInfo?.osImage;
  const kernel = status?.nodeInfo?.kernelVersion;
  if (!kubelet && !os && !kernel) return undefined;
  return { ...(kubelet && { kubelet }), ...(os && { os }), ...(kernel && { kernel }) };
}

function withoutLeadingV(version: string | undefined): string | undefined {
  return version?.replace(/^v/, '');
}

function describeChange(
  oldVersions: readonly (string | undefined)[],
  to: string | undefined,
): VersionChange {
  const from = distinctVersions(oldVersions);
  return to === undefined ? { from } : { from, to };
}

/** Returns the one version in the list, or undefined if it has none or several. */
export function soleVersion(versions: readonly (string | undefined)[]): string | undefined {
  const distinct = distinctVersions(versions);
  return distinct.length === 1 ? distinct[0] : undefined;
}

/** Sorts the versions, without duplicates and without missing or empty ones. */
function distinctVersions(versions: readonly (string | undefined)[]): readonly string[] {
  return [...new Set(versions)].filter((version): version is string => Boolean(version)).sort();
}

/** Whether each of `members` runs a newer kubelet or OS than each of `others`, and no older one. */
export function areAhead(members: readonly NodeInPhase[], others: readonly NodeInPhase[]): boolean {
  const otherVersions = distinctNodeVersions(others);
  return distinctNodeVersions(members).every((versions) =>
    otherVersions.every((other) => isAhead(versions, other)),
  );
}

/** The nodes of a pool are mostly alike, so this leaves few pairs to compare. */
function distinctNodeVersions(members: readonly NodeInPhase[]): readonly NodeVersions[] {
  const byText = new Map<string, NodeVersions>();
  for (const { node } of members) {
    const versions = readNodeVersions(node) ?? {};
    byText.set(JSON.stringify(versions), versions);
  }
  return [...byText.values()];
}

function isAhead(versions: NodeVersions, other: NodeVersions): boolean {
  const kubeletOrder = compareVersions(versions.kubelet, other.kubelet);
  const osOrder = compareVersions(versions.os, other.os);
  if (kubeletOrder < 0 || osOrder < 0) return false;
  return kubeletOrder > 0 || osOrder > 0;
}

/** Compares digits as numbers, so 1.10 is newer than 1.9. A missing version is the oldest. */
function compareVersions(a: string | undefined, b: string | undefined): number {
  return (a ?? '').localeCompare(b ?? '', 'en', { numeric: true });
}
