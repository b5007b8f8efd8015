import type { EvictionAnswer, WaitingPod } from '../drain/plan.js';
import { isDrainedElsewhere, type StepContext } from '../drivers/machines/context.js';
import type { Member } from '../drivers/machines/view.js';
import { nameOf, own } from '../objects/helpers.js';
import { drainOf } from './drain.js';
import { type Reason, reasons } from './reasons.js';

/** What a member waits for whose node is being emptied. What does not move is named before what does. */
export function drainReason(member: Member, context: StepContext): Reason {
  if (isDrainedElsewhere(context, member)) return reasons.machineController;
  const plan = drainOf(context, member);
  if (plan === undefined) return ['SLOT', 'its slot is recorded next'];
  if (plan.isUnreachable)
    return [
      'NODE_UNREACHABLE',
      'the node is unreachable, and its pods may still be running; repair it, or power it off and add the taint node.kubernetes.io/out-of-service',
    ];
  if (plan.givenUp !== undefined) return ['DRAIN_GIVEN_UP', `${plan.givenUp}; the node is given back next`];
  const [blocked] = context.disruptions.blockedOn(nameOf(member.node!));
  if (blocked !== undefined && plan.force === undefined) {
    const { code, pod, detail, budgets, help } = blocked.blocker;
    const end = plan.asksUntil === undefined ? 'the drain deadline' : `${plan.asksUntil}, when the node is given back`;
    return [code, `pod ${pod}: ${detail} (${budgets.join(', ')}); retried until ${end}; ${help}`];
  }
  const refused = plan.waiting.find(({ answer }) => answer !== undefined && answer !== 'accepted');
  if (refused !== undefined) return refusal(refused);
  if (plan.evict.length > 0) return ['DRAIN', `${podsAre(plan.evict.length)} evicted next`];
  const deleted = plan.end.length + plan.remove.length;
  if (deleted > 0) return ['DRAIN', `${podsAre(deleted)} deleted next`];
  const [leaving] = plan.waiting;
  if (leaving !== undefined) return ['PODS_LEAVING', `pod ${leaving.pod}: ${leaving.why}`];
  if (plan.isDrained) return reasons.drained;
  const [volume = ''] = plan.volumes;
  return ['VOLUMES', `volume ${volume} is still ${member.node?.status?.volumesInUse?.includes(volume) ? 'in use' : 'attached'}`];
}

/** Throttling and missing permissions must not be blamed on a disruption budget. */
const refusals: Readonly<Record<Exclude<EvictionAnswer['outcome'], 'accepted'>, Reason>> = {
  blocked: ['EVICTION_BLOCKED', 'the eviction is retried until the drain deadline'],
  throttled: ['EVICTION_THROTTLED', 'the eviction is retried after the delay that the server requested'],
  'several-budgets': ['SEVERAL_BUDGETS', 'change the selectors so that only one budget covers the pod'],
  forbidden: ['EVICTION_FORBIDDEN', 'allow the controller to create pods/eviction'],
  error: ['EVICTION_ERROR', 'the eviction is retried'],
};

function refusal({ pod, why, answer }: WaitingPod): Reason {
  const [code, help] = own(refusals, answer ?? 'error') ?? refusals.error;
  return [code, `pod ${pod}: ${why}; ${help}`];
}

const podsAre = (count: number): string => (count === 1 ? '1 pod is' : `${count} pods are`);
