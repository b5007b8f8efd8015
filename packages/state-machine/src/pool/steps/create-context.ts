import type { GateResult } from '../../policy/gate-types.js';
import type { SnapshotInput } from '../../readable/snapshot.js';
import { deploymentLimits } from '../deployment-limits.js';
import { disruptionsOf } from '../disruptions.js';
import { isMeltdown } from '../meltdown.js';
import { notBack } from '../policy-facts.js';
import { type PoolPolicy, resolvePolicy } from '../policy.js';
import { type Member, viewPool } from '../view.js';
import { gatePool } from './gate.js';
import { preservationOf } from '../preservation.js';
import { memberToAsk } from './selectable.js';
import type { StepContext } from './context.js';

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
