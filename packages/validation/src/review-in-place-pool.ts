// Reviews an InPlacePool: runs its rules, collects its warnings, and finds the nodes that must not
// get its Kubernetes version.
import {
  type InPlacePool,
  type Input,
  type LabelSelector,
  type Node,
  orderVersions,
  parseVersion,
} from '@gardener-inplace/api';
import {
  groupBy,
  isControlPlaneNode,
  requireKind,
  requireKnownKeys,
  selectsNode,
} from '@gardener-inplace/api/internal';
import { nameOf } from '@gardener-inplace/api/helpers';
import { type FieldError, runRules } from './rule.js';
import {
  formatParts,
  joinParts,
  nodeVersionRules,
  noNodeDowngrade,
  noNodeMinorSkip,
  notAheadOfApiServer,
} from './rules/in-place-pool/node-versions.js';
import { inPlacePoolRules } from './rules/in-place-pool/pool.js';
import {
  describeNodes,
  findLabelsWithoutValue,
  findPoolWarnings,
} from './rules/in-place-pool/warnings.js';
import { checkStructure } from './rules/structure.js';

/** The cluster around an InPlacePool. Rules that need what is left out are not checked. */
export interface InPlacePoolSurroundings {
  /**
   * Every InPlacePool. One with the name of the reviewed pool is ignored, and so is one without the
   * structure of its kind.
   */
  readonly pools?: readonly Input<InPlacePool>[] | undefined;
  /** Every node, also those of other pools. */
  readonly nodes?: readonly Input<Node>[] | undefined;
  /** The `gitVersion` of an API server. Default: the control plane nodes alone tell the version. */
  readonly serverVersion?: string | undefined;
  /** The controller's namespace, which must hold the Secrets of checks and hooks. */
  readonly namespace?: string | undefined;
}

/** The result of `reviewInPlacePool`. */
export interface InPlacePoolReview {
  /** Why the pool is unacceptable. With any of these, no node may start. */
  readonly errors: readonly FieldError[];
  /**
   * What is allowed, but probably not meant. Each begins with its field. Computed when it is read.
   */
  readonly warnings: readonly string[];
  /** By node name: why the node must not be drained for the pool's Kubernetes version. */
  readonly refusals: Readonly<
    Record<
      string,
      {
        /**
         * `VERSION_REFUSED` needs manual action. `API_SERVER_BEHIND` ends when the control plane is
         * updated.
         */
        readonly code: 'VERSION_REFUSED' | 'API_SERVER_BEHIND';
        /** What is wrong. */
        readonly cause: string;
        /** What to do. */
        readonly help: string;
      }
    >
  >;
  /**
   * The refusals for a downgrade or a skipped minor, as at most one error each, to reject the
   * version before it is stored.
   */
  readonly versionErrors: readonly FieldError[];
}

type Refusals = Pick<InPlacePoolReview, 'refusals' | 'versionErrors'>;

const noRefusals: Refusals = { refusals: {}, versionErrors: [] };

/**
 * Judges an InPlacePool, and its Kubernetes version for each of its nodes. It never throws on a
 * malformed pool. An unknown field is an error only in `spec`. It does not check the values of
 * `spec.policy`. For the whole verdict, call `judgeInPlacePool` of
 * `@gardener-inplace/admission-handlers`.
 *
 * @throws TypeError if an option is unknown, `pools` or `nodes` is not an array, or a node is of
 *   another kind
 * @example
 * const { errors, warnings, refusals } = reviewInPlacePool(pool, {
 *   pools,
 *   nodes,
 *   serverVersion: 'v1.33.4',
 *   namespace: 'gardener-inplace',
 * });
 */
export function reviewInPlacePool(
  input: Input<InPlacePool>,
  surroundings: InPlacePoolSurroundings = {},
): InPlacePoolReview {
  requireValidSurroundings(surroundings);

  const structureErrors = checkStructure('InPlacePool', input).filter(
    (error) => !isUnknownFieldOutsideSpec(error),
  );
  if (structureErrors.length > 0) return { errors: structureErrors, warnings: [], ...noRefusals };

  const { pools, serverVersion, namespace } = surroundings;
  const nodes = (surroundings.nodes ?? []) as readonly Node[];
  const pool = normalizeSelector(input as InPlacePool);
  const name = nameOf(pool);
  const state = { pool, name, others: readOtherPools(pools ?? [], name), namespace };

  return {
    errors: runRules(inPlacePoolRules, state),
    get warnings() {
      return [
        // This takes the input, because `normalizeSelector` has removed such labels from `pool`.
        ...findLabelsWithoutValue(input as InPlacePool),
        ...findPoolWarnings(state, { nodes, hasAllPools: pools !== undefined }),
      ];
    },
    ...findVersionRefusals(pool, nodes, serverVersion),
  };
}

const isUnknownFieldOutsideSpec = ({ field, params }: FieldError): boolean =>
  params['problem'] === 'unknown' && !/^spec\b/.test(field);

/** Anything else would pass for a cluster without nodes, in which no version is refused. */
function requireValidSurroundings(surroundings: InPlacePoolSurroundings): void {
  requireKind(surroundings, 'set of options');
  requireKnownKeys(surroundings, ['pools', 'nodes', 'serverVersion', 'namespace'], 'option');

  for (const name of ['pools', 'nodes'] as const) {
    if (!Array.isArray(surroundings[name] ?? [])) {
      throw new TypeError(
        `reviewInPlacePool: "${name}" must be an array, such as the items of a list`,
      );
    }
  }
  for (const node of surroundings.nodes ?? []) requireKind(node, 'Node');
}

/** Returns the well-formed pools by name, without the reviewed pool. */
function readOtherPools(
  inputs: readonly Input<InPlacePool>[],
  reviewedName: string,
): ReadonlyMap<string, InPlacePool> {
  const wellFormed = inputs.filter(
    (input) => checkStructure('InPlacePool', input, { unknownFields: 'ignore' }).length === 0,
  ) as readonly InPlacePool[];
  const pools = new Map(wellFormed.map((pool) => [nameOf(pool), normalizeSelector(pool)]));
  pools.delete(reviewedName);
  return pools;
}

/** Removes each `null` from a pool's selector. An API server drops it, but a file may have it. */
function normalizeSelector(pool: InPlacePool): InPlacePool {
  const { matchLabels, matchExpressions } = pool.spec.nodeSelector;
  const nodeSelector: LabelSelector = {
    matchLabels: Object.fromEntries(
      Object.entries(matchLabels ?? {}).filter(([, value]) => value !== null),
    ),
    matchExpressions: (matchExpressions ?? []).map(({ key, operator, values }) => ({
      key,
      operator,
      ...(values && { values }),
    })),
  };
  return { ...pool, spec: { ...pool.spec, nodeSelector } };
}

/** Nodes that have the same role and kubelet version, and the error that they all get. */
interface RefusedGroup {
  readonly error: FieldError;
  readonly nodes: readonly Node[];
}

function findVersionRefusals(
  pool: InPlacePool,
  nodes: readonly Node[],
  serverVersion: string | undefined,
): Refusals {
  const version = readVersion(pool.spec.kubernetesVersion);
  if (version === undefined) return noRefusals;
  const server = findOldestServerVersion(nodes, serverVersion);

  const refusedGroups: RefusedGroup[] = [];
  for (const group of groupByRoleAndVersion(nodes.filter((node) => selectsNode(pool, node)))) {
    const [node] = group;
    const kubelet = readVersion(kubeletVersionOf(node));
    const isUpToDate = kubelet !== undefined && compareVersionsOrNaN(kubelet, version) === 0;
    if (isUpToDate) continue;

    const versions = { version, kubelet, isControlPlane: isControlPlaneNode(node), server };
    for (const error of runRules(nodeVersionRules, versions)) {
      refusedGroups.push({ error, nodes: group });
    }
  }
  return { refusals: toRefusals(refusedGroups), versionErrors: toVersionErrors(refusedGroups) };
}

/**
 * Groups the nodes for which the rules give the same answer. Thousands of nodes share a few
 * versions, so the rules run once for each group. The groups are sorted for a stable result.
 */
function groupByRoleAndVersion(nodes: readonly Node[]): readonly (readonly [Node, ...Node[]])[] {
  const groups = groupBy(nodes, (node) => `${isControlPlaneNode(node)} ${kubeletVersionOf(node)}`);
  return [...groups].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, group]) => group);
}

function toRefusals(groups: readonly RefusedGroup[]): Refusals['refusals'] {
  const entries = groups.flatMap(({ error, nodes }) => {
    const code = error.rule === notAheadOfApiServer.id ? 'API_SERVER_BEHIND' : 'VERSION_REFUSED';
    const refusal = { code, ...formatParts(error) } as const;
    return nodes.map((node) => [nameOf(node), refusal] as const);
  });
  return Object.fromEntries(entries);
}

/** Returns the first downgrade and the first skipped minor, with their nodes after the cause. */
function toVersionErrors(groups: readonly RefusedGroup[]): readonly FieldError[] {
  const errors: FieldError[] = [];
  for (const rule of [noNodeDowngrade, noNodeMinorSkip]) {
    const group = groups.find(({ error }) => error.rule === rule.id);
    if (group === undefined) continue;

    const { cause, help } = formatParts(group.error);
    const detail = joinParts({ cause: `${cause} on ${describeNodes(group.nodes)}`, help });
    errors.push({ ...group.error, detail });
  }
  return errors;
}

/**
 * Returns the oldest version that an API server may have, or undefined if that is unknown.
 * `serverVersion` is that of only one API server. The others are at least as new as the kubelets of
 * their nodes.
 */
function findOldestServerVersion(
  nodes: readonly Node[],
  serverVersion: string | undefined,
): string | undefined {
  const versions = nodes
    .filter(isControlPlaneNode)
    .map((node) => readVersion(kubeletVersionOf(node)));
  if (serverVersion !== undefined) versions.unshift(readVersion(serverVersion));

  if (!versions.every((version) => version !== undefined)) return undefined;
  return versions.sort(compareVersionsOrNaN)[0];
}

const readVersion = (version: unknown): string | undefined =>
  typeof version === 'string' && parseVersion(version).ok ? version : undefined;

const kubeletVersionOf = ({ status }: Node): string | undefined => status?.nodeInfo?.kubeletVersion;

function compareVersionsOrNaN(a: string, b: string): number {
  const result = orderVersions(a, b);
  return result.ok ? result.value : Number.NaN;
}
