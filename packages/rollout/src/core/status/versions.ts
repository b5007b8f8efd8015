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

/** Undefined if the node reports none. */
export function readNodeVersions({ status }: Node): NodeVersions | undefined {
  const kubelet = status?.nodeInfo?.kubeletVersion?.replace(/^v/, '');
  const os = status?.nodeInfo?.osImage;
  const kernel = status?.nodeInfo?.kernelVersion;
  return kubelet || os || kernel
    ? { ...(kubelet && { kubelet }), ...(os && { os }), ...(kernel && { kernel }) }
    : undefined;
}

interface OutdatedNode {
  readonly node: Node;
  readonly phase: Phase;
}

/** From the ready mark on, a node may run either version. */
export const hasBegunUpdate = ({ phase }: OutdatedNode): boolean =>
  ['Ready', 'Updating', 'Succeeded', 'Failed'].includes(phase);

/** Each of `some` runs a newer version than each of `others`, and no older one. */
export function areAhead(some: readonly OutdatedNode[], others: readonly OutdatedNode[]): boolean {
  const kinds = (members: readonly OutdatedNode[]): readonly NodeVersions[] => [
    ...new Map(
      members
        .map(({ node }) => readNodeVersions(node) ?? {})
        .map((each) => [JSON.stringify(each), each]),
    ).values(),
  ];
  const isAhead = (one: NodeVersions, other: NodeVersions): boolean => {
    const orders = (['kubelet', 'os'] as const).map((part) =>
      (one[part] ?? '').localeCompare(other[part] ?? '', 'en', { numeric: true }),
    );
    return Math.min(...orders) >= 0 && Math.max(...orders) > 0;
  };
  const behind = kinds(others);
  return kinds(some).every((one) => behind.every((other) => isAhead(one, other)));
}

const distinctVersions = (values: readonly (string | undefined)[]): readonly string[] =>
  [...new Set(values.flatMap((each) => each || []))].sort();

/** Undefined if the values disagree. */
export function agreed(values: readonly (string | undefined)[]): string | undefined {
  const [first, second] = distinctVersions(values);
  return second === undefined ? first : undefined;
}

/**
 * The field `versions` of a report, or nothing if no version is known.
 *
 * @param updated nodes that are known to have the pool's current target
 * @param kubelet the version that is configured for the pool, if any
 */
export function poolVersions(
  outdated: readonly OutdatedNode[],
  updated: readonly Node[],
  kubelet?: string,
): { versions?: PoolVersions } {
  const waiting = outdated.filter((each) => !hasBegunUpdate(each));
  const old = waiting.length > 0 ? waiting : outdated.filter(({ phase }) => phase !== 'Succeeded');
  // On a failed node, the annotation outlives a corrected target.
  const installing = outdated.filter(({ phase }) => phase === 'Ready' || phase === 'Updating');
  const change = (part: keyof NodeVersions, to: string | undefined): VersionChange => ({
    from: distinctVersions(old.map(({ node }) => readNodeVersions(node)?.[part])),
    ...(to !== undefined && { to }),
  });
  const reached = (part: keyof NodeVersions) =>
    updated.map((node) => readNodeVersions(node)?.[part]);
  const os =
    updated.length > 0
      ? reached('os')
      : installing.map(({ node }) => node.metadata?.annotations?.[marks.updatingOsVersion]);
  const versions = {
    kubelet: change('kubelet', kubelet?.replace(/^v/, '') ?? agreed(reached('kubelet'))),
    os: change('os', agreed(os)),
  };
  return Object.values(versions).some(({ from, to }) => from.length > 0 || to !== undefined)
    ? { versions }
    : {};
}
