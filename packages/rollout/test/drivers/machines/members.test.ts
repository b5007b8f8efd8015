import { type Machine, type MachinePhase, marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { getOrCreateContext } from '../../../src/drivers/machines/driver.js';
import { managerReason } from '../../../src/drivers/machines/explain-manager.js';
import { planPool, type PoolSnapshot } from '../../../src/index.js';
import { rehearse } from '../../../src/drivers/machines/rehearse.js';
import { viewPool } from '../../../src/drivers/machines/view.js';
import { budget, candidate, node, type NodeTraits, pod, selected } from '../../support/builders.js';
import { poolBeforeUpdate, type PoolOptions } from '../../support/pool-builder.js';

const now = '2026-12-01T12:00:00Z';
const claim = { [marks.target]: 'target', [marks.selectedSince]: now };

/** The first of three members, and their pool. */
interface Situation {
  /** `missing` means that the Node does not exist. */
  readonly node?: NodeTraits | 'missing';
  readonly machine?: MachinePhase | 'being deleted' | 'missing';
  readonly options?: Partial<PoolOptions>;
  readonly replicas?: number;
}

type Case = Situation & { readonly rule: string };

/** The set of the new template exists. The other two members are healthy candidates. */
function poolWith({ node: traits = {}, machine = 'Running', options, replicas = 3 }: Situation) {
  const start = poolBeforeUpdate({ nodes: 3, ...options });
  const rehearsal = rehearse(start);
  const writes = planPool(start, {}, now).flatMap((decision) => decision.writes);
  for (const write of writes.filter(({ verb }) => verb === 'create')) rehearsal.perform(write, now);
  rehearsal.change('machinedeployments', 'pool-z1', { spec: { replicas } });

  const [firstMachine, ...otherMachines] = start.machines;
  const otherNodes = ['node-02', 'node-03'].map((name) => node(name, { labels: candidate }));
  return {
    ...rehearsal.snapshot(),
    machines: [...machineIn(machine, firstMachine!), ...otherMachines],
    nodes: traits === 'missing' ? otherNodes : [node('node-01', traits), ...otherNodes],
  } satisfies PoolSnapshot;
}

function machineIn(state: NonNullable<Situation['machine']>, machine: Machine): readonly Machine[] {
  if (state === 'missing') return [];
  if (state === 'being deleted') {
    return [{ ...machine, metadata: { ...machine.metadata, deletionTimestamp: now } }];
  }
  return [{ ...machine, status: { currentStatus: { phase: state } } }];
}

describe('a member', () => {
  it.each<Case & { isAvailable: boolean }>([
    { rule: 'is available as a healthy candidate', node: { labels: candidate }, isAvailable: true },
    { rule: 'is unavailable without a node', node: 'missing', isAvailable: false },
    { rule: 'is unavailable if not ready', node: { ready: false }, isAvailable: false },
    { rule: 'is unavailable if cordoned', node: { cordoned: true }, isAvailable: false },
    { rule: 'is unavailable once it is claimed', node: { annotations: claim }, isAvailable: false },
    {
      rule: 'is unavailable while it has a startup taint',
      node: { taint: marks.criticalComponentsTaint },
      isAvailable: false,
    },
    { rule: 'is unavailable if its machine has failed', machine: 'Failed', isAvailable: false },
    { rule: 'is unavailable while it is deleted', machine: 'being deleted', isAvailable: false },
  ])('$rule', ({ isAvailable, ...member }) => {
    expect(viewPool(poolWith(member)).members[0]).toMatchObject({ isAvailable });
  });
});

describe('a tracked node', () => {
  it.each<Case & { removal: string | undefined }>([
    { rule: 'is not leaving while its machine stays', removal: undefined },
    { rule: 'leaves on purpose with its machine', machine: 'being deleted', removal: 'intended' },
    { rule: 'is lost if only its Node is gone', node: 'missing', removal: 'unexplained' },
    {
      rule: 'is lost if it went with its machine, and the pool is short of nodes',
      node: 'missing',
      machine: 'being deleted',
      removal: 'unexplained',
    },
    {
      rule: 'is not lost if it went in a scale-down',
      node: 'missing',
      machine: 'being deleted',
      replicas: 2,
      removal: undefined,
    },
    {
      rule: 'has left unseen if its machine is gone, and the pool is short of nodes',
      machine: 'missing',
      removal: 'unseen',
    },
    {
      rule: 'is lost if its machine is gone and it is not ready',
      node: { ready: false },
      machine: 'missing',
      removal: 'unexplained',
    },
  ])('$rule', ({ removal, ...member }) => {
    const { driver } = getOrCreateContext(poolWith(member), {}, now);

    expect(driver.classifyRemoval('node-01', 'node-01')).toBe(removal);
  });
});

describe('under machine-controller-manager, a candidate', () => {
  it.each<Case & { code: string; shownAs?: string }>([
    { rule: 'may be next in a healthy pool', code: 'SLOT' },
    {
      rule: 'waits for a user in a manual pool',
      options: { orchestrationType: 'Manual' },
      code: 'MANUAL',
    },
    {
      rule: 'is queued behind a selected node',
      node: { labels: selected },
      code: 'NO_FREE_SLOT',
      shownAs: 'QUEUED',
    },
    { rule: 'is blocked by a machine that is down', machine: 'Unknown', code: 'NO_FREE_SLOT' },
    {
      rule: 'may be next if a selected node leaves a slot free',
      node: { labels: selected },
      options: { maxUnavailable: 2 },
      code: 'SLOT',
    },
    {
      rule: 'is blocked if that node is down too, because it then counts twice',
      node: { labels: selected, ready: false },
      machine: 'Unknown',
      options: { maxUnavailable: 2 },
      code: 'NO_FREE_SLOT',
    },
  ])('$rule', ({ code, shownAs, ...otherMember }) => {
    const snapshot = { ...poolWith(otherMember), leader: 'machine-controller-manager' } as const;
    const context = getOrCreateContext(snapshot, {}, now);
    const reason = managerReason(context.view.members[1]!, context);

    expect({ code: reason.code, shownAs: reason.shownAs }).toEqual({ code, shownAs });
  });
});

it('under machine-controller-manager, a drain names the budget that blocks it', () => {
  const snapshot = {
    ...poolWith({ node: { labels: selected, cordoned: true, reason: 'SelectedForUpdate' } }),
    pods: [pod('node-01')],
    budgets: [budget(2, 0)],
    leader: 'machine-controller-manager',
  } as const;
  const context = getOrCreateContext(snapshot, {}, now);
  const member = context.view.members[0]!;

  expect(member.phase).toBe('Draining');
  expect(managerReason(member, context).detail).toContain('shop/web-node-01');
});
