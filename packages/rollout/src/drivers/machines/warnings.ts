// Lists the warnings about a pool with Machines: settings that may not do what a user expects, and
// states that need attention.
import { type IntOrString, resolveIntOrPercent } from '@gardener-inplace/api';
import {
  closedWarnings,
  nothingStartsWarnings,
  type PoolWarning,
} from '../../core/status/warnings.js';
import { nameOf } from '../../objects/helpers.js';
import type { ResolvedPolicy } from '../../policy/policy.js';
import { needsHistory, resolveRules } from '../../policy/rules.js';
import { policyWarnings } from '../../policy/warnings.js';
import type { PoolStatus } from '../../core/status/status.js';
import { isBudgetRaised } from './limit-use.js';
import type { StepContext } from './context.js';
import { readConfiguredLimits } from './fenceposts.js';
import type { DeploymentView, PoolView } from './view.js';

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

const nobodyLeads: PoolWarning = {
  code: 'NOBODY_LEADS',
  detail:
    'neither gardener-inplace-controller nor machine-controller-manager is running, so the rollout cannot progress',
  help: 'start one of them',
};

export function listMachinePoolWarnings(
  context: StepContext,
  status: PoolStatus,
): readonly PoolWarning[] {
  const { view, policy } = context;
  return [
    ...nothingStartsWarnings(context, status),
    ...closedWarnings(context.nodes),
    ...(isPolicyMissing(view, policy) ? [policyUnknown] : []),
    ...(view.isAuto && isBudgetRaised(view, policy) ? [budgetRaised] : []),
    ...view.deployments.flatMap(deploymentLimitWarnings),
    ...policyLimitWarnings(policy),
    ...policyWarnings(policy, 'machines', view.isAuto ? 'Auto' : 'Manual'),
    ...(view.snapshot.leader === 'nobody' ? [nobodyLeads] : []),
  ];
}

/**
 * Whether the controller seems to follow a policy that the caller has not passed: the record has
 * progress that the caller's policy would not store.
 */
export function isPolicyMissing({ record }: PoolView, policy: ResolvedPolicy): boolean {
  const progress = record?.progress;

  // `expected`, the expected duration of an update, is stored only under a policy that depends on
  // earlier events (`needsHistory`), such as one with canaries or windows. The check is skipped
  // while the pool waits for do-not-disturb pods (`podHoldSince`).
  const isStoredForPolicy = progress?.expected !== undefined && progress.podHoldSince === undefined;
  return isStoredForPolicy && !needsHistory(resolveRules(policy));
}

function deploymentLimitWarnings({ object }: DeploymentView): readonly PoolWarning[] {
  const { maxUnavailable, maxSurge } = readConfiguredLimits(object) ?? {};
  const limits = describeUnreadableLimits({ maxUnavailable, maxSurge });
  if (limits.length === 0) return [];

  const subject = `${limits.join(' and ')} of MachineDeployment/${nameOf(object)}`;
  return [unreadableLimitWarning(`${subject} can't be read; both its limits count as 0`)];
}

function policyLimitWarnings({ maxUnavailable }: ResolvedPolicy): readonly PoolWarning[] {
  return describeUnreadableLimits({ maxUnavailable }).map((limit) =>
    unreadableLimitWarning(`${limit} of the policy can't be read; it counts as 0`),
  );
}

/** Returns the name and value of each limit that is neither an integer nor a percentage. */
function describeUnreadableLimits(
  limits: Readonly<Record<string, IntOrString | undefined>>,
): readonly string[] {
  // Only whether a limit can be parsed matters, not what it resolves to.
  const anyTotal = 0;
  return Object.entries(limits)
    .filter(([, limit]) => !resolveIntOrPercent(limit ?? 0, anyTotal, 'up').ok)
    .map(([name, limit]) => `${name} ${JSON.stringify(limit)}`);
}

function unreadableLimitWarning(detail: string): PoolWarning {
  return {
    code: 'LIMIT_UNREADABLE',
    detail,
    help: 'use an integer without quotes, for example 2, or a percentage, for example "20%"',
  };
}
