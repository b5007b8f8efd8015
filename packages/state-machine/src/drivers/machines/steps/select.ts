import { marks, resources } from '@gardener-inplace/api';
import { nameOf } from '../../../objects/helpers.js';
import type { Decision, Write } from '../../../objects/write.js';
import { formatRecord } from '../../../rollout/record.js';
import { closingsOf } from '../../../rollout/steps/closing.js';
import { type Grant, selectNodes } from '../../../rollout/steps/select.js';
import type { MachineNode, StepContext } from '../context.js';
import { formerHolders } from '../record.js';
import type { PoolView } from '../view.js';
import { recordPatch, unchanged } from '../writes.js';

/** Stores the core's selection in the pool record, and then claims the nodes. */
export function planSelection(context: StepContext): readonly Decision[] {
  const { view } = context;
  if (view.holder === undefined) return [];
  const former = formerHolders(view.snapshot.deployments);
  // Two records would grant more than the limit. So a former holder's record is removed before anything is granted.
  const { closing, selected, progress, grants, failures, reliesOn } = selectNodes(context, former.length === 0);
  const text = formatRecord({ templateHash: view.deployments[0]?.hash ?? '', selected, ...(progress && { progress }) });
  // Compared as text, so that an unreadable record is replaced too.
  const stored = view.holder.metadata?.annotations?.[marks.poolRecord];
  const isStale = stored === undefined ? Object.keys(selected).length > 0 || progress !== undefined : stored !== text;
  const record: readonly Write[] = [
    ...closing.values(),
    ...(isStale ? [recordPatch(view.holder, text)] : []),
    ...former.map((deployment) => recordPatch(deployment, null)),
  ];
  const closings = closingsOf(context, { progress, grants });
  const claims = [...claimsOf(view, grants), ...closings.flatMap(({ writes }) => writes)];
  if (record.length === 0 && claims.length === 0) return [];
  const names = grants.map(({ node }) => node.name);
  const notes = [...failures, ...closings.map(({ subject, why }) => `${subject}: ${why}`)];
  return [
    {
      kind: names.length > 0 ? 'select' : failures.length > 0 ? 'judge' : 'record',
      subject: `MachineDeployment/${nameOf(view.holder)}`,
      why: [...(names.length > 0 ? [`slots for ${names.join(', ')}`] : []), ...notes].join('; ') || 'the pool record is out of date',
      writes: [...record, ...claims],
      ...(reliesOn.length > 0 && { reliesOn }),
    },
  ];
}

/** The record's version does not show whether another deployment was paused meanwhile. A live read does. */
function claimsOf({ deployments, holder }: PoolView, grants: readonly Grant<MachineNode>[]): readonly Write[] {
  const claims = grants.flatMap(({ writes }) => writes);
  const others = deployments.filter((each) => each.object !== holder && grants.some(({ node }) => node.member.deployment === each));
  return claims.length === 0 ? [] : [...others.map(({ object }) => unchanged(resources.machineDeployments, object)), ...claims];
}
