import { expect, test } from '@jest/globals';
import { Unavailable } from '../checks/check.js';
import { givenOptions } from '../command.js';
import { type Options, planCases } from './plan.js';

/** A case takes a few seconds; one that takes this long hangs. */
const limitMilliseconds = 120_000;
const options = givenOptions<Options>();

if (process.platform === 'linux') {
  const { setup, reference, cases } = await planCases(options);
  const traced = { ...setup, trace: options.trace === true ? console.log : undefined };
  console.log(
    `Playing ${cases.length} cases. To replay one: npm run check -- agent-crashes --trace NAME`,
  );
  for (const { name, run } of cases) {
    test.concurrent(
      name,
      async () => expect(await run(traced, reference)).toEqual([]),
      limitMilliseconds,
    );
  }
} else {
  test('every case', () => Promise.reject(new Unavailable('the node agent runs only on Linux')));
}
