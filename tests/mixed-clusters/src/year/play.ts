// A year of weekly kernels, in which no user accepts a failure or fixes a version.
import { firstSeedWithStop } from '../stories/stop-story.js';
import { mostUrgent, type Plan, type Policy } from '../world/in-place-pools.js';
import { World } from '../world/world.js';
import { Calendar, day, hour, week } from '../world/calendar.js';
import { Hosts } from './hosts.js';
import { YearJudge } from './judge.js';
import { Life } from './life.js';
import { hasSecondPool, Stops } from './stops.js';
import { firstSeedWithWork, planYearOfWork } from './work.js';

const policies: readonly Policy[] = [
  { maxUnavailable: 2, pauseBetweenWaves: '5m', window: 'Mon-Fri 07:00-10:00' },
  { canary: 1, soak: '10m' },
  {},
];

/** After an event the cluster runs for this long, which is enough for a stop and its alert. */
const aftermath = 21;

export interface Year {
  readonly policy: Policy;
  readonly breaches: readonly string[];
  readonly reboots: number;
  /** How many previews have stopped the pool. */
  readonly stops: number;
  /** How often a bad kernel has had to stop it. */
  readonly versionStops: number;
  /** The promises about those stops that the year has put to the test. */
  readonly tested: readonly string[];
  readonly longestWaitDays: number;
  /** Each change of what the pool says, for the waits that are not part of every round. */
  readonly events: readonly string[];
}

function isAtRest({ poolStatus: { state, needsPerson, blocker } }: Plan): boolean {
  const waitsForHours = blocker?.code === 'WINDOW_CLOSED' || blocker?.code === 'HELD_BY_POD';
  return state === 'done' || needsPerson !== undefined || waitsForHours;
}

/** Plans take nearly all the processor time, so a pool at rest gets fewer. */
function minutesBetweenPlans(world: World, plans: readonly Plan[], eventAt: number): number {
  if (!plans.every(isAtRest) || world.names.some(world.isCordoned)) return 1;
  if (world.minute <= eventAt + aftermath) return 3;
  return plans.every(({ isComplete }) => isComplete) ? 6 * hour : hour;
}

function clusterOf(seed: number, weeks: number, policy: Policy) {
  const hasBadKernels = seed >= firstSeedWithStop && seed < firstSeedWithWork;
  const world = new World(8);
  world.target = 1;
  world.rebootMinutes = () => 3;
  const calendar = new Calendar();
  const hosts = new Hosts(world, policy, hasBadKernels && hasSecondPool(seed));
  const stops = hasBadKernels ? new Stops(world, hosts, calendar, seed, weeks) : undefined;
  const life = new Life(world, hosts, calendar, seed, weeks);
  if (seed >= firstSeedWithWork) planYearOfWork(world, calendar, seed, weeks);
  if (stops !== undefined) {
    life.afflict(stops.app.name, (pod) => stops.app.findProblem(pod));
    for (let at = 5 * day; at < weeks * week; at += week) {
      calendar.add(at, () => life.replaceLostNodes());
    }
  }
  return { world, calendar, hosts, stops };
}

export function playYear(seed: number, weeks = 52): Year {
  const policy = policies[seed % policies.length]!;
  const { world, calendar, hosts, stops } = clusterOf(seed, weeks, policy);
  const judge = new YearJudge(world, hosts, stops?.app.badVersions);
  const events: string[] = [];
  while (world.minute < 0) world.tick();
  let stride = 1;
  let eventAt = 0;
  while (world.minute < weeks * week && world.circles.firstCircle === undefined) {
    const next = world.minute + 1;
    const isDue = calendar.has(next) || next % stride === 0;
    if (isDue || next <= eventAt + aftermath) world.tick();
    else world.minute = next;
    if (!isDue) continue;
    if (calendar.run(next) || stride === 1) eventAt = next;
    stops?.judge.prepare();
    const plans = hosts.act();
    const status = mostUrgent(plans);
    judge.watch(plans);
    stops?.watch(status);
    stride = minutesBetweenPlans(world, plans, eventAt);
    const said = plans.every(({ isComplete }) => isComplete)
      ? 'complete'
      : status.needsPerson?.cause;
    if (said !== undefined && !events.at(-1)?.endsWith(said)) {
      events.push(`day ${(next / day).toFixed(2)}: ${said}`);
    }
  }
  return {
    policy,
    breaches: [...judge.breaches, ...(stops?.judge.breaches ?? [])].map(
      ([promise, detail]) => `${promise}: broken in ${detail}`,
    ),
    reboots: world.updates.length,
    stops: judge.blamed.size,
    versionStops: stops?.judge.versionStops ?? 0,
    tested: [...(stops?.judge.tested ?? [])],
    longestWaitDays: judge.longestWait / day,
    events,
  };
}
