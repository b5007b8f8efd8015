import { describe, expect, it } from '@jest/globals';
import { onImage, profile, shoot, withFiles } from '../shoots.js';

const lastOperation = {
  type: 'Reconcile',
  state: 'Succeeded',
  progress: 100,
  description: '',
  lastUpdateTime: '2026-11-29T12:00:00Z',
};
const ready = { lastOperation };
const pending = {
  ...ready,
  inPlaceUpdates: { pendingWorkerUpdates: { manualInPlaceUpdate: ['manual'] } },
};
const rotating = (rotation: object) => ({
  ...ready,
  credentials: { rotation: { certificateAuthorities: rotation } },
});
const waiting = rotating({
  phase: 'WaitingForWorkersRollout',
  pendingWorkersRollouts: [{ name: 'auto' }, { name: 'manual' }],
});

interface Given {
  readonly status?: object | undefined;
  readonly spec?: object;
  readonly metadata?: object;
  /** The image of the pool `auto`. Default: the newest, so no update is due. */
  readonly image?: string;
}

function scheduling(operation: string, { status, spec, metadata, image = '11.0.0' }: Given) {
  const size = { minimum: 2, maximum: 2 };
  const workers = [
    { name: 'auto', ...size, updateStrategy: 'AutoInPlaceUpdate', ...onImage(image) },
    { name: 'manual', ...size, updateStrategy: 'ManualInPlaceUpdate', ...onImage('11.0.0') },
    { name: 'rolled', ...size, ...onImage('11.0.0') },
    { name: 'empty', minimum: 0, maximum: 0, ...onImage('11.0.0') },
  ];
  const manifest = shoot({
    provider: { workers },
    maintenance: { timeWindow: { begin: '220000+0000', end: '230000+0000' } },
    ...spec,
  });
  const annotations = { 'maintenance.gardener.cloud/operation': operation };
  return { ...manifest, metadata: { ...manifest.metadata, annotations, ...metadata }, status };
}

const next = (shoots: readonly object[], ...flags: readonly string[]) =>
  withFiles('next', '-f', shoots, '--cloudprofile', [profile()], ...flags);

const title =
  'Operations scheduled for the maintenance 2026-11-30T22:00:00Z to 2026-11-30T23:00:00Z:';
const everyPool =
  'drains the nodes of auto; drains the nodes of manual when you select them; replaces the machines of rolled';

describe('next, with an operation in the maintenance annotation', () => {
  it.each<[string, Given, readonly string[]]>([
    ['rotate-credentials-start', { status: ready }, [`rotate-credentials-start: ${everyPool}`]],
    [
      'rotate-ssh-keypair; rotate-ca-start;rotate-ca-start',
      { status: ready },
      ['rotate-ssh-keypair: drains no node', `rotate-ca-start: ${everyPool}`],
    ],
    [
      'rotate-ca-start-without-workers-rollout',
      { status: ready },
      ['rotate-ca-start-without-workers-rollout: drains no node'],
    ],
    [
      'rotate-ca-complete',
      { status: rotating({ phase: 'Prepared' }) },
      ['rotate-ca-complete: drains no node'],
    ],
    [
      'rotate-rollout-workers=manual',
      { status: waiting },
      ['rotate-rollout-workers=manual: drains the nodes of manual when you select them'],
    ],
    [
      'rollout-workers=rolled',
      { status: ready },
      ['rollout-workers=rolled: replaces the machines of rolled'],
    ],
    [
      'rotate-etcd-encryption-key',
      { status: pending },
      ['rotate-etcd-encryption-key: drains no node'],
    ],
    [
      'rotate-ca-start',
      { status: ready, spec: { hibernation: { enabled: true } } },
      ['rotate-ca-start: drains no node'],
    ],
  ])('says what %s does to the nodes', async (operation, given, expected) => {
    const { code, stdout, stderr } = await next([scheduling(operation, given)]);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect(stdout.split('\n\n').at(-1)).toBe(
      `${title}\n${expected.map((line) => `  ${line}\n`).join('')}`,
    );
  });

  it.each<[string, Given, RegExp]>([
    [
      'rotate-ca-start',
      { status: pending },
      /will refuse this maintenance[^]*\(manual\): manual.*V-SHOOT-28/,
    ],
    ['rotate-ca-complete', { status: ready }, /will refuse this maintenance[^]*V-SHOOT-28b/],
    ['rollout-workers=auto', {}, /will refuse this maintenance[^]*V-SHOOT-29/],
    [
      'rotate-ca-start',
      { status: { lastOperation: { ...lastOperation, state: 'Failed' } } },
      /last operation has failed/,
    ],
    [
      'rotate-ca-start',
      { status: ready, metadata: { deletionTimestamp: '2026-11-30T11:00:00Z' } },
      /is being deleted/,
    ],
  ])('says why %s does not start in %j', async (operation, given, reason) => {
    const { stdout } = await next([scheduling(operation, given)]);
    expect(stdout).toContain(`  ${operation}: does not start\n`);
    expect(stdout).toMatch(reason);
  });

  it('does not start an operation if the update in the same window is refused', async () => {
    const status = {
      ...ready,
      inPlaceUpdates: { pendingWorkerUpdates: { autoInPlaceUpdate: ['auto'] } },
    };
    const { stdout } = await next([scheduling('rotate-ssh-keypair', { status, image: '10.1.0' })]);
    expect(stdout).toMatch(/rotate-ssh-keypair: does not start\n[^]*V-SHOOT-18/);
  });

  it.each<[string, Given, RegExp]>([
    ['rotate-ca-start', {}, /drains the nodes of auto[^]*The Shoot has no status/],
    [
      'rotate-rollout-workers=auto',
      {},
      /auto: its effect on the nodes is not known[^]*The Shoot has no status/,
    ],
    [
      'rotate-ca-strat',
      { status: ready },
      /strat: its effect on the nodes is not known[^]*newer than this plugin[^]*is not an operation/,
    ],
  ])('says what it cannot know about %s in %j', async (operation, given, caveat) => {
    const { stdout } = await next([scheduling(operation, given)]);
    expect(stdout).toMatch(caveat);
    expect(stdout).not.toContain('does not start');
  });

  it.each<[string, object, string, string]>([
    [
      'promises the update of a ready Shoot',
      ready,
      'automatic update; drains the nodes\n',
      '10.1.0 -> 11.0.0\n',
    ],
    [
      'promises no update if another pool is pending',
      pending,
      'automatic update; will be refused\n',
      '-> 11.0.0 (will be refused)\n',
    ],
  ])('%s', async (_, status, row, line) => {
    const { stdout } = await next([scheduling('rotate-ca-start', { status, image: '10.1.0' })]);
    expect(stdout).toContain(row);
    expect(stdout).toContain(line);
  });

  it.each<[string, 'stdout' | 'stderr']>([
    ['wide', 'stdout'],
    ['html', 'stdout'],
    ['json', 'stderr'],
    ['yaml', 'stderr'],
  ])('names it with -o %s on %s', async (format, stream) => {
    const outcome = await next([scheduling('rotate-ca-start', { status: ready })], '-o', format);
    expect(outcome[stream]).toContain(`rotate-ca-start: ${everyPool}`);
    expect(`${outcome.stdout}${outcome.stderr}`.match(/rotate-ca-start/g)).toHaveLength(1);
  });

  it('names only the Shoot that has one', async () => {
    const quiet = scheduling(' ', { status: ready, metadata: { name: 'blog' } });
    const { stderr } = await next(
      [scheduling('rotate-ca-start', { status: ready }), quiet],
      '-o',
      'json',
    );
    expect(stderr).toContain('note: shoot garden-dev/shop: rotate-ca-start');
    expect(stderr).not.toContain('blog');
  });
});
