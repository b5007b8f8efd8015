import { marks } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import type { poolGates } from '../../../src/core/gates/gates.js';
import { explain, forecastPool, type Gate, type RolloutForecast } from '../../../src/index.js';
import { holdAnnotation } from '../../../src/node/hold.js';
import { blocked } from '../../../src/objects/blocker.js';
import { Controlled } from '../../stories/gardener-pools.js';
import { addNewGates, holds } from '../../stories/new-gates.js';
import { InPlace, Plain } from '../../stories/plain-pools.js';
import { healthyReplicas } from '../../stories/starts.js';
import { expectedOf, minutesPass, type Story, tell } from '../../stories/story.js';
import { first, type Rollout, second } from '../../stories/world.js';

addNewGates();

const at = (minute: number): string => new Date(Date.UTC(2026, 10, 30, 12, minute)).toISOString();

/**
 * `0:12 10:3` says that nodes 1 and 2 start at once, and node 3 after ten minutes. The nodes that
 * are left follow, with their codes.
 */
const schedule = ({ waves, nodes }: RolloutForecast): string =>
  [
    ...waves.map((wave) => `${wave.afterMinutes}:${wave.nodes.toSorted().join('')}`),
    ...nodes.flatMap(({ name, blocker }) =>
      blocker === undefined ? [] : `${name} ${blocker.code}`,
    ),
  ]
    .join(' ')
    .replaceAll('node-0', '');

const backup =
  (name: string, from: number, until: number): Gate =>
  (node, { now }) => {
    const isRunning =
      Date.parse(now) >= Date.parse(at(from)) && Date.parse(now) < Date.parse(at(until));
    return isRunning && nameOf(node) === name
      ? { code: 'BACKUP', cause: 'a backup is running', until: at(until) }
      : undefined;
  };

const refusing =
  (until: (now: string) => string | undefined): Gate =>
  (node, { now }) =>
    nameOf(node) === first
      ? { code: 'REFUSED', cause: 'not this one', until: until(now) }
      : undefined;

const apart: Gate = (node, { away = [] }) => {
  const areTogether = [first, second].every((name) => [node, ...away].map(nameOf).includes(name));
  return areTogether && [first, second].some((name) => name === nameOf(node))
    ? { code: 'PARTNER', cause: 'its partner is away' }
    : undefined;
};

const apartForAnHour: Gate = (node, facts) => {
  const answer = apart(node, facts);
  return answer && { ...answer, until: at(60) };
};

describe("the caller's gates", () => {
  const use =
    (...gates: readonly Gate[]) =>
    (pool: Rollout) => {
      pool.gates = gates;
    };

  it.each<Story>([
    {
      title: 'a node waits until the end that its gate names, and the others go first',
      steps: [
        [use(backup(first, 0, 45)), '2 3 → waiting: 1 BACKUP'],
        [minutesPass(24), '→ waiting: 1 BACKUP'],
        [minutesPass(1), '1 → done'],
      ],
    },
    {
      title: 'a gate closes before the turn of its node',
      steps: [
        [use(backup(second, 5, 45)), '1 3 → waiting: 2 BACKUP'],
        [minutesPass(25), '2 → done'],
      ],
    },
    {
      title: 'two nodes are never unavailable together',
      policy: { maxUnavailable: 2 },
      steps: [[use(apart), '1+3 2 → done']],
    },
    {
      title: 'a node waits only until its partner is back',
      policy: { maxUnavailable: 2 },
      steps: [[(pool) => [use(apart)(pool), pool.after(0)], '1+3 2 → done']],
    },
    {
      title: 'a gate names an end, but opens as soon as the partner is back',
      policy: { maxUnavailable: 2 },
      steps: [[(pool) => [use(apartForAnHour)(pool), pool.after(0)], '1+3 2 → done']],
    },
  ])('agree with the forecast: $title', (story) => {
    expect(tell(story, 'planNodes')).toEqual(expectedOf(story, 'planNodes'));
  });

  it.each<[string, readonly Gate[], string]>([
    [
      'one with an end hides another',
      [backup(first, 0, 30), backup(first, 0, 50)],
      '0:2 10:3 50:1',
    ],
    [
      'one with an end hides one without',
      [backup(first, 0, 30), refusing(() => undefined)],
      '0:2 10:3 1 REFUSED',
    ],
    ['the end has passed', [refusing(() => at(-5))], '0:2 10:3 1 REFUSED'],
    [
      'the end is always five minutes ahead',
      [refusing((now) => new Date(Date.parse(now) + 300_000).toISOString())],
      '0:2 10:3 1 REFUSED',
    ],
  ])('are forecast if %s', (_, gates, expected) => {
    expect(schedule(Object.assign(new Plain({}, 3), { gates }).forecast())).toBe(expected);
  });

  it('do not use up the forecast with an end that is always a second ahead', () => {
    const polling: Gate = (node, { now }) =>
      nameOf(node) === second && Date.parse(now) >= Date.parse(at(5))
        ? {
            code: 'REFUSED',
            cause: 'not this one',
            until: new Date(Date.parse(now) + 1000).toISOString(),
          }
        : undefined;
    expect(Object.assign(new Plain({}, 30), { gates: [polling] }).forecast().left).toEqual([
      second,
    ]);
  });
});

describe('a forecast', () => {
  it('waits for the backoff after a canceled drain', () => {
    const pool = new Plain({}, 2);
    healthyReplicas(1)(pool);
    pool.update(second);
    pool.after(121);
    const { blocker } = pool.report().nodes[0]!;
    expect([blocker.code, blocker.until]).toEqual(['DRAIN_IMPOSSIBLE', at(161)]);
    expect(schedule(pool.forecast())).toBe('30:1');
  });

  it.each([Controlled, Plain, InPlace])(
    'lets a lost node that has registered again wait for the gates of the pool (%p)',
    (Kind) => {
      const pool: Rollout = new Kind({}, 3);
      pool.after(0);
      holds('FREEZE', { until: 30 })(pool);
      pool.removeNode(first).after(0);
      pool.register(first).after(0);
      expect(schedule(pool.forecast())).toBe('30:1 40:2 50:3');
      expect([pool.after(29), pool.after(1)]).toEqual([1, 2]);
    },
  );

  it('lets a lost node that has registered again wait for its own gate', () => {
    const pool = new Plain({}, 3);
    pool.after(0);
    pool.gates = [backup(first, 0, 45)];
    pool.removeNode(first).after(0);
    pool.register(first).after(0);
    expect(schedule(pool.forecast())).toBe('45:1 55:2 65:3');
    expect([pool.after(44), pool.after(1)]).toEqual([1, 2]);
  });

  it('starts a node whose hold ends while another waits for its gate', () => {
    const pool = new Plain({}, 2).change(first, {
      metadata: { annotations: { [holdAnnotation]: JSON.stringify({ until: at(30) }) } },
    });
    pool.gates = [backup(second, 0, 600)];
    expect(schedule(pool.forecast())).toBe('30:1 600:2');
    expect([pool.after(29), pool.after(1)]).toEqual([0, 1]);
  });

  it('does not let staging time out on its own clock', () => {
    const pool = new InPlace({ updateTimeout: '30m' }, 3);
    const annotations = {
      [marks.staging]: JSON.stringify({ state: 'staging', checksum: 'new' }),
      [marks.stagingRequest]: JSON.stringify({
        owner: 'controller',
        checksum: 'new',
        since: at(0),
      }),
    };
    holds('FREEZE', { until: 60 })(pool.change(first, { metadata: { annotations } }));
    expect(schedule(pool.forecast())).toBe('60:1 70:2 80:3');
    pool.minute = 31;
    expect(schedule(pool.forecast())).toBe('29:2 39:3 1 STAGING_FAILED');
  });

  it.each([
    [20, 40],
    [40, 20],
  ])(
    'waits for both a gate that ends at minute %d and the pools of `after` that end at %d',
    (until, afterEnds) => {
      const pool = new InPlace({}, 3).patchPool({ spec: { after: ['control-plane'] } });
      holds('FREEZE', { until })(pool);
      expect(
        schedule(forecastPool(pool.snapshot(), { now: at(0), afterEndsAt: at(afterEnds) }).rollout),
      ).toBe('40:1 50:2 60:3');
    },
  );
});

describe('the selection of `explain`', () => {
  it('cannot be left behind by a new pool gate', () => {
    // @ts-expect-error the code is not a `SelectionStop`
    const gate: (typeof poolGates)[number] = () => blocked('SOAKING', 'a new gate');
    expect(gate).toBeDefined();
  });

  it('stays within its type even if a gate gets past the compiler', () => {
    const pool = new Controlled({}, 3);
    holds('FREEZE', { until: 30 })(pool);
    pool.after(0);
    expect(explain(pool.snapshot(), {}, pool.time()).selection).toBe('POLICY');
  });
});
