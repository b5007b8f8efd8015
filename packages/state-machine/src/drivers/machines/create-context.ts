import { type PoolPolicy, resolvePolicy } from '../../policy/policy.js';
import { disruptionsOf } from '../../rollout/disruptions.js';
import { notBack } from '../../rollout/facts.js';
import { memberToAsk } from '../../rollout/gates.js';
import type { GateResult } from '../../rollout/start-types.js';
import { gatePool } from '../../rollout/steps/starts.js';
import { isMeltdown } from './budget.js';
import type { StepContext } from './context.js';
import { deploymentLimits } from './deployment-limits.js';
import { preservationOf } from './preservation.js';
import type { SnapshotInput } from './snapshot.js';
import { type Member, viewPool } from './view.js';

export function contextOf(snapshot: SnapshotInput, policy: PoolPolicy, now: string): StepContext {
  const view = viewPool(snapshot);
  const resolved = resolvePolicy(policy);
  const facts = { view, policy: resolved, now, isMeltdown: isMeltdown(view, resolved), disruptions: disruptionsOf(view, resolved) };
  let asked: readonly [Member | undefined] | undefined;
  let gate: GateResult | undefined;
  let limits: ReturnType<typeof deploymentLimits> | undefined;
  const context: StepContext = {
    ...facts,
    preservation: preservationOf(view, now),
    asked: () => (asked ??= [memberToAsk(context)])[0],
    deploymentLimits: () => (limits ??= deploymentLimits(view, resolved, notBack(facts))),
    gate: () => (gate ??= gatePool(context)),
  };
  return context;
}
