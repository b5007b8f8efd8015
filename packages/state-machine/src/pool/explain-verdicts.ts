import { isAboutHealth } from '../policy/blockers.js';
import type { GateResult, Verdict } from '../policy/gate-types.js';
import { setAsideBlocker } from '../policy/set-aside.js';
import { verdictText } from '../policy/tracks.js';
import { type Budget, budgetOf, isWorking } from './budget.js';
import { numberOf } from './number-of.js';
import { missingNodes } from './policy-facts.js';
import type { Reason } from './reasons.js';
import type { StepContext } from './steps/context.js';
import { type Member, nodeNameOf, setAsideOf } from './view.js';

/** A node that is worse or lost counts as down, unless it does already. */
export function budgetWith(verdicts: GateResult['verdicts'], { view, policy }: StepContext): Budget {
  const budget = budgetOf(view, policy);
  if (verdicts.size === 0) return budget;
  const judged = view.members.filter((member) => member.node !== undefined && !member.isGoing && verdicts.has(nodeNameOf(member)));
  const more = numberOf(judged, (member) => isWorking(view, member)) + Math.max(0, verdicts.size - judged.length - missingNodes(view));
  return { ...budget, down: budget.down + more, free: Math.max(0, budget.free - more) };
}

export const verdictReason = (name: string, verdict: Verdict): Reason => [verdict.code, verdictText(name, verdict)];

/** What the rollout's record and the people's decisions say about a member, where that matters more than its phase. */
export function recordedReason(member: Member, { view }: StepContext, gate: GateResult | undefined): Reason | undefined {
  const name = nodeNameOf(member);
  const verdict = gate?.verdicts.get(name);
  if (verdict !== undefined && (verdict.isFailed || !member.holdsSlot) && !gate?.start.includes(name)) return verdictReason(name, verdict);
  const isJudged = member.phase === 'Idle' && member.isUpdated && gate?.reliesOn.includes(name) === true;
  // While nodes wait, their lines give the reason.
  const isLast = isJudged && gate.verdicts.size === 0 && view.members.every(({ isUpdated }) => isUpdated);
  const unproven = isLast && isAboutHealth(gate.blocker) ? gate.blocker : undefined;
  const found = setAsideBlocker(setAsideOf(view), name) ?? unproven;
  return found && [found.code, found.detail];
}
