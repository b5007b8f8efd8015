import { fork } from 'node:child_process';
import { join } from 'node:path';
import { cloudProfileImpact, findCloudProfile, judgeShoot } from '@gardener-inplace/validation';
import { landscapeOf, type Landscape } from '../landscape/landscape.js';
import { type Effort, timeAgainst } from '../measure.js';
import { messageFrom } from '../message-from.js';
import type { Ceiling, Comparison } from '../row.js';

export const profileImpactRow = 'impact of a CloudProfile';
export const impactGrowthRows = {
  time: 'ten times the Shoots: time',
  memory: 'ten times the Shoots: memory',
} as const;

const few = 3_000;
const many = 30_000;

/**
 * The call for one landscape. It is tried first, because a call that gives up early would be fast.
 * @throws Error if the change is refused, or a pool gets no answer
 */
export function impactOn({ change, now }: Landscape): () => unknown {
  const call = () => cloudProfileImpact(change, { now });
  const { allowed, errors, pools, unanswered } = call();
  const expected = change.shoots.flatMap(({ spec }) => spec.provider.workers ?? []).length;
  if (!allowed || pools.length !== expected) {
    const cause = JSON.stringify(errors[0] ?? unanswered[0]);
    throw new Error(`the change is meant to be allowed, with ${expected} answers: ${cause}`);
  }
  return call;
}

/** The verdict on each Shoot as it is. Its profile is looked up before, which is not timed. */
function verdictsOn({ change, now }: Landscape): () => unknown {
  const profiles = [change.old, ...change.namespacedProfiles];
  const requests = change.shoots.map((shoot) => ({
    old: shoot,
    shoot,
    cloudProfile: findCloudProfile(shoot, profiles),
  }));
  const countAllowed = () => requests.filter((each) => judgeShoot(each, { now }).allowed).length;
  if (countAllowed() < requests.length) throw new Error('every Shoot is meant to be valid');
  return countAllowed;
}

/** The whole answer for a changed CloudProfile, against one verdict for each Shoot. */
export function profileImpact(effort: Effort): Comparison {
  const landscape = landscapeOf(few);
  const verdicts = { name: 'one judgeShoot for each Shoot', work: verdictsOn(landscape) };
  return {
    name: profileImpactRow,
    input: `${few} Shoots that all differ`,
    // One call takes seconds, so fewer rounds are steady enough.
    ...timeAgainst(impactOn(landscape), verdicts, { ...effort, rounds: 5 }),
    limit: 5,
  };
}

/** What the landscape and the call add to the memory of a new process at the peak, in MiB. */
const measureMemory = (shoots: number): Promise<number> =>
  messageFrom<number>(
    fork(join(import.meta.dirname, 'profile-impact-probe.js'), [String(shoots)], {
      stdio: 'inherit',
    }),
  );

/** How the call grows with ten times the Shoots. Linear growth is 10. */
export async function* impactGrowth(effort: Effort): AsyncIterable<Ceiling> {
  const input = `cloudProfileImpact on ${many} Shoots`;
  const name = `${few} Shoots`;
  const limit = 12;
  const baseline = { name, value: await measureMemory(few) };
  const ours = await measureMemory(many);
  yield { name: impactGrowthRows.memory, input, unit: 'MiB', ours, baseline, limit };

  const small = { name, work: impactOn(landscapeOf(few)) };
  // The calls that `impactOn` tries are warm-up enough.
  const shortEffort = { ...effort, rounds: 3, warmUpMs: 0 };
  const timed = timeAgainst(impactOn(landscapeOf(many)), small, shortEffort);
  yield { name: impactGrowthRows.time, input, ...timed, limit };
}
