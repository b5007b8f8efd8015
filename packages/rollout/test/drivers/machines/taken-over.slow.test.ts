import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { planPool, type Write } from '../../../src/index.js';
import { poolBeforeUpdate } from '../../support/pool-builder.js';
import { drive, type PoolDriver } from '../../support/pool-driver.js';

const ready = (pool: PoolDriver): readonly string[] =>
  Object.entries(pool.phases()).flatMap(([node, phase]) => (phase === 'Ready' ? [node] : []));

describe('an orchestrator that takes over', () => {
  it.each([0, 10, -10])(
    'claims each node once, with a clock that is %i minutes ahead',
    (minutes) => {
      const pool = drive(poolBeforeUpdate({ nodes: 1 }));
      const roll = (className: string): void => {
        pool.useClass(className);
        pool.settle();
        expect(pool.phases()['node-01']).toBe('Ready');
        pool.report('node-01', 'successful');
        pool.settle();
      };
      roll('metal-v2');
      pool.pass(1);
      roll('metal-v1');
      pool.pass(minutes);
      const before = pool.writes.length;
      roll('metal-v2');
      const claims = pool.writes
        .slice(before)
        .filter((write) => JSON.stringify(write).includes(`"${marks.selectedSince}":"`));
      expect(claims).toHaveLength(1);
      expect(pool.classes()).toEqual(['metal-v2']);
    },
  );

  it.each([
    ['the old template is wanted again', 'metal-v1', 3],
    ['a third one is wanted', 'metal-v3', 3],
    ['the old one is wanted again, of fewer machines', 'metal-v1', 1],
    ['a third one is wanted, of fewer machines', 'metal-v3', 1],
  ])(
    'loses no machine to a move that its predecessor had in hand, where meanwhile %s',
    (_, className, replicas) => {
      // How much of the move came in time.
      for (let early = 0; early <= 2; early += 1) {
        const pool = drive(poolBeforeUpdate({ nodes: 3 }));
        pool.patchDeployment({ spec: { revisionHistoryLimit: 0 } });
        pool.settle();
        pool.report('node-01', 'successful');
        pool.settle();
        pool.report('node-02', 'successful');
        const inHand = () =>
          planPool(pool.world.snapshot(), {}, pool.now()).find(({ kind }) => kind === 'move')
            ?.writes;
        while (inHand() === undefined) pool.writeOnly(1);
        const writes = inHand()!;
        writes.slice(0, early).forEach((write) => pool.world.perform(write, pool.now()));
        pool.patchDeployment({ spec: { replicas } });
        pool.useClass(className);
        pool.pass(1);
        pool.settle();
        for (const node of ready(pool)) {
          pool.report(node, 'successful');
          pool.settle();
        }
        writes.slice(early).every((write) => pool.world.perform(write, pool.now()));
        pool.settle();
        const { machines, machineSets } = pool.world.snapshot();
        const sets = new Set(machineSets.map(({ metadata }) => metadata?.uid));
        expect(
          machines.filter(({ metadata }) => !sets.has(metadata?.ownerReferences?.[0]?.uid)),
        ).toEqual([]);
        expect(machines).toHaveLength(replicas);
      }
    },
  );

  it('goes on after any write of its predecessor, and writes nothing again that is written', () => {
    let isKilled = true;
    let kill = 0;
    for (; isKilled; kill += 1) {
      const played = playKilled(kill);
      ({ isKilled } = played);
      expect(played).toEqual({
        isKilled,
        inVain: [],
        classes: ['metal-v2', 'metal-v2'],
        sizes: [0, 2],
        claims: 2,
      });
    }
    expect(kill).toBeGreaterThan(25);
  });
});

/**
 * A rollout of two nodes whose orchestrator is stopped after so many writes; another one goes on a
 * minute later.
 */
function playKilled(kill: number) {
  const pool = drive(poolBeforeUpdate({ nodes: 2 }));
  const inVain: string[] = [];
  const claims = new Set<string>();
  const stored = (): string =>
    JSON.stringify({ ...pool.world.snapshot() }, (key, value: unknown) =>
      key === 'resourceVersion' ? undefined : value,
    );
  let writes = 0;
  let isSettled = false;
  let isKilled = false;
  const carryOut = (write: Write): boolean => {
    if (!isKilled && writes === kill) {
      isKilled = true;
      pool.pass(1);
    }
    if (isKilled && writes === kill) return false;
    const before = stored();
    if (!pool.world.perform(write, pool.now())) return false;
    if (write.verb.startsWith('check')) return true;
    writes += 1;
    if (stored() === before) inVain.push(JSON.stringify(write));
    return true;
  };
  while (!isSettled) {
    const decisions = planPool(pool.world.snapshot(), {}, pool.now());
    const wasKilled = isKilled;
    for (const decision of decisions) {
      decision.writes.every(carryOut);
      if (isKilled && !wasKilled) break;
    }
    if (isKilled && !wasKilled) kill = -1;
    for (const { metadata } of pool.world.snapshot().nodes) {
      if (metadata?.annotations?.[marks.selectedSince] !== undefined) {
        claims.add(`${metadata.name} ${metadata.annotations[marks.selectedSince]}`);
      }
    }
    const told = decisions.length === 0 ? ready(pool) : [];
    for (const node of told) pool.report(node, 'successful');
    isSettled = decisions.length === 0 && told.length === 0;
  }
  const sizes = pool.world.snapshot().machineSets.map(({ spec }) => spec.replicas);
  return { isKilled, inVain, classes: pool.classes(), sizes, claims: claims.size };
}
