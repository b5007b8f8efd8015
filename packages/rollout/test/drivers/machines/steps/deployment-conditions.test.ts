import { describe, expect, it } from '@jest/globals';
import type { Condition } from '@gardener-inplace/api';
import {
  type MachineCounts,
  updateConditions,
} from '../../../../src/drivers/machines/steps/deployment-conditions.js';
import { now, type PoolTraits, poolWith } from './builders.js';

const tenMinutesAgo = '2026-12-01T11:55:00Z';
const anHourAgo = '2026-12-01T11:05:00Z';

interface Facts extends Partial<PoolTraits> {
  readonly counts?: Partial<MachineCounts>;
  readonly stored?: readonly Condition[];
}

/** Unless a row says otherwise, all three machines are available, and one was updated earlier. */
function conditionsAfter({ counts, stored = [], ...traits }: Facts): readonly Condition[] {
  const status = { updatedReplicas: 1, conditions: stored };
  const context = poolWith({ machines: {}, replicas: 3, status, ...traits });
  const allCounts = { existing: 3, available: 3, updated: 1, preservedFailed: 0, ...counts };
  return updateConditions(context, context.view.deployments[0]!, allCounts) ?? stored;
}

function progressing(reason: string, lastUpdateTime: string): Condition {
  const times = { lastUpdateTime, lastTransitionTime: anHourAgo };
  return { type: 'Progressing', status: 'True', reason, ...times };
}

describe('the condition Available', () => {
  it.each([
    { rule: 'is true within maxUnavailable', counts: { available: 2 }, status: 'True' },
    { rule: 'is false beyond maxUnavailable', counts: { available: 1 }, status: 'False' },
    {
      rule: 'does not count a failed machine that is preserved',
      counts: { available: 1, preservedFailed: 1 },
      status: 'True',
    },
  ])('$rule', ({ counts, status }) => {
    const condition = conditionsAfter({ counts }).find(({ type }) => type === 'Available');
    expect(condition).toMatchObject({ status });
  });
});

describe('the condition Progressing', () => {
  it.each<Facts & { rule: string; expected: Record<string, string> }>([
    { rule: 'shows a pause', paused: true, expected: { reason: 'DeploymentPaused' } },
    {
      rule: 'is complete when all machines are updated and available',
      counts: { updated: 3 },
      expected: { reason: 'NewMachineSetAvailable' },
    },
    {
      rule: 'is not complete until the last machine is available',
      counts: { updated: 3, available: 2 },
      expected: { reason: 'MachineSetUpdated' },
    },
    {
      rule: 'stays complete when a machine goes down later',
      counts: { updated: 3, available: 2 },
      stored: [progressing('NewMachineSetAvailable', anHourAgo)],
      expected: { reason: 'NewMachineSetAvailable' },
    },
    {
      rule: 'stays as it is until the deadline has passed',
      stored: [progressing('MachineSetUpdated', tenMinutesAgo)],
      expected: { reason: 'MachineSetUpdated', lastUpdateTime: tenMinutesAgo },
    },
    {
      rule: 'turns false after the deadline',
      stored: [progressing('MachineSetUpdated', anHourAgo)],
      expected: { reason: 'ProgressDeadlineExceeded', status: 'False', lastTransitionTime: now },
    },
    {
      rule: 'has no deadline in a manual pool',
      orchestrationType: 'Manual',
      stored: [progressing('MachineSetUpdated', anHourAgo)],
      expected: { reason: 'MachineSetUpdated' },
    },
    {
      rule: 'restarts its deadline with each updated machine',
      counts: { updated: 2 },
      stored: [progressing('MachineSetUpdated', anHourAgo)],
      expected: { reason: 'MachineSetUpdated', lastUpdateTime: now, lastTransitionTime: anHourAgo },
    },
    {
      rule: 'restarts its deadline when a rollout begins',
      stored: [progressing('NewMachineSetAvailable', anHourAgo)],
      expected: { reason: 'MachineSetUpdated', lastUpdateTime: now },
    },
  ])('$rule', ({ expected, ...facts }) => {
    const condition = conditionsAfter(facts).find(({ type }) => type === 'Progressing');
    expect(condition).toMatchObject(expected);
  });
});
