import type { Journal } from '@gardener-inplace/node-agent';
import { paths } from '@gardener-inplace/node-agent/internal';
import { type Crash, createPointNamer, Recorder } from './crash-points.js';
import { createMachine, type Image, type Machine } from './machine/machine.js';
import {
  type AgentProcess,
  killSupervisor,
  startAgent,
  type Supervisor,
  untilGone,
} from './machine/processes.js';
import type { IdleReport, OperationReport, Reply } from './protocol.js';
import { type Driver, Rollout } from './rollout.js';
import type { Scenario } from './scenarios.js';
import { leftovers, mismatchedKeys, type Outcome, unsynced } from './verdict.js';

export interface Setup {
  readonly folder: string;
  readonly probeFile: string;
  readonly bundle: string;
  readonly image: Image;
  /** Jobs that made this image from a bare machine. */
  readonly setupJobs: readonly string[];
  /** Receives every operation and the agent's log. */
  readonly trace?: ((line: string) => void) | undefined;
}

const startTime = Date.UTC(2026, 1, 1);
const mostMinutes = 3;
const mostStarts = 20;
const mostOperations = 50_000;

/** Plays a scenario on a new machine. Without a crash, it records the crashes that are possible. */
export const play = (setup: Setup, scenario: Scenario, crash?: Crash): Promise<Outcome> =>
  playWith(setup, (machine) => new Rollout(scenario, machine), crash);

export async function playWith(
  setup: Setup,
  driverOf: (machine: Machine) => Driver,
  crash?: Crash,
): Promise<Outcome> {
  const machine = await createMachine(setup.folder, setup.image);
  try {
    return await new Play(setup, machine, driverOf(machine), crash).toEnd();
  } finally {
    await machine.remove();
  }
}

/**
 * Serves one process at a time, while the others are blocked. The order of events does not depend
 * on the scheduler.
 */
class Play {
  #now = startTime;
  #nameOf = createPointNamer();
  #supervisor: Supervisor | undefined;
  #isOver = false;
  #operations = 0;
  #lastLog = '';
  readonly #journalSizes: number[] = [];
  /** For each job, how far the journal had got. */
  readonly #progressAtJobs: string[] = [];
  #interruptedJobs: readonly string[] = [];
  readonly #recorder = new Recorder();

  constructor(
    private readonly setup: Setup,
    private readonly machine: Machine,
    private readonly rollout: Driver,
    private readonly crash: Crash | undefined,
  ) {}

  async toEnd(): Promise<Outcome> {
    const { machine, rollout } = this;
    try {
      for (let starts = 1; !this.#isOver; starts += 1) {
        if (starts > mostStarts) throw new Error(`the agent was restarted ${mostStarts} times`);
        await this.#runAgent();
      }
      rollout.problems.push(...leftovers(machine), ...mismatchedKeys(machine.disk));
    } catch (error) {
      rollout.problems.push(
        `${error instanceof Error ? error.message : String(error)}; last log: ${this.#lastLog.slice(-500)}`,
      );
    }
    await this.#killSupervisor();
    return {
      image: machine.image(),
      running: machine.host.running,
      jobs: machine.host.jobs,
      interruptedJobs: this.#interruptedJobs,
      orders: machine.cluster.orders,
      deletedPods: machine.cluster.deletedPods,
      commandRuns: rollout.commandRuns,
      problems: rollout.problems,
      journalSizes: this.#journalSizes,
      possibleCrashes: this.#recorder.crashes,
    };
  }

  get #dueCrash(): Crash | undefined {
    return this.#journalSizes.length < (this.crash?.times ?? 1) ? this.crash : undefined;
  }

  get #progress(): string {
    const { run } = JSON.parse(this.machine.disk.read(paths.journal) || '{}') as Journal;
    return String(run?.done);
  }

  async #runAgent(): Promise<void> {
    const agent = this.#startAgent();
    try {
      for (let report = await agent.next(); report !== undefined; report = await agent.next()) {
        const reply = await (report.when === 'idle'
          ? this.#onIdle(report, agent)
          : this.#onOperation(report, agent));
        if (reply === 'killed') return;
        agent.reply(reply);
      }
      const end = await agent.ended;
      if (end !== 0) throw new Error(`the agent ended with ${end}`);
    } finally {
      await kill(agent);
    }
  }

  #startAgent(): AgentProcess {
    const { setup, machine, crash } = this;
    this.#now += 1;
    this.#updateNodeStatus();
    const settings = {
      root: machine.disk.root,
      now: this.#now,
      ports: machine.ports,
      orphans: this.#supervisor === undefined ? [] : [this.#supervisor.pid],
      reportsAll:
        crash === undefined ||
        /^before|^after:(read|GET|WATCH|failed)/.test(this.#dueCrash?.point ?? ''),
      probeFile: setup.probeFile,
      savesCodeCache: crash === undefined,
    };
    return startAgent(setup.bundle, machine.configFile, settings, (text) => {
      this.#lastLog = text.trim();
      setup.trace?.(this.#lastLog);
    });
  }

  async #onOperation(report: OperationReport, agent: AgentProcess): Promise<Reply | 'killed'> {
    const { machine, rollout } = this;
    this.#operations += 1;
    if (this.#operations > mostOperations) {
      throw new Error(`the agent is still busy after ${mostOperations} operations`);
    }
    const reply =
      report.when === 'after' && report.changesNothing !== true ? this.#apply(report, agent) : {};
    if (this.#isOver) return reply;
    const point = this.#nameOf(report);
    this.setup.trace?.(point);
    if (this.crash === undefined && rollout.stage === 0) {
      this.#recorder.add(point, report, machine, this.#supervisor !== undefined);
    }
    const crash = this.#dueCrash;
    if (crash?.point !== point) return reply;
    this.setup.trace?.(`--- ${crash.ending}`);
    await kill(agent);
    if (crash.ending !== 'kill') await this.#killSupervisor();
    rollout.afterCrash(crash.ending);
    this.#interruptedJobs = machine.host.jobs.filter(
      (_job, at) => this.#progressAtJobs[at] === this.#progress,
    );
    this.#journalSizes.push(machine.disk.read(paths.journal)?.length ?? 0);
    this.#nameOf = createPointNamer();
    return 'killed';
  }

  #apply(report: OperationReport, agent: AgentProcess): Reply {
    if (report.pid !== undefined) {
      if (this.#supervisor !== undefined) {
        throw new Error('the OS update command was started while it was still running');
      }
      this.#supervisor = { ...agent.supervisorChannel, pid: report.pid, parent: agent };
    }
    this.machine.disk.record(report.verb, report.args);
    this.rollout.observe(report, this.#now);
    if (report.verb !== 'run') return {};
    const reply = this.machine.host.run(report.args);
    if (this.machine.host.jobs.length > this.#progressAtJobs.length) {
      this.#progressAtJobs.push(this.#progress);
    }
    this.#updateNodeStatus();
    return reply;
  }

  async #onIdle(
    { wakesAt, isPolling }: IdleReport,
    agent: AgentProcess,
  ): Promise<Reply | 'killed'> {
    const { machine, rollout } = this;
    if (this.#isOver) return {};
    const supervisor = this.#supervisor;
    if (supervisor !== undefined) {
      if ((await this.#runSupervisor(supervisor, agent)) === 'killed') return 'killed';
      if (supervisor.parent === agent) return {};
    }
    if (rollout.reboot !== undefined && rollout.reboot.at <= wakesAt) {
      this.setup.trace?.('--- reboot');
      await kill(agent);
      rollout.boot(rollout.reboot.system, true);
      return 'killed';
    }
    const state = isPolling ? 'waiting' : rollout.proceed(this.#now);
    if (state === 'over') {
      this.#isOver = true;
      rollout.problems.push(...unsynced(machine.disk));
      agent.signal('SIGTERM');
    }
    if (state !== 'waiting') return {};
    if (wakesAt > startTime + mostMinutes * 60_000) {
      throw new Error(`the scenario is not over after ${mostMinutes} virtual minutes`);
    }
    this.#now = wakesAt;
    machine.host.restartCrashedKubelet();
    this.#updateNodeStatus();
    return { now: wakesAt };
  }

  /**
   * If the agent is killed meanwhile, the supervisor stays blocked until the next agent has seen it
   * and waits for it.
   */
  async #runSupervisor(supervisor: Supervisor, agent: AgentProcess): Promise<'killed' | 'ended'> {
    if (supervisor.isBlocked === true) supervisor.reply({});
    for (;;) {
      const report = await supervisor.next();
      if (report === undefined || report.when === 'idle') throw new Error('the supervisor died');
      const isKilled = (await this.#onOperation(report, agent)) === 'killed';
      supervisor.isBlocked = isKilled;
      if (isKilled && (report.verb !== 'exit' || this.#supervisor === undefined)) return 'killed';
      supervisor.reply({});
      if (report.verb !== 'exit') continue;
      await untilGone(supervisor.pid);
      this.#supervisor = undefined;
      return isKilled ? 'killed' : 'ended';
    }
  }

  async #killSupervisor(): Promise<void> {
    if (this.#supervisor !== undefined) await killSupervisor(this.#supervisor);
    this.#supervisor = undefined;
  }

  #updateNodeStatus(): void {
    const { host, cluster } = this.machine;
    if (host.kubeletVersion !== undefined) cluster.showVersions(host.kubeletVersion, host.system);
  }
}

async function kill(agent: AgentProcess): Promise<void> {
  agent.signal('SIGKILL');
  await agent.ended;
}
