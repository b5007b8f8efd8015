// What the pools have installed on each host, and how a bad version shows on its Node and its pods.
import { decodeNode } from '@gardener-inplace/node-state';
import { runPods } from '../stories/kubelets.js';
import { runApplication } from '../stories/workloads.js';
import { reportKernel } from '../world/actors.js';
import type { ModelPod, PodProblem, World } from '../world/world.js';
import type { Fault, OverlapStory } from './story.js';

const oldVersion = 1;
const badVersion = 2;
const fixedVersion = 3;

const taint = { key: 'example.org/no-driver', effect: 'NoSchedule' };
const applications = ['shop', 'mail', 'chat'];

export class Hosts {
  /** By pool: the version that its update installs now. */
  private readonly offered: Map<string, number>;
  /** By `POOL/NODE`. */
  private readonly installed = new Map<string, number>();
  /** By node: the pool that has updated it last. */
  private readonly lastUpdaters = new Map<string, string>();
  private readonly showingFault = new Set<string>();
  private readonly world: World;
  private readonly story: OverlapStory;

  constructor(world: World, story: OverlapStory) {
    this.world = world;
    this.story = story;
    this.offered = new Map(story.pools.map(({ name }) => [name, badVersion]));
    world.target = badVersion;
    world.hasUpdateFailed = (node) =>
      this.has(node, 'the update fails') &&
      this.installedBy(this.updaterOf(node), node) === badVersion;
    for (const name of applications.slice(0, story.pools.length)) {
      runApplication(world, { name, kind: 'Deployment', replicas: story.nodes, home: 0, start: 1 });
    }
    for (const node of world.names) {
      world.createPod({ app: 'network', kind: 'DaemonSet' }, node);
      reportKernel(world, node);
      this.showOnNode(node, false);
    }
    world.controllers.push(() => this.runKubelets());
  }

  isOutdated = (pool: string, node: string): boolean => {
    const { cause, isAnyRebootEnough, pools } = this.story;
    const onlyReboots =
      cause === 'the kernel' && pools.some(({ name, hasTarget }) => name === pool && !hasTarget);
    const version =
      onlyReboots && isAnyRebootEnough ? this.world.versionOf(node) : this.installedBy(pool, node);
    return version < this.offered.get(pool)!;
  };

  /** Whether the Node itself shows that it is degraded. */
  isDegraded = (node: string): boolean =>
    this.showingFault.has(node) && this.story.fault !== 'applications crash';

  /** The pool whose claim the node has. */
  updaterOf = (node: string): string =>
    decodeNode(this.world.node(node)).marks.claim?.target.split(':')[1] ?? '';

  offerFix(pool: string): void {
    this.offered.set(pool, fixedVersion);
    this.world.target = fixedVersion;
  }

  /** The node's update has begun. */
  install(node: string): void {
    const pool = this.updaterOf(node);
    this.installed.set(`${pool}/${node}`, this.offered.get(pool)!);
    this.lastUpdaters.set(node, pool);
  }

  /**
   * The nodes that have one pool's fix and another pool's bad package, if no update can get to
   * them. A pool keeps its degraded node from the others. And if this happens to two pools, each
   * takes its own fix for a bad version.
   */
  beyondUpdates(): readonly string[] {
    const nodes = [...this.showingFault].filter(
      (node) => this.installedBy(this.lastUpdaters.get(node)!, node) === fixedVersion,
    );
    const pools = new Set(nodes.map((node) => this.lastUpdaters.get(node)));
    return pools.size > 1 ? nodes : nodes.filter(this.isDegraded);
  }

  removeBadPackages(node: string): void {
    for (const { name } of this.story.pools) {
      if (this.installedBy(name, node) === badVersion) this.installed.delete(`${name}/${node}`);
    }
  }

  private installedBy(pool: string, node: string): number {
    return this.installed.get(`${pool}/${node}`) ?? oldVersion;
  }

  private has(node: string, fault: Fault): boolean {
    const { world, story } = this;
    if (fault !== story.fault || world.minute < story.showsAt || world.isFaultRepaired) {
      return false;
    }
    if (story.cause === 'the kernel') return world.versionOf(node) === badVersion;
    return story.pools.some(({ name }) => this.installedBy(name, node) === badVersion);
  }

  private runKubelets(): void {
    const { world, story } = this;
    for (const node of world.names.filter((each) => !world.isRebooting(each))) {
      const isFaulty = this.has(node, story.fault);
      if (isFaulty !== this.showingFault.has(node)) this.showOnNode(node, isFaulty);
      if (!world.isDown(node)) reportKernel(world, node);
    }
    runPods(world, (pod, node) => this.findProblem(pod, node));
  }

  private showOnNode(node: string, isFaulty: boolean): void {
    const { world } = this;
    // The agent of a node that dies has reported its success before.
    if (isFaulty && this.story.fault === 'the node dies' && world.isCordoned(node)) return;
    if (isFaulty) this.showingFault.add(node);
    else this.showingFault.delete(node);
    const otherTaints = world.node(node).spec?.taints?.filter(({ key }) => key !== taint.key) ?? [];
    world.store.patch('nodes', node, {
      spec: { taints: this.has(node, 'a taint appears') ? [...otherTaints, taint] : otherTaints },
      status: {
        allocatable: { 'nvidia.com/gpu': this.has(node, 'the GPUs are lost') ? '0' : '8' },
      },
    });
    world.setCondition(
      node,
      'KernelDeadlock',
      this.has(node, 'a condition turns bad') ? 'True' : 'False',
      'Checked',
    );
    if (this.has(node, 'the node dies')) world.takeDown(node);
    else world.revive(node);
  }

  /**
   * A bad kernel crashes the first application. The bad package of each pool crashes another one.
   */
  private findProblem({ app }: ModelPod, node: string): PodProblem | undefined {
    const { story } = this;
    if (app === 'network') {
      return this.has(node, 'the network agent crashes') ? 'crashes' : undefined;
    }
    if (!this.has(node, 'applications crash')) return undefined;
    const index = applications.indexOf(app);
    const isHit =
      story.cause === 'the kernel'
        ? index === 0
        : this.installedBy(story.pools[index]!.name, node) === badVersion;
    return isHit ? 'crashes' : undefined;
  }
}
