// Prints what `roll` does: a line for each event of the rollout and, on a terminal, a summary below
// those lines that is redrawn in place.
import { durationText, listed } from '@gardener-inplace/api/internal';
import type {
  Blocker,
  Call as PolicyCall,
  CallAnswer,
  ConductorNode,
  ConductorPlan,
  ConductorSnapshot,
  ConductorWrite,
  NodeObjects,
  PoolPolicy,
} from '@gardener-inplace/rollout';
import { forecastConductor } from '@gardener-inplace/rollout/internal';
import type { Call } from '../command-line/command.js';
import type { Advice } from '../output/advice.js';
import { commandsFor } from '../output/advised-commands.js';
import { withWholeSeconds } from '../output/block.js';
import { shortCause } from '../output/failure.js';
import { shorten, writeLine } from '../output/sanitize.js';
import { createLiveView, heightOf, type LiveView } from '../output/live-view.js';
import { counted } from '../output/summarize.js';
import { formatWayBack } from '../output/way-back.js';
import { wrapWidth } from '../output/wrap.js';
import { findDrainRisks } from '../pools/drain-risks.js';
import { conductorAdvice } from '../pools/pool-advice.js';
import { nowOf } from '../run-options.js';
import {
  awaitsFirstResult,
  describeSkip,
  describeStopOrWait,
  expectedEnd,
  formatCounts,
  type Progress,
  progressView,
} from './progress.js';

/** Returns the objects that the drain check needs for some nodes. */
export type ObjectsOf = (nodes: readonly string[]) => NodeObjects;

const maxLinesOfOneKind = 10;
/** Only this many lines from the end of a check's or hook's output are printed. */
const maxOutputLines = 5;
const forecastLifetimeMilliseconds = 60_000;

/** No update is running on a node in these states. */
const statesWithoutUpdate: readonly ConductorNode['state'][] = ['done', 'waiting', 'failed'];

interface CachedForecast {
  readonly key: string;
  readonly forecast: Progress['forecast'];
}

/** Reports one run of `roll`. It remembers what it has printed, so that it prints only changes. */
export class Reporter {
  private readonly view: LiveView;
  /** The latest value of each subject, such as a node's failure, so that no line is repeated. */
  private readonly latest = new Map<string, string>();
  /** The nodes whose update has begun and has not ended yet. */
  private readonly running = new Set<string>();
  private cachedForecast: CachedForecast | undefined;
  private hasSeenMarkedNode = false;

  constructor(
    private readonly call: Call,
    private readonly pool: string,
    private readonly policy: PoolPolicy,
  ) {
    this.view = createLiveView(call.stdout);
  }

  /** Prints a warning, unless it repeats the previous one. */
  warn(text: string): void {
    if (this.recordChange('warning', text)) this.view.log(`warning: ${text}`, this.call.stderr);
  }

  /** Prints the warnings of a plan that are new or have changed. */
  warnAbout({ warnings = [] }: ConductorPlan): void {
    for (const { code, detail, help } of warnings) {
      if (this.recordChange(code, detail)) this.warn(`${detail}; ${help}`);
    }
  }

  /** Reports what has happened since the last plan, and the pods that this plan puts at risk. */
  beforeWrites(plan: ConductorPlan, objectsOf: ObjectsOf): void {
    this.warnAbout(plan);
    this.hasSeenMarkedNode ||= plan.nodes.some(({ state }) => state !== 'done');

    // A node that starts now is reported by `reportWrite`, once its write has succeeded.
    const starting = plan.writes
      .filter((write) => this.startsDrain(write))
      .map(({ object }) => object.name);
    for (const node of plan.nodes) {
      if (!starting.includes(node.name)) this.logNodeChanges(node, plan);
    }

    if (starting.length > 0 && this.recordChange('risks', starting.join())) {
      this.warnOfDrainRisks(starting, objectsOf(starting), plan);
    }
  }

  /**
   * Reports a write to a node, as in `node/gpu-1 selected`.
   *
   * @param dryRunSuffix the words that mark a dry run, or an empty string
   */
  reportWrite({ purpose, object: { name } }: ConductorWrite, dryRunSuffix = ''): void {
    switch (purpose) {
      case 'select':
      case 'cordon': {
        // A dry run ends with its first plan, so it names the selection that follows a cordon.
        const verb = purpose === 'select' || dryRunSuffix !== '' ? 'selected' : 'cordoned';
        this.running.add(name);
        this.log(`node/${name} ${verb}${dryRunSuffix}`);
        break;
      }
      case 'give-back':
        this.running.delete(name);
        this.log(`node/${name} uncordoned${dryRunSuffix}`);
        break;
      case 'close':
        this.log(`node/${name} tainted NoSchedule${dryRunSuffix}, so that its jobs can finish`);
        break;
      case 'open':
        // When the drain begins, the cordon replaces the taint, which needs no line.
        if (!this.running.has(name)) this.log(`node/${name} untainted${dryRunSuffix}`);
        break;
      case 'remove-stray-selection':
        this.log(
          `node/${name} unselected${dryRunSuffix}: it is not a candidate, and would be drained as soon as the next rollout begins`,
        );
        break;
      default:
        break;
    }
  }

  /**
   * Reports the result of a check or hook, and the end of its output.
   *
   * @example 'check alerts before node/gpu-1 failed: answered 401'
   */
  reportAnswer(
    { kind, name, when, node }: PolicyCall,
    { isOk, detail }: CallAnswer,
    output = '',
  ): void {
    const success = kind === 'hook' ? 'called' : 'passes again';
    const outcome = isOk ? success : 'failed';
    this.log(`${kind} ${name} ${when} node/${node} ${outcome}: ${detail}`);

    const lines = output.split(/\r?\n/).filter((line) => line.trim() !== '');
    for (const line of lines.slice(-maxOutputLines)) {
      this.view.log(`${kind} ${name}: ${line}`, this.call.stderr);
    }
  }

  /** Reports the state of the pool after the writes of a plan. */
  show(plan: ConductorPlan, snapshot: ConductorSnapshot): void {
    const { stdout } = this.call;
    const advice = conductorAdvice(this.call, this.pool, plan);

    // A warning that comes again after a plan has been applied is printed again.
    this.latest.delete('warning');
    this.logSkippedNodes(plan, advice);
    this.logManualAction(plan, advice);

    const progress = {
      pool: snapshot.pool,
      plan,
      advice,
      now: nowOf(this.call),
      endsAtStop: this.call.flags.follow !== true,
      timeZone: this.policy.timeZone,
      isUnmarked: !this.hasSeenMarkedNode,
    };
    if (stdout.isTTY) {
      const view = progressView(
        this.withForecast(progress, snapshot),
        heightOf(stdout),
        wrapWidth(stdout),
      );
      this.view.update(view);
    } else {
      this.logProgress(progress, snapshot);
    }
  }

  /**
   * Says what happens now that the user has interrupted `roll`.
   *
   * @example 'Interrupted. 1 update will still finish: gpu-1. Run the same command again to ...'
   */
  reportInterruption(): void {
    const finishing = [...this.running].filter((name) => !this.latest.has(`blocked/${name}`));
    const hooks = this.policy.hooks?.map(({ name }) => name) ?? [];

    const sentences = ['Interrupted.'];
    if (finishing.length > 0) {
      sentences.push(
        `${counted(finishing.length, 'update')} will still finish: ${listed(finishing)}.`,
      );
    }
    sentences.push('Run the same command again to continue.');
    if (hooks.length > 0) sentences.push(`Until then, no hook is called (${listed(hooks)}).`);
    writeLine(this.call.stderr, sentences.join(' '));
  }

  /** Whether a write begins a drain. The selection of a node that `roll` has drained does not. */
  private startsDrain({ purpose, object }: ConductorWrite): boolean {
    if (purpose === 'select') return !this.running.has(object.name);
    return purpose === 'cordon';
  }

  private warnOfDrainRisks(
    nodes: readonly string[],
    objects: NodeObjects,
    plan: ConductorPlan,
  ): void {
    // The notes of the drain check go through the view, so that they appear above the summary.
    const stderr = { write: (text: string) => this.view.log(text.trimEnd(), this.call.stderr) };
    const policy = effectiveDrainPolicy(plan, this.policy);
    const risks = findDrainRisks({ ...this.call, stderr }, objects, nodes, {
      policy,
      podHolds: 'all',
    });

    const lines = risks.map(({ pod, node, detail }) => `pod ${pod} on ${node} ${detail}`);
    const command = commandsFor(this.call).drainCheck(this.pool);
    for (const line of firstLines(lines, command)) this.warn(line);
  }

  /** Logs what has changed on one node since the last plan. */
  private logNodeChanges(node: ConductorNode, plan: ConductorPlan): void {
    const detail = node.detail === undefined ? undefined : shorten(node.detail);
    this.logFailure(node, detail);
    this.logDrainWait(node, detail);
    this.logBlockedReturn(node, detail);
    this.logStartOrEnd(node, plan);
  }

  private logFailure({ name, state }: ConductorNode, detail: string | undefined): void {
    const failure = state === 'failed' ? detail : undefined;
    if (this.recordChange(`failure/${name}`, failure)) this.log(`node/${name} failed: ${failure}`);
  }

  /** Logs what a drain waits for. A change after the first colon of the detail is not logged. */
  private logDrainWait({ name, state }: ConductorNode, detail: string | undefined): void {
    if (state !== 'draining' || detail === undefined) return;

    const [obstacle] = detail.split(':');
    if (this.recordChange(`drain/${name}`, obstacle)) this.log(`node/${name} waits: ${detail}`);
  }

  /** Logs why a node does not return to service. */
  private logBlockedReturn(node: ConductorNode, detail: string | undefined): void {
    const blocker = findReturnBlocker(node);
    const reason = blocker === undefined || awaitsFirstResult(blocker) ? undefined : detail;
    if (!this.recordChange(`blocked/${node.name}`, reason)) return;

    const verb = blocker?.shownAs === 'STARTING' ? 'waits' : 'is not back';
    this.log(`node/${node.name} ${verb}: ${reason}`);
  }

  /** Logs the end of an update, or an update that was started without a write of this run. */
  private logStartOrEnd(node: ConductorNode, plan: ConductorPlan): void {
    const { name, state } = node;
    const wasRunning = this.running.has(name);

    if (statesWithoutUpdate.includes(state)) {
      if (wasRunning && state === 'done') this.log(describeEnd(name, plan));
      this.running.delete(name);
    } else if (!wasRunning) {
      this.running.add(name);
      if (findReturnBlocker(node) === undefined) this.log(describeStart(name, plan));
    }
  }

  /** Logs the nodes that are newly skipped, or are skipped for a new reason. */
  private logSkippedNodes(plan: ConductorPlan, advice: Advice): void {
    const lines: string[] = [];
    for (const node of plan.nodes) {
      const reason = describeSkip(node, advice);
      if (this.recordChange(`skip/${node.name}`, reason)) {
        lines.push(`node/${node.name} skipped: ${reason}`);
      }
    }
    for (const line of firstLines(lines, advice.commands.explain(this.pool))) this.log(line);
  }

  /** Logs that the pool needs manual action, followed by the way back if there is one. */
  private logManualAction(plan: ConductorPlan, advice: Advice): void {
    const need = findUnreportedNeed(plan);

    // Only the code is compared, because each plan may word the cause differently.
    const isNew = this.recordChange('need', need?.code);
    if (!isNew || need === undefined) return;

    const cause = need.action?.workload === undefined ? shorten(need.cause) : shortCause(need);
    this.log(`pool ${this.pool} needs manual action (${need.code}): ${cause}`);

    for (const block of formatWayBack(this.pool, plan.poolStatus, advice.commands)) {
      for (const line of block) this.view.log(line);
      this.view.log('');
    }
  }

  /** Logs the counts and the wait when they change. This replaces the summary in a pipe or file. */
  private logProgress(progress: Omit<Progress, 'forecast'>, snapshot: ConductorSnapshot): void {
    const { pool, plan, advice, endsAtStop = false } = progress;

    const counts = formatCounts(progress);
    if (this.recordChange('counts', counts)) {
      const end = expectedEnd(this.withForecast(progress, snapshot));
      this.log([`pool ${pool}: ${counts}`, ...end].join('; '));
    }

    const isBriefWait = plan.blocker !== undefined && awaitsFirstResult(plan.blocker);
    const wait = isBriefWait ? undefined : describeStopOrWait(plan, advice, endsAtStop);
    if (this.recordChange('wait', wait)) this.log(wait);
  }

  /**
   * Adds a forecast while the rollout is rolling or waiting. The forecast is cached, because it
   * simulates the rest of the rollout, which is too much work for every change of a pod.
   */
  private withForecast(
    progress: Omit<Progress, 'forecast'>,
    snapshot: ConductorSnapshot,
  ): Progress {
    const { plan, now } = progress;
    if (plan.state !== 'rolling' && plan.state !== 'waiting') {
      return { ...progress, forecast: undefined };
    }

    const period = Math.floor(Date.parse(now) / forecastLifetimeMilliseconds);
    const key = [formatCounts(progress), plan.blocker?.code, period].join();
    if (this.cachedForecast?.key !== key) {
      this.cachedForecast = { key, forecast: forecastConductor(snapshot, this.policy, { now }) };
    }
    return { ...progress, forecast: this.cachedForecast.forecast };
  }

  /**
   * Stores a subject's current value, and returns whether there is a new value to report. Undefined
   * clears the subject, so that the same value is reported again if it comes back.
   */
  private recordChange(subject: string, value: string | undefined): value is string {
    if (value === undefined) {
      this.latest.delete(subject);
      return false;
    }
    const hasChanged = value !== this.latest.get(subject);
    this.latest.set(subject, value);
    return hasChanged;
  }

  /** Prints a line with the time, as in `2026-11-30T12:00:00Z node/gpu-1 selected`. */
  private log(line: string): void {
    this.view.log(withWholeSeconds(`${nowOf(this.call)} ${line}`));
  }
}

/**
 * Returns the policy by which drains really end. If `roll` only selects nodes, then
 * machine-controller-manager drains them, and it ends every drain by force.
 */
export function effectiveDrainPolicy({ warnings }: ConductorPlan, policy: PoolPolicy): PoolPolicy {
  const onlySelects = warnings?.some(({ code }) => code === 'SELECTS_ONLY');
  return onlySelects ? { ...policy, onDrainTimeout: 'force' } : policy;
}

/** Returns the blocker of a node that has had its turn and has not failed. */
const findReturnBlocker = ({ state, blocker }: ConductorNode): ConductorNode['blocker'] =>
  state === 'failed' || state === 'waiting' ? undefined : blocker;

/**
 * Returns why the pool needs manual action, unless another line says so. A failed node has its own
 * line, and so has a stop that is not about a workload.
 */
function findUnreportedNeed({ state, poolStatus }: ConductorPlan): Blocker | undefined {
  const { needsPerson, counts } = poolStatus;
  if (counts.failed > 0) return undefined;

  const isAboutWorkload = needsPerson?.action?.workload !== undefined;
  return state === 'stopped' && !isAboutWorkload ? undefined : needsPerson;
}

function describeStart(name: string, { record }: ConductorPlan): string {
  const isDraining = record?.slots.some((slot) => slot.node === name && slot.isDraining);
  return `node/${name} is being ${isDraining ? 'drained' : 'updated'}`;
}

/** Describes the end of an update, with its duration if the record has that. */
function describeEnd(name: string, { record }: ConductorPlan): string {
  const update = record?.finished.findLast(({ node }) => node === name);
  if (!update?.endedAt) return `node/${name} is back in service`;

  const duration = Date.parse(update.endedAt) - Date.parse(update.startedAt);
  return `node/${name} updated in ${durationText(duration)}`;
}

/** Keeps the first lines, and refers to a command for the others. */
function firstLines(lines: readonly string[], command: string): readonly string[] {
  const omitted = lines.length - maxLinesOfOneKind;
  if (omitted <= 0) return lines;
  return [...lines.slice(0, maxLinesOfOneKind), `and ${omitted} more; see ${command}`];
}
