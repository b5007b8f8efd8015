// Checks that a stop lasts until its reason is gone, and that the pool takes down no pod that
// works. It never reads the pool's record.
//
// After an outage that began before the trial, the workload's failures are ignored until a pod is
// healthy on an old node. If no pod is left there, no stop is expected.
import type { PoolStatus } from '@gardener-inplace/rollout';
import { noCircle } from '../world/circles.js';
import type { ModelPod } from '../world/world.js';
import { type Setting, Suspicion, type ExpectedStop } from './expected-stop.js';

/** Ten minutes, and two to spare because the world moves by the minute. */
const minutesFromStopToAlert = 12;
const keepsAlerting = 'a stopped pool keeps asking for manual action';

export class StopJudge {
  /** The first breach of each promise. */
  readonly breaches = new Map<string, string>();
  /** The promises that have been put to the test. */
  readonly tested = new Set<string>();
  /** The stop that has to be active now. */
  expectedStop: ExpectedStop | undefined;
  /** How many stops have been expected so far. */
  versionStops = 0;
  private readonly setting: Setting;
  private readonly suspicion: Suspicion;
  /** What has happened last during this stop. */
  private happening: string | undefined;
  private readyBefore: readonly ModelPod[] = [];
  private updatesBefore = 0;

  constructor(setting: Setting) {
    this.setting = setting;
    this.suspicion = new Suspicion(setting);
  }

  /** Names the promise that is tested from now on, such as "a stop outlasts an outage". */
  note(happening: string): void {
    this.happening = happening;
  }

  /** Right before the pool acts, so that its evictions can be told from what others do. */
  prepare(): void {
    const { world, app } = this.setting;
    this.readyBefore = world.healthy(app.name);
    this.updatesBefore = world.updates.length;
  }

  /** Right after the pool has acted. */
  watch(status: PoolStatus): void {
    const circle = this.setting.world.circles.firstCircle;
    this.hold(noCircle, circle === undefined, circle);
    this.watchWayBack(status);
    if (this.expectedStop?.follow() === false) this.expectedStop = undefined;
    if (this.expectedStop !== undefined) return this.watchStop(this.expectedStop, status);
    this.expectedStop = this.suspicion.follow(
      status.needsPerson?.action?.workload === `apps/${this.setting.app.name}`,
    );
    if (this.expectedStop === undefined) return;
    this.versionStops += 1;
    this.happening = undefined;
  }

  hold(promise: string, isKept: boolean, detail = ''): void {
    this.tested.add(promise);
    if (!isKept && !this.breaches.has(promise)) {
      this.breaches.set(promise, `minute ${this.setting.world.minute}: ${detail}`);
    }
  }

  private watchStop(stop: ExpectedStop, { state, needsPerson }: PoolStatus): void {
    const { world } = this.setting;
    const started = world.updates.slice(this.updatesBefore).map(({ node }) => node);
    const forbidden = started.filter((node) => !stop.admit(node));
    this.hold(
      this.promiseOfStop(),
      forbidden.length === 0,
      `${forbidden.join(', ')} updated, stopped since minute ${stop.at}`,
    );
    if (stop.hasLaterVersion) return;
    // Once a pool has gone on, its drains are not workload trials.
    if (!this.breaches.has(this.promiseOfStop()) && !this.breaches.has(keepsAlerting)) {
      this.watchLastPods(stop);
    }
    this.hold('a stopped pool is not complete', state !== 'done');
    if (world.minute >= stop.at + minutesFromStopToAlert) {
      this.hold(keepsAlerting, needsPerson !== undefined);
    }
  }

  private promiseOfStop(): string {
    if (this.happening !== undefined) return `a stop outlasts ${this.happening}`;
    return this.suspicion.hasHadOutage
      ? 'an outage that is over excuses nothing'
      : 'no node is updated after a stop';
  }

  private watchLastPods(stop: ExpectedStop): void {
    const { world, app, ordered } = this.setting;
    const [first] = this.readyBefore;
    if (first === undefined || stop.isOnVersion(first) || ordered().includes(first.node!)) {
      return;
    }
    if (this.readyBefore.some(({ node }) => node !== first.node)) return;
    this.hold(
      'a workload trial spares the last ready pods',
      world.healthy(app.name).length > 0,
      `${first.name} is evicted from ${first.node}`,
    );
  }

  private watchWayBack({ wayBack }: PoolStatus): void {
    const { world, app } = this.setting;
    const atRisk = app.pods.filter(
      (pod) => app.isStablyHealthy(pod) && world.wasUpdatedByPool(pod.node!),
    );
    if (wayBack === undefined || wayBack.pods.length === 0 || atRisk.length === 0) return;
    const named = atRisk.filter((pod) => wayBack.pods.some(({ name }) => name === pod.name));
    this.hold(
      'the way back deletes no pod that works',
      named.length === 0,
      named.map(({ name }) => name).join(', '),
    );
  }
}
