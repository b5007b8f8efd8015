import { describe, expect, it } from '@jest/globals';
import { createManualClock, KubeError, requireAccess } from '../../src/index.js';

/** Answers one review after the other with a verdict or a status code. The last answer stays. */
const outcomeOf = async (
  answers: readonly (boolean | number)[],
  patienceMilliseconds: number,
): Promise<unknown> => {
  const clock = createManualClock();
  let asked = 0;
  const create = async () => {
    const answer = answers[asked] ?? answers.at(-1);
    asked += 1;
    if (typeof answer === 'number') {
      throw new KubeError({ code: answer, reason: 'Failure', message: 'failed' });
    }
    return { status: { allowed: answer } } as never;
  };
  const outcome = requireAccess(
    { create },
    [{ apiGroups: [''], resources: ['nodes'], verbs: ['patch'] }],
    { clock, patienceMilliseconds },
  );
  const told = outcome.then(
    () => 'allowed',
    ({ code }: { readonly code: unknown }) => code,
  );
  await clock.advance(patienceMilliseconds + 2000);
  return told;
};

describe('an access review while the API server restarts', () => {
  it.each<[readonly (boolean | number)[], unknown]>([
    [[0, 500, 403, 401, true], 'allowed'],
    [[false, true], 'allowed'],
    [[false, 403, false, true], 'allowed'],
    [[403, false], 'ACCESS_MISSING'],
    [[403], 403],
    [[400, true], 400],
  ])('with time to retry, the answers %j end in %s', async (answers, outcome) =>
    expect(await outcomeOf(answers, 60_000)).toBe(outcome),
  );

  it.each<[readonly (boolean | number)[], unknown]>([
    [[500, true], 500],
    [[false, true], 'ACCESS_MISSING'],
  ])('without time to retry, the answers %j end in %s', async (answers, outcome) =>
    expect(await outcomeOf(answers, 0)).toBe(outcome),
  );
});
