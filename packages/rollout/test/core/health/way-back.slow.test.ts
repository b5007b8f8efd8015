import { marks, type Pod } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import { type Kind, kinds } from '../../stories/kinds.js';
import { matrix } from '../../support/matrix.js';
import { exited, first, fourth, notReady, podOf, type Rollout, second, third } from './rollouts.js';
import {
  afterFirst,
  app,
  becomes,
  crashing,
  daemon,
  draining,
  every,
  finishes,
  land,
} from './workloads.js';

const wayBackIn = (pool: Rollout) => pool.report().poolStatus.wayBack;
const podsIn = (pool: Rollout) => wayBackIn(pool)?.pods.map(({ name }) => name);
const cordonedIn = ({ nodes }: Rollout) =>
  nodes.filter(({ spec }) => spec?.unschedulable).map(nameOf);
const userCordon = { spec: { unschedulable: true } };
const cordonOf = (owner: string | null) => ({
  metadata: { annotations: { [marks.cordonOwner]: owner } },
  spec: { unschedulable: owner === null ? null : true },
});

function follow(pool: Rollout): void {
  const { cordon, cordonOwner, pods } = wayBackIn(pool)!;
  for (const name of cordon) pool.change(name, cordonOf(cordonOwner));
  pool.pods = pool.pods.filter((pod) => !pods.some(({ name }) => name === nameOf(pod)));
}

function undo(pool: Rollout): void {
  for (const name of wayBackIn(pool)!.uncordon) pool.change(name, cordonOf(null));
}

function failing(pool: Rollout, ...pods: readonly Pod[]): Rollout {
  land(pool, ...pods).after(0);
  pool.after(5);
  return pool;
}

/** Two of four nodes are updated. */
function halfway(kind: Kind): Rollout {
  const pool = kinds[kind]({}, 4);
  pool.pods = [app('web', first), app('web', fourth), app('api', fourth)];
  pool.update(first);
  return pool.release(second);
}

describe.each(matrix(every))('%s', (kind, it) => {
  it('the way back has the failing pods of every workload on updated nodes, and no pod that works', () => {
    const pool = failing(
      halfway(kind),
      app('web', first, crashing),
      app('web', second),
      app('api', second, crashing),
      app('db', first),
    );
    expect(podsIn(pool)).toEqual([`api-${second}`, `web-${first}`]);
    expect(wayBackIn(pool)).toMatchObject({ cordon: [first, second], notes: [] });
  });

  describe.each([first, second])('with a pod that stays ready on %s', (node) => {
    function afterUndo(): Rollout {
      const pool = failing(
        halfway(kind),
        app('web', first, crashing),
        podOf('ReplicaSet', 'web', node, {}, 'web-stays'),
      );
      follow(pool);
      undo(land(pool, app('web', third)).run(4));
      return pool.run(12);
    }

    it(`the undo without a fix ends nothing on ${node}, and moves nothing`, () => {
      const pool = afterUndo();
      pool.after(1440);
      expect([pool.started, pool.report().poolStatus.needsPerson?.action?.workload]).toEqual([
        [first, second],
        'apps/web',
      ]);
    });

    it(`a new pod that runs on ${node} ends the stop`, () => {
      expect(finishes(land(afterUndo(), podOf('ReplicaSet', 'web', node, {}, 'web-new')))).toBe(
        true,
      );
    });
  });

  it('the failing pod ends the stop when it recovers beside one that stayed ready', () => {
    const pool = failing(halfway(kind), app('web', first, crashing), app('web', second));
    becomes(pool, app('web', first));
    expect(finishes(pool)).toBe(true);
  });

  it('it stays when the node is set aside', () => {
    const pool = failing(halfway(kind), app('web', first, crashing));
    pool.setAside(first, { as: 'repair' });
    expect(podsIn(pool.run(2))).toEqual([`web-${first}`]);
  });

  it('it stays between two crashes', () => {
    const pool = failing(halfway(kind), app('web', first, crashing));
    becomes(pool, app('web', first, { containerStatuses: [exited(1, pool.time())] }));
    expect(podsIn(pool)).toEqual([`web-${first}`]);
  });

  it('nothing moves afterwards, and the rollout finishes after a fix and the undo', () => {
    const pool = failing(halfway(kind), app('web', first, crashing));
    follow(pool);
    const { pods } = pool;
    for (const minutes of [0, 10, 60, 1440]) pool.after(minutes);
    expect([pool.started, cordonedIn(pool), pool.pods]).toEqual([
      [first, second],
      [first, second],
      pods,
    ]);
    expect(pool.report().poolStatus.state).toBe('stopped');
    expect(wayBackIn(pool)).toMatchObject({ cordon: [], pods: [], uncordon: [first, second] });
    undo(pool.newVersion());
    pool.after(0);
    pool.update(first);
    expect(finishes(land(pool, app('web', first)))).toBe(true);
    expect([wayBackIn(pool), cordonedIn(pool)]).toEqual([undefined, []]);
  });

  it("the undo outlasts the stop, and leaves a user's cordon alone", () => {
    const pool = failing(halfway(kind), app('web', first, crashing)).change(second, userCordon);
    follow(pool);
    pool.setAside('apps/web', { as: 'accepted' });
    pool.after(0);
    expect(wayBackIn(pool)?.uncordon).toEqual([first]);
  });

  it('a node whose update is running stays cordoned, or is offered once it is back', () => {
    const pool = afterFirst(kind, [app('web', fourth)]);
    pool.after(0);
    pool.drained();
    follow(failing(pool, app('web', first, crashing)));
    pool.update(second);
    const isOurs = !kind.includes('conductor');
    expect(wayBackIn(pool)).toMatchObject({
      cordon: isOurs ? [] : [second],
      uncordon: [first, second],
    });
  });

  const web = app('web', first, crashing);
  const tolerant = { ...web, spec: { ...web.spec, tolerations: [{ operator: 'Exists' }] } } as Pod;
  it.each<[string, Pod, object]>([
    ['its pods belong to their nodes', daemon(first, crashing), {}],
    ['its pods tolerate a cordon', tolerant, {}],
    ['no old node is ready and schedulable', web, userCordon],
    ['no old node is ready', web, notReady],
  ])('there is no way back if %s', (why, pod, change) => {
    const pool = failing(halfway(kind), pod).change(third, change).change(fourth, change);
    expect(wayBackIn(pool)).toMatchObject({ cordon: [], pods: [], uncordon: [] });
    expect(wayBackIn(pool)?.notes[0]).toContain(why);
  });

  it('nor if every node is updated', () => {
    const pool = halfway(kind);
    pool.update(third);
    failing(pool.release(fourth), web);
    expect(wayBackIn(pool)).toMatchObject({
      cordon: [],
      pods: [],
      notes: [expect.stringContaining('no old node left')],
    });
  });

  it('a pod without a controller is never to be deleted', () => {
    const annotations = { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true' };
    const bare = (pod: Pod): Pod => ({
      ...pod,
      metadata: { ...pod.metadata, ownerReferences: [], annotations },
    });
    const pool = failing(afterFirst(kind, [bare(app('web', first))]), bare(web));
    expect(wayBackIn(pool)).toMatchObject({
      pods: [],
      notes: [expect.stringContaining('no controller')],
    });
  });
});

it.each(draining)('%s: the cordons end a drain that tries the workload again', (kind) => {
  const pool = failing(halfway(kind), app('web', first, crashing));
  const { cordon, cordonOwner } = wayBackIn(pool)!;
  pool.pods = [app('web', fourth), app('web', 'elsewhere')];
  pool.after(0);
  expect(cordonedIn(pool)).toEqual([fourth]);
  for (const name of cordon) pool.change(name, cordonOf(cordonOwner));
  pool.after(0);
  expect(cordonedIn(pool)).toEqual(cordon);
});
