// Describes a pool under `planNodes` in its Lease, and reads that description. The Lease holds it
// beside the record, so that a reader such as `kubectl inplace` can plan as the program does.
// "The program" is the caller of `planNodes`. Its gates and `isUpdated` are functions, so the Lease
// has their last results instead.
import { type Input, marks, type Node, type ObjectMeta, type Result } from '@gardener-inplace/api';
import { fnv32a } from '@gardener-inplace/api/helpers';
import { decodeNode, readableMetadata, readableNode } from '@gardener-inplace/node-state/internal';
import { isTarget } from '../drivers/nodes/input.js';
import {
  createForeignNodeCheck,
  isGardenerNode,
  rolloutIdOf,
} from '../drivers/nodes/labelled-pool.js';
import { nodesRecordAnnotation, targetAnnotation } from '../drivers/nodes/lease-annotations.js';
import { reachedTargetOf } from '../drivers/nodes/reached-targets.js';
import type { NodesOptions, NodesSnapshot } from '../drivers/nodes/types.js';
import { compareStrings, groupByNonEmptyKey, nameOf } from '../objects/helpers.js';
import { withoutDefinitions } from '../policy/actions.js';
import { checkPolicyInUse } from '../policy/check.js';
import { type CanonicalPolicy, configuredEntries, type PoolPolicy } from '../policy/policy.js';
import {
  type GateRefusal,
  parseDescription,
  type PoolDescription,
  type StoredRefusal,
} from './nodes-lease-format.js';

/** The API server allows 256 KiB of annotations, and the record takes up to 200 kB. */
const maxDescriptionBytes = 24_000;

/** A pool under `planNodes`, as its Lease describes it. */
export interface LeasedPool extends Pick<
  NodesSnapshot,
  'id' | 'target' | 'record' | 'setAside' | 'steering'
> {
  /** A node with all of these labels belongs to the pool. */
  readonly labels: Readonly<Record<string, string>>;
  /** The nodes with these labels, without those that Gardener updates. */
  readonly nodes: readonly Input<Node>[];
  /** A Lease holds only the names of checks and hooks, and no comparator. */
  readonly policy: PoolPolicy;
  /**
   * The program's options. When read from a Lease, the gates and `isUpdated` repeat the
   * results of the program's last plan.
   */
  readonly options: NodesOptions;
  /**
   * When read from a Lease: why a plan may differ from the program's. The pool must then not count
   * as complete.
   */
  readonly doubt?: string | undefined;
}

type PoolToDescribe = Omit<LeasedPool, 'record' | 'doubt'> & {
  readonly record?: string | undefined;
  readonly refusals: ReadonlyMap<string, GateRefusal>;
};

interface LeaseMarks {
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
}

/** A stored description, with what the reader has concluded about it. */
interface CheckedDescription {
  readonly description: PoolDescription;
  readonly policy: ReturnType<typeof checkPolicyInUse>;
  /** The target of the record, which may be newer than that of the description. */
  readonly target: string;
  /** Whether the stored results of `isUpdated` are about the current nodes and target. */
  readonly hasCurrentResults: boolean;
}

/**
 * Returns the label and annotation with which a Lease describes a pool under `planNodes`, so that
 * `kubectl inplace` shows the pool. `runNodeRollout` stores them. They hold no address, command or
 * Secret of a check or hook. The result is undefined if the Lease has them already.
 *
 * @param pool with `refusals`: what the program's gates returned in the last plan, by node name
 */
export function describeNodesLease(
  lease: { readonly metadata?: Input<ObjectMeta> | undefined } | undefined,
  pool: PoolToDescribe,
): LeaseMarks | undefined {
  const text = formatDescription(pool);

  const { labels, annotations } = readableMetadata(lease);
  const isStored =
    labels?.[marks.nodesPool] !== undefined &&
    normalizeDescription(annotations?.[marks.nodesPool]) === normalizeDescription(text);
  if (isStored) return undefined;
  return { labels: { [marks.nodesPool]: 'true' }, annotations: { [marks.nodesPool]: text } };
}

/** Returns the whole description as JSON, or only its essential fields if it is too large. */
function formatDescription(pool: PoolToDescribe): string {
  const { asked, outdated } = askIsUpdated(pool);
  const refusals = groupRefusals(pool.refusals);
  const essentials: PoolDescription = {
    labels: pool.labels,
    target: pool.target,
    isSteered: pool.steering && true,
    isManual: pool.options.updateStrategy === 'ManualInPlaceUpdate' || undefined,
  };
  // A comparator in the policy is a function, so JSON drops it.
  const policy = Object.fromEntries(configuredEntries(withoutDefinitions(pool.policy)));
  const whole = { ...essentials, policy, setAside: pool.setAside, asked, outdated, refusals };

  const text = JSON.stringify(whole);
  return estimateBytes(text) <= maxDescriptionBytes ? text : JSON.stringify(essentials);
}

/** Calls the program's `isUpdated`, if it has one, and returns what a reader cannot see itself. */
function askIsUpdated(pool: PoolToDescribe): Pick<PoolDescription, 'asked' | 'outdated'> {
  const { options } = pool;
  const looksUpdated = judgeByMarks(pool);
  const nodes = options.isUpdated && pool.nodes.map(readableNode);
  const outdated = nodes?.filter((node) => looksUpdated(node) && !options.isUpdated?.(node));
  return { asked: nodes && hashNodeNames(nodes), outdated: outdated?.map(nameOf).sort() };
}

/**
 * Returns a function that says whether a node looks updated by its marks alone. A program makes
 * every outdated node a candidate, unless it waits for another rollout.
 */
function judgeByMarks(
  pool: Pick<PoolToDescribe, 'id' | 'target' | 'record'>,
): (node: Node) => boolean {
  const { id, target, record } = pool;
  const isForeign = createForeignNodeCheck({ id, record });
  return (node) => {
    const { phase } = decodeNode(node);
    if (phase === 'Idle' || isForeign(node)) return true;
    return phase === 'Succeeded' && reachedTargetOf(node, id) === target;
  };
}

const hashNodeNames = (nodes: readonly Node[]): number => fnv32a(nodes.map(nameOf).sort().join());

/** Merges the refusals that have the same code and cause. */
function groupRefusals(refusalsByNode: PoolToDescribe['refusals']): readonly StoredRefusal[] {
  const sorted = [...refusalsByNode].sort(([a], [b]) => compareStrings(a, b));
  const groups = groupByNonEmptyKey(sorted, ([, { code, cause }]) => `${code} ${cause}`);

  return [...groups.values()].map((group) => {
    const [, { code, cause, help, until }] = group[0];
    return { code, cause, help, until, nodes: group.map(([name]) => name) };
  });
}

/** Returns an upper limit: a character outside ASCII takes up to three bytes. */
const estimateBytes = (text: string): number => text.replace(/[^ -~]/g, '...').length;

/**
 * Returns the description without the wording of its refusals. A gate may word a refusal
 * differently each time, which is no reason for a write.
 */
function normalizeDescription(text: string | undefined): string | undefined {
  const description = parseDescription(text);
  if (description === undefined) return undefined;

  const refusals = description.refusals
    ?.flatMap(({ code, nodes }) => nodes.map((name) => `${name} ${code}`))
    .sort();
  return JSON.stringify({ ...description, refusals });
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
  const { namespace = '', name = '', annotations = {} } = readableMetadata(lease);
  const description = parseDescription(annotations[marks.nodesPool]);
  const target = annotations[targetAnnotation] ?? description?.target;
  if (description === undefined || !isTarget(target)) {
    const detail = 'its description of the pool is damaged';
    return { ok: false, error: { code: 'LEASE_UNREADABLE', value: name, detail } };
  }

  const { labels, setAside } = description;
  const nodes = allNodes.map(readableNode).filter((node) => isMember(node, labels));
  const policy = checkPolicyInUse(description.policy ?? {});
  const hasCurrentResults =
    description.asked === hashNodeNames(nodes) && description.target === target;
  const checked = { description, policy, target, hasCurrentResults };

  const stored = {
    id: rolloutIdOf({ namespace, name }),
    target,
    record: annotations[nodesRecordAnnotation],
  };
  const pool = {
    ...stored,
    labels,
    steering: description.isSteered === true ? annotations : undefined,
    setAside,
    nodes,
    policy: policy.ok ? policy.value : {},
    options: replayOptions(checked, judgeByMarks(stored)),
    doubt: findWhyPlanMayDiffer(checked),
  };
  return { ok: true, value: pool };
}

const isMember = (node: Node, labels: LeasedPool['labels']): boolean =>
  !isGardenerNode(node) &&
  Object.entries(labels).every(([key, value]) => node.metadata?.labels?.[key] === value);

/** Builds options whose gate and `isUpdated` repeat the results of the program's last plan. */
function replayOptions(
  checked: CheckedDescription,
  looksUpdated: (node: Node) => boolean,
): NodesOptions {
  const { description, hasCurrentResults } = checked;
  const { isManual, outdated = [], refusals = [] } = description;
  const refusalsByNode = new Map(
    refusals.flatMap(({ nodes, ...refusal }) => nodes.map((name) => [name, refusal] as const)),
  );
  const isUpdated = (node: Node): boolean => looksUpdated(node) && !outdated.includes(nameOf(node));

  return {
    gates: [(node) => refusalsByNode.get(nameOf(node))],
    updateStrategy: isManual === true ? 'ManualInPlaceUpdate' : undefined,
    isUpdated: hasCurrentResults ? isUpdated : undefined,
  };
}

/** Returns the first reason why the reader's plan may differ from the program's. */
function findWhyPlanMayDiffer(checked: CheckedDescription): string | undefined {
  const { description, policy, target, hasCurrentResults } = checked;

  // `formatDescription` leaves the policy out only if the description is too large.
  if (description.policy === undefined) {
    return "the program's policy and answers are too large for its Lease";
  }
  if (description.target !== target) return 'the program no longer describes the pool in its Lease';
  if (!policy.ok) {
    const [error] = policy.errors;
    return `the program's policy cannot be read: ${error?.field} ${error?.detail.split('; ')[0]}`;
  }
  if (description.asked !== undefined && !hasCurrentResults) {
    return (
      'the program has not seen the last change of nodes, ' +
      'so only those that it updated count as updated'
    );
  }
  return undefined;
}
