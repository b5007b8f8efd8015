// Decides which InPlacePools a node takes its commands from, and names the work of such a pool by
// a revision and a target.
import { type InPlacePool, type Input, type Node, orderVersions } from '@gardener-inplace/api';
import { fnv32a, nameOf } from '@gardener-inplace/api/helpers';
import { requireKind, selectsNode } from '@gardener-inplace/api/internal';
import { readMarks } from '../node/marks.js';
import { isRequestTarget, requestOn } from './requests.js';

/** Which InPlacePools a node obeys. */
export interface Assignment {
  /** The pool that selects the node. Undefined unless exactly one does. */
  readonly pool: InPlacePool | undefined;
  /**
   * Names the pool, its target and its commands. Reports, staging and claims count only for this
   * value. Set with `pool`.
   */
  readonly revision: string | undefined;
  /**
   * Whether the node is claimed for this revision. An agent starts only then, and only once
   * `readiness` says so.
   */
  readonly isClaimed: boolean;
  /** The names of all pools that select the node, sorted. */
  readonly selectedBy: readonly string[];
  /**
   * The pools that the node takes commands from, sorted by name. Pools that name different
   * Kubernetes versions for it are left out. Pass one of them alone for its `revision`.
   */
  readonly obeyed?: readonly InPlacePool[];
  /**
   * The annotation `update-request`, and the pool that it names, or else the only one that selects
   * the node.
   */
  readonly request?: { readonly value: string; readonly pool: string | undefined };
  /** Whether the node is claimed only because of a request. */
  readonly isClaimedOnRequest?: boolean;
}

/**
 * Finds the InPlacePools that a node takes its commands from. The agent and the controller must
 * agree on this, so both call this function.
 *
 * @param pools every InPlacePool of the cluster, checked against the schema
 * @example const { pool, revision } = assignmentOf(node, pools);
 */
export function assignmentOf(input: Input<Node>, pools: readonly InPlacePool[]): Assignment {
  requireKind(input, 'Node');
  const { metadata } = input;
  const node: Node = {
    metadata: { labels: metadata?.labels ?? {}, annotations: metadata?.annotations ?? {} },
  };

  const selectingPools = pools.filter((pool) => selectsNode(pool, node));
  const selectedBy = selectingPools.map(nameOf).sort();
  const pool = selectingPools.length === 1 ? selectingPools[0] : undefined;
  const revision = pool === undefined ? undefined : revisionOf(pool);

  const claimedTarget = readMarks(node).claim?.target;
  const isClaimed = revision !== undefined && parseTarget(claimedTarget)?.revision === revision;
  const isClaimedOnRequest = isClaimed && isRequestTarget(claimedTarget);
  const request = requestOn(node, selectedBy);

  return {
    pool,
    revision,
    isClaimed,
    selectedBy,
    obeyed: withoutConflicts(selectingPools),
    ...(request && { request }),
    ...(isClaimedOnRequest && { isClaimedOnRequest }),
  };
}

/**
 * Sorts the pools that select one node by name. If they name different Kubernetes versions, all
 * pools that name a version are left out.
 */
export function withoutConflicts(pools: readonly InPlacePool[]): readonly InPlacePool[] {
  if (pools.length < 2) return pools;

  const hasConflict = !agreeOnKubernetesVersion(pools);
  return pools
    .filter(({ spec }) => !hasConflict || spec.kubernetesVersion === undefined)
    .sort((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1));
}

function agreeOnKubernetesVersion(pools: readonly InPlacePool[]): boolean {
  const [firstVersion = '', ...otherVersions] = pools
    .map(({ spec }) => spec.kubernetesVersion)
    .filter((version) => typeof version === 'string');

  return otherVersions.every((version) => {
    const order = orderVersions(version, firstVersion);
    return order.ok && order.value === 0;
  });
}

/** Returns the id of an InPlacePool. Its candidates carry it, and its revisions begin with it. */
export const poolId = (name: string): string => `pool:${name}`;

/** Returns `pool:NAME:HASH`, where the hash covers every field that changes the work on a host. */
export function revisionOf(pool: InPlacePool): string {
  const {
    target = '',
    kubernetesVersion = '',
    upToDate,
    prepare = [],
    apply = [],
    reboot = 'Never',
  } = pool.spec;
  const work = JSON.stringify([target, kubernetesVersion, upToDate, prepare, apply, reboot]);
  return `${poolId(nameOf(pool))}:${fnv32a(work).toString(36)}`;
}

/** Formats the target of one round. */
export const formatTarget = (revision: string, round: number): string => `${revision}:${round}`;

interface PoolTarget {
  readonly revision: string;
  /** The name of the InPlacePool. */
  readonly pool: string;
  readonly round: number;
}

/** Matches `pool:NAME:HASH:ROUND`. In the target of a requested update, `+COUNT` follows. */
const targetPattern = /^(pool:([^:]+):\w+):(\d{1,9})(?:\+\d{1,9})?$/;

/** Parses the target of an InPlacePool. Returns undefined for that of another kind of pool. */
export function parseTarget(target: string | undefined): PoolTarget | undefined {
  const [, revision, pool, round] = targetPattern.exec(target ?? '') ?? [];
  if (revision === undefined || pool === undefined) return undefined;
  return { revision, pool, round: Number(round) };
}
