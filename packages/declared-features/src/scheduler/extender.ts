// Answers kube-scheduler's filter requests to an extender, with the decisions of the plugin
// `NodeDeclaredFeatures`.
import type { Input, Node, Pod } from '@gardener-inplace/api';
import { isRecord, kindProblem, requireKind } from '@gardener-inplace/api/internal';
import { nameOf, describeThrown, withoutDates } from '../reading.js';
import { stringOrEmpty } from '../text.js';
import { filter } from './filter.js';
import { preFilter, type PreFilterResult } from './pre-filter.js';
import type { Scheduler } from './scheduler.js';

/** Body that kube-scheduler posts to an extender's filter verb. Its API has capital field names. */
export interface ExtenderArgs {
  /** The pod to schedule. */
  readonly Pod?: Pod | null;
  /** Set unless the extender is `nodeCacheCapable`. */
  readonly Nodes?: {
    readonly items?: readonly Node[] | null;
    readonly [field: string]: unknown;
  } | null;
  /** Set if the extender is `nodeCacheCapable`. */
  readonly NodeNames?: readonly string[] | null;
}

/** Body kube-scheduler expects back. */
export interface ExtenderFilterResult {
  /** The nodes that fit, if the request had `Nodes`. */
  readonly Nodes?: { readonly items: readonly Node[]; readonly [field: string]: unknown } | null;
  /** The names of the nodes that fit, if the request had `NodeNames`. */
  readonly NodeNames?: readonly string[] | null;
  /** Always empty, since evicting other pods never adds a feature. */
  readonly FailedNodes: Readonly<Record<string, string>>;
  /** Nodes where evicting others would not help. */
  readonly FailedAndUnresolvableNodes: Readonly<Record<string, string>>;
  /** Why the request could not be decided. Empty otherwise. */
  readonly Error: string;
}

/** Finds a node by name: a `Map`, or a `NodeFeatureIndex`. */
export interface NodeLookup {
  get(name: string): Node | undefined;
}

/** A {@link NodeLookup} of nodes as a client provides them. */
interface InputLookup {
  /** Finds a cached node, for requests with `NodeNames`. */
  get(name: string): Input<Node> | undefined;
}

/** What is needed to decide whether the pod of a request fits a node. */
interface FilterContext {
  readonly preFiltered: Exclude<PreFilterResult, { readonly status: 'Error' }>;
  readonly scheduler: Scheduler;
}

/**
 * Implements the filter verb of a scheduler extender, for a kube-scheduler without the plugin.
 * Decides as the plugin does, and names the missing features. Not used for preemption.
 *
 * @param known needed only if the extender is `nodeCacheCapable`; names it doesn't know are failed
 * @source k8s.io/kube-scheduler/extender/v1
 * @example
 * const answer = extenderFilter(JSON.parse(body), { version: '1.36.2' });
 * response.end(JSON.stringify(answer));
 */
export function extenderFilter(
  args: Input<ExtenderArgs>,
  scheduler: Scheduler,
  known?: InputLookup,
): ExtenderFilterResult {
  try {
    return filterNodes(args, scheduler, known);
  } catch (error) {
    return failure(`the request could not be answered: ${describeThrown(error)}`);
  }
}

function filterNodes(
  args: Input<ExtenderArgs>,
  scheduler: Scheduler,
  nodeCache: InputLookup | undefined,
): ExtenderFilterResult {
  const pod = readField(args, 'Pod');
  if (typeof pod !== 'object' || pod === null) return failure('the request has no Pod');

  const preFiltered = preFilter(pod, scheduler);
  if (preFiltered.status === 'Error') return failure(preFiltered.detail);

  const context = { preFiltered, scheduler };
  const nodeNames = readField(args, 'NodeNames');
  if (Array.isArray(nodeNames)) return filterNodeNames(nodeNames, nodeCache, context);
  return filterNodeList(readField(args, 'Nodes'), context);
}

/** Answers a request to a `nodeCacheCapable` extender, which has only the names of the nodes. */
function filterNodeNames(
  nodeNames: readonly unknown[],
  nodeCache: InputLookup | undefined,
  context: FilterContext,
): ExtenderFilterResult {
  const feasible: string[] = [];
  const rejected: [name: string, reason: string][] = [];
  nodeNames.forEach((entry) => {
    const name = stringOrEmpty(entry);
    const reason = whyRejected(nodeCache?.get(name), context);
    if (reason === undefined) feasible.push(name);
    else rejected.push([name, reason]);
  });
  return {
    ...noFailure,
    NodeNames: feasible,
    FailedAndUnresolvableNodes: Object.fromEntries(rejected),
  };
}

/** Answers a request that has the Node objects. The list's other fields are sent back unchanged. */
function filterNodeList(
  list: Input<ExtenderArgs>['Nodes'],
  context: FilterContext,
): ExtenderFilterResult {
  if (!Array.isArray(list?.items) && kindProblem(list, 'NodeList') !== undefined) {
    return failure('Nodes must be an object with items');
  }

  const nodes: readonly Input<Node>[] = Array.isArray(list?.items) ? list.items : [];
  const feasible: Input<Node>[] = [];
  const rejected: [name: string, reason: string][] = [];
  nodes.forEach((node) => {
    // A null entry counts as a node that declares nothing.
    const reason = whyRejected(node ?? {}, context);
    if (reason === undefined) feasible.push(node);
    else rejected.push([nameOf(node) ?? '', reason]);
  });
  return {
    ...noFailure,
    Nodes: { ...(isRecord(list) && list), items: feasible.map(withoutDates<Node>) },
    FailedAndUnresolvableNodes: Object.fromEntries(rejected),
  };
}

/**
 * Says why the pod does not fit a node, or returns undefined if it fits. Throws for a value that
 * cannot be read as a Node, which fails the whole request.
 */
function whyRejected(
  node: Input<Node> | undefined,
  { preFiltered, scheduler }: FilterContext,
): string | undefined {
  const isKnown = node !== undefined && node !== null;
  if (isKnown) requireKind(node, 'Node');
  if (preFiltered.status === 'Skip') return undefined;
  if (!isKnown) return 'node is not known to the extender';

  const result = filter(preFiltered.required, node, scheduler);
  if (result.status === 'Error') throw new TypeError(result.reasons.join());
  return result.status === 'Success'
    ? undefined
    : `node does not declare ${result.missing.join(', ')}`;
}

const noFailure = { FailedNodes: {}, FailedAndUnresolvableNodes: {}, Error: '' };

const failure = (detail: string): ExtenderFilterResult => ({
  ...noFailure,
  Error: `node declared features: ${detail}`,
});

/** Reads a field regardless of its case, as Go does, so a caller may write `pod` or `nodenames`. */
const readField = <K extends keyof ExtenderArgs>(
  args: Input<ExtenderArgs>,
  name: K,
): Input<ExtenderArgs>[K] => {
  const entry = Object.entries(args ?? {}).find(
    ([key]) => key.toLowerCase() === name.toLowerCase(),
  );
  return entry?.[1] as Input<ExtenderArgs>[K];
};
