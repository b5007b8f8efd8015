import { falseIfLate, until } from '@gardener-inplace-tests/cluster/until';
import { isKubeError } from '@gardener-inplace/kube-runtime';
import type { Check } from './check.js';

/** What was found so far. */
export type Finding = Omit<Check, 'title'>;

/**
 * Looks again and again until nothing is wrong; after the limit, what is still wrong is the answer.
 */
export async function eventually(
  title: string,
  look: () => Promise<Finding>,
  seconds = 30,
  pauseMilliseconds = 200,
): Promise<Check> {
  let finding: Finding = { problems: [] };
  const isFine = async (): Promise<boolean> => {
    finding = await look().catch(refusalOf);
    return finding.problems.length === 0;
  };
  const isInTime = await until(title, isFine, { seconds, pauseMilliseconds }).then(
    () => true,
    falseIfLate,
  );
  return {
    title,
    ...finding,
    ...(!isInTime && { problems: [...finding.problems, `still so after ${seconds} s`] }),
  };
}

/** A check that something happens. */
export const happens = (
  title: string,
  holds: () => boolean | Promise<boolean>,
  seconds: number,
): Promise<Check> =>
  eventually(
    title,
    async () => ({ problems: unless(await holds(), 'it did not happen') }),
    seconds,
  );

/** A server that refuses to be asked is a finding; anything else is a mistake of the suite. */
const refusalOf = (error: unknown): Finding => {
  if (!isKubeError(error)) throw error;
  return { problems: [`${error.code} ${error.reason}: ${error.message}`] };
};

/** A list of one problem where something does not hold. */
export const unless = (holds: boolean, problem: string): readonly string[] =>
  holds ? [] : [problem];
