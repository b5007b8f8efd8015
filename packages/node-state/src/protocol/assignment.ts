import { type InPlacePool, type Input, type Node, orderVersions } from '@gardener-inplace/api';
import { fnv32a, nameOf, selectsNode, warnOfKind } from '@gardener-inplace/api/helpers';
import { readMarks } from '../node/marks.js';
import { isRequestTarget, requestOn } from './requests.js';

/** Which InPlacePools a node obeys. */
export interface Assignment {
  /** Undefined unless exactly one pool selects the node. */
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
  /** The node is claimed only because of a request. */
  readonly isClaimedOnRequest?: boolean;
}

/**
 * The InPlacePools that a node takes its commands from. Agent and controller must agree on this, so
 * both ask here.
 *
 * @param pools every InPlacePool of the cluster, checked against the schema
 * @example const { pool, revision } = assignmentOf(node, pools);
 */
export function assignmentOf(given: Input<Node>, pools: readonly InPlacePool[]): Assignment {
  warnOfKind(given, 'Node');
  const { metadata } = given;
  const node: Node = {
    metadata: { labels: metadata?.labels ?? {}, annotations: metadata?.annotations ?? {} },
  };
  const selectingPools = pools.filter((pool) => selectsNode(pool, node));
  const pool = selectingPools.length === 1 ? selectingPools[0] : undefined;
  const revision = pool && revisionOf(pool);
  const claimed = readMarks(node).claim?.target;
  const isClaimed = revision !== undefined && parseTarget(claimed)?.revision === revision;
  const selectedBy = selectingPools.map(nameOf).sort();
  const request = requestOn(node, selectedBy);
  return {
    pool,
    revision,
    isClaimed,
    selectedBy,
    obeyed: withoutConflicts(selectingPools),
    ...(request && { request }),
    ...(isClaimed && isRequestTarget(claimed) && { isClaimedOnRequest: true }),
  };
}

/** @param pools those that select one node */
export function withoutConflicts(pools: readonly InPlacePool[]): readonly InPlacePool[] {
  if (pools.length < 2) return pools;
  const [first = '', ...others] = pools.flatMap(({ spec }) => spec.kubernetesVersion ?? []);
  const agree = others
    .map((version) => orderVersions(version, first))
    .every((order) => order.ok && order.value === 0);
  return pools
    .filter(({ spec }) => agree || spec.kubernetesVersion === undefined)
    .sort((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1));
}

/** What names an InPlacePool on its candidates, and begins its revisions and targets. */
export const poolId = (name: string): string => `pool:${name}`;

/** Changes with whatever changes the work on the host. */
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

/**
 * A node may need the same commands again next week. Each such rollout is a round, with canaries of
 * its own.
 */
export const formatTarget = (revision: string, round: number): string => `${revision}:${round}`;

/** Undefined for the target of another kind of pool. */
export function parseTarget(target: string | undefined) {
  const [, revision, pool, round] =
    /^(pool:([^:]+):\w+):(\d{1,9})(?:\+\d{1,9})?$/.exec(target ?? '') ?? [];
  return revision === undefined || pool === undefined
    ? undefined
    : { revision, pool, round: Number(round) };
}
