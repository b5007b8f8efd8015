import { marks, type Node, resources } from '@gardener-inplace/api';
import { createInformer, type KubeClient, keyOf } from '@gardener-inplace/kube-runtime';
import { conductorLease, type ConductorRecord } from '@gardener-inplace/rollout/conductor';
import { readConductorRecord } from '@gardener-inplace/rollout/internal';
import { manual } from '../landscape/example.js';
import { isCordoned } from '../scenes/history.js';

interface NodeEvent {
  readonly node: string;
  /** Milliseconds since 1970. */
  readonly at: number;
}

/**
 * Sees every stored version of every node. It judges them with its own code, not with the
 * conductor's.
 */
export interface Observer {
  nodes(): readonly Node[];
  record(): ConductorRecord | undefined;
  readonly cordons: readonly NodeEvent[];
  readonly selections: readonly NodeEvent[];
  readonly returns: readonly NodeEvent[];
  /** The largest set of nodes that were unavailable at the same time. */
  mostUnavailable(): readonly string[];
}

export const nameOf = (node: Node | undefined): string => node?.metadata?.name ?? '';
export const labelOf = ({ metadata }: Node, key: string): string | undefined =>
  metadata?.labels?.[key];
const conditionOf = ({ status }: Node, type: string) =>
  status?.conditions?.find((condition) => condition.type === type);
export const reasonOf = (node: Node): string =>
  conditionOf(node, marks.inPlaceCondition)?.reason ?? '';
export const isSelected = (node: Node): boolean => labelOf(node, marks.selected) !== undefined;
export const isWaiting = (node: Node): boolean =>
  labelOf(node, marks.candidate) !== undefined && !isSelected(node);
export const isTainted = ({ spec }: Node): boolean =>
  spec?.taints?.some(({ key }) => key === marks.criticalComponentsTaint) === true;

export const isUnavailable = (node: Node): boolean =>
  isSelected(node) ||
  isTainted(node) ||
  node.spec?.unschedulable === true ||
  conditionOf(node, 'Ready')?.status !== 'True' ||
  !['', 'CandidateForUpdate', 'UpdateSuccessful'].includes(reasonOf(node));

export async function startObserver(client: KubeClient, signal: AbortSignal): Promise<Observer> {
  const nodes = createInformer<Node>(client, resources.nodes);
  const leases = createInformer(client, resources.leases, { namespace: 'kube-system' });
  const cordons: NodeEvent[] = [];
  const selections: NodeEvent[] = [];
  const returns: NodeEvent[] = [];
  let mostUnavailable: readonly string[] = [];
  nodes.onChange({
    updated: (after, before) => {
      const event = { node: nameOf(after), at: Date.now() };
      if (isCordoned(before, after)) cordons.push(event);
      if (isSelected(after) && !isSelected(before)) selections.push(event);
      if (isUnavailable(before) && !isUnavailable(after)) returns.push(event);
      const unavailable = nodes.list().filter(isUnavailable).map(nameOf);
      if (unavailable.length > mostUnavailable.length) mostUnavailable = unavailable;
    },
  });
  for (const informer of [nodes, leases]) void informer.start(signal);
  await Promise.all([nodes.synced, leases.synced]);
  const record = (): ConductorRecord | undefined => {
    const read = readConductorRecord(leases.get(keyOf({ metadata: conductorLease(manual) })));
    return read.ok ? read.value : undefined;
  };
  return {
    nodes: () => nodes.list(),
    record,
    cordons,
    selections,
    returns,
    mostUnavailable: () => mostUnavailable,
  };
}
