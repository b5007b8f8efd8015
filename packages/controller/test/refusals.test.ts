import { afterEach, describe, expect, it } from '@jest/globals';
import { marks, resources } from '@gardener-inplace/api';
import { KubeError } from '@gardener-inplace/kube-runtime';
import type { Write } from '@gardener-inplace/rollout';
import { FaultyNodes } from '../src/loop/faulty-nodes.js';
import { RefusalBackoff } from '../src/loop/refusal-backoff.js';
import { pod, type PoolWorld, startPoolWorld } from './pool-world.js';

let world: PoolWorld | undefined;
afterEach(async () => {
  await world?.stop();
  world = undefined;
});

describe('a pool whose decisions are refused', () => {
  it('is planned ever more rarely', () => {
    const backoff = new RefusalBackoff();
    const delays = Array.from({ length: 5001 }, () => backoff.next([{}]));
    expect([0, 1, 2, 3, 20, 5000].map((rounds) => delays[rounds])).toEqual([
      20, 40, 80, 160, 30_000, 30_000,
    ]);
  });

  it('waits as long as the server asks for', () => {
    expect(new RefusalBackoff().next([{ retryAfterSeconds: 7 }])).toBe(7000);
  });

  it('is retried quickly again after a reconcile without refusals', () => {
    const backoff = new RefusalBackoff();
    backoff.next([{}]);
    backoff.reset();
    expect(backoff.next([{}])).toBe(20);
  });
});

describe('a node that has refused ten writes', () => {
  const write: Write = {
    store: 'target',
    resource: resources.nodes,
    object: { name: 'a' },
    verb: 'patch',
    type: 'merge',
    body: {},
  };

  it.each([
    ['in an outage', 503, undefined, 15],
    ['by denying them', 403, undefined, 600],
    ['and accepts another step at once', 403, 0, 600],
    ['and accepts another step a day later', 403, 24 * 3600, 0],
    ['a day ago', 403, 'no write for a day', 0],
  ] as const)(
    '%s is not left out for longer than it deserves after one conflict',
    (_, code, acceptsAfter, seconds) => {
      let now = 0;
      const faulty = new FaultyNodes({ monotonic: () => now }, () => undefined);
      const error = new KubeError({ code, reason: 'Unknown', message: 'no' });
      for (let count = 0; count < 10; count += 1) {
        faulty.noteRefusal('configure', {
          done: false,
          write,
          why: 'no',
          isConflictOrGone: false,
          error,
        });
        now += Math.max(20_000, faulty.nextRetry(['a']));
      }
      now += (acceptsAfter === 'no write for a day' ? 24 * 3600 : (acceptsAfter ?? 0)) * 1000;
      if (typeof acceptsAfter === 'number') faulty.noteAccepted('candidate', [write]);
      faulty.noteRefusal('select', { done: false, write, why: 'changed', isConflictOrGone: true });
      expect(faulty.nextRetry(['a'])).toBe(seconds * 1000);
    },
  );
});

describe('a pool that waits for a disruption budget', () => {
  it('goes on when the budget changes, although nothing on its nodes does', async () => {
    world = await startPoolWorld({ replicas: 1 });
    world.startController();
    await world.until(() => world!.deployment().status?.availableReplicas === 1);
    await world.client.create(resources.podDisruptionBudgets, {
      metadata: { name: 'web', namespace: 'default' },
      spec: { minAvailable: 1, selector: { matchLabels: { app: 'web' } } },
    } as never);
    await world.client.create(resources.pods, pod('web', 'node-01'));
    const conditions = [{ type: 'Ready', status: 'True' }];
    await world.client.patch(
      resources.pods,
      { namespace: 'default', name: 'web' },
      { type: 'strategic', body: { status: { phase: 'Running', conditions } } },
      { subresource: 'status' },
    );
    await world.useClass('metal-v2');
    const isCandidate = (): boolean =>
      world!.nodes()[0]?.metadata?.labels?.[marks.candidate] !== undefined;
    await world.until(isCandidate);
    expect(world.nodes()[0]?.spec?.unschedulable).not.toBe(true);
    await world.client.patch(
      resources.podDisruptionBudgets,
      { namespace: 'default', name: 'web' },
      { type: 'merge', body: { spec: { minAvailable: 0 } } },
    );
    await world.until(() => world!.nodes()[0]?.spec?.unschedulable === true);
  });
});
