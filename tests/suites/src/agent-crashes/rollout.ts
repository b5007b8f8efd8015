import { marks, type Node } from '@gardener-inplace/api';
import type { Journal } from '@gardener-inplace/node-agent';
import { paths } from '@gardener-inplace/node-agent/internal';
import type { Ending } from './crash-points.js';
import { resultOf } from './machine/cluster.js';
import { firstSystem } from './machine/host.js';
import { healthSeconds, type Machine } from './machine/machine.js';
import type { OperationReport } from './protocol.js';
import { type Change, configOf, type Scenario } from './scenarios.js';

export const mostCommandRuns = 3;
/** Longer than the agent's pause before a retry, so that a wrong second run has time to happen. */
const rebootDelay = 3000;
/** Long enough for two health checks, so that a false alarm shows on the Node. */
const quietTime = 2 * healthSeconds * 1000;

/** What a play needs of a rollout. */
export type Driver = Pick<Rollout, keyof Rollout>;

/** Drives a scenario from outside the agent, and checks the rules that must hold along the way. */
export class Rollout {
  readonly problems: string[] = [];
  /** Runs of the OS update command for the current order. */
  commandRuns = 0;
  /** Set once the command has installed a system. */
  reboot: { readonly system: string; readonly at: number } | undefined;
  /** Index of the change that is in the Secret. */
  stage = 0;
  #hasCommandEnded = false;
  #hasInstalled = false;
  #doneSince: number | undefined;
  #hasFallenBack = false;
  readonly #scenario: Scenario;
  readonly #machine: Machine;

  constructor(scenario: Scenario, machine: Machine) {
    this.#scenario = scenario;
    this.#machine = machine;
    const { cluster, server, host } = machine;
    cluster.setToken('first token');
    cluster.setConfig(configOf(this.#change));
    if (scenario.isStaged === true) cluster.requestStaging();
    else if (scenario.isOrdered) cluster.order();
    host.onPull = (image) => {
      if (scenario.isStaged === true && cluster.orders > 0) {
        this.problems.push(`${image} was pulled on the drained node`);
      }
    };
    server.onWrite(({ resource, before, after }) => {
      if (resource.plural !== 'nodes') return;
      // Only now, so that it takes the update to fetch the token, and not the agent's start.
      if (
        this.#change.rotatesKey === true &&
        marks.attempt in ((after as Node).metadata?.annotations ?? {})
      ) {
        cluster.setToken('second token');
      }
      if (resultOf(after) !== 'successful' || resultOf(before) === 'successful') return;
      if (host.system !== this.#wantedSystem) {
        this.problems.push(`success was reported while system ${host.system} was running`);
      }
      if (host.kubeletVersion === undefined) {
        this.problems.push('success was reported while the kubelet was down');
      }
    });
  }

  get #change(): Change {
    return this.#scenario.changes[this.stage] ?? {};
  }

  get #wantedSystem(): string {
    return this.#change.system ?? firstSystem;
  }

  /**
   * Follows the OS update command. Its end is known once the supervisor has had the chance to
   * record it.
   */
  observe({ verb, args: [step, system = ''] }: OperationReport, now: number): void {
    if (verb === 'exit') this.#hasCommandEnded = true;
    if (verb !== 'command') return;
    if (step === 'install') {
      this.reboot ??= { system, at: now + rebootDelay };
      this.#hasInstalled = true;
      return;
    }
    this.commandRuns += 1;
    if (this.#hasCommandEnded) {
      this.problems.push('the OS update command ran again although its end was known');
    }
    if (this.commandRuns > mostCommandRuns) {
      this.problems.push(`the OS update command ran ${this.commandRuns} times`);
    }
  }

  /** Even an orderly reboot keeps only what was synced. */
  boot(system: string, resetsEtc: boolean): void {
    this.reboot = undefined;
    this.#machine.disk.cutPower();
    this.#machine.host.boot(system, resetsEtc);
  }

  /** What happens while the crashed agent is down. */
  afterCrash(ending: Ending): void {
    const { host, disk } = this.#machine;
    this.#doneSince = undefined;
    if (ending === 'boot-new') this.boot(this.#wantedSystem, true);
    if (ending === 'boot-old') {
      this.boot(firstSystem, host.system !== firstSystem);
      // Without a recorded end the agent must run the command again instead.
      this.#hasFallenBack =
        this.#hasInstalled && disk.read(paths.commandTrace)?.includes('exitCode') === true;
    }
    this.#nextChange();
  }

  /**
   * Called when the agent is at rest. Tells whether the cluster was changed, the agent needs more
   * time, or the scenario is over.
   */
  proceed(now: number): 'changed' | 'waiting' | 'over' {
    const { cluster, disk, host } = this.#machine;
    const { isOrdered } = this.#scenario;
    const { run, applied } = JSON.parse(disk.read(paths.journal) ?? '{}') as Journal;
    const result = resultOf(cluster.node);
    const annotations = cluster.node.metadata?.annotations ?? {};
    if (this.#scenario.isStaged === true && cluster.orders === 0 && this.stage === 0) {
      if (annotations[marks.staging]?.includes('"staged"') !== true) return 'waiting';
      return this.#nextChange() ? 'changed' : this.#order();
    }
    if (run?.finished === false || (isOrdered && result === undefined)) return 'waiting';
    // A fall back to the old system is a real failure. The operator retries, and then the end must
    // be the usual one.
    if (this.#hasFallenBack && host.system !== this.#wantedSystem) {
      const reason = annotations[marks.updateFailedReason] ?? '';
      if (result === 'failed' && !reason.includes('OS_ROLLED_BACK')) {
        this.problems.push(`a fall back was reported as ${reason}`);
      }
      return this.#order();
    }
    if (result === 'failed') return 'over';
    if (applied !== cluster.checksum && isOrdered && cluster.orders <= this.stage) {
      return this.#order();
    }
    if (applied !== cluster.checksum || annotations[marks.appliedChecksum] !== applied) {
      return 'waiting';
    }
    if (this.#nextChange()) return 'changed';
    this.#doneSince ??= now;
    // The agent takes back a report about a unit at its next health check.
    const isUnhealthy =
      marks.agentProblems in annotations ||
      cluster.node.status?.conditions?.some(({ status }) => status !== 'True');
    return isUnhealthy === true || now < this.#doneSince + quietTime ? 'waiting' : 'over';
  }

  #order(): 'changed' {
    this.commandRuns = 0;
    this.#hasCommandEnded = false;
    this.#hasInstalled = false;
    this.#hasFallenBack = false;
    this.#machine.cluster.order();
    return 'changed';
  }

  #nextChange(): boolean {
    if (this.stage === this.#scenario.changes.length - 1) return false;
    this.stage += 1;
    this.#machine.cluster.setConfig(configOf(this.#change));
    return true;
  }
}
