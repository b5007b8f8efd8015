import { expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { type Clock, KubeError, type KubeClient } from '@gardener-inplace/kube-runtime';
import { AgentChecksums } from '../src/machines/agent-secrets.js';

/** At that second the server has a Secret with that checksum, or answers with that code. */
type Look = readonly [second: number, answer: string | number];

async function lookAt(looks: readonly Look[]) {
  let second = 0;
  let answer: string | number = 404;
  const get = async () => {
    if (typeof answer === 'number') {
      throw new KubeError({ code: answer, reason: 'InternalError', message: 'not now' });
    }
    return { metadata: { annotations: { [marks.secretChecksum]: answer } } };
  };
  let warnings = 0;
  const clock = { monotonic: () => second * 1000 } as Clock;
  const secrets = new AgentChecksums(
    { get } as unknown as KubeClient,
    {
      warn: () => {
        warnings += 1;
      },
    },
    clock,
  );
  const checksums: (string | undefined)[] = [];
  for ([second, answer] of looks) {
    checksums.push(
      await secrets.read(
        { namespace: 'kube-system', name: 'workers' },
        new AbortController().signal,
      ),
    );
  }
  return { checksums, warnings };
}

it('reads a checksum again after two seconds', async () => {
  expect(
    await lookAt([
      [0, 'a'],
      [1, 'b'],
      [2, 'b'],
    ]),
  ).toEqual({ checksums: ['a', 'a', 'b'], warnings: 0 });
});

it.each([403, 404])('warns once about %i, and asks again after a minute', async (code) => {
  expect(
    await lookAt([
      [0, code],
      [59, 'a'],
      [60, code],
      [120, 'a'],
    ]),
  ).toEqual({ checksums: [undefined, undefined, undefined, 'a'], warnings: 1 });
});

it.each([0, 429, 500, 503])(
  'does not take %i for a missing right, and asks again after two seconds',
  async (code) => {
    expect(
      await lookAt([
        [0, code],
        [2, 'a'],
      ]),
    ).toEqual({ checksums: [undefined, 'a'], warnings: 0 });
  },
);
