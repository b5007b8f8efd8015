import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import type { MemoryNode, MemoryNodeOptions, UnitProcess } from '../src/index.js';
import {
  annotationsOf,
  config,
  labelsOf,
  makeReady,
  runUntilIdle,
  secretOf,
  settledNode,
} from './fixture.js';
import { answerOf, boot, reboots, runUntilNoted } from './reboots/machine.js';

interface Life {
  /** Milliseconds from the order to the first start. */
  readonly from?: number;
  /** How long each process answers. */
  readonly answers: number;
  /** Between two processes. */
  readonly pause: number;
}

/** A kubelet whose processes come and go in the node's own time. */
function livingKubelet({ from = 0, answers, pause }: Life, now: () => number) {
  const at = (): { readonly start: number; readonly age: number } => {
    const start = Math.floor((now() - from) / (answers + pause));
    return { start, age: now() - from - start * (answers + pause) };
  };
  const isAlive = (): boolean => now() >= from && at().age < answers;
  return {
    isAlive,
    process: (): UnitProcess => ({
      mainPID: isAlive() ? 100 + at().start : 0,
      restartMilliseconds: pause,
    }),
  };
}

/** What the Node says after an update that needs the kubelet, with a kubelet of that life. */
async function resultWith(
  life: Life,
  isTold: boolean,
  timeouts = {},
): Promise<readonly (string | undefined)[]> {
  let begin = 0;
  const memory: MemoryNode = await settledNode(config(), {
    kubelet: () =>
      kubelet.isAlive()
        ? { healthy: true, detail: 'answered 200' }
        : { healthy: false, detail: 'connection refused' },
    kubeletProcess: () => (isTold ? kubelet.process() : undefined),
  } satisfies MemoryNodeOptions);
  const kubelet = livingKubelet(life, () => memory.now() - begin);
  begin = memory.now();
  memory.setSecret(secretOf(config({ reserved: '2Gi' })));
  makeReady(memory);
  await runUntilIdle(memory, { timeouts });
  return [
    labelsOf(memory)[marks.updateResult],
    annotationsOf(memory)[marks.updateFailedReason]?.split(':')[0],
  ];
}

const forEver = 1e9;

describe('a kubelet', () => {
  it.each([
    ['stays up', { answers: forEver, pause: 5000 }],
    ['stays up after a minute', { from: 60_000, answers: forEver, pause: 5000 }],
    ['comes in the last moment', { from: 299_000, answers: forEver, pause: 5000 }],
  ])('that %s makes the update a success', async (_, life) => {
    expect(await resultWith(life, true)).toEqual(['successful', undefined]);
    expect(await resultWith(life, false)).toEqual(['successful', undefined]);
  });

  it.each([
    ['never answers', { from: forEver, answers: 1, pause: 5000 }],
    ['answers for a moment after each start', { answers: 100, pause: 5000 }],
    ['answers for seconds after each start', { answers: 4500, pause: 5000 }],
    ['answers again and again, started anew at once', { answers: 900, pause: 100 }],
  ])('that %s makes it a failure', async (_, life) => {
    expect(await resultWith(life, true)).toEqual(['failed', 'KUBELET_UNHEALTHY']);
  });

  it('that comes and goes is found out too where the init system tells nothing of it', async () => {
    expect(await resultWith({ answers: 100, pause: 5000 }, false)).toEqual([
      'failed',
      'KUBELET_UNHEALTHY',
    ]);
  });

  it('need not stay longer than it has time to come', async () => {
    expect(
      await resultWith({ answers: forEver, pause: 3_600_000 }, true, { kubeletHealth: 3000 }),
    ).toEqual(['successful', undefined]);
  });
});

it.each([
  [true, ['successful', undefined]],
  [false, ['failed', 'KUBELET_UNHEALTHY']],
])(
  'an update that leaves the kubelet alone still asks it (healthy: %s)',
  async (healthy, answer) => {
    let isOrdered = false;
    const memory = await settledNode(config(), {
      kubelet: () => ({ healthy: healthy || !isOrdered, detail: 'no answer' }),
    });
    isOrdered = true;
    makeReady(memory);
    await runUntilIdle(memory);
    expect(answerOf(memory)).toEqual(answer);
  },
);

describe.each(['await-kubelet-after-boot', 'record-applied', 'restart-pods'])(
  'after another boot that follows %s',
  (step) => {
    it.each([
      ['stays up', 0, ['successful', undefined]],
      ['is a new process at every look', 1, ['failed', 'KUBELET_UNHEALTHY']],
    ])('a kubelet that %s is judged again', async (_, restartsPerLook, answer) => {
      let mainPID = 100;
      let restarts = 0;
      const memory = await settledNode(config(), {
        command: (__, node) => reboots(node),
        kubeletProcess: () => {
          mainPID += restarts;
          return { mainPID, restartMilliseconds: 5000 };
        },
      });
      memory.setSecret(secretOf(config({ os: '1.1.0' })));
      makeReady(memory);
      await runUntilNoted(memory, `"${step}"\n`);
      restarts = restartsPerLook;
      boot(memory, '1.1.0', 'boot-3');
      await runUntilIdle(memory);
      expect(answerOf(memory)).toEqual(answer);
    });
  },
);
