import type { Configuration } from '../model/configuration.js';
import { type Mutation, mutation } from './mutations.js';

const driver = 'rollout/drivers/nodes/driver.ts';
const plan = 'rollout/drivers/nodes/plan.ts';

const pool = (size: Partial<Configuration>): Partial<Configuration> => ({
  withoutMachines: 'by note',
  faults: 1,
  ...size,
});

export const nodesMutations: readonly Mutation[] = [
  mutation(
    'planNodes records no slots',
    '1 limit',
    plan,
    [', ...selection.selected }', ' }'],
    pool({ nodes: 2, lag: 1 }),
  ),
  mutation(
    'planNodes starts all nodes that users select',
    '1 limit',
    driver,
    ['resolveManualLimit(policy, pool.size)', 'Infinity'],
    pool({ nodes: 2, mode: 'Manual', faults: 0 }),
  ),
  mutation(
    'planNodes takes a cordoned node for available',
    '1 limit',
    'rollout/drivers/nodes/node-facts.ts',
    ['!nodeMarks.cordoned &&', ''],
    pool({ nodes: 2 }),
  ),
  mutation(
    'planNodes notes the target of today for the success of an earlier one',
    '4 target',
    'rollout/drivers/nodes/success.ts',
    [
      "hasFinishedClaim ? { is: 'confirmed', target: claimed }",
      "hasFinishedClaim ? { is: 'confirmed', target: target! }",
    ],
    pool({}),
  ),
  mutation(
    'planNodes marks a node ready for an earlier target',
    '4 target: n1 is marked ready',
    'rollout/core/steps/update.ts',
    ['if (hasTargetChanged) {', 'if (false) {'],
    pool({}),
  ),
  mutation(
    "planNodes ignores the caller's gates",
    '7 consent',
    driver,
    ['options.gates ?? []', '[]'],
    pool({}),
  ),
  mutation(
    'planNodes keeps a node that left the pool',
    '9 progress',
    plan,
    ['planDepartures(rollout, departed)', 'planDepartures(rollout, [])'],
    pool({}),
  ),
  mutation(
    'planNodes is complete before the last node is back',
    '9 complete',
    'rollout/core/status/lines.ts',
    ['if (!isUnfinished)', "if (isUpdated) return 'done'; if (!isUnfinished)"],
    pool({ faults: 0 }),
  ),
  mutation(
    'planNodes forgets a lost node',
    '10 lost',
    driver,
    ['progress: record?.progress,', 'progress: undefined,'],
    pool({}),
  ),
  mutation(
    'planNodes judges a canary by the cache',
    '11 canary',
    plan,
    ['return [...new Set(', 'return [] ?? [...new Set('],
    pool({ nodes: 2, lag: 1, soak: true }),
  ),
];
