// What happens to a cluster in a year. No kernel is at fault for any of this. Every frequency is an
// assumption.
import { runPods } from '../stories/kubelets.js';
import type { Application } from '../stories/story.js';
import { deployment, revisions, runApplication, type Spec } from '../stories/workloads.js';
import { scaleDown } from '../world/autoscaler.js';
import { type Picker, picker } from '../world/picker.js';
import type { ModelPod, PodProblem, World } from '../world/world.js';
import { type Calendar, day, hour, week } from '../world/calendar.js';
import type { Hosts } from './hosts.js';

const applications: readonly Application[] = [
  { name: 'shop', kind: 'Deployment', replicas: 4, home: 0, start: 1, hasBudget: true },
  { name: 'api', kind: 'Deployment', replicas: 2, home: 4, start: 2, hasBudget: true },
  { name: 'wiki', kind: 'Deployment', replicas: 1, home: 2, start: 1 },
  { name: 'mail', kind: 'Deployment', replicas: 1, home: 5, start: 1 },
  { name: 'legacy', kind: 'Deployment', replicas: 1, home: 3, start: 1 },
  { name: 'db', kind: 'StatefulSet', replicas: 3, home: 1, start: 2, hasBudget: true },
];

export class Life {
  private readonly calendar: Calendar;
  private readonly world: World;
  private readonly hosts: Hosts;
  private readonly pick: Picker;
  private readonly permanentNodes: readonly string[];
  private readonly specs: ReadonlyMap<string, Spec>;
  private readonly previews = new Set<() => void>();
  /** By application: what is wrong with it now. */
  private readonly faults = new Map<string, (pod: ModelPod) => PodProblem | undefined>([
    ['legacy', () => 'crashes'],
  ]);

  constructor(world: World, hosts: Hosts, calendar: Calendar, seed: number, weeks: number) {
    this.calendar = calendar;
    this.world = world;
    this.hosts = hosts;
    this.pick = picker(`year ${seed}`);
    this.permanentNodes = world.names;
    this.specs = new Map(applications.map((each) => [each.name, runApplication(world, each)]));
    for (const name of world.names) this.startNetwork(name);
    world.controllers.push(() => {
      for (const reconcile of this.previews) reconcile();
      runPods(world, (pod) => this.faults.get(pod.app)?.(pod));
    });
    for (let start = 0; start < weeks * week; start += week) this.planWeek(start);
  }

  /** Adds a fault that lasts all year. */
  afflict(app: string, findProblem: (pod: ModelPod) => PodProblem | undefined): void {
    this.faults.set(app, findProblem);
  }

  /** A new machine has the oldest kernel of the cluster. */
  replaceLostNodes(): void {
    const { world } = this;
    const kernel = Math.min(...world.names.map(world.versionOf));
    const remaining = world.names.filter((name) => !name.startsWith('extra')).length;
    for (let index = remaining; index < this.permanentNodes.length; index += 1) {
      const name = `node-${world.minute + index}`;
      world.join(name, kernel);
      this.startNetwork(name);
      this.hosts.installKernel(name);
    }
  }

  private planWeek(start: number): void {
    const someTime = (): number =>
      start + this.pick(0, 1, 2, 3, 4, 5, 6) * day + this.pick(1, 7, 8, 9, 11, 14, 20) * hour;
    const isOneInFour = (): boolean => this.pick(true, false, false, false);
    this.planKernel(start + day + 6 * hour);
    this.planRelease(someTime());
    this.planExtraNode(someTime());
    this.calendar.add(someTime(), () => this.hosts.pools.restartController());
    for (let index = 0; index < 3; index += 1) {
      this.planPreview(`preview${start / week}x${index}`, start + this.pick(2, 9, 14, 20) * hour);
    }
    if (isOneInFour()) this.planIncident(someTime());
    if (isOneInFour()) this.planOutage(someTime());
  }

  /** The hosts install it within an hour. */
  private planKernel(at: number): void {
    const { calendar, world, hosts } = this;
    calendar.add(at, () => {
      world.target += 1;
    });
    for (const name of this.permanentNodes) {
      calendar.add(at + this.pick(0, 10, 30), () => hosts.installKernel(name));
    }
    calendar.add(at + hour, () => world.names.forEach((name) => hosts.installKernel(name)));
  }

  /** One in four crashes, and is rolled back. */
  private planRelease(at: number): void {
    const name = this.pick('shop', 'api');
    const spec = this.specs.get(name)!;
    const switchRevision = () => {
      spec.revision = spec.revision === revisions.first ? revisions.next : revisions.first;
    };
    this.calendar.add(at, switchRevision);
    if (this.pick(true, true, true, false)) return;
    this.planFault(name, at, at + hour, ({ revision }) =>
      revision === spec.revision ? 'crashes' : undefined,
    );
    this.calendar.add(at + hour, switchRevision);
  }

  /** Something that an application needs is down. */
  private planIncident(at: number): void {
    const problem = this.pick('crashes', 'unready');
    this.planFault(
      this.pick('shop', 'api', 'wiki', 'mail'),
      at,
      at + this.pick(15, 45, 120),
      () => problem,
    );
  }

  private planOutage(at: number): void {
    const name = this.pick(...this.permanentNodes);
    this.calendar.add(at, () => this.world.takeDown(name));
    this.calendar.add(at + this.pick(5, 20, 45), () => this.world.revive(name));
  }

  /** An autoscaler adds a node for ten hours. */
  private planExtraNode(at: number): void {
    const { calendar, world } = this;
    const name = `extra-${at}`;
    calendar.add(at, () => {
      world.join(name, world.target);
      this.startNetwork(name);
    });
    calendar.add(at + 10 * hour, () => scaleDown(world, calendar, name));
  }

  /**
   * A preview has one pod, and exists during the week's reboots. One preview in six breaks and is
   * never repaired.
   */
  private planPreview(name: string, at: number): void {
    const { calendar, world, pick } = this;
    const spec: Spec = { replicas: 1, revision: revisions.first, hasBudget: false };
    const reconcile = deployment(
      world,
      { name, kind: 'Deployment', replicas: 1, home: 0, start: 1 },
      spec,
    );
    const end = at + pick(2, 3, 5) * day;
    calendar.add(at, () => this.previews.add(reconcile));
    calendar.add(end, () => {
      spec.replicas = 0;
      reconcile();
      this.previews.delete(reconcile);
    });
    if (pick(true, true, true, true, true, false)) return;
    const from = at + pick(0, 11, 17, 22, 29, 40) * hour;
    const losesImage = pick(true, false);
    const withoutImage = ({ createdAt }: ModelPod): PodProblem | undefined =>
      createdAt >= from ? 'no-image' : undefined;
    this.planFault(name, from, end, losesImage ? withoutImage : () => 'crashes');
  }

  private planFault(
    app: string,
    from: number,
    until: number,
    findProblem: (pod: ModelPod) => PodProblem | undefined,
  ): void {
    this.calendar.add(from, () => this.faults.set(app, findProblem));
    this.calendar.add(until, () => this.faults.delete(app));
  }

  private startNetwork(node: string): void {
    Object.assign(this.world.createPod({ app: 'network', kind: 'DaemonSet' }, node), {
      node,
      readyAt: this.world.minute,
    });
  }
}
