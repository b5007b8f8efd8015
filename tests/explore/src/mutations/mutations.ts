import type { ConductorConfiguration } from '../conductor/world.js';
import type { Configuration } from '../model/configuration.js';

/**
 * A mistake that a reviewer could miss, what it breaks, and a small configuration that shows it.
 */
export interface Mutation {
  readonly name: string;
  /** How the problem begins that must be reported. */
  readonly breaks: string;
  /** The package, and the path below its `src`: `rollout/core/steps/select.ts`. */
  readonly file: string;
  /** Occurs exactly once; otherwise the mutation no longer applies, which is an error. */
  readonly find: string;
  readonly replace: string;
  readonly shownBy: Configuration | ConductorConfiguration;
}

const base: Configuration = {
  name: 'mutation',
  nodes: 1,
  mode: 'Auto',
  vocabulary: 'shipped',
  maxUnavailable: 1,
  maxSurge: 0,
  agent: 'recording',
  faults: 0,
  lag: 0,
  cap: 300_000,
};

export const mutation = (
  name: string,
  breaks: string,
  file: string,
  [find, replace]: readonly [string, string],
  shownBy: Partial<Configuration>,
): Mutation => ({ name, breaks, file, find, replace, shownBy: { ...base, ...shownBy, name } });

/** Which node comes first depends on what was seen of them. */
const anyTwo: Partial<Configuration> = { nodes: 2, lag: 1, decisions: 'in any order' };

const select = 'rollout/core/steps/select.ts';
const store = 'rollout/drivers/machines/steps/select.ts';
const limit = 'rollout/core/gates/limit.ts';
const gate = 'rollout/core/gates/starts.ts';
const followNode = 'rollout/core/observe/follow-node.ts';
const encode = 'node-state/node/encode.ts';

export const mutations: readonly Mutation[] = [
  mutation(
    'go on with a drain that a user has canceled',
    '7 canceled',
    'rollout/core/steps/cancel-drain.ts',
    ['if (cancelsDrain(member.node, now))', 'if (false)'],
    { cancellations: true },
  ),
  mutation(
    'select without the pool record',
    '1 budget',
    store,
    ['[...record, ...claims]', '[...claims]'],
    anyTwo,
  ),
  mutation(
    'write the node before the record',
    '1 budget',
    store,
    ['[...record, ...claims]', '[...claims, ...record]'],
    anyTwo,
  ),
  mutation(
    'write the record whatever its version',
    '1 budget',
    'rollout/drivers/machines/writes.ts',
    [
      'deploymentPatch(holder, { metadata',
      'deploymentPatch({ ...holder, metadata: { name: holder.metadata?.name, namespace: holder.metadata?.namespace } }, { metadata',
    ],
    { ...anyTwo, faults: 1 },
  ),
  mutation('count no slots', '1 budget', limit, [' - selected - down', ' - down'], {
    nodes: 2,
  }),
  mutation(
    'spend a surplus machine on a slot and delete it',
    '1 budget',
    limit,
    ['Math.max(0, spare - leaving)', 'spare'],
    {
      nodes: 4,
      deployments: 2,
      maxUnavailable: 0,
      maxSurge: 1,
      faults: 1,
      walks: { count: 1000, length: 200 },
    },
  ),
  mutation(
    'spend a surplus machine in two deployments',
    '1 budget',
    'rollout/drivers/machines/steps/machines.ts',
    ['spare -= countUp(change.members, context);', ';'],
    {
      nodes: 2,
      deployments: 2,
      maxUnavailable: 0,
      maxSurge: 1,
    },
  ),
  mutation(
    'write nodes whatever their version',
    '2 order',
    'node-state/node/patch.ts',
    ['metadata.resourceVersion = node.metadata.resourceVersion;', ''],
    { faults: 1, lag: 1 },
  ),
  mutation(
    'label a node as selected before it is ready',
    '2 order: a machine controller',
    'node-state/node/transitions.ts',
    [
      "['claim', 'cordon'],\n    why: 'maxUnavailable",
      "['add selected', 'claim', 'cordon'],\n    why: 'maxUnavailable",
    ],
    {},
  ),
  mutation(
    'mark ready without a live look at the pods',
    '2 order',
    'rollout/core/steps/update.ts',
    ['...buildDrainedCheck(member.name, claim.since, rollout.policy.drainPodSelector),', ''],
    {
      faults: 1,
      lag: 1,
      rarities: true,
    },
  ),
  mutation(
    'uncordon without asking whose cordon it is',
    '3 cordon',
    encode,
    ['nodeMarks.cordonOwner === context.owner ||', 'true ||'],
    {
      mode: 'Manual',
      faults: 1,
    },
  ),
  mutation(
    'take over the cordons of others',
    '3 cordon',
    encode,
    ['!isCordonOfConductor(node, nodeMarks)', 'false'],
    { mode: 'Manual', faults: 1 },
  ),
  mutation(
    'mark a node ready for a template that was reverted',
    '4 target: n1 is marked ready for v2 although v1',
    'rollout/core/steps/update.ts',
    ['if (hasTargetChanged) {', 'if (hasTargetChanged && !member.isUpdated) {'],
    { faults: 1 },
  ),
  mutation(
    'mark a node ready while a new template has no set yet',
    '4 target: n1 is marked ready for v2 although v3',
    'rollout/core/steps/update.ts',
    ['if (member.target === undefined) return false;', ''],
    { faults: 1 },
  ),
  mutation(
    'believe a success for any target',
    '4 target',
    'rollout/drivers/machines/success.ts',
    ['attempt.target === claim?.target &&', ''],
    {
      faults: 2,
    },
  ),
  mutation(
    'add an owner where it should be replaced',
    '5 conservation',
    'rollout/drivers/machines/steps/move.ts',
    [
      "[ownerReference('MachineSet', to)]",
      "[ownerReference('MachineSet', from), ownerReference('MachineSet', to)]",
    ],
    {},
  ),
  mutation(
    'give the slot of a failed node back',
    '6 halt',
    'node-state/node/transitions.ts',
    ["'Failed',\n    then: ['close gate']", "'Failed',\n    then: ['close gate', 'drop claim']"],
    { faults: 1 },
  ),
  mutation(
    'select on although too many failed',
    '6 halt',
    limit,
    ['Math.max(0, resolved.value)', '1 + Math.max(0, resolved.value)'],
    {
      nodes: 3,
      maxUnavailable: 2,
      failureBudget: 0,
      faults: 1,
    },
  ),
  mutation(
    'select in a paused pool',
    '7 pause',
    'rollout/drivers/machines/view.ts',
    ['spec.paused === true', 'false'],
    {
      mode: 'Manual',
      faults: 1,
    },
  ),
  mutation(
    'select by itself in a manual pool',
    '7 manual',
    'rollout/drivers/machines/view.ts',
    [
      "isAuto: orchestrationTypeOf(object).value !== 'Manual'",
      'isAuto: orchestrationTypeOf(object).value !== undefined',
    ],
    { mode: 'Manual' },
  ),
  mutation(
    'forget the taints of others',
    '8 foreign marks',
    encode,
    ['draft.taints = [...existing, {', 'draft.taints = [{'],
    {
      taintAfterUpdate: true,
    },
  ),
  mutation(
    'take over a soft taint that was there before',
    '8 foreign marks',
    encode,
    ['taintOwnerOf(node) ?? noTaintOwner', 'context.owner'],
    { nodes: 2 },
  ),
  mutation(
    'leave the soft taint on an updated node',
    '9 progress',
    'node-state/node/taints.ts',
    ['!isSoftTaint(taint))', 'taint)'],
    {},
  ),
  mutation(
    'forget what the autoscaler annotation was',
    '9 progress',
    encode,
    ['annotations[marks.autoscalerPrevious] ?? null', 'null'],
    {},
  ),
  mutation(
    'wait for evictions for ever',
    '9 progress',
    'rollout/core/steps/drain-clock.ts',
    [
      'parseTimeout(member.settings.drainTimeout, policy.drainTimeoutMilliseconds)',
      'Number.MAX_SAFE_INTEGER',
    ],
    { evictions: 'are always refused', deadlines: true },
  ),
  mutation(
    'never give up on an agent',
    '9 progress',
    'rollout/core/steps/update.ts',
    ['if (hasTimedOut && ', 'if (false && '],
    {
      agent: 'silent',
      deadlines: true,
      faults: 2,
    },
  ),
  mutation(
    'take up no slot that a dead process recorded',
    '9 progress',
    select,
    ['=> isClaimPending(rollout, member))', '=> false)'],
    {
      faults: 1,
    },
  ),
  mutation(
    'wait for a node that was set aside',
    '9 progress',
    followNode,
    ['context.setAside.has(track.name)', 'false'],
    { faults: 1 },
  ),
  mutation(
    'give the slot of a lost node to another',
    '10 lost',
    gate,
    [' - countOverlookedSlots(pool, observation)', ''],
    { nodes: 2, faults: 1 },
  ),
  mutation(
    'forget a node that disappears',
    '10 lost',
    followNode,
    ['return followAbsent(pool, track);', 'return stopTracking;'],
    { faults: 1 },
  ),
  mutation(
    'never count a lost node as failed',
    '10 lost: the time',
    'rollout/core/gates/plan-starts.ts',
    ['driver.lostNodeDeadline', '() => Date.UTC(2030, 0)'],
    { faults: 1, deadlines: true },
  ),
  mutation('judge a canary by the cache', '11 canary', select, ['starts?.reliesOn', '[]'], {
    nodes: 2,
    faults: 1,
    lag: 1,
    soak: true,
  }),
];
