import { durationText, listed } from '@gardener-inplace/api/helpers';
import type {
  Call as PolicyCall,
  CallAnswer,
  ConductorNode,
  ConductorPlan,
  ConductorSnapshot,
  ConductorWrite,
  NodeObjects,
  PoolPolicy,
} from '@gardener-inplace/rollout';
import { forecastConductor } from '@gardener-inplace/rollout/conductor';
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
import { drainRisks } from '../pools/drain-risks.js';
import { conductorAdvice } from '../pools/pool-advice.js';
import { nowOf } from '../run-options.js';
import {
  awaitsAnswer,
  formatCounts,
  expectedEnd,
  type Progress,
  progressView,
  describeSkip,
  describeStopOrWait,
} from './progress.js';

/** Returns what the drain check needs for some nodes. */
export type ObjectsOf = (nodes: readonly string[]) => NodeObjects;

/** machine-controller-manager ends every drain by force. */
export const effectiveDrainPolicy = ({ warnings }: ConductorPlan, policy: PoolPolicy): PoolPolicy =>
  warnings?.some(({ code }) => code === 'SELECTS_ONLY')
    ? { ...policy, onDrainTimeout: 'force' }
    : policy;

const maxLinesOfOneKind = 10;
const linesOfOutput = 5;
const forecastLifetimeMilliseconds = 60_000;

/**
 * Prints a line for each event of a rollout. On a terminal it also keeps a summary below them,
 * redrawn in place.
 */
export class Reporter {
  private readonly view: LiveView;
  /** The last line printed about each subject, so that nothing is repeated. */
  private readonly printed = new Map<string, string | undefined>();
  private readonly running = new Set<string>();
  private forecast: { readonly key: string; readonly value: Progress['forecast'] } | undefined;

  constructor(
    private readonly call: Call,
    private readonly pool: string,
    private readonly policy: PoolPolicy,
  ) {
    this.view = createLiveView(call.stdout);
  }

  warn(text: string): void {
    if (this.isNew('warning', text)) this.view.log(`warning: ${text}`, this.call.stderr);
  }

  warnAbout({ warnings = [] }: ConductorPlan): void {
    for (const { code, detail, help } of warnings) {
      if (this.isNew(code, detail)) this.warn(`${detail}; ${help}`);
    }
  }

  /** Reports what has happened since the last plan, and the pods that this one puts at risk. */
  beforeWrites(plan: ConductorPlan, objectsOf: ObjectsOf): void {
    this.warnAbout(plan);
    const names = plan.writes
      .filter(
        ({ purpose, object }) =>
          purpose === 'cordon' || (purpose === 'select' && !this.running.has(object.name)),
      )
      .map(({ object }) => object.name);
    for (const node of plan.nodes) if (!names.includes(node.name)) this.logChange(node, plan);
    if (names.length === 0 || !this.isNew('risks', names.join())) return;
    const stderr = { write: (text: string) => this.view.log(text.trimEnd(), this.call.stderr) };
    const risks = drainRisks(
      { ...this.call, stderr },
      objectsOf(names),
      names,
      effectiveDrainPolicy(plan, this.policy),
    );
    const lines = risks.map(({ pod, node, detail }) => `pod ${pod} on ${node} ${detail}`);
    for (const line of limited(lines, commandsFor(this.call).drainCheck(this.pool))) {
      this.warn(line);
    }
  }

  written({ purpose, object: { name } }: ConductorWrite, suffix = ''): void {
    if (purpose === 'select' || purpose === 'cordon') {
      this.running.add(name);
      // A dry run ends with its first plan, so it names the outcome.
      this.log(
        `node/${name} ${purpose === 'select' || suffix !== '' ? 'selected' : 'cordoned'}${suffix}`,
      );
    } else if (purpose === 'give-back') {
      this.running.delete(name);
      this.log(`node/${name} uncordoned${suffix}`);
    } else if (purpose === 'close') {
      this.log(`node/${name} tainted NoSchedule${suffix}, so that its jobs can finish`);
    } else if (purpose === 'open') {
      // The cordon takes over from the taint when the drain begins.
      if (!this.running.has(name)) this.log(`node/${name} untainted${suffix}`);
    } else if (purpose === 'remove-stray-selection') {
      this.log(
        `node/${name} unselected${suffix}: it is not a candidate, and would be drained as soon as the next rollout begins`,
      );
    }
  }

  answered(
    { kind, name, when, node }: PolicyCall,
    { isOk, detail }: CallAnswer,
    output = '',
  ): void {
    const success = kind === 'hook' ? 'called' : 'passes again';
    const outcome = isOk ? success : 'failed';
    this.log(`${kind} ${name} ${when} node/${node} ${outcome}: ${detail}`);
    const lines = output.split(/\r?\n/).filter((line) => line.trim() !== '');
    for (const line of lines.slice(-linesOfOutput)) {
      this.view.log(`${kind} ${name}: ${line}`, this.call.stderr);
    }
  }

  show(plan: ConductorPlan, snapshot: ConductorSnapshot): void {
    const { stdout } = this.call;
    const advice = conductorAdvice(this.call, this.pool, plan);
    this.printed.delete('warning');
    const skipped = plan.nodes.filter((node) =>
      this.isNew(`skip/${node.name}`, describeSkip(node, advice)),
    );
    const lines = skipped.map((node) => `node/${node.name} skipped: ${describeSkip(node, advice)}`);
    for (const line of limited(lines, advice.commands.explain(this.pool))) this.log(line);

    this.logNeed(plan, advice);

    const now = nowOf(this.call);
    const endsAtStop = this.call.flags.follow !== true;
    // A log shows the forecast only when the counts have changed.
    const progress = (): Progress => ({
      pool: snapshot.pool,
      plan,
      advice,
      now,
      endsAtStop,
      timeZone: this.policy.timeZone,
      forecast: this.cachedForecast(plan, snapshot, now),
    });
    if (stdout.isTTY) {
      return this.view.update(progressView(progress(), heightOf(stdout), wrapWidth(stdout)));
    }
    const counts = formatCounts(plan);
    const wait =
      plan.blocker && awaitsAnswer(plan.blocker)
        ? undefined
        : describeStopOrWait(plan, advice, endsAtStop);
    if (this.isNew('counts', counts)) {
      this.log([`pool ${snapshot.pool}: ${counts}`, ...expectedEnd(progress())].join('; '));
    }
    if (this.isNew('wait', wait)) this.log(wait);
  }

  interrupted(): void {
    const names = [...this.running].filter((name) => !this.printed.has(`verdict/${name}`));
    const rest =
      names.length === 0
        ? ''
        : ` ${counted(names.length, 'update')} will still finish: ${listed(names)}.`;
    const hooks = this.policy.hooks?.map(({ name }) => name) ?? [];
    const uncalled = hooks.length === 0 ? '' : ` Until then, no hook is called (${listed(hooks)}).`;
    writeLine(
      this.call.stderr,
      `Interrupted.${rest} Run the same command again to continue.${uncalled}`,
    );
  }

  /**
   * A failed node has a line of its own, and so has a stop for any other reason than a workload.
   */
  private logNeed({ state, poolStatus }: ConductorPlan, advice: Advice): void {
    const { needsPerson, counts } = poolStatus;
    const isSaid =
      counts.failed > 0 || (state === 'stopped' && needsPerson?.action?.workload === undefined);
    const need = isSaid ? undefined : needsPerson;
    // The cause may be worded anew in each plan.
    if (!this.isNew('need', need?.code) || need === undefined) return;
    const cause = need.action?.workload === undefined ? shorten(need.cause) : shortCause(need);
    this.log(`pool ${this.pool} needs manual action (${need.code}): ${cause}`);
    const wayBack = formatWayBack(this.pool, poolStatus, advice.commands);
    for (const line of wayBack.flatMap((block) => [...block, ''])) this.view.log(line);
  }

  private logChange(
    { name, state, blocker, ...node }: ConductorNode,
    { record }: ConductorPlan,
  ): void {
    const detail = node.detail && shorten(node.detail);
    if (this.isNew(`failure/${name}`, state === 'failed' ? detail : undefined)) {
      this.log(`node/${name} failed: ${detail}`);
    }
    if (
      state === 'draining' &&
      detail !== undefined &&
      this.isNew(`drain/${name}`, detail.split(':')[0])
    ) {
      this.log(`node/${name} waits: ${detail}`);
    }
    const isKeptBack = state !== 'failed' && state !== 'waiting' && blocker !== undefined;
    if (this.isNew(`verdict/${name}`, isKeptBack && !awaitsAnswer(blocker) ? detail : undefined)) {
      this.log(
        `node/${name} ${blocker?.shownAs === 'STARTING' ? 'waits' : 'is not back'}: ${detail}`,
      );
    }
    if (state === 'done' && this.running.has(name)) {
      const update = record?.finished.findLast(({ node }) => node === name);
      const took =
        update?.endedAt && durationText(Date.parse(update.endedAt) - Date.parse(update.startedAt));
      this.log(took ? `node/${name} updated in ${took}` : `node/${name} is back in service`);
    }
    if (state === 'done' || state === 'waiting' || state === 'failed') {
      this.running.delete(name);
    } else if (!this.running.has(name)) {
      this.running.add(name);
      if (!isKeptBack) {
        this.log(
          `node/${name} is being ${record?.slots.some((slot) => slot.node === name && slot.isDraining) ? 'drained' : 'updated'}`,
        );
      }
    }
  }

  /**
   * A forecast simulates the rest of the rollout, which is too much work for every change of a pod.
   */
  private cachedForecast(
    plan: ConductorPlan,
    snapshot: ConductorSnapshot,
    now: string,
  ): Progress['forecast'] {
    if (plan.state !== 'rolling' && plan.state !== 'waiting') return undefined;
    const key = [
      formatCounts(plan),
      plan.blocker?.code,
      Math.floor(Date.parse(now) / forecastLifetimeMilliseconds),
    ].join();
    if (this.forecast?.key !== key) {
      this.forecast = { key, value: forecastConductor(snapshot, this.policy, { now }) };
    }
    return this.forecast.value;
  }

  private isNew(subject: string, line: string | undefined): line is string {
    const before = this.printed.get(subject);
    if (line === undefined) this.printed.delete(subject);
    else this.printed.set(subject, line);
    return line !== undefined && line !== before;
  }

  private log(line: string): void {
    this.view.log(withWholeSeconds(`${nowOf(this.call)} ${line}`));
  }
}

const limited = (lines: readonly string[], command: string): readonly string[] =>
  lines.length <= maxLinesOfOneKind
    ? lines
    : [
        ...lines.slice(0, maxLinesOfOneKind),
        `and ${lines.length - maxLinesOfOneKind} more; see ${command}`,
      ];
