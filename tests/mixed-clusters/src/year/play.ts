// A year of good weekly kernels, in which no alarm is ever answered.
import { World } from '../world/world.js';
import { day, hour, week } from './calendar.js';
import { Hosts, type Plan, type Policy } from './hosts.js';
import { YearJudge } from './judge.js';
import { Life } from './life.js';

const policies: readonly Policy[] = [
  { maxUnavailable: 2, pauseBetweenWaves: '5m', window: 'Mon-Fri 07:00-10:00' },
  { canary: 1, soak: '10m' },
  {},
];

/** After an event the cluster runs for this long, which is enough for a verdict and its alarm. */
const aftermath = 21;

export interface Year {
  readonly policy: Policy;
  readonly breaches: readonly string[];
  readonly reboots: number;
  /** How many previews have stopped the pool. */
  readonly stops: number;
  readonly longestWaitDays: number;
  /** Each change of what the pool says, for the waits that are not part of every round. */
  readonly events: readonly string[];
}

const isAtRest = ({ poolStatus: { state, needsPerson, blocker } }: Plan): boolean =>
  state === 'done' || needsPerson !== undefined || blocker?.code === 'WINDOW_CLOSED';

/** Plans take nearly all the processor time, so a pool at rest gets fewer. */
function minutesBetweenPlans(world: World, plan: Plan, eventAt: number): number {
  if (!isAtRest(plan) || world.names.some(world.isCordoned)) return 1;
  if (world.minute <= eventAt + aftermath) return 3;
  return plan.isComplete ? 6 * hour : hour;
}

export function playYear(seed: number, weeks = 52): Year {
  const policy = policies[seed % policies.length]!;
  const world = new World(8);
  world.target = 1;
  world.rebootMinutes = () => 3;
  const hosts = new Hosts(world, policy);
  const { calendar } = new Life(world, hosts, seed, weeks);
  const judge = new YearJudge(world, hosts);
  const events: string[] = [];
  while (world.minute < 0) world.tick();
  let stride = 1;
  let eventAt = 0;
  while (world.minute < weeks * week) {
    const next = world.minute + 1;
    const isDue = calendar.has(next) || next % stride === 0;
    if (isDue || next <= eventAt + aftermath) world.tick();
    else world.minute = next;
    if (!isDue) continue;
    if (calendar.run(next) || stride === 1) eventAt = next;
    const plan = hosts.act();
    judge.watch(plan);
    stride = minutesBetweenPlans(world, plan, eventAt);
    const said = plan.isComplete ? 'complete' : plan.poolStatus.needsPerson?.cause;
    if (said !== undefined && !events.at(-1)?.endsWith(said)) events.push(`day ${(next / day).toFixed(2)}: ${said}`);
  }
  return {
    policy,
    breaches: [...judge.breaches].map(([promise, detail]) => `${promise}: broken ${detail}`),
    reboots: world.updates.length,
    stops: judge.blamed.size,
    longestWaitDays: judge.longestWait / day,
    events,
  };
}
