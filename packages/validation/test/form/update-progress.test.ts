import { describe, expect, it } from '@jest/globals';
import fc from 'fast-check';
import { updateProgress } from '../../src/index.js';
import { inPlacePool, manualPool, pool } from '../builders.js';

const workers = [
  inPlacePool({ name: 'auto' }),
  manualPool({ name: 'manual' }),
  pool({ name: 'rolled' }),
];
const operation = (state: string, type = 'Reconcile') => ({
  lastOperation: { type, state, progress: 40 },
});
const pending = (lists: unknown) => ({ inPlaceUpdates: { pendingWorkerUpdates: lists } });
const both = pending({ autoInPlaceUpdate: ['auto'], manualInPlaceUpdate: ['manual'] });
const rotation = (certificateAuthorities: object) => ({
  credentials: { rotation: { certificateAuthorities } },
});
const nodes = (reason: string, status = 'Progressing') => ({
  conditions: [{ type: 'EveryNodeReady', status, reason }],
});
const deferred = { pendingWorkersRollouts: [{ name: 'rolled' }] };

/** A Shoot whose last operation succeeded, unless said otherwise. */
const shoot = (status: object = {}, spec: object = {}, metadata: object = {}) => ({
  metadata: { generation: 2, ...metadata },
  spec: { kubernetes: { version: '1.35.4' }, provider: { workers }, ...spec },
  status: { observedGeneration: 2, ...operation('Succeeded'), ...status },
});

const asleep = { hibernation: { enabled: true } };

describe('the progress of a Shoot', () => {
  it.each<[string, unknown, string, string, number?]>([
    ['a finished operation', shoot(), 'done UP_TO_DATE', 'done done done', 100],
    [
      'fields of a newer Gardener',
      shoot({ newer: 1, inPlaceUpdates: { newer: 1 } }, { newer: 1 }),
      'done UP_TO_DATE',
      'done done done',
      100,
    ],
    [
      'a running operation',
      shoot({ ...operation('Processing'), ...both }),
      'updating RECONCILING',
      'updating waiting unknown',
      40,
    ],
    [
      'one that lists no pool yet',
      shoot(operation('Processing')),
      'updating RECONCILING',
      'unknown unknown unknown',
      40,
    ],
    [
      'one that has not started',
      shoot({ ...operation('Pending'), ...both }),
      'waiting OPERATION_PENDING',
      'waiting waiting unknown',
      40,
    ],
    [
      'one that is tried again',
      shoot({ ...operation('Error'), ...both }),
      'updating RETRYING',
      'updating waiting unknown',
      40,
    ],
    [
      'one that has failed',
      shoot({ ...operation('Failed'), ...both }),
      'failed OPERATION_FAILED',
      'failed waiting unknown',
      40,
    ],
    [
      'a manual pool left',
      shoot(pending({ manualInPlaceUpdate: ['manual'] })),
      'waiting MANUAL_SELECTION',
      'done waiting done',
    ],
    [
      "the GEP's list",
      shoot({ pendingWorkersInPlaceUpdate: ['auto', 'manual'] }),
      'updating IN_PLACE_UPDATE',
      'updating waiting done',
    ],
    [
      'a constraint without a list',
      shoot({ constraints: [{ type: 'ManualInPlaceWorkersUpdated', status: 'False' }] }),
      'unknown NOT_REPORTED',
      'done unknown done',
    ],
    [
      'a requested rollout',
      shoot({ manualWorkerPoolRollout: deferred }),
      'updating ROLLING_UPDATE',
      'done done updating',
    ],
    [
      'a deferred rotation',
      shoot(rotation({ phase: 'WaitingForWorkersRollout', ...deferred })),
      'waiting ROLLOUT_DEFERRED',
      'done done waiting',
    ],
    [
      'a rotation under way',
      shoot(rotation({ phase: 'Preparing' })),
      'updating CREDENTIALS_ROTATION',
      'done done done',
    ],
    [
      'a prepared rotation',
      shoot(rotation({ phase: 'Prepared' })),
      'done UP_TO_DATE',
      'done done done',
      100,
    ],
    [
      'hibernation',
      shoot({ hibernated: true }, asleep),
      'hibernated HIBERNATED',
      'hibernated hibernated hibernated',
    ],
    [
      'half a migration',
      shoot(operation('Succeeded', 'Migrate')),
      'waiting MIGRATING',
      'waiting waiting waiting',
    ],
    [
      'a running migration',
      shoot(operation('Processing', 'Migrate')),
      'waiting MIGRATING',
      'waiting waiting waiting',
      40,
    ],
    [
      'its second half',
      shoot(operation('Processing', 'Restore')),
      'waiting MIGRATING',
      'waiting waiting waiting',
      40,
    ],
    ['its end', shoot(operation('Succeeded', 'Restore')), 'done UP_TO_DATE', 'done done done', 100],
    [
      'a live migration',
      shoot(operation('Processing', 'LiveMigrate')),
      'waiting MIGRATING',
      'waiting waiting waiting',
      40,
    ],
    [
      'the end of a live migration',
      shoot(operation('Succeeded', 'LiveMigrate')),
      'done UP_TO_DATE',
      'done done done',
      100,
    ],
    [
      'a failed migration',
      shoot(operation('Failed', 'LiveMigrate')),
      'failed OPERATION_FAILED',
      'unknown unknown unknown',
      40,
    ],
    [
      'a rollout after the operation',
      shoot(nodes('NodesRollOutScalingUp')),
      'updating NODES_OUTDATED',
      'unknown unknown unknown',
    ],
    [
      'old nodes that are left',
      shoot(nodes('NodesRollOutScalingDown')),
      'updating NODES_OUTDATED',
      'unknown unknown unknown',
    ],
    [
      'an old configuration',
      shoot(nodes('OperatingSystemConfigOutdated', 'False')),
      'updating NODES_OUTDATED',
      'unknown unknown unknown',
    ],
    [
      'an old kubelet',
      shoot(nodes('KubeletVersionMismatch', 'False')),
      'updating NODES_OUTDATED',
      'unknown unknown unknown',
    ],
    [
      'old nodes of a manual pool',
      shoot({
        ...nodes('OperatingSystemConfigOutdated'),
        ...pending({ manualInPlaceUpdate: ['manual'] }),
      }),
      'waiting MANUAL_SELECTION',
      'unknown waiting unknown',
    ],
    ['autoscaling', shoot(nodes('NodesScalingUp')), 'done UP_TO_DATE', 'done done done', 100],
    [
      'a deletion',
      shoot({}, {}, { deletionTimestamp: new Date(0) }),
      'deleting DELETING',
      'deleting deleting deleting',
    ],
  ])('shows %s', (_, given, overall, ofPools, ...[percent]) => {
    const progress = updateProgress(given);
    expect([
      `${progress.state} ${progress.code}`,
      progress.pools.map(({ state }) => state).join(' '),
    ]).toEqual([overall, ofPools]);
    expect(progress.percent).toBe(percent);
  });

  it.each<[string, unknown, string]>([
    ['no Shoot', undefined, 'NO_STATUS'],
    ['no status', { ...shoot(), status: undefined }, 'NO_STATUS'],
    ['a newer spec', shoot({}, {}, { generation: 3 }), 'STATUS_STALE'],
    [
      'no generations',
      shoot({ observedGeneration: undefined }, {}, { generation: undefined }),
      'STATUS_STALE',
    ],
    ['hibernation that has not begun', shoot({}, asleep), 'STATUS_STALE'],
    [
      'changes that wait for maintenance',
      shoot({}, { maintenance: { confineSpecUpdateRollout: true } }),
      'MAINTENANCE_WINDOW',
    ],
    ['a new state', shoot(operation('constructor')), 'STATUS_UNREADABLE'],
    ['a new type of operation', shoot(operation('Succeeded', 'Teleport')), 'STATUS_UNREADABLE'],
    ['a mistyped list', shoot(pending({ autoInPlaceUpdate: 'auto' })), 'STATUS_UNREADABLE'],
    ['a mistyped section', shoot(pending('auto')), 'STATUS_UNREADABLE'],
    [
      'a new kind of pending pool',
      shoot(pending({ newerInPlaceUpdate: ['auto'] })),
      'NOT_REPORTED',
    ],
    [
      'a pending pool that the spec lacks',
      shoot(pending({ autoInPlaceUpdate: ['gone'] })),
      'NOT_REPORTED',
    ],
    [
      'lists that disagree',
      shoot({ ...both, pendingWorkersInPlaceUpdate: [] }),
      'STATUS_UNREADABLE',
    ],
    ['mistyped pools', shoot({}, { provider: { workers: 'auto' } }), 'STATUS_UNREADABLE'],
  ])('is unknown with %s', (_, given, code) => {
    expect(updateProgress(given)).toMatchObject({ state: 'unknown', code, percent: undefined });
  });

  it('never throws', () => {
    const property = fc.property(fc.anything(), (value) => {
      updateProgress(value);
      updateProgress(
        shoot({
          ...pending(value),
          conditions: value,
          constraints: value,
          credentials: value,
          manualWorkerPoolRollout: value,
        }),
      );
    });
    fc.assert(property, { numRuns: 200 });
  });
});
