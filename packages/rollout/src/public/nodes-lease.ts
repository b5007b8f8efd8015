// The Lease of a pool under `planNodes`. Beside the record it describes the pool, so that a reader
// can plan as the program does.
import {
  type Input,
  isRecord,
  marks,
  type Node,
  type ObjectMeta,
  type Result,
} from '@gardener-inplace/api';
import { fnv32a, isMoment } from '@gardener-inplace/api/helpers';
import { decodeNode, readableMetadata, readableNode } from '@gardener-inplace/node-state/internal';
import type { NodesOptions, NodesSnapshot } from '../drivers/nodes/types.js';
import { groupBy, nameOf, parseJson } from '../objects/helpers.js';
import { withoutDefinitions } from '../policy/actions.js';
import { checkPolicyInUse } from '../policy/check.js';
import { type CanonicalPolicy, type PoolPolicy, configuredEntries } from '../policy/policy.js';
import type { Gate } from '../core/gate.js';
import { setAsideKinds } from '../core/record/set-aside.js';

type GateRefusal = NonNullable<ReturnType<Gate>>;

/** A pool under `planNodes`, as its Lease describes it. */
export interface LeasedPool extends Pick<
  NodesSnapshot,
  'target' | 'record' | 'setAside' | 'steering'
> {
  /** A node with all of these labels belongs to the pool. */
  readonly labels: Readonly<Record<string, string>>;
  /** The nodes with these labels, without those that Gardener updates. */
  readonly nodes: readonly Input<Node>[];
  /** Of checks and hooks, a Lease holds only the names. It holds no comparator. */
  readonly policy: PoolPolicy;
  /**
   * The program's options. When read from a Lease, the gates and `isUpdated` repeat the
   * results of the program's last plan.
   */
  readonly options: NodesOptions;
  /**
   * When read: why a plan may differ from the program's. The pool must then not count as complete.
   */
  readonly doubt?: string | undefined;
}

/** What is stored, as JSON. Later versions only add fields. */
interface Description {
  readonly labels: LeasedPool['labels'];
  readonly target: string;
  /** The program passes the Lease's annotations as `steering`. */
  readonly isSteered?: boolean;
  readonly isManual?: boolean;
  /** Absent, like all that follows, if the description would not fit beside the record. */
  readonly policy?: object;
  readonly setAside?: LeasedPool['setAside'];
  /**
   * Only with `isUpdated`: a hash of the nodes that it was asked about, and those of them that are
   * outdated although they don't look it.
   */
  readonly asked?: number;
  readonly outdated?: readonly string[];
  readonly refusals?: readonly (GateRefusal & { readonly nodes: readonly string[] })[];
}

const nodesRecordAnnotation = 'inplace.gardener.cloud/nodes-record';
const targetAnnotation = 'inplace.gardener.cloud/nodes-target';
/** The API server allows 256 KiB of annotations, and the record takes up to 200 kB. */
const maximumBytes = 24_000;

const hashNodeNames = (nodes: readonly Node[]): number => fnv32a(nodes.map(nameOf).sort().join());

/** A program makes every outdated node a candidate. */
function looksUpdated(node: Node, target: string): boolean {
  const { phase } = decodeNode(node);
  return (
    phase === 'Idle' ||
    (phase === 'Succeeded' && node.metadata?.annotations?.[marks.reachedTarget] === target)
  );
}

/** JSON drops a comparator. */
const configuredPolicy = (policy: PoolPolicy): object =>
  Object.fromEntries(configuredEntries(withoutDefinitions(policy)));

/**
 * The label and annotation with which a Lease describes a pool under `planNodes`, so that
 * `kubectl inplace` shows it. `runNodeRollout` stores them. Undefined if the Lease has them
 * already. They hold no address, command or Secret of a check or hook.
 *
 * @param pool with `refusals`: what the program's gates returned in the last plan, by node name
 */
export function describeNodesLease(
  lease: { readonly metadata?: Input<ObjectMeta> | undefined } | undefined,
  pool: Omit<LeasedPool, 'record' | 'doubt'> & {
    readonly refusals: ReadonlyMap<string, GateRefusal>;
  },
):
  | {
      readonly labels: Readonly<Record<string, string>>;
      readonly annotations: Readonly<Record<string, string>>;
    }
  | undefined {
  const { labels, target, setAside, options } = pool;
  const nodes = options.isUpdated && pool.nodes.map(readableNode);
  const outdated = nodes
    ?.filter((node) => looksUpdated(node, target) && !options.isUpdated!(node))
    .map(nameOf);
  const refused = [...pool.refusals].sort(([a], [b]) => (a < b ? -1 : 1));
  const refusals = [...groupBy(refused, ([, { code, cause }]) => `${code} ${cause}`).values()].map(
    (same) => {
      const { code, cause, help, until } = same[0]![1];
      return { code, cause, help, until, nodes: same.map(([name]) => name) };
    },
  );
  const answers = { asked: nodes && hashNodeNames(nodes), outdated: outdated?.sort(), refusals };
  const isManual = options.updateStrategy === 'ManualInPlaceUpdate' || undefined;
  const least = { labels, target, isSteered: pool.steering && true, isManual };
  const whole = JSON.stringify({
    ...least,
    policy: configuredPolicy(pool.policy),
    setAside,
    ...answers,
  });
  // A character outside ASCII takes up to three bytes.
  const text =
    whole.replace(/[^ -~]/g, '...').length <= maximumBytes ? whole : JSON.stringify(least);
  const stored = readableMetadata(lease);
  if (
    stored.labels?.[marks.nodesPool] !== undefined &&
    normalizeDescription(stored.annotations?.[marks.nodesPool]) === normalizeDescription(text)
  ) {
    return undefined;
  }
  return { labels: { [marks.nodesPool]: 'true' }, annotations: { [marks.nodesPool]: text } };
}

/**
 * The description without the wording of its refusals. A gate may word a refusal differently each
 * time, which is no reason for a write.
 */
function normalizeDescription(text: string | undefined): string | undefined {
  const description = parseJson(text ?? '');
  if (!isDescription(description)) return undefined;
  const refusals = description.refusals
    ?.flatMap(({ code, nodes }) => nodes.map((name) => `${name} ${code}`))
    .sort();
  return JSON.stringify({ ...description, refusals });
}

const isString = (value: unknown): value is string => typeof value === 'string';
const isStringList = (value: unknown): boolean => Array.isArray(value) && value.every(isString);
const isMapOf = (value: unknown, fits: (entry: unknown) => boolean): boolean =>
  isRecord(value) && Object.values(value).every(fits);
const isSetAside = (entry: unknown): boolean =>
  isRecord(entry) &&
  Object.hasOwn(setAsideKinds, String(entry['as'])) &&
  isString(entry['reason'] ?? '');
const isTarget = (value: unknown): value is string =>
  isString(value) && /^[!-~]{1,200}$/.test(value);

function isRefusal(value: unknown): boolean {
  const { code, cause, help = '', until, nodes } = isRecord(value) ? value : {};
  return (
    isStringList([code, cause, help]) &&
    isStringList(nodes) &&
    (until === undefined || (isString(until) && isMoment(until)))
  );
}

function isDescription(value: unknown): value is Description {
  const {
    labels,
    target,
    setAside = {},
    outdated = [],
    refusals = [],
  } = isRecord(value) ? value : {};
  const hasAnswers =
    isMapOf(setAside, isSetAside) &&
    isStringList(outdated) &&
    Array.isArray(refusals) &&
    refusals.every(isRefusal);
  return (
    isMapOf(labels, isString) &&
    Object.keys(labels as object).length > 0 &&
    isTarget(target) &&
    hasAnswers
  );
}

/**
 * Reads a Lease with the label `inplace.gardener.cloud/nodes-pool`. Pass the result to `planNodes`
 * to see what the program sees.
 *
 * @param allNodes every node of the cluster
 * @returns the error `LEASE_UNREADABLE` if the description is missing or damaged
 */
export function readNodesLease(
  lease: { readonly metadata?: Input<ObjectMeta> | undefined },
  allNodes: readonly Input<Node>[],
): Result<Omit<LeasedPool, 'policy'> & { readonly policy: CanonicalPolicy }> {
  const { name = '', annotations = {} } = readableMetadata(lease);
  const description = parseJson(annotations[marks.nodesPool] ?? '');
  const target = annotations[targetAnnotation] ?? (isRecord(description) && description['target']);
  if (!isDescription(description) || !isTarget(target)) {
    return {
      ok: false,
      error: {
        code: 'LEASE_UNREADABLE',
        value: name,
        detail: 'its description of the pool is damaged',
      },
    };
  }
  const { labels, setAside, asked, outdated = [], refusals = [] } = description;
  const nodes = allNodes.map(readableNode).filter(({ metadata }) => {
    const has = metadata?.labels ?? {};
    return (
      has[marks.pool] === undefined &&
      Object.entries(labels).every(([key, value]) => has[key] === value)
    );
  });
  const policy = checkPolicyInUse(description.policy ?? {});
  const isAnswered = asked === hashNodeNames(nodes) && description.target === target;
  const refused = new Map(
    refusals.flatMap(({ nodes: names, ...refusal }) =>
      names.map((each) => [each, refusal] as const),
    ),
  );
  const options: NodesOptions = {
    gates: [(node) => refused.get(nameOf(node))],
    updateStrategy: description.isManual === true ? 'ManualInPlaceUpdate' : undefined,
    isUpdated: isAnswered
      ? (node) => looksUpdated(node, target) && !outdated.includes(nameOf(node))
      : undefined,
  };
  const doubt = [
    description.policy === undefined &&
      "the program's policy and answers are too large for its Lease",
    description.target !== target && 'the program no longer describes the pool in its Lease',
    !policy.ok &&
      `the program's policy cannot be read: ${policy.errors[0]?.field} ${policy.errors[0]?.detail.split('; ')[0]}`,
    asked !== undefined &&
      !isAnswered &&
      'the program has not seen the last change of nodes, so only those that it updated count as updated',
  ].find((each) => each !== false);
  const stored = {
    record: annotations[nodesRecordAnnotation],
    steering: description.isSteered === true ? annotations : undefined,
  };
  return {
    ok: true,
    value: {
      labels,
      target,
      ...stored,
      setAside,
      nodes,
      policy: policy.ok ? policy.value : {},
      options,
      doubt,
    },
  };
}
