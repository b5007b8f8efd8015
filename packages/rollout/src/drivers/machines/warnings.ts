import { type IntOrString, resolveIntOrPercent } from '@gardener-inplace/api';
import {
  closedWarnings,
  nothingStartsWarnings,
  type PoolWarning,
} from '../../core/status/warnings.js';
import { nameOf } from '../../objects/helpers.js';
import { policyWarnings, type ResolvedPolicy } from '../../policy/policy.js';
import { needsHistory, resolveRules } from '../../policy/rules.js';
import type { PoolStatus } from '../../core/status/status.js';
import { isBudgetRaised } from './budget.js';
import type { StepContext } from './context.js';
import { readConfiguredLimits } from './fenceposts.js';
import type { PoolView } from './view.js';

export const listMachinePoolWarnings = (
  context: StepContext,
  status: PoolStatus,
): readonly PoolWarning[] => [
  ...nothingStartsWarnings(context, status),
  ...closedWarnings(context.nodes),
  ...settingWarnings(context),
  ...(context.view.snapshot.leader === 'nobody' ? [nobodyLeads] : []),
];

const nobodyLeads: PoolWarning = {
  code: 'NOBODY_LEADS',
  detail:
    'neither gardener-inplace-controller nor machine-controller-manager is running, so the rollout cannot progress',
  help: 'start one of them',
};

const settingWarnings = ({ view, policy }: StepContext): readonly PoolWarning[] => [
  ...(isPolicyMissing(view, policy) ? [policyUnknown] : []),
  ...(view.isAuto && isBudgetRaised(view, policy) ? [budgetRaised] : []),
  ...view.deployments.flatMap(({ object: deployment }) => {
    const { maxUnavailable, maxSurge } = readConfiguredLimits(deployment) ?? {};
    const limits = unreadable({ maxUnavailable, maxSurge });
    return limits.length === 0
      ? []
      : [
          limitUnreadable(
            `${limits.join(' and ')} of MachineDeployment/${nameOf(deployment)}`,
            'both its limits count',
          ),
        ];
  }),
  ...unreadable({ maxUnavailable: policy.maxUnavailable }).map((limit) =>
    limitUnreadable(`${limit} of the policy`, 'it counts'),
  ),
  ...policyWarnings(policy, 'machines', view.isAuto ? 'Auto' : 'Manual'),
];

/** The controller stores progress that the given policy would not. */
export const isPolicyMissing = ({ record }: PoolView, policy: ResolvedPolicy): boolean =>
  record?.progress?.expected !== undefined &&
  record.progress.podHoldSince === undefined &&
  !needsHistory(resolveRules(policy));

const policyUnknown: PoolWarning = {
  code: 'POLICY_UNKNOWN',
  detail:
    'the controller follows a rollout policy, so nodes may wait for reasons that are not shown here',
  help: "pass the controller's policy",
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
