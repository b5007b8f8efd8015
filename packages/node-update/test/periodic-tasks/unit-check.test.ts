import { expect, it } from '@jest/globals';
import { unitStatesFrom } from '../../../node-agent/src/adapters/unit-properties.js';
import { createNodeState, deriveExpectedUnits } from '../../src/periodic-tasks/node-state.js';
import { buildUnitsCondition, judgeUnit, unitCheck } from '../../src/periodic-tasks/unit-check.js';
import { createMemoryNode } from '../../src/index.js';
import { paths } from '../../src/paths.js';

it.each([
  ['active', true, undefined, 'AllUnitsHealthy'],
  ['active', false, 'running although it is disabled', 'UnhealthyUnits'],
  ['failed', true, 'failed', 'UnhealthyUnits'],
  ['failed', false, undefined, 'AllUnitsHealthy'],
  [
    'inactive ConditionResult=no ConditionTimestampMonotonic=0',
    true,
    'not running',
    'UnhealthyUnits',
  ],
  ['inactive ConditionResult=no ConditionTimestampMonotonic=5', true, undefined, 'AllUnitsHealthy'],
  ['inactive LoadState=not-found', true, 'not-found', 'UnhealthyUnits'],
  ['inactive Job=7', true, 'waiting for another unit', 'ProgressingUnits'],
  ['inactive Type=oneshot', true, undefined, 'AllUnitsHealthy'],
  ['inactive TriggeredBy=a.timer', true, undefined, 'AllUnitsHealthy'],
  ['activating StateChangeTimestampMonotonic=301000000', true, 'activating', 'ProgressingUnits'],
  [
    'activating StateChangeTimestampMonotonic=300000000',
    true,
    'activating for more than 5 minutes',
    'UnhealthyUnits',
  ],
  [
    'deactivating StateChangeTimestampMonotonic=301000000',
    true,
    'deactivating',
    'ProgressingUnits',
  ],
  [
    'deactivating StateChangeTimestampMonotonic=300000000',
    false,
    'deactivating for more than 5 minutes',
    'UnhealthyUnits',
  ],
  ['activating SubState=auto-restart Result=success', true, undefined, 'AllUnitsHealthy'],
  [
    'activating SubState=auto-restart Result=exit-code',
    true,
    'failed (exit-code) and waits for its restart',
    'ProgressingUnits',
  ],
])('a unit that is %s, should run: %s', (properties, shouldRun, detail, reason) => {
  const states = unitStatesFrom(
    ['a.service'],
    `ActiveState=${properties.replaceAll(' ', '\n')}\n`,
  )!;
  const findings = states.flatMap((state) => judgeUnit(state, shouldRun, 600_000) ?? []);
  expect([findings[0]?.detail, buildUnitsCondition(findings).reason]).toEqual([detail, reason]);
});

it.each(['', 'ActiveState=active\n', 'MainPID=1\n\nMainPID=2\n'])(
  '%j says nothing about two units',
  (output) => {
    expect(unitStatesFrom(['a.service', 'b.service'], output)).toBeUndefined();
  },
);

it('a config expects the units to run that it enables or configures, and its container runtime', () => {
  const units = [
    { name: 'enabled.service', enable: true },
    { name: 'disabled.service', enable: false, content: '[Unit]' },
    { name: 'configured.service', dropIns: [{ name: 'a.conf', content: '' }] },
    { name: 'mentioned.service' },
    { name: 'stopped.service', command: 'stop', content: '[Unit]' },
    { name: 'template@.service', content: '[Unit]' },
  ] as const;
  expect(
    Object.fromEntries(deriveExpectedUnits({ spec: { criConfig: { name: 'containerd' }, units } })),
  ).toEqual({
    'containerd.service': true,
    'enabled.service': true,
    'disabled.service': false,
    'configured.service': true,
  });
});

it('a unit is reported once two checks in a row find it down', async () => {
  const { ports } = createMemoryNode();
  const script = ['failed', 'active', 'failed', 'failed', 'active'];
  const states = async (units: readonly string[]) =>
    unitStatesFrom(units, `ActiveState=${script.shift()}`);
  const state = {
    isUpdating: async () => false,
    expectedUnits: async () => new Map([['a.service', true]]),
  };
  const context = {
    ports: { ...ports, services: { ...ports.services, states } },
    signal: new AbortController().signal,
  };
  const check = unitCheck(async () => undefined, state, [], context);
  const results: unknown[] = [];
  while (script.length > 0) results.push(await check().catch((error: Error) => error.message));
  expect(results).toEqual(['skipped', undefined, 'skipped', 'a.service: failed', undefined]);
});

it("a unit's brief stop is not reported while another unit is down", async () => {
  const { ports } = createMemoryNode();
  const script = ['active', 'failed'];
  const states = async (units: readonly string[]) =>
    unitStatesFrom(units, `ActiveState=failed\n\nActiveState=${script.shift()}`);
  const expectedUnits = async () => new Map(['a.service', 'b.service'].map((unit) => [unit, true]));
  const context = {
    ports: { ...ports, services: { ...ports.services, states } },
    signal: new AbortController().signal,
  };
  const check = unitCheck(
    async () => undefined,
    { isUpdating: async () => false, expectedUnits },
    [],
    context,
  );
  await check();
  await expect(check()).rejects.toThrow(/^a.service: failed$/);
});

it('the expected units follow a revert, which leaves the applied checksum as it was', async () => {
  const { files } = createMemoryNode().ports;
  const state = createNodeState(files);
  for (const name of ['half-applied.service', 'reverted.service']) {
    await files.write(
      paths.lastApplied,
      JSON.stringify({ spec: { units: [{ name, enable: true }] } }),
      0o600,
    );
    await files.write(
      paths.journal,
      JSON.stringify({ format: 1, applied: 'same', answered: name }),
      0o600,
    );
    expect(await state.expectedUnits()).toEqual(new Map([[name, true]]));
  }
});
