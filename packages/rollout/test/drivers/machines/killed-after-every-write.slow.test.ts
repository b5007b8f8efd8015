import { describe, expect, it } from '@jest/globals';
import { readMarks } from '@gardener-inplace/node-state/marks';
import { planPool } from '../../../src/index.js';
import { trimPod } from '../../../src/drain/trim-pod.js';
import { pod, poolBeforeUpdate, withMachineTimeout } from '../../support/pool-builder.js';
import { askedUntil, drive } from '../../support/pool-driver.js';

describe.each(['shipped', 'gep'] as const)(
  'a controller that is killed after every write (%s)',
  (vocabulary) => {
    it.each([[[0]], [[-300]], [[300]], [[300, -300, 0]]])(
      'finishes three rollouts and claims each node once in each, with clocks off by %j s',
      (skews) => {
        const pool = drive({
          ...poolBeforeUpdate({ nodes: 3, zones: 2 }),
          pods: [pod('web', 'node-01'), pod('db', 'node-01')],
        });
        for (const className of ['metal-v2', 'metal-v3', 'metal-v2']) {
          pool.useClass(className);
          const claims = new Set<string>();
          for (let starts = 0; ; starts += 1) {
            expect(starts).toBeLessThan(200);
            pool.pass(1 / 60);
            const now = new Date(
              Date.parse(pool.now()) + skews[starts % skews.length]! * 1000,
            ).toISOString();
            const writes = planPool(pool.world.snapshot(), { vocabulary }, now).flatMap(
              (decision) => decision.writes,
            );
            const first = writes.find(({ verb }) => !verb.startsWith('check-'));
            if (first === undefined) break;
            pool.world.perform(first, now);
            for (const [name, phase] of Object.entries(pool.phases())) {
              if (phase === 'Ready') pool.report(name, 'successful');
            }
            for (const node of pool.world.snapshot().nodes) {
              const { claim } = readMarks(node);
              if (claim !== undefined) claims.add(`${node.metadata?.name} ${claim.since}`);
            }
          }
          expect({
            classes: pool.classes(),
            cordoned: pool.cordoned(),
            claims: claims.size,
          }).toEqual({
            classes: [className, className, className],
            cordoned: [],
            claims: 3,
          });
        }
      },
    );
  },
);

it('deletes a pod without setting its DisruptionTarget condition a second time', () => {
  const pool = drive(poolBeforeUpdate({ nodes: 1 }));
  while (pool.selected().length === 0) pool.writeOnly(1);
  pool.pass(120);
  const pods = [
    pod('a', 'node-01'),
    pod('b', 'node-01', {
      status: {
        conditions: [{ type: 'DisruptionTarget', status: 'True', reason: 'DeletionByNodeDrain' }],
      },
    }),
    pod('c', 'node-01', {
      status: {
        conditions: [{ type: 'DisruptionTarget', status: 'True', reason: 'EvictionByEvictionAPI' }],
      },
    }),
  ];
  const snapshot = askedUntil({ ...pool.world.snapshot(), pods: pods.map(trimPod) }, pool.now());
  const writes = planPool(withMachineTimeout(snapshot), {}, pool.now()).flatMap(
    (decision) => decision.writes,
  );
  expect(
    writes.flatMap((write) =>
      write.verb === 'delete' ? [[write.object.name, write.condition?.type]] : [],
    ),
  ).toEqual([
    ['a', 'DisruptionTarget'],
    ['b', undefined],
    ['c', 'DisruptionTarget'],
  ]);
});
