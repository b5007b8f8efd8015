import { createManualClock, type KubeClient, KubeError } from '@gardener-inplace/kube-runtime';
import type { ConductorWrite } from '@gardener-inplace/rollout';
import { expect, it } from '@jest/globals';
import { ConductorRights } from '../src/node-pools/conductor-rights.js';

it('a conductor does without a mark for a minute after the server has denied it, and keeps the others', async () => {
  const clock = createManualClock();
  const rights = new ConductorRights({ target: {} as KubeClient, clock });
  const write = { purpose: 'close', object: { name: 'node-1' } } as ConductorWrite;
  const error = new KubeError({
    code: 403,
    reason: 'Forbidden',
    message: 'the conductor may change only the labels',
  });
  const denied = (): string[] => ['close', 'stage'].filter((purpose) => rights.isDenied(purpose));
  expect(denied()).toEqual([]);

  expect(
    rights.noteRefusal(write, {
      done: false,
      write,
      why: error.message,
      isConflictOrGone: false,
      error,
    }),
  ).toBe(true);
  await clock.advance(59_999);
  expect(denied()).toEqual(['close']);
  await clock.advance(1);
  expect(denied()).toEqual([]);
});
