import { type IntOrString, resolveIntOrPercent } from '@gardener-inplace/api';
import { nameOf } from '../../objects/helpers.js';
import type { ResolvedPolicy } from '../../policy/policy.js';
import { needsHistory, rulesOf } from '../../policy/rules.js';
import { type BarrenNode, barrenNodes } from '../../rollout/health/nothing-starts.js';
import { type SetAsideNodes, setAsideText } from '../../rollout/set-aside.js';
import { isBudgetRaised } from './budget.js';
import { statedLimitsOf } from './fenceposts.js';
import type { PoolView } from './view.js';

/** A setting or state of a pool that needs attention. */
export interface PoolWarning {
  readonly code: 'BUDGET_RAISED' | 'LIMIT_UNREADABLE' | 'NOBODY_LEADS' | 'NOTHING_STARTS' | 'POLICY_UNKNOWN' | 'SET_ASIDE';
  readonly detail: string;
  readonly help: string;
}

export const warningsOf = (view: PoolView, policy: ResolvedPolicy, now: string): readonly PoolWarning[] => [
  ...barrenNodes(view, now)
    .filter(({ isLasting }) => isLasting)
    .map(nothingStarts),
  ...(isPolicyMissing(view, policy) ? [policyUnknown] : []),
  ...(view.isAuto && isBudgetRaised(view, policy) ? [budgetRaised] : []),
  ...view.deployments.flatMap(({ object: deployment }) => {
    const { maxUnavailable, maxSurge } = statedLimitsOf(deployment) ?? {};
    const limits = unreadable({ maxUnavailable, maxSurge });
    return limits.length === 0
      ? []
      : [limitUnreadable(`${limits.join(' and ')} of MachineDeployment/${nameOf(deployment)}`, 'both its limits count')];
  }),
  ...unreadable({ maxUnavailable: policy.maxUnavailable }).map((limit) => limitUnreadable(`${limit} of the policy`, 'it counts')),
];

export const nothingStarts = ({ node, pods }: Pick<BarrenNode, 'node' | 'pods'>): PoolWarning => ({
  code: 'NOTHING_STARTS',
  detail: `none of the ${pods} pods on node ${node} has become ready since its update`,
  help: 'check their events, and stop the rollout if the update is the cause',
});

/** The controller stores progress that the given policy would not. */
export const isPolicyMissing = ({ record }: PoolView, policy: ResolvedPolicy): boolean =>
  record?.progress?.expected !== undefined && record.progress.podHoldSince === undefined && !needsHistory(rulesOf(policy));

/** Nodes that are set aside and no longer exist have no line of their own in a report. */
export function setAsideWarnings(setAside: SetAsideNodes, shown: readonly string[]): readonly PoolWarning[] {
  const absent = [...setAside].filter(([name]) => !shown.includes(name)).map(([name, entry]) => `${name}, ${setAsideText(entry)}`);
  const help = 'to stop showing a node, run kubectl inplace set-aside NODE --undo';
  return absent.length === 0 ? [] : [{ code: 'SET_ASIDE', detail: `set aside: ${absent.join('; ')}`, help }];
}

export const storedPolicyUnreadable = (error: string): PoolWarning => ({
  code: 'POLICY_UNKNOWN',
  detail: `the policy of the running rollout cannot be read: ${error}`,
  help: 'upgrade kubectl-inplace, or pass a policy with --policy',
});

const policyUnknown: PoolWarning = {
  code: 'POLICY_UNKNOWN',
  detail: 'the controller follows a rollout policy, so nodes may wait for reasons that are not shown here',
  help: "pass the controller's configuration with --policy",
};

const budgetRaised: PoolWarning = {
  code: 'BUDGET_RAISED',
  detail: 'maxUnavailable and maxSurge both resolve to 0, so one node is updated at a time',
  help: 'set maxUnavailable to a number or a larger percentage',
};

const limitUnreadable = (limit: string, what: string): PoolWarning => ({
  code: 'LIMIT_UNREADABLE',
  detail: `${limit} can't be read; ${what} as 0`,
  help: 'use an integer without quotes, for example 2, or a percentage, for example "20%"',
});

const unreadable = (limits: Readonly<Record<string, IntOrString | undefined>>): readonly string[] =>
  Object.entries(limits).flatMap(([name, limit]) =>
    resolveIntOrPercent(limit ?? 0, 0, 'up').ok ? [] : [`${name} ${JSON.stringify(limit)}`],
  );
