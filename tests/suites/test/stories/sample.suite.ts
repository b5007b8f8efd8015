// Stories that end in every way, for stories.slow.test.ts to run in a jest of their own.
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, test } from '@jest/globals';
import { type Check, Unavailable } from '../../src/checks/check.js';
import { tell } from '../../src/checks/tell.js';

const fine: Check = { title: 'fine', problems: [] };
const broken: Check = { title: 'broken', problems: ['the node is gone'] };
const fail = (error: Error) => () => Promise.reject(error);
const hang = () => sleep(600_000, undefined, { ref: false });

const stories: Readonly<Record<string, readonly (Check | (() => Promise<unknown>))[]>> = {
  passes: [fine, fine, fine],
  fails: [fine, broken, fine],
  throws: [fine, fail(new Error('a slip'))],
  'cannot-run': [fail(new Unavailable('no root'))],
  'fails-and-cannot-go-on': [broken, fail(new Unavailable('no root'))],
  'checks-nothing': [],
  hangs: [hang],
  'is-interrupted': [async () => process.kill(process.pid, 'SIGTERM'), hang],
};

for (const [name, steps] of Object.entries(stories)) {
  const play = () =>
    tell(name, async function* ({ undo }) {
      await undo.add(() => console.error(`${name} is undone`));
      for (const step of steps) {
        if (typeof step === 'function') await step();
        else yield step;
      }
    });
  test.concurrent(name, play, name === 'hangs' ? 100 : 600_000);
}

describe('a server', () => {
  beforeAll(fail(new Error('no server')));
  afterAll(() => console.error('the start is undone'));
  for (const name of ['unasked', 'cannot-start-1', 'cannot-start-2']) {
    test.concurrent(name, async () => undefined);
  }
});
