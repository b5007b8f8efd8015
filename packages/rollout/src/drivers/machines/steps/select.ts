// Stores the core's selection in the pool record on a MachineDeployment, and then claims the
// selected nodes. Both are one decision, so no node is claimed if the write of the record fails.
//
// A node is selected when the record is written, so its claim may still land after a pause. If
// another deployment of the pool was paused in between, its nodes in the record wait.
import { type MachineDeployment, resources } from '@gardener-inplace/api';
import { nameOf } from '../../../objects/helpers.js';
import { refusesWrites } from '../../../objects/reasons.js';
import { decide, decideEach, type Decision, type Write } from '../../../objects/write.js';
import { formatRecord } from '../../../core/record/record.js';
import { formatWithStallClock, type Stall } from '../../../core/record/stall.js';
import { planClosings } from '../../../core/steps/closing.js';
import { type Grant, type Selection, selectNodes } from '../../../core/steps/select.js';
import type { MachineNode, StepContext } from '../context.js';
import { formerHolders, recordAnnotationOf } from '../record.js';
import { judgeMachines } from '../status.js';
import type { PoolView } from '../view.js';
import { checkUnchanged, recordPatch } from '../writes.js';

/**
 * The writes that close the slots of nodes which were selected, but are not being updated. Such a
 * slot may leave the record only after its write has succeeded.
 */
interface SlotClosings {
  /** The writes that are sent before the record. */
  readonly beforeRecord: readonly Write[];
  /**
   * The writes that keep failing, by node name. They must not hold up the record, so each is a
   * decision of its own. Such a slot stays in the record until its node shows that it is closed.
   */
  readonly failing: ReadonlyMap<string, Write>;
}

/** Brings the pool record up to date, and claims the nodes that start. */
export function planSelection(context: StepContext): readonly Decision[] {
  const { view } = context;
  const { holder } = view;
  if (holder === undefined || context.driver.unreadable !== undefined) return [];

  // Two records could grant more slots than the limit allows. So the record of a former holder is
  // removed before any slot is granted.
  const former = formerHolders(view.snapshot.deployments);
  const selection = selectNodes(context, { mayGrant: former.length === 0 });
  const { progress, grants, reliesOn } = selection;

  const { beforeRecord, failing } = splitSlotClosings(view, selection.closing);
  const retries = decideEach([...failing], ([name, write]) =>
    decide('record', `Node/${name}`, 'it was selected, but is not being updated', [write]),
  );

  const record = [
    ...beforeRecord,
    ...buildRecordWrites(context, holder, selection, failing),
    ...former.map((deployment) => recordPatch(deployment, null)),
  ];

  // A node whose do-not-disturb jobs may finish first gets a taint that keeps new pods away. Those
  // taints are written after the record, as the claims are.
  const taintDecisions = planClosings(context, { progress, grants });
  const claims = [
    ...buildClaimWrites(view, grants),
    ...taintDecisions.flatMap(({ writes }) => writes),
  ];
  if (record.length === 0 && claims.length === 0) return retries;

  const { kind, why } = describeSelection(selection, taintDecisions);
  const decision: Decision = {
    kind,
    subject: `MachineDeployment/${nameOf(holder)}`,
    why,
    writes: [...record, ...claims],
    ...(reliesOn.length > 0 && { reliesOn }),
  };
  return [decision, ...retries];
}

function splitSlotClosings({ snapshot }: PoolView, closing: Selection['closing']): SlotClosings {
  const beforeRecord: Write[] = [];
  const failing = new Map<string, Write>();
  for (const [name, write] of closing) {
    if (write.verb === 'patch' && refusesWrites(snapshot, name)) failing.set(name, write);
    else beforeRecord.push(write);
  }
  return { beforeRecord, failing };
}

/** Returns the patch that stores the new record, or no write if the holder has it already. */
function buildRecordWrites(
  context: StepContext,
  holder: MachineDeployment,
  { selected, progress, grants }: Selection,
  failingClosings: SlotClosings['failing'],
): readonly Write[] {
  const { view } = context;
  const templateHash = view.deployments[0]?.hash ?? '';
  const unclosedSlots = [...context.slots].filter(([name]) => failingClosings.has(name));
  const slots = { ...Object.fromEntries(unclosedSlots), ...selected };
  const format = (stall: Stall | undefined): string =>
    formatRecord({ templateHash, selected: slots, ...(progress && { progress }), stall });

  // A missing record counts as an empty one, so an idle pool needs no write.
  const stored = recordAnnotationOf(holder) ?? formatRecord({ templateHash, selected: {} });
  const isStored = (record: string): boolean => record === stored;

  const startingNodes = grants.map(({ member }) => member.name);
  // The record also stores since when the rollout has made no progress, its "stall".
  const { clock } = judgeMachines(context, startingNodes);
  const record = formatWithStallClock(clock, view.record?.stall, format, isStored);
  return isStored(record) ? [] : [recordPatch(holder, record)];
}

/**
 * Returns the writes that claim the nodes. The record's precondition does not show whether another
 * deployment was paused meanwhile, so the nodes' own deployments are read from the server first.
 */
function buildClaimWrites(
  { deployments, holder }: PoolView,
  grants: readonly Grant<MachineNode>[],
): readonly Write[] {
  const claims = grants.flatMap(({ writes }) => writes);
  if (claims.length === 0) return [];

  const granted = new Set(grants.map(({ member: machineNode }) => machineNode.member.deployment));
  const checks = deployments
    .filter((deployment) => deployment.object !== holder && granted.has(deployment))
    .map(({ object }) => checkUnchanged(resources.machineDeployments, object));
  return [...checks, ...claims];
}

function describeSelection(
  { grants, failures }: Selection,
  taintDecisions: readonly Decision[],
): Pick<Decision, 'kind' | 'why'> {
  const notes = [...failures, ...taintDecisions.map(({ subject, why }) => `${subject}: ${why}`)];

  const claimed = grants.filter(({ writes }) => writes.length > 0).map(({ member }) => member.name);
  if (claimed.length > 0) {
    const summary = `selected for update: ${claimed.join(', ')}`;
    return { kind: 'select', why: [summary, ...notes].join('; ') };
  }
  return {
    kind: failures.length > 0 ? 'judge' : 'record',
    why: notes.join('; ') || 'the stored state of the rollout is out of date',
  };
}
