import { type Input, isRecord, type Node, type Pod } from '@gardener-inplace/api';
import { kindProblem } from '@gardener-inplace/api/helpers';
import { nameOf, describeThrown, withoutDates, wrongKind } from '../reading.js';
import { stringOrEmpty } from '../text.js';
import { filter } from './filter.js';
import { preFilter } from './pre-filter.js';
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

/**
 * Implements the filter verb of a scheduler extender, for a kube-scheduler without the plugin.
 * Decides as the plugin does, and names the missing features. Not used for preemption.
 *
 * ```ts
 * const answer = extenderFilter(JSON.parse(body), { version: '1.36.2' });
 * response.end(JSON.stringify(answer));
 * ```
 * @param known needed only if the extender is `nodeCacheCapable`; names it doesn't know are failed
 * @source k8s.io/kube-scheduler/extender/v1
 */
export function extenderFilter(
  args: Input<ExtenderArgs>,
  scheduler: Scheduler,
  known?: InputLookup,
): ExtenderFilterResult {
  try {
    return answer(args, scheduler, known);
  } catch (error) {
    return failure(`the request could not be answered: ${describeThrown(error)}`);
  }
}

const answer = (
  args: Input<ExtenderArgs>,
  scheduler: Scheduler,
  known: InputLookup | undefined,
): ExtenderFilterResult => {
  const pod = field(args, 'Pod');
  if (typeof pod !== 'object' || pod === null) return failure('the request has no Pod');
  const before = preFilter(pod, scheduler);
  if (before.status === 'Error') return failure(before.detail);

  const unfit: [string, string][] = [];
  const fits = (name: string, node: Input<Node> | undefined): boolean => {
    const mistake = wrongKind(node, 'Node');
    if (mistake !== undefined) throw new TypeError(mistake);
    if (before.status === 'Skip') return true;
    const result = node && filter(before.required, node, scheduler);
    if (result?.status === 'Success') return true;
    unfit.push([
      name,
      result?.status === 'UnschedulableAndUnresolvable'
        ? reason(result.missing)
        : 'node is not known to the extender',
    ]);
    return false;
  };

  const names = field(args, 'NodeNames');
  if (Array.isArray(names)) {
    const fitting = names.map(stringOrEmpty).filter((name) => fits(name, known?.get(name)));
    return {
      ...noFailure,
      NodeNames: fitting,
      FailedAndUnresolvableNodes: Object.fromEntries(unfit),
    };
  }
  const list = field(args, 'Nodes');
  if (!Array.isArray(list?.items) && kindProblem(list, 'NodeList') !== undefined) {
    return failure('Nodes must be an object with items');
  }
  const items = Array.isArray(list?.items) ? list.items : [];
  const fitting = items.filter((node) => fits(nameOf(node) ?? '', node ?? {}));
  return {
    ...noFailure,
    Nodes: { ...(isRecord(list) && list), items: fitting.map(withoutDates<Node>) },
    FailedAndUnresolvableNodes: Object.fromEntries(unfit),
  };
};

const noFailure = { FailedNodes: {}, FailedAndUnresolvableNodes: {}, Error: '' };

const failure = (detail: string): ExtenderFilterResult => ({
  ...noFailure,
  Error: `node declared features: ${detail}`,
});

const reason = (missing: readonly string[]): string =>
  `node does not declare ${missing.join(', ')}`;

/** Go reads field names in any case, so a caller may write `pod` or `nodenames`. */
const field = <K extends keyof ExtenderArgs>(
  args: Input<ExtenderArgs>,
  name: K,
): Input<ExtenderArgs>[K] => {
  const match = Object.entries(args ?? {}).find(
    ([key]) => key.toLowerCase() === name.toLowerCase(),
  );
  return match?.[1] as Input<ExtenderArgs>[K];
};
