// A cluster in memory that advances by the minute: eviction API, disruption controller, scheduler
// and kubelets.
import type { Node } from '@gardener-inplace/api';
import { type EvictionOutcome, KubeError } from '@gardener-inplace/kube-runtime';
import { evictionOutcomeOf } from '@gardener-inplace/kube-runtime/internal';
import { Circles } from './circles.js';
import { Store } from './store.js';

export interface PodTemplate {
  readonly app: string;
  /** The kind of its controller. Default: ReplicaSet. */
  readonly kind?: string;
  /** Minutes until it is ready. Default: 1. */
  readonly start?: number;
  /** Minutes that it takes to stop. Default: 0.5. */
  readonly grace?: number;
  readonly isCritical?: boolean;
  /** Its restart policy is Never. */
  readonly runsOnce?: boolean;
  /** It has the annotation `do-not-disturb`. */
  readonly isMarked?: boolean;
  readonly annotations?: Readonly<Record<string, string>>;
  /** Its label `role`. Default: replica. */
  readonly role?: string;
  readonly toleratesCordon?: boolean;
  /** What keeps it pending once it has a node, and for how many minutes. */
  readonly slowStart?: { readonly problem: PodProblem; readonly minutes: number };
  /** It has no controller. */
  readonly isBare?: boolean;
  /** It counts against the room of its node. */
  readonly isLarge?: boolean;
  /** What ties it to its first node. Default: nothing. */
  readonly tie?: 'volume' | 'selector';
  /** The hash of its template, if a Deployment owns it. */
  readonly revision?: string;
}

/**
 * Why a pod is not ready. `stuck` is `ContainerCreating`, `initializes` an init container that
 * runs, and `lost` a node that is down.
 */
export type PodProblem = 'crashes' | 'no-image' | 'stuck' | 'initializes' | 'unready' | 'lost';

/** The problems with which a pod's container does not start. */
export const keepsPending = (problem: PodProblem | undefined): boolean =>
  problem === 'stuck' || problem === 'no-image' || problem === 'initializes';

/** What a kubelet reports. Only worlds in which pods can fail have it. */
export interface ModelContainer {
  readonly problem?: PodProblem | undefined;
  readonly restarts: number;
  readonly lastExit?: { readonly at: number; readonly isByReboot: boolean };
  /** When it stopped being ready. Absent if it never was. */
  readonly unreadySince?: number;
}

export interface ModelPod extends PodTemplate {
  readonly name: string;
  readonly uid: string;
  readonly home: string;
  readonly createdAt: number;
  role: string;
  isMarked?: boolean;
  node?: string;
  readyAt: number;
  goneAt?: number;
  isMoving?: boolean;
  landedAt?: number;
  container?: ModelContainer;
}

export interface ModelBudget {
  readonly name: string;
  readonly selector: Partial<Pick<ModelPod, 'app' | 'role' | 'home'>>;
  readonly spec: { readonly minAvailable: number } | { readonly maxUnavailable: number };
  /** The desired replicas of its pods' owners. Default: the pods that exist. */
  readonly scale?: number;
  /** Default: always. */
  readonly exists?: () => boolean;
}

const covers = ({ selector }: ModelBudget, pod: ModelPod): boolean =>
  (['app', 'role', 'home'] as const).every((key) => (selector[key] ?? pod[key]) === pod[key]);

/** The name and UID of the pod's controller. */
export const ownerOf = ({ app, revision }: PodTemplate): string =>
  revision === undefined ? app : `${app}-${revision}`;

const refusal = (code: number, message: string): EvictionOutcome =>
  evictionOutcomeOf(new KubeError({ code, reason: '', message }));

export class World {
  /** The rollout begins at 0. Workloads start before that. */
  minute = -60;
  pods: readonly ModelPod[] = [];
  /** How many large pods fit on a node. */
  room = Infinity;
  rebootMinutes = (_name: string): number => 8;
  /** Whether an agent reports a failure after the reboot. */
  hasUpdateFailed = (_name: string): boolean => false;
  readonly store = new Store();
  readonly circles = new Circles();
  names: readonly string[];
  /** The version that a reboot installs. All nodes begin with 1. */
  target = 2;
  readonly budgets: ModelBudget[] = [];
  /** Each runs once a minute. */
  readonly controllers: (() => void)[] = [];
  /** Each runs after every write of a planner, to act before its next one. */
  readonly afterWrite: (() => void)[] = [];
  /** Each sees every pod that is about to be evicted or killed. */
  readonly beforeRemoval: ((pod: ModelPod) => void)[] = [];
  /** By app: returns the HTTP status with which it refuses an eviction. */
  readonly webhooks = new Map<string, (pod: ModelPod) => number | undefined>();
  /** Desired replicas by owner. */
  readonly replicas: Record<string, number> = {};
  /** By node: the minute at which its reboot ends. */
  readonly bootsAt = new Map<string, number>();
  /** Every update that has begun. */
  readonly updates: { readonly node: string; readonly version: number; readonly minute: number }[] =
    [];
  /** Nodes that are down although they do not reboot. */
  readonly dead = new Set<string>();
  /** Pods that were deleted, or were on a node when it rebooted. */
  readonly killed: string[] = [];
  /** The marked pods and the pods without a controller that were evicted. */
  readonly lostWork: string[] = [];
  /** By node: its version, as far as the cluster can tell. */
  readonly versions = new Map<string, number>();
  /**
   * Hosts that escape the fault of that version until their next update: they are repaired, or
   * really run an older one.
   */
  readonly spared = new Set<string>();
  /** The version no longer causes a fault on any host. */
  isFaultRepaired = false;
  /** Nodes that came after the rollout began. */
  readonly joined = new Set<string>();
  private readonly transitions = new Map<string, { isOpen: boolean; at: number }>();
  private created = 0;

  constructor(size: number) {
    this.names = Array.from({ length: size }, (_, index) => `node-${index}`);
    for (const name of this.names) this.register(name, -1440);
  }

  time = (minute = this.minute): string =>
    new Date(Date.UTC(2026, 11, 1) + minute * 60_000).toISOString();
  node = (name: string): Node => this.store.get('nodes', name) as Node;
  isCordoned = (name: string): boolean => this.node(name).spec?.unschedulable === true;
  versionOf = (name: string): number => this.versions.get(name) ?? 1;
  isRebooting = (name: string): boolean => (this.bootsAt.get(name) ?? -Infinity) > this.minute;
  isUpdated = (name: string): boolean =>
    this.versionOf(name) === this.target && !this.isRebooting(name);
  wasUpdatedByPool = (name: string): boolean => this.updates.some(({ node }) => node === name);
  isDown = (name: string): boolean => this.isRebooting(name) || this.dead.has(name);
  isHealthy = (pod: ModelPod): boolean => pod.goneAt === undefined && pod.readyAt <= this.minute;
  podsOn = (name: string): ModelPod[] => this.pods.filter(({ node }) => node === name);
  podsToDrain = (name: string): ModelPod[] =>
    this.podsOn(name).filter(({ kind }) => kind !== 'DaemonSet');
  healthy = (app: string): ModelPod[] =>
    this.pods.filter((pod) => pod.app === app && this.isHealthy(pod));
  currentBudgets = (): ModelBudget[] => this.budgets.filter(({ exists }) => exists?.() ?? true);

  at(minute: number, act: () => void): void {
    this.controllers.push(() => {
      if (this.minute === minute) act();
    });
  }

  setCondition(name: string, type: string, status: string, reason: string): void {
    this.store.patch(
      'nodes',
      name,
      { status: { conditions: [{ type, status, reason, lastTransitionTime: this.time() }] } },
      'strategic',
    );
  }

  /** Before the rollout, a pod starts at its home. Later the scheduler decides. */
  createPod(template: PodTemplate, home: string, name?: string): ModelPod {
    this.created += 1;
    const uid = `${template.app}-p${this.created}`;
    const place = this.minute < 0 ? { node: home, readyAt: this.minute } : { readyAt: Infinity };
    const pod = {
      ...template,
      ...place,
      name: name ?? uid,
      uid,
      home,
      role: template.role ?? 'replica',
      createdAt: this.minute,
    };
    this.pods = [...this.pods, pod];
    return pod;
  }

  stop(pod: ModelPod, grace = pod.grace ?? 0.5): void {
    pod.goneAt = Math.min(pod.goneAt ?? Infinity, this.minute + grace);
  }

  kill(pod: ModelPod): void {
    for (const watch of this.beforeRemoval) watch(pod);
    this.killed.push(`${pod.name} at minute ${this.minute}`);
    this.stop(pod, 0);
  }

  statusOf(budget: ModelBudget) {
    const pods = this.pods.filter((pod) => covers(budget, pod));
    const { spec, scale: expectedPods = pods.length } = budget;
    const desiredHealthy =
      'minAvailable' in spec ? spec.minAvailable : expectedPods - spec.maxUnavailable;
    const currentHealthy = pods.filter(this.isHealthy).length;
    return {
      expectedPods,
      desiredHealthy,
      currentHealthy,
      disruptionsAllowed: Math.max(0, currentHealthy - desiredHealthy),
    };
  }

  /** Notes whether the budget is open, and returns the minute at which that last changed. */
  lastTransition(budget: ModelBudget): number {
    const isOpen = this.statusOf(budget).disruptionsAllowed > 0;
    if (this.transitions.get(budget.name)?.isOpen !== isOpen) {
      this.transitions.set(budget.name, { isOpen, at: this.minute });
    }
    return this.transitions.get(budget.name)!.at;
  }

  evict(pod: ModelPod): EvictionOutcome {
    if (pod.goneAt !== undefined) return { outcome: 'accepted' };
    const code = this.webhooks.get(pod.app)?.(pod);
    if (code !== undefined) {
      return refusal(code, `admission webhook "${pod.app}.example" denied the request: not now`);
    }
    const budget = this.currentBudgets().find((each) => covers(each, pod));
    const isPending = keepsPending(pod.container?.problem);
    const status = budget && !isPending && this.statusOf(budget);
    if (status && status.currentHealthy - Number(this.isHealthy(pod)) < status.desiredHealthy) {
      return refusal(429, "Cannot evict pod as it would violate the pod's disruption budget.");
    }
    for (const watch of this.beforeRemoval) watch(pod);
    if (pod.isMarked || pod.isBare) this.lostWork.push(`${pod.name} at minute ${this.minute}`);
    this.stop(pod);
    return { outcome: 'accepted' };
  }

  reboot(name: string): void {
    for (const pod of this.podsToDrain(name)) this.kill(pod);
    this.versions.set(name, this.target);
    this.spared.delete(name);
    this.updates.push({ node: name, version: this.target, minute: this.minute });
    this.circles.noteProgress();
    this.bootsAt.set(name, this.minute + this.rebootMinutes(name));
    this.setCondition(name, 'Ready', 'Unknown', 'NodeStatusUnknown');
  }

  takeDown(name: string): void {
    if (!this.isDown(name)) this.setCondition(name, 'Ready', 'Unknown', 'NodeStatusUnknown');
    this.dead.add(name);
  }

  revive(name: string): void {
    if (this.dead.delete(name)) this.setCondition(name, 'Ready', 'True', 'KubeletReady');
  }

  join(name: string, version: number): void {
    this.names = [...this.names, name];
    this.joined.add(name);
    this.versions.set(name, version);
    this.bootsAt.set(name, this.minute);
    this.register(name, this.minute);
  }

  /** The machine goes for good, and its pods with it. */
  removeNode(name: string): void {
    for (const pod of this.podsOn(name)) this.stop(pod, 0);
    this.pods = this.pods.filter(({ node }) => node !== name);
    this.names = this.names.filter((each) => each !== name);
    this.store.table('nodes').delete(name);
    this.bootsAt.delete(name);
    this.dead.delete(name);
  }

  tick(): void {
    this.minute += 1;
    for (const [name, at] of this.bootsAt) {
      if (at === this.minute) this.setCondition(name, 'Ready', 'True', 'KubeletReady');
    }
    this.pods = this.pods.filter(({ goneAt = Infinity }) => goneAt > this.minute);
    for (const reconcile of this.controllers) reconcile();
    for (const pod of this.pods) if (pod.node === undefined) this.schedule(pod);
    const budgets = this.currentBudgets();
    for (const name of this.transitions.keys()) {
      if (!budgets.some((each) => each.name === name)) this.transitions.delete(name);
    }
    for (const budget of budgets) this.lastTransition(budget);
  }

  private register(name: string, minute: number): void {
    this.store.create(
      'nodes',
      { metadata: { name, labels: { 'kubernetes.io/hostname': name } }, spec: {} },
      this.time(minute),
    );
    this.setCondition(name, 'Ready', 'True', 'KubeletReady');
  }

  /** Avoids soft taints, and then spreads the app. */
  private schedule(pod: ModelPod): void {
    const hasTaint = (name: string, effect: string): boolean =>
      this.node(name).spec?.taints?.some((each) => each.effect === effect) === true;
    const cost = (name: string): number =>
      100 * Number(hasTaint(name, 'PreferNoSchedule')) +
      this.podsOn(name).filter(({ app }) => app === pod.app).length;
    const [best] = (pod.tie ? [pod.home] : this.names)
      .filter(
        (name) => !this.isCordoned(name) && !this.isDown(name) && !hasTaint(name, 'NoSchedule'),
      )
      .filter(
        (name) =>
          !pod.isLarge || this.podsOn(name).filter(({ isLarge }) => isLarge).length < this.room,
      )
      .sort((a, b) => cost(a) - cost(b));
    if (best !== undefined) {
      Object.assign(pod, {
        node: best,
        landedAt: this.minute,
        readyAt: this.minute + (pod.start ?? 1),
      });
    }
  }
}
