import { marks, resources } from '@gardener-inplace/api';
import { nameOf } from '../../../objects/helpers.js';
import { refusesWrites } from '../../../objects/reasons.js';
import { decide, decideEach, type Decision, type Write } from '../../../objects/write.js';
import { formatRecord } from '../../../core/record/record.js';
import { formatWithStallClock, type Stall } from '../../../core/record/stall.js';
import { planClosings } from '../../../core/steps/closing.js';
import { type Grant, selectNodes } from '../../../core/steps/select.js';
import type { MachineNode, StepContext } from '../context.js';
import { formerHolders } from '../record.js';
import { judgeMachines } from '../status.js';
import type { PoolView } from '../view.js';
import { recordPatch, unchanged } from '../writes.js';

/** Stores the core's selection in the pool record, and then claims the nodes. */
export function planSelection(context: StepContext): readonly Decision[] {
  const { view } = context;
  if (view.holder === undefined || context.driver.unreadable !== undefined) return [];
  const former = formerHolders(view.snapshot.deployments);
  // Two records would grant more than the limit. So a former holder's record is removed before
  // anything is granted.
  const { closing, selected, progress, grants, failures, reliesOn } = selectNodes(context, {
    mayGrant: former.length === 0,
  });
  // A write that keeps failing must not hold up the record, so such a slot stays until its node
  // shows that the slot is closed.
  const refusing = [...closing].filter(
    ([name, { verb }]) => verb === 'patch' && refusesWrites(view.snapshot, name),
  );
  const slots = {
    ...Object.fromEntries(refusing.map(([name]) => [name, context.slots.get(name)!])),
    ...selected,
  };
  const stored = view.holder.metadata?.annotations?.[marks.poolRecord];
  const format = (stall: Stall | undefined): string =>
    formatRecord({
      templateHash: view.deployments[0]?.hash ?? '',
      selected: slots,
      ...(progress && { progress }),
      stall,
    });
  const isStored = (text: string): boolean =>
    text ===
    (stored ?? formatRecord({ templateHash: view.deployments[0]?.hash ?? '', selected: {} }));
  const starting = grants.map(({ member }) => member.name);
  const text = formatWithStallClock(
    judgeMachines(context, starting).clock,
    view.record?.stall,
    format,
    isStored,
  );
  const retries = decideEach(refusing, ([name, write]) =>
    decide('record', `Node/${name}`, 'it was selected, but is not being updated', [write]),
  );
  const record: readonly Write[] = [
    ...[...closing.values()].filter((write) => !refusing.some(([, each]) => each === write)),
    ...(isStored(text) ? [] : [recordPatch(view.holder, text)]),
    ...former.map((deployment) => recordPatch(deployment, null)),
  ];
  const closings = planClosings(context, { progress, grants });
  const claims = [...buildClaimWrites(view, grants), ...closings.flatMap(({ writes }) => writes)];
  if (record.length === 0 && claims.length === 0) return retries;
  const names = grants.flatMap(({ member, writes }) => (writes.length === 0 ? [] : member.name));
  const notes = [...failures, ...closings.map(({ subject, why }) => `${subject}: ${why}`)];
  const kindWithoutSelection = failures.length > 0 ? 'judge' : 'record';
  return [
    {
      kind: names.length > 0 ? 'select' : kindWithoutSelection,
      subject: `MachineDeployment/${nameOf(view.holder)}`,
      why:
        [...(names.length > 0 ? [`selected for update: ${names.join(', ')}`] : []), ...notes].join(
          '; ',
        ) || 'the stored state of the rollout is out of date',
      writes: [...record, ...claims],
      ...(reliesOn.length > 0 && { reliesOn }),
    },
    ...retries,
  ];
}

/**
 * The record's version does not show whether another deployment was paused meanwhile. A live read
 * does.
 */
function buildClaimWrites(
  { deployments, holder }: PoolView,
  grants: readonly Grant<MachineNode>[],
): readonly Write[] {
  const claims = grants.flatMap(({ writes }) => writes);
  const others = deployments.filter(
    (each) =>
      each.object !== holder &&
      grants.some(({ member: machineNode }) => machineNode.member.deployment === each),
  );
  return claims.length === 0
    ? []
    : [...others.map(({ object }) => unchanged(resources.machineDeployments, object)), ...claims];
}
