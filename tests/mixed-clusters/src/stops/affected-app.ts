// An application that some versions break, and that also fails for reasons of its own.
import { livePods } from '../stories/workloads.js';
import type { ModelPod, PodProblem, World } from '../world/world.js';

export type AppProblem = 'crashes' | 'unready';

/** The kubelet takes a container for recovered after this many minutes without a crash. */
const longestBackoff = 10;

export class AffectedApp {
  readonly name: string;
  /** What a bad version does to its pods. */
  readonly problem: AppProblem;
  readonly badVersions = new Set<number>();
  /** The only pod that a bad version breaks. Default: all of them. */
  onlyPod: string | undefined;
  /** What all pods have while a dependency is down. */
  outage: AppProblem | undefined;
  /** What the other pods have at a peak of load, if a bad version has taken some out. */
  overload: AppProblem | undefined;
  private readonly world: World;

  constructor(world: World, name: string, problem: AppProblem) {
    this.world = world;
    this.name = name;
    this.problem = problem;
  }

  /** Those that are on a node. */
  get pods(): ModelPod[] {
    return livePods(this.world, this.name).filter(({ node }) => node !== undefined);
  }

  /** The pods that fail because of their node's version. */
  get victims(): ModelPod[] {
    return this.pods.filter(
      (pod) => this.isBrokenByVersion(pod) && pod.container?.problem === this.problem,
    );
  }

  findProblem(pod: ModelPod): PodProblem | undefined {
    if (pod.app !== this.name) return undefined;
    if (this.isBrokenByVersion(pod)) return this.problem;
    return this.outage ?? (this.victims.length > 0 ? this.overload : undefined);
  }

  /** Whether the pod is ready, and has not crashed for ten minutes. */
  isStablyHealthy(pod: ModelPod): boolean {
    const { world } = this;
    const exit = pod.container?.lastExit;
    const hasJustCrashed =
      exit !== undefined && !exit.isByReboot && world.minute - exit.at < longestBackoff;
    return world.isHealthy(pod) && !hasJustCrashed;
  }

  private isBrokenByVersion({ name, node }: ModelPod): boolean {
    return this.badVersions.has(this.world.versionOf(node!)) && (this.onlyPod ?? name) === name;
  }
}
