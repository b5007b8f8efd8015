import {
  type InPlacePool,
  type Input,
  type LabelSelector,
  type Node,
  orderVersions,
  parseVersion,
  nearMisses,
} from '@gardener-inplace/api';
import { isControlPlaneNode, selectsNode, warnOfKind } from '@gardener-inplace/api/helpers';
import { type FieldError, runRules } from './rule.js';
import {
  nodeVersionRules,
  noNodeDowngrade,
  noNodeMinorSkip,
  notAheadOfApiServer,
} from './rules/in-place-pool/node-versions.js';
import { inPlacePoolRules } from './rules/in-place-pool/pool.js';
import { forgottenLabels, poolWarnings, someNodes } from './rules/in-place-pool/warnings.js';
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
 * ```ts
 * const { errors, warnings, refusals } = reviewInPlacePool(pool, {
 *   pools,
 *   nodes,
 *   serverVersion: 'v1.33.4',
 *   namespace: 'gardener-inplace',
 * });
 * ```
 * @throws TypeError if an option is misspelt
 */
export function reviewInPlacePool(
  given: Input<InPlacePool>,
  surroundings: InPlacePoolSurroundings = {},
): InPlacePoolReview {
  const [misspelt] = nearMisses(
    surroundings,
    ['pools', 'nodes', 'serverVersion', 'namespace'],
    'option',
  );
  if (misspelt !== undefined) throw new TypeError(`reviewInPlacePool: ${misspelt}`);
  const malformed = checkStructure('InPlacePool', given).filter(
    ({ field, params }) => params['problem'] !== 'unknown' || /^spec\b/.test(field),
  );
  if (malformed.length > 0) return { errors: malformed, warnings: [], ...noRefusals };

  const { pools, serverVersion, namespace } = surroundings;
  warnOfKind(surroundings, 'set of options');
  const nodes = [surroundings.nodes ?? []]
    .flat()
    .filter((node) => !warnOfKind(node, 'Node')) as readonly Node[];
  const pool = withPlainSelector(given as InPlacePool);
  const name = pool.metadata?.name ?? '';
  const readable = (pools ?? []).filter(
    (each) => checkStructure('InPlacePool', each, { unknownFields: 'ignore' }).length === 0,
  );
  const others = new Map(
    (readable as readonly InPlacePool[]).map((readablePool) => [
      readablePool.metadata?.name ?? '',
      withPlainSelector(readablePool),
    ]),
  );
  others.delete(name);
  const state = { pool, name, others, namespace };
  return {
    errors: runRules(inPlacePoolRules, state),
    get warnings() {
      return [
        ...forgottenLabels(given as InPlacePool),
        ...poolWarnings(state, nodes, pools !== undefined),
      ];
    },
    ...findVersionRefusals(pool, nodes, serverVersion),
  };
}

/** A file may have `null` where an API server would have dropped the field. */
function withPlainSelector(pool: InPlacePool): InPlacePool {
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

const readVersion = (version: unknown): string | undefined =>
  typeof version === 'string' && parseVersion(version).ok ? version : undefined;

const kubeletOf = ({ status }: Node): string | undefined => status?.nodeInfo?.kubeletVersion;

function compareVersionsOrNaN(a: string, b: string): number {
  const result = orderVersions(a, b);
  return result.ok ? result.value : Number.NaN;
}

/**
 * A request reaches only one of the API servers. The others are at least as new as the kubelets of
 * their nodes.
 */
function oldestServer(
  nodes: readonly Node[],
  serverVersion: string | undefined,
): string | undefined {
  const versions = [
    ...(serverVersion === undefined ? [] : [serverVersion]),
    ...nodes.filter(isControlPlaneNode).map(kubeletOf),
  ].map(readVersion);
  return versions.every((each) => each !== undefined)
    ? versions.sort(compareVersionsOrNaN)[0]
    : undefined;
}

function findVersionRefusals(
  pool: InPlacePool,
  nodes: readonly Node[],
  serverVersion: string | undefined,
): Refusals {
  const version = readVersion(pool.spec.kubernetesVersion);
  if (version === undefined) return noRefusals;
  const server = oldestServer(nodes, serverVersion);
  // Thousands of nodes share a few versions, so the rules run once for each.
  const alike = new Map<string, Node[]>();
  for (const node of nodes) {
    if (!selectsNode(pool, node)) continue;
    const key = `${isControlPlaneNode(node)} ${kubeletOf(node)}`;
    if (alike.get(key)?.push(node) === undefined) alike.set(key, [node]);
  }
  const refused = [...alike.keys()].sort().flatMap((key) => {
    const members = alike.get(key)!;
    const kubelet = readVersion(kubeletOf(members[0]!));
    const isControlPlane = isControlPlaneNode(members[0]!);
    if (kubelet !== undefined && compareVersionsOrNaN(kubelet, version) === 0) return [];
    return runRules(nodeVersionRules, { version, kubelet, isControlPlane, server }).map(
      (error) => ({ error, members }),
    );
  });
  const refusals = refused.flatMap(({ error, members }) => {
    const [cause = '', help = ''] = error.detail.split('; ');
    const refusal = {
      code: error.rule === notAheadOfApiServer.id ? 'API_SERVER_BEHIND' : 'VERSION_REFUSED',
      cause,
      help,
    } as const;
    return members.map(({ metadata }) => [metadata?.name ?? '', refusal] as const);
  });
  const versionErrors = [noNodeDowngrade, noNodeMinorSkip].flatMap(({ id }) => {
    const first = refused.find(({ error }) => error.rule === id);
    return first
      ? [
          {
            ...first.error,
            detail: first.error.detail.replace('; ', () => ` on ${someNodes(first.members)}; `),
          },
        ]
      : [];
  });
  return { refusals: Object.fromEntries(refusals), versionErrors };
}
