// The workloads for which a node has to wait, or must not. Each says which pods have to be kept,
// and by how much it may delay its pool. Times are minutes.
import { workload } from '../world/behaviours.js';
import { hour } from '../world/calendar.js';
import type { StoryPolicy } from '../world/drivers.js';
import type { Picker } from '../world/picker.js';
import type { ModelPod, PodTemplate, World } from '../world/world.js';
import * as arrivals from './arrivals.js';

interface Scene {
  readonly world: World;
  readonly pick: Picker;
  readonly isShoot: boolean;
  /** Since when the node has taken no pods. `Infinity` if it takes them. */
  readonly closedSince: (node: string) => number;
}

export interface Expectation {
  readonly policy?: StoryPolicy;
  /** Whether the pod must not be evicted or killed now. */
  readonly keeps: (pod: ModelPod) => boolean;
  /** How much longer than without the workload the rollout may take. */
  readonly delay: number;
  /** How long a node may stay cordoned. Default: the drain's default timeout. */
  readonly longestDrain?: number;
  /** A drain times out, so the pool may ask for a user before six hours have passed. */
  readonly mayAlert?: boolean;
}

export interface HoldWorkload {
  readonly title: string;
  /** Default: every kind that waits for marked pods. */
  readonly kinds?: readonly string[];
  readonly start: (scene: Scene) => Expectation;
}

export const manual = 'InPlacePool by hand';
/** A Shoot's pool waits for no pod only because it has no controller. */
const withoutShoots = ['InPlacePool', 'planNodes', 'conductor', manual];
export const waitingKinds = [...withoutShoots, 'Machines'];

const app = 'work';
const markedJob = { app, kind: 'Job', runsOnce: true, isMarked: true };
const rayJob = { app, kind: 'RayCluster', isMarked: true };
const bareJob = { app, isBare: true, runsOnce: true };
const runner = { app, kind: 'EphemeralRunner', runsOnce: true };
const onCompletion = { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'on-completion' };
const doNotDisrupt = { 'karpenter.sh/do-not-disrupt': 'true' };
const daemonSetPod = { 'cluster-autoscaler.kubernetes.io/daemonset-pod': 'true' };
const podHoldSelector = 'role=runner';

const isWork = (pod: ModelPod): boolean => pod.app === app;
const isWorkUntil = (world: World, minute: number) => (pod: ModelPod) =>
  isWork(pod) && world.minute < minute;
/** At worst, the nodes wait for their jobs one after another. */
const nodeByNode = ({ names }: World, lasts: number): number => names.length * lasts;

/** Every node has a job when the rollout begins. They all run at the same time. */
function runningJobs({ world, pick }: Scene, template: PodTemplate): Expectation {
  const lasts = pick(3, 5, 8) * hour;
  arrivals.onEveryNode(world, template, lasts);
  return { keeps: isWork, delay: lasts };
}

function jobQueue({ world }: Scene, template: PodTemplate, lasts: number): Expectation {
  arrivals.queue(world, template, lasts);
  return { keeps: isWork, delay: nodeByNode(world, lasts) };
}

/** Starts the mount pods of the app `reader`. They stay while any ordinary pod is on their node. */
function mountPods({ world, pick }: Scene): Expectation['keeps'] {
  const sign = pick({ annotations: daemonSetPod }, { isCritical: true });
  const mount = { app: 'mount', isBare: true, runsOnce: pick(true, false), ...sign };
  arrivals.mountsFor(world, 'reader', { ...mount, tie: 'selector' });
  return (pod) =>
    pod.app === mount.app && world.podsToDrain(pod.node!).some((other) => other.app !== mount.app);
}

function markedServices({ world, pick }: Scene, template: PodTemplate): Expectation {
  workload(world, template, world.names);
  // A clock for each pod would never run out if the pods are replaced within the hour.
  const lifetime = pick(Infinity, 40);
  world.controllers.push(() => {
    const oldest = world.healthy(app).find((pod) => world.minute >= pod.createdAt + lifetime);
    if (oldest !== undefined) world.stop(oldest);
  });
  return { keeps: isWorkUntil(world, hour), delay: hour };
}

function notebooks({ world, pick, isShoot }: Scene): Expectation {
  const notebook = { app, isBare: true, isMarked: isShoot, runsOnce: pick(true, true, false) };
  arrivals.onEveryNode(world, notebook, Infinity);
  return { policy: { podHoldTimeout: '6h' }, keeps: isWorkUntil(world, 6 * hour), delay: 6 * hour };
}

export const holdWorkloads: readonly HoldWorkload[] = [
  {
    title: 'mount pods, and one job without a controller',
    kinds: withoutShoots,
    start(scene) {
      const { world, pick } = scene;
      workload(world, { app: 'reader', grace: pick(0.5, 5) }, world.names);
      arrivals.later(world, () => world.minute === -2, bareJob, 2 * hour);
      const isNeededMount = mountPods(scene);
      return { keeps: (pod) => isWork(pod) || isNeededMount(pod), delay: 2 * hour };
    },
  },
  {
    title: 'a mount pod under a database that cannot leave for hours',
    kinds: withoutShoots,
    start(scene) {
      const { world, pick } = scene;
      const until = pick(3, 5) * hour;
      workload(world, { app: 'reader', kind: 'StatefulSet' }, [pick(...world.names)]);
      world.budgets.push({
        name: 'reader',
        selector: { app: 'reader' },
        spec: { minAvailable: 1 },
        exists: () => world.minute < until,
      });
      return { keeps: mountPods(scene), delay: until, longestDrain: until, mayAlert: true };
    },
  },
  { title: 'marked Ray jobs', start: (scene) => runningJobs(scene, rayJob) },
  {
    title: 'a queue of marked Ray jobs',
    start: (scene) => jobQueue(scene, rayJob, scene.pick(90, 3 * hour)),
  },
  {
    title: 'jobs with safe-to-evict: on-completion',
    start(scene) {
      const owner = scene.pick({ kind: 'Job', runsOnce: true }, { kind: 'RayCluster' });
      // In a Shoot, an autoscaler's mark counts only with a timeout.
      const policy = scene.isShoot ? { podHoldTimeout: '24h' } : {};
      return { ...runningJobs(scene, { app, ...owner, annotations: onCompletion }), policy };
    },
  },
  {
    title: 'services with our mark',
    start(scene) {
      const owner = scene.pick({}, {}, { kind: 'StatefulSet' }, { kind: 'ReplicationController' });
      return markedServices(scene, { app, ...owner, isMarked: true });
    },
  },
  {
    title: "an operator's services with Karpenter's mark",
    kinds: withoutShoots,
    start: (scene) => markedServices(scene, { app, kind: 'Cluster', annotations: doNotDisrupt }),
  },
  {
    title: 'jobs without a controller in a long init container',
    kinds: withoutShoots,
    start: (scene) =>
      runningJobs(scene, { ...bareJob, slowStart: { problem: 'initializes', minutes: 150 } }),
  },
  {
    title: 'jobs without a controller that pull a large image',
    kinds: withoutShoots,
    start: (scene) =>
      runningJobs(scene, { ...bareJob, slowStart: { problem: 'stuck', minutes: 50 } }),
  },
  {
    title: 'pods without a controller that never start',
    kinds: withoutShoots,
    start({ world, pick }) {
      const problem = pick('stuck', 'stuck', 'no-image');
      const pod = { ...bareJob, runsOnce: pick(true, false) };
      arrivals.onEveryNode(world, { ...pod, slowStart: { problem, minutes: Infinity } }, Infinity);
      const isCreating = ({ createdAt }: ModelPod): boolean =>
        problem === 'stuck' && world.minute < createdAt + hour;
      return { keeps: (each) => isWork(each) && isCreating(each), delay: hour };
    },
  },
  {
    title: 'marked jobs bound just before the cordon',
    start({ world, pick }) {
      const lasts = pick(20, 50);
      arrivals.beforeCordon(world, pick(markedJob, rayJob), lasts);
      return { keeps: isWork, delay: nodeByNode(world, lasts) };
    },
  },
  {
    title: 'marked jobs bound just before the closing taint',
    start({ world, pick }) {
      const lasts = pick(90, 3 * hour);
      arrivals.onEveryNode(world, markedJob, hour);
      arrivals.beforeClosing(world, markedJob, lasts);
      return { keeps: isWork, delay: nodeByNode(world, lasts) };
    },
  },
  {
    title: 'marked jobs bound just before the cordon that outlast the drain',
    start({ world, pick }) {
      const lasts = 3 * hour;
      const [policy, longestDrain] = pick<[StoryPolicy, number]>(
        [{}, 2 * hour],
        [{ drainTimeout: '30m' }, 30],
        [{ drainTimeout: '30m', onDrainTimeout: 'wait' }, lasts],
      );
      arrivals.beforeCordon(world, markedJob, lasts);
      const delay = nodeByNode(world, lasts);
      return { policy, keeps: isWork, delay, longestDrain, mayAlert: true };
    },
  },
  {
    title: 'endless marked jobs bound just before a drain that is forced',
    start({ world }) {
      arrivals.beforeCordon(world, markedJob, Infinity);
      return {
        // Such a drain notes the time every minute. More than ten notes would look like a circle.
        policy: { drainTimeout: '8m', onDrainTimeout: 'force' },
        // A pod is deleted early enough to get its grace period.
        keeps: (pod) => isWork(pod) && world.minute < pod.createdAt + 7,
        delay: nodeByNode(world, 8),
        longestDrain: 8,
      };
    },
  },
  {
    title: 'marked jobs that tolerate the cordon and land during the drain',
    start({ world, pick }) {
      const lasts = pick(40, 150);
      arrivals.duringDrain(world, markedJob, lasts);
      return { keeps: isWork, delay: nodeByNode(world, lasts), mayAlert: lasts > 2 * hour };
    },
  },
  {
    title: 'runners that mark themselves while they build',
    start({ world, pick }) {
      const idle = pick(3, 8);
      const build = pick(20, 70);
      const isEphemeral = pick(true, false);
      // One to a node, because no taint stops two lasting runners from building in turn for ever.
      world.room = 1;
      if (isEphemeral) arrivals.queue(world, runner, idle + build);
      else workload(world, { app, kind: 'Runner', isLarge: true }, world.names);
      arrivals.markWhileBuilding(world, app, idle, build);
      return {
        // In this delay, a runner begins a build between the cordon and its eviction.
        policy: pick({}, { loadBalancerDelay: '5m' }),
        keeps: (pod) => pod.isMarked === true,
        // A node may wait for one build before its drain, and for another during it.
        delay: nodeByNode(world, 2 * build),
      };
    },
  },
  {
    title: 'a queue of runners that podHoldSelector matches',
    start(scene) {
      const template = { ...runner, role: 'runner', runsOnce: scene.pick(true, false) };
      return { ...jobQueue(scene, template, scene.pick(40, 150)), policy: { podHoldSelector } };
    },
  },
  {
    title: "a Deployment's runners that podHoldSelector matches",
    start: (scene) => ({
      ...runningJobs(scene, { app, role: 'runner' }),
      policy: { podHoldSelector },
    }),
  },
  {
    title: 'endless runners under podHoldSelector and podHoldTimeout',
    start({ world, pick }) {
      arrivals.onEveryNode(
        world,
        { ...pick<PodTemplate>(runner, { app }), role: 'runner' },
        Infinity,
      );
      const policy = { podHoldSelector, podHoldTimeout: '2h' };
      return { policy, keeps: isWorkUntil(world, 2 * hour), delay: 2 * hour };
    },
  },
  { title: 'notebooks on every node under podHoldTimeout', start: notebooks },
  {
    title: 'notebooks on every node, and a later job',
    start(scene) {
      const { world, pick, closedSince } = scene;
      const first = notebooks(scene);
      const from = pick(1, 5) * hour;
      const job = { ...markedJob, app: 'later' };
      arrivals.later(world, () => world.minute >= from, job, pick(5 * hour, Infinity));
      const hasTimeLeft = (pod: ModelPod): boolean =>
        pod.app === job.app && world.minute < closedSince(pod.node!) + 6 * hour;
      return { ...first, keeps: (pod) => first.keeps(pod) || hasTimeLeft(pod), delay: 12 * hour };
    },
  },
  {
    title: 'a job that lands on a selected node while that queues',
    kinds: [manual],
    start({ world, pick }) {
      const lasts = pick(1, 4) * hour;
      const job = pick<PodTemplate>(markedJob, rayJob, bareJob);
      arrivals.later(world, () => world.names.some(world.isCordoned), job, lasts);
      return { keeps: isWork, delay: lasts };
    },
  },
  {
    title: "endless marked jobs, for which a Shoot's selected nodes do not wait",
    kinds: ['Machines by hand'],
    start({ world }) {
      arrivals.onEveryNode(world, markedJob, Infinity);
      return { keeps: () => false, delay: 0 };
    },
  },
];
