// Where a good rollout spends the time that the shell loop does not, in seeded clusters with
// ordinary applications.
import {
  clusterOf,
  type Driver,
  kinds,
  loop,
  storyOf,
  type World,
} from '@gardener-inplace-tests/mixed-clusters';
import type { Comparison } from './row.js';

export const rolloutWaitsRow = 'waits of a good rollout';

const clusters = 40;
const soakMinutes = 10;
const day = 1440;
const policies = { defaults: {}, canary: { canary: 1, soak: `${soakMinutes}m` } };
const automaticKinds = Object.entries(kinds).filter(([name]) => !name.includes('hand'));

/** One entry for each minute of a rollout: what it was spent on. */
type Minutes = readonly string[];

/** `blocker` is the code of what the pool says it waits for. */
function useOfMinute(world: World, blocker = 'nothing'): string {
  if (world.names.some(world.isRebooting)) return 'reboots';
  const cordoned = world.names.filter(world.isCordoned);
  if (cordoned.some((name) => world.podsToDrain(name).length > 0)) return 'drains';
  if (cordoned.length > 0) return 'a drained node waits';
  if (world.pods.some((pod) => pod.kind === 'DaemonSet' && !world.isHealthy(pod))) {
    return 'DaemonSets start';
  }
  return `waits for ${blocker}`;
}

function clusterFor(seed: number): World {
  const { kind, nodes, reboot, applications, doJobsCrash } = storyOf(seed);
  const { world } = clusterOf({
    kind,
    nodes,
    reboot,
    applications,
    doJobsCrash,
    limit: 1,
    hasCanary: false,
    fault: 'none',
  });
  // The network agent of these clusters is ready with its node. This one takes a minute longer.
  for (const name of world.names) {
    world.createPod({ app: 'logs', kind: 'DaemonSet', start: 2 }, name);
  }
  while (world.minute < 0) world.tick();
  return world;
}

function minutesOf(world: World, act: () => boolean, blocker?: () => string | undefined): Minutes {
  const minutes: string[] = [];
  for (; !act(); world.tick()) {
    if (world.minute > day) throw new Error('a good rollout does not finish');
    minutes.push(useOfMinute(world, blocker?.()));
  }
  return minutes;
}

/** The seed also chooses the kind of pool. The soak that the policy asks for is left out. */
function play(
  seed: number,
  policy: Parameters<Driver>[2],
): { readonly ours: Minutes; readonly peer: Minutes } {
  const [, driver] = automaticKinds[seed % automaticKinds.length]!;
  const world = clusterFor(seed);
  const pool = driver(world, 1, policy);
  const all = minutesOf(world, pool.act, () => pool.status().blocker?.code);
  const soak = [...all.keys()]
    .filter((index) => all[index] === 'waits for SOAKING')
    .slice(0, soakMinutes);
  const twin = clusterFor(seed);
  return {
    ours: all.filter((_, index) => !soak.includes(index)),
    peer: minutesOf(twin, loop(twin, 1).act),
  };
}

const meanOf = (minutes: Minutes, use: string): number =>
  minutes.filter((each) => each === use).length / clusters;

/**
 * For each policy: the cluster with the median ratio, and the mean minutes beyond the loop by what
 * they were spent on.
 */
export function* rolloutWaits(): Generator<Comparison> {
  for (const [name, policy] of Object.entries(policies)) {
    const runs = Array.from({ length: clusters }, (_, seed) => play(seed, policy));
    const totals = runs.map(({ ours, peer }) => ({
      ours: ours.length,
      peer: peer.length,
      ratio: ours.length / peer.length,
    }));
    const median = totals.sort((a, b) => a.ratio - b.ratio)[clusters / 2]!;
    const ours = runs.flatMap((run) => run.ours);
    const peer = runs.flatMap((run) => run.peer);
    const details = [...new Set([...ours, ...peer].sort())].map((use) => {
      const beyond = meanOf(ours, use) - meanOf(peer, use);
      return `${beyond.toFixed(1)} min more than the loop on average: ${use}`;
    });
    yield {
      name: rolloutWaitsRow,
      input: `${name}; median of ${clusters} clusters`,
      unit: 'min',
      ours: median.ours,
      baseline: { name: 'a kubectl drain loop', value: median.peer },
      limit: 1.5,
      details: [`the loop takes ${(peer.length / clusters).toFixed(1)} min on average`, ...details],
    };
  }
}
