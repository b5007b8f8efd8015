// The past and the expected rollout of a pool. test/node/history.test.ts has the histories of nodes
// whose only time is that of their condition.
import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { noProgress } from '../../src/core/record/progress.js';
import { conductorRecordAnnotation } from '../../src/drivers/conductor/record.js';
import {
  forecastPool,
  type ForecastPoolOptions,
  nodePools,
  type PoolSnapshot,
  rolloutHistory,
  type Timeline,
} from '../../src/index.js';
import { node, type NodeTraits, selected } from '../support/builders.js';
import { poolBeforeUpdate, type PoolOptions } from '../support/pool-builder.js';

const at = (time: string): string => `2026-12-01T${time}:00Z`;
const now = at('13:00');

function leaseWith(fields: object) {
  const record = {
    version: 1,
    startedAt: at('10:00'),
    maxUnavailable: 3,
    slots: [],
    finished: [],
    finishedCount: 0,
    ...fields,
  };
  return { metadata: { annotations: { [conductorRecordAnnotation]: JSON.stringify(record) } } };
}

/** Returns the history at 13:00 of the node `a`, whose condition changed at 12:00. */
function readHistory(traits: NodeTraits, record: object = {}): Timeline {
  const [pool] = nodePools({ nodes: [node('a', traits)] });
  return rolloutHistory(pool!, { now, lease: leaseWith(record) });
}

describe("the phases of a node's update", () => {
  interface Case {
    readonly title: string;
    readonly traits: NodeTraits;
    readonly record?: object;
    readonly expected: readonly string[];
  }

  const claim = { [marks.target]: 'v2', [marks.selectedSince]: at('11:00') };
  const ready = { ...claim, [marks.readySince]: at('11:10') };
  const attempt = (started: string, ended?: string) => ({
    [marks.attempt]: JSON.stringify({
      bootID: 'b',
      started: at(started),
      ended: ended && at(ended),
    }),
  });
  const running = (annotations: Record<string, string>): NodeTraits => ({
    labels: selected,
    reason: 'ReadyForUpdate',
    annotations,
  });
  const failed = (annotations: Record<string, string>): NodeTraits => ({
    labels: { ...selected, [marks.updateResult]: 'failed' },
    reason: 'UpdateFailed',
    annotations,
  });
  const finished = {
    reason: 'UpdateSuccessful',
    annotations: { [marks.lastUpdate]: `v2@${at('11:00')}`, ...attempt('11:20') },
  };
  const failedAt = (time: string) => ({
    finished: [{ node: 'a', startedAt: at('11:00'), failedAt: at(time) }],
  });

  it.each<Case>([
    {
      title: 'begin with the claim',
      traits: { labels: selected, annotations: claim, cordoned: true },
      expected: ['Draining 11:00-13:00'],
    },
    {
      title: 'begin with the condition if nothing else has the start',
      traits: { labels: selected, reason: 'SelectedForUpdate' },
      expected: ['Draining 12:00-13:00'],
    },
    {
      title: 'show the wait for an agent that reports its attempt',
      traits: running({ ...ready, ...attempt('11:20') }),
      expected: ['Draining 11:00-11:10', 'Ready 11:10-11:20', 'Updating 11:20-13:00'],
    },
    {
      title: 'ignore the attempt of an earlier update',
      traits: running({ ...ready, ...attempt('09:00') }),
      expected: ['Draining 11:00-11:10', 'Updating 11:10-13:00'],
    },
    {
      title: 'include an attempt after the ready mark if the start is unknown',
      traits: running(attempt('12:10')),
      expected: ['Ready 12:00-12:10', 'Updating 12:10-13:00'],
    },
    {
      title: 'do not overlap if the clocks differ',
      traits: running({ ...ready, ...attempt('11:00') }),
      expected: ['Draining 11:00-11:10', 'Ready 11:10-11:10', 'Updating 11:10-13:00'],
    },
    {
      title: 'show a failure from the end of the attempt',
      traits: failed({ ...claim, ...attempt('11:20', '11:30') }),
      expected: ['Draining 11:00-11:20', 'Updating 11:20-11:30', 'Failed 11:30-13:00'],
    },
    {
      title: 'are split at the attempt after a release',
      traits: finished,
      expected: ['Draining 11:00-11:20', 'Updating 11:20-12:00', 'Succeeded 12:00-12:00'],
    },
    {
      title: 'include a failure before the attempt that succeeded',
      traits: finished,
      record: failedAt('11:10'),
      expected: [
        'Away 11:00-11:10',
        'Failed 11:10-11:20',
        'Updating 11:20-12:00',
        'Succeeded 12:00-12:00',
      ],
    },
    {
      title: 'leave out a failure during the attempt that succeeded',
      traits: finished,
      record: failedAt('11:40'),
      expected: ['Draining 11:00-11:20', 'Updating 11:20-12:00', 'Succeeded 12:00-12:00'],
    },
  ])('$title', ({ traits, record, expected }) => {
    const phases = readHistory(traits, record).nodes.flatMap((row) => row.phases);

    expect(
      phases.map(({ phase, from, to }) => `${phase} ${from.slice(11, 16)}-${to.slice(11, 16)}`),
    ).toEqual(expected);
  });
});

describe('the record of a conducted rollout that has ended', () => {
  const finished = [{ node: 'a', startedAt: at('11:00') }];

  it.each([
    {
      title: 'applies to an update that ended up to a minute later',
      endedAt: at('11:59'),
      expected: { limit: 3, note: '1 of 1 up to date.' },
    },
    {
      title: 'does not apply to a later update',
      endedAt: at('11:58'),
      expected: {
        limit: undefined,
        note:
          '1 of 1 up to date. For 1 of them only the end is known, ' +
          'so they are not counted as unavailable.',
      },
    },
  ])('$title', ({ endedAt, expected }) => {
    const { limit, note } = readHistory({ reason: 'UpdateSuccessful' }, { finished, endedAt });
    expect({ limit, note }).toEqual(expected);
  });
});

describe('the forecast of a pool with Machines', () => {
  interface Case {
    readonly title: string;
    readonly snapshot: PoolSnapshot;
    readonly options?: Partial<ForecastPoolOptions>;
    readonly expected: object;
  }

  const poolWith = (options: Partial<PoolOptions>): PoolSnapshot =>
    poolBeforeUpdate({ nodes: 1, ...options });
  const manual = poolWith({ orchestrationType: 'Manual' });
  const paused = {
    ...manual,
    deployments: manual.deployments.map((each) => ({
      ...each,
      spec: { ...each.spec, paused: true },
    })),
  };
  const progress = { ...noProgress, expected: 60_000 };
  const annotations = {
    [marks.poolRecord]: JSON.stringify({ templateHash: 'v2', selected: {}, progress }),
  };
  const auto = poolWith({});
  const rolling = {
    ...auto,
    deployments: auto.deployments.map((each) => ({
      ...each,
      metadata: { ...each.metadata, annotations },
    })),
  };
  const invalidPolicy = { policy: { maxUnavailable: 'many' } };

  it.each<Case>([
    {
      title: 'assumes no conductor by default',
      snapshot: manual,
      expected: { isConducted: false },
    },
    {
      title: 'assumes a conductor on request',
      snapshot: manual,
      options: { assumeConductor: true },
      expected: { isConducted: true },
    },
    {
      title: 'assumes a conductor if there is a Lease, and takes its policy',
      snapshot: manual,
      options: { assumeConductor: false, lease: leaseWith({ policy: { maxUnavailable: 3 } }) },
      expected: { isConducted: true, policy: { maxUnavailable: 3 }, caveats: [] },
    },
    {
      title: 'assumes no conductor for an automatic pool',
      snapshot: auto,
      options: { assumeConductor: true },
      expected: { isConducted: false },
    },
    {
      title: 'assumes no conductor for a paused pool',
      snapshot: paused,
      options: { assumeConductor: true },
      expected: { isConducted: false },
    },
    {
      title: 'warns of the invalid policy of a running rollout',
      snapshot: manual,
      options: { lease: leaseWith(invalidPolicy) },
      expected: { caveats: ['RECORD_UNREADABLE'] },
    },
    {
      title: 'ignores the invalid policy of a rollout that has ended',
      snapshot: manual,
      options: { lease: leaseWith({ ...invalidPolicy, endedAt: at('11:00') }) },
      expected: { caveats: [] },
    },
    {
      title: "warns that it lacks the controller's policy",
      snapshot: rolling,
      expected: { caveats: ['POLICY_UNKNOWN'] },
    },
    {
      title: 'has no caveat if the policy is given',
      snapshot: rolling,
      options: { policy: {} },
      expected: { caveats: [] },
    },
    {
      title: 'warns only that machine-controller-manager ignores policies',
      snapshot: { ...rolling, leader: 'machine-controller-manager' },
      expected: { caveats: ['POLICY_IGNORED'] },
    },
    {
      title: 'warns that a limit of 0 is raised',
      snapshot: poolWith({ maxUnavailable: 0 }),
      expected: { caveats: ['BUDGET_RAISED'] },
    },
  ])('$title', ({ snapshot, options, expected }) => {
    const pool = { namespace: 'shoot', name: 'pool', snapshot };
    expect(forecastPool(pool, { now, ...options })).toMatchObject({ ...expected });
  });
});
