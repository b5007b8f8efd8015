import { type Node, resources } from '@gardener-inplace/api';
import type {
  Gate,
  NodesOptions,
  NodesPlan,
  NodesSnapshot,
  SetAside,
  Write,
} from '@gardener-inplace/rollout';
import { policyOf } from '../model/configuration.js';
import { classNameOf, type Decided, type Model, versionOfClass } from '../model/model.js';
import { snapshotOf } from '../model/plan.js';
import type { Refusals } from '../model/refusals.js';
import type { Stored } from '../store/content.js';
import type { Stores } from '../store/perform.js';
import { withoutStall } from '../store/stall.js';
import { timeOf } from '../store/time.js';

/**
 * The settings that users give the caller. The record is in another object, so a new target does
 * not make a write of the record fail.
 */
export const settingsKey = 'Pool/pool';
const recordKey = 'ConfigMap/record';
const recordAnnotation = 'inplace.gardener.cloud/pool-record';

/** A node with this label belongs to another pool. */
export const leftLabel = 'example.com/left';
/** The caller's gate keeps a node with this label from starting. */
export const backupLabel = 'example.com/backup';

const settingsOf = ({ control }: Pick<Stores, 'control'>): Stored =>
  control.contents.get(settingsKey)!.object;

export const targetOf = (stores: Pick<Stores, 'control'>): string =>
  classNameOf(settingsOf(stores))!;

export const setAsideOf = (stores: Pick<Stores, 'control'>): Readonly<Record<string, SetAside>> =>
  (settingsOf(stores).spec?.['setAside'] ?? {}) as Record<string, SetAside>;

const recordOf = ({ control }: Stores): Stored => control.contents.get(recordKey)!.object;

const backup: Gate = ({ metadata }) =>
  metadata?.labels?.[backupLabel] === undefined
    ? undefined
    : { code: 'BACKUP', cause: 'a backup is running' };

export function planOf(
  { subject, configuration }: Model,
  view: Stores,
  refusals: Refusals,
  clock: number,
): NodesPlan {
  const { nodes, pods = [], evictions } = snapshotOf(view, refusals);
  const isMember = ({ metadata }: Node): boolean => metadata?.labels?.[leftLabel] === undefined;
  const target = targetOf(view);
  const snapshot: NodesSnapshot = {
    nodes: (nodes as readonly Node[]).filter(isMember),
    otherNodes: (nodes as readonly Node[]).filter((node) => !isMember(node)),
    pods,
    budgets: [],
    evictions,
    target,
    record: recordOf(view).metadata.annotations?.[recordAnnotation],
    setAside: setAsideOf(view),
  };
  const options: NodesOptions = {
    gates: [backup],
    ...(configuration.mode === 'Manual' && { updateStrategy: 'ManualInPlaceUpdate' }),
    ...(configuration.withoutMachines === 'by kubelet version' && {
      isUpdated: ({ status }) => status?.nodeInfo?.kubeletVersion === versionOfClass(target),
    }),
  };
  return subject.planNodes(
    snapshot,
    {
      ...policyOf(configuration),
      maxUnavailable: configuration.maxUnavailable,
      // Without a Machine's limits, only force ends a drain whose evictions are refused.
      ...(configuration.evictions !== undefined && { onDrainTimeout: 'force' }),
    },
    timeOf(clock),
    options,
  );
}

/** What the caller has to do: store the record if it has changed, and then send the writes. */
export function decide(model: Model, view: Stores, refusals: Refusals, clock: number): Decided {
  const { record: whole, decisions, reliesOn, isComplete } = planOf(model, view, refusals, clock);
  const record = withoutStall(whole);
  const { name = '', resourceVersion, annotations } = recordOf(view).metadata;
  const store: Write = {
    store: 'control',
    resource: resources.configMaps,
    object: { name },
    verb: 'patch',
    type: 'merge',
    body: { metadata: { resourceVersion, annotations: { [recordAnnotation]: record } } },
  };
  const kind = decisions.some((each) => each.kind === 'select') ? 'select' : 'record';
  const first =
    record === annotations?.[recordAnnotation] ? [] : [{ kind, writes: [store] } as const];
  return { decisions: [...first, ...decisions], reliesOn, isComplete };
}
