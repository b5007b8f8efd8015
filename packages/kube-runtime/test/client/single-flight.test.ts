import { describe, expect, it } from '@jest/globals';
import { SingleFlight } from '../../src/client/access/single-flight.js';

type Step = 'run' | 'forget' | 'first resolves' | 'first rejects';

describe('SingleFlight', () => {
  it.each<[string, readonly Step[], number]>([
    ['shares work that is running', ['run', 'run'], 1],
    ['starts again after a success', ['run', 'first resolves', 'run'], 2],
    ['starts again after a failure', ['run', 'first rejects', 'run'], 2],
    ['starts again once the running work is forgotten', ['run', 'forget', 'run'], 2],
    [
      'keeps sharing newer work when forgotten work settles',
      ['run', 'forget', 'run', 'first rejects', 'run'],
      2,
    ],
  ])('%s', async (_, steps, starts) => {
    const flight = new SingleFlight<void>();
    const started: { resolve(): void; reject(): void }[] = [];
    const work = () =>
      new Promise<void>((resolve, reject) => {
        started.push({ resolve, reject });
      });

    for (const step of steps) {
      if (step === 'run') flight.run(work).catch(() => undefined);
      if (step === 'forget') flight.forget();
      if (step === 'first resolves') started[0]?.resolve();
      if (step === 'first rejects') started[0]?.reject();
      await new Promise(setImmediate);
    }

    expect(started).toHaveLength(starts);
  });
});
