import type { Pod } from '@gardener-inplace/api';
import type { HostFacts } from '@gardener-inplace/simulation';

export const minute = 60_000;
export const soakMinutes = 12;

export interface Version {
  readonly name: string;
  readonly isBad: boolean;
  /** What it changes on a host. */
  readonly facts: Partial<HostFacts>;
  /** A host that has died boots again, only to die once more. */
  readonly bootsAgain?: true;
  /** After a quick reboot the agent reports success, but the kubelet never starts. */
  readonly stopsKubelet?: true;
  /** Only the pods of the Deployment `web` show the fault, so an empty node looks healthy. */
  readonly needsLoad?: true;
  /** Those pods run, and fail only their readiness probe. */
  readonly isMerelyUnready?: true;
  /**
   * The policy has a check and hooks. This is what the check does, so many minutes after a host has
   * booted the version.
   */
  readonly check?: (minutes: number, showsAfter: number) => 'passes' | 'fails' | 'hangs';
}

/**
 * What every host has before its update. The taint and the true condition were there before, and
 * must not count.
 */
export const oldFacts = {
  osImage: 'Garden Linux 1443.8.0',
  kubeletVersion: '1.36.2',
  allocatable: { memory: '512Gi', 'hugepages-1Gi': '16Gi', 'nvidia.com/gpu': '8' },
  conditions: { DiskPressure: false, KernelDeadlock: false, FrequentKubeletRestart: true },
  taints: [{ key: 'dedicated', effect: 'NoSchedule' }],
} as const;
export const newImage = 'Garden Linux 1592.4.0';

const offering = (name: string, quantity: string) => ({
  allocatable: { ...oldFacts.allocatable, [name]: quantity },
});
const tainted = (effect: 'NoSchedule' | 'NoExecute' | 'PreferNoSchedule') => ({
  taints: [...oldFacts.taints, { key: 'example.com/unhealthy', effect }],
});
const reporting = (type: string) => ({ conditions: { ...oldFacts.conditions, [type]: true } });
export const appOf = (pod: Pod | undefined): string | undefined => pod?.metadata?.labels?.['app'];
const affecting = (app: string) => (behavior: 'unready' | 'crash-looping' | 'completing') => ({
  podBehavior: (pod: Pod) => (appOf(pod) === app ? behavior : 'healthy'),
});
const daemon = affecting('device-plugin');
const application = affecting('web');

const bad = (name: string, facts: Version['facts']): Version => ({ name, isBad: true, facts });
const good = (name: string, facts: Version['facts']): Version => ({ name, isBad: false, facts });

/** Consecutive seeds go through this list. */
export const versions: readonly Version[] = [
  good('changes nothing', {}),
  bad('loses a GPU', offering('nvidia.com/gpu', '7')),
  bad('loses its huge pages', offering('hugepages-1Gi', '0')),
  bad('gets a NoSchedule taint', tainted('NoSchedule')),
  bad('gets a NoExecute taint', tainted('NoExecute')),
  good('has less memory', { ...offering('memory', '500Gi'), ...tainted('PreferNoSchedule') }),
  bad('deadlocks its kernel', reporting('KernelDeadlock')),
  bad('leaves a DaemonSet pod unready', daemon('unready')),
  bad('crashes a DaemonSet pod', daemon('crash-looping')),
  bad('rejects every pod', { podBehavior: () => 'rejected' }),
  good('has a container that exits with 0', daemon('completing')),
  bad('dies', { isUp: false }),
  { ...bad('dies again and again', { isUp: false }), bootsAgain: true },
  {
    ...bad('fails a check', {}),
    check: (minutes, showsAfter) => (minutes < showsAfter ? 'passes' : 'fails'),
  },
  {
    ...bad('makes a check hang', {}),
    check: (minutes, showsAfter) => (minutes < showsAfter ? 'passes' : 'hangs'),
  },
  { ...bad('makes a check flap', {}), check: (minutes) => (minutes % 3 < 2 ? 'passes' : 'fails') },
  {
    ...good('passes a check after a while', {}),
    check: (minutes) => {
      if (minutes < 1) return 'hangs';
      return minutes < 3 ? 'fails' : 'passes';
    },
  },
  { ...bad('stops its kubelet', {}), stopsKubelet: true },
  {
    ...bad('leaves an application unready', application('unready')),
    needsLoad: true,
    isMerelyUnready: true,
  },
  { ...bad('crashes an application', application('crash-looping')), needsLoad: true },
];

/**
 * What goes wrong in the cluster whatever the version. `at` is in minutes from the change of the
 * pool.
 */
export type Noise =
  | { readonly kind: 'old crash'; readonly replicas: number }
  | { readonly kind: 'restarting DaemonSet' }
  | { readonly kind: 'failing CronJob'; readonly at: number; readonly everyMinutes: number }
  | { readonly kind: 'slow loader'; readonly minutes: number }
  | {
      readonly kind: 'wrong tag in a Deployment' | 'wrong tag in a DaemonSet';
      readonly at: number;
    };

/** Of an InPlacePool. A typo is corrected, and a deleted pool is created again, after `minutes`. */
export type Edit =
  | { readonly kind: 'add a flag'; readonly at: number }
  | {
      readonly kind: 'mistype the selector' | 'delete the pool';
      readonly at: number;
      readonly minutes: number;
    };

/**
 * The last four apply to the node that was started last, and do nothing unless it is in the state
 * that they name.
 */
export type Disturbance =
  /** The program dies after so many further writes, and is started again `minutes` later. */
  | { readonly kind: 'kill'; readonly afterWrites: number; readonly minutes: number }
  /**
   * The program's requests fail for `minutes`. Its watches are silent for that long, and `watchLag`
   * minutes more.
   */
  | { readonly kind: 'outage'; readonly minutes: number; readonly watchLag: number }
  | { readonly kind: 'set the clock'; readonly minutesAhead: number }
  /** Its kubelet registers it again at once. */
  | { readonly kind: 'delete a healthy Node'; readonly index: number }
  | { readonly kind: 'scale down a waiting node' }
  | { readonly kind: 'scale down a healthy node' }
  | { readonly kind: 'delete an unhealthy Node' }
  | { readonly kind: 'replace an unhealthy Machine' }
  | { readonly kind: 'lose a rebooting host' };

export interface Story {
  readonly nodes: number;
  readonly maxUnavailable: number;
  readonly waitForPods: boolean;
  readonly rebootMinutes: number;
  /**
   * The Node stays Ready throughout a reboot. Only these stories have Leases, because renewals take
   * most of a story's time.
   */
  readonly isQuick: boolean;
  /** Of the Deployment `web`. */
  readonly replicas: number;
  readonly version: Version;
  /** Minutes from the boot until the version shows what it does. Always less than the soak. */
  readonly showsAfter: number;
  /** Of the program under test, at its first start. */
  readonly minutesAhead: number;
  /** Of kubelets and agents. */
  readonly hostMinutesAhead: number;
  /** In order; `at` is in minutes from the change of the pool. */
  readonly disturbances: readonly (Disturbance & { readonly at: number })[];
  readonly noise: readonly Noise[];
  /**
   * For an InPlacePool: the minute from which each host says that it is outdated. Empty if all do
   * so at once.
   */
  readonly asksAt: readonly number[];
  readonly edit: Edit | undefined;
}

/** mulberry32 */
function randomFrom(seed: number): () => number {
  let state = Math.imul(seed, 0x9e3779b1);
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

function diceFrom(seed: number) {
  const random = randomFrom(seed);
  const between = (least: number, most: number): number =>
    least + Math.floor(random() * (most - least + 1));
  const oneOf = <T>(...choices: readonly T[]): T => choices[between(0, choices.length - 1)]!;
  return { random, between, oneOf };
}

/** Chosen so that the seeds of the default run have every kind of story, which a test checks. */
const salt = 52059;

/**
 * What surrounds the rollout. `shows` is the minute at which the first node shows what the version
 * does.
 */
function surroundingsOf(
  seed: number,
  nodes: number,
  shows: number,
): Pick<Story, 'replicas' | 'noise' | 'asksAt' | 'edit'> {
  const { random, between, oneOf } = diceFrom(seed + 2 * salt);
  const asksAt =
    random() < 0.3 ? Array.from({ length: nodes }, () => between(0, oneOf(20, 120))) : [];
  const moment = (): number =>
    (asksAt.length > 0 ? Math.min(...asksAt) : 0) +
    oneOf(1, shows + between(1, 8), between(1, 30)) +
    0.1;
  const noises: readonly Noise[] = [
    { kind: 'old crash', replicas: between(1, 2) },
    { kind: 'restarting DaemonSet' },
    { kind: 'failing CronJob', at: oneOf(0, moment()), everyMinutes: oneOf(5, 10) },
    { kind: 'slow loader', minutes: between(8, 20) },
    { kind: oneOf('wrong tag in a Deployment', 'wrong tag in a DaemonSet'), at: moment() },
  ];
  const share = oneOf(0, 0.25, 0.5);
  const edits: readonly Edit[] = [
    { kind: 'add a flag', at: moment() },
    { kind: 'mistype the selector', at: moment(), minutes: oneOf(1, 5, 20) },
    { kind: 'delete the pool', at: moment(), minutes: oneOf(0, 1, 5) },
  ];
  return {
    replicas: oneOf(2, nodes),
    noise: noises.filter(() => random() < share),
    asksAt,
    edit: random() < 0.5 ? oneOf(...edits) : undefined,
  };
}

export function storyOf(seed: number): Story {
  const { random, between, oneOf } = diceFrom(seed);
  const version = versions[seed % versions.length]!;
  const slowMinutes = between(2, 4);
  const quick = diceFrom(seed + salt);
  const isQuick = version.stopsKubelet === true || quick.random() < 0.2;
  const rebootMinutes = isQuick ? quick.between(10, 30) / 60 : slowMinutes;
  const showsAfter =
    !version.stopsKubelet && (version.bootsAgain || random() < 0.7)
      ? between(1, soakMinutes - 1)
      : 0;
  const shows = rebootMinutes + showsAfter;
  // Most disturbances are aimed at the moments that matter: the reboot, the fault, and the end of
  // the soak.
  const moment = (): number =>
    Math.max(
      0,
      oneOf(1, shows, rebootMinutes + soakMinutes, between(0, 2 * soakMinutes)) +
        between(-8, 8) / 4,
    ) + 0.05;
  const whileDown = (): number => between(5, 4 * slowMinutes - 1) / 4;
  const whileUnhealthy = (): number =>
    version.isBad ? oneOf(whileDown(), shows + between(2, 5), shows + between(2, 40)) : whileDown();
  const skew = (): number => oneOf(-120, -20, 20, 120);
  const draws: readonly (() => Story['disturbances'][number])[] = [
    () => ({
      at: oneOf(0, moment(), moment()),
      kind: 'kill',
      afterWrites: oneOf(0, 0, 1, 2, 3, 4),
      minutes: oneOf(0, 3, 20),
    }),
    () => ({ at: moment(), kind: 'outage', minutes: oneOf(1, 5, 20), watchLag: oneOf(0, 3) }),
    () => ({ at: moment(), kind: 'set the clock', minutesAhead: skew() }),
    () => ({ at: moment(), kind: oneOf('scale down a waiting node', 'scale down a healthy node') }),
    () => ({
      at: whileUnhealthy(),
      kind: oneOf(
        'delete an unhealthy Node',
        'delete an unhealthy Node',
        'replace an unhealthy Machine',
      ),
    }),
    () => ({ at: whileDown(), kind: 'lose a rebooting host' }),
    () => ({ at: moment(), kind: 'delete a healthy Node', index: oneOf(0, 0, 1, 2) }),
  ];
  const drawn = Array.from({ length: between(1, 4) }, () =>
    draws[oneOf(0, 0, 1, 1, 2, 3, 4, 4, version.isBad ? 1 : 5, 6)]!(),
  );
  // The hardest case is a planner that saw the canary healthy, and next looks when its clock says
  // that the soak is over.
  const at = shows - 0.5;
  const blindSpot = oneOf<Story['disturbances']>(
    [],
    [{ at, kind: 'outage', minutes: soakMinutes + 1, watchLag: 3 }],
    [{ at, kind: 'outage', minutes: soakMinutes + 1, watchLag: 3 }],
    [{ at, kind: 'kill', afterWrites: 0, minutes: soakMinutes + 1 }],
    [{ at, kind: 'set the clock', minutesAhead: 240 }],
  );
  const cleanUp =
    version.facts.isUp === false
      ? [{ at: shows + between(2, 4), kind: 'delete an unhealthy Node' as const }]
      : [];
  const nodes = oneOf(1, 2, 3, 3, 3, 4);
  return {
    nodes,
    isQuick,
    ...surroundingsOf(seed, nodes, shows),
    maxUnavailable: between(1, 3),
    waitForPods: oneOf(true, false),
    rebootMinutes,
    version,
    showsAfter,
    minutesAhead: oneOf(0, skew()),
    hostMinutesAhead: oneOf(0, 0, skew()),
    disturbances: [...drawn, ...blindSpot, ...cleanUp].toSorted((a, b) => a.at - b.at),
  };
}
