// Collects what happens during a simulation, and turns it into a `RolloutForecast`. Times are in
// milliseconds until they are written into the forecast.
import { blocked, type Blocker, formatCauseAndHelp } from '../../objects/blocker.js';
import { nameOf, zoneOf } from '../../objects/helpers.js';
import { type Interval, minute, timestamp } from '../../objects/time.js';
import { joinSpans, type Span } from '../../policy/calendar.js';
import type { Rules } from '../../policy/rules.js';
import { openIntervals } from '../../policy/windows.js';
import type { RolloutNode } from '../node.js';
import type { Starts } from '../outcome.js';
import { failureReason } from '../status/reasons.js';
import type { StartInput } from '../types.js';
import { type ResolvedAssumptions, simulatedUpdateEnd } from './assumptions.js';
import type { NodeForecast, RolloutForecast, Wave } from './types.js';

/** The pool at the end of a simulation. */
interface SimulationOutcome extends Pick<StartInput, 'nodes' | 'shootInfo'> {
  readonly limit: number;
  /** Why nodes count as failed, by name, where that is known. */
  readonly failures: ReadonlyMap<string, Blocker>;
  readonly whyLeft: (node: string) => Blocker | undefined;
}

interface RecordedUpdate {
  readonly start: number;
  readonly end: number;
  /** The update began before the simulation, so it belongs to no wave. */
  readonly isResumed: boolean;
}

type Band = RolloutForecast['bands'][number];

/** Only the total time of a node is measured. This share of it is shown as the drain. */
const drainShare = 0.3;

export class ForecastRecorder {
  /** The latest update of each node, by name. */
  private readonly updates = new Map<string, RecordedUpdate>();
  private readonly canaries = new Set<string>();
  private readonly soaks: Span[] = [];
  private readonly pauses: Span[] = [];

  constructor(
    private readonly assumed: ResolvedAssumptions,
    private readonly rules: Rules,
  ) {}

  /** Records an update that begins at `time`. Returns when the node will be back. */
  start(node: string, time: number): number {
    const end = simulatedUpdateEnd(this.assumed, time);
    this.updates.set(node, { start: time, end, isResumed: false });
    return end;
  }

  /**
   * Records an update that is already running. Returns when the node will be back.
   *
   * @param since when it began, RFC 3339. If that is unknown or in the future, it begins with the
   *   simulation.
   */
  resume(node: string, since: string | undefined): number {
    const { startTime } = this.assumed;
    const start = Math.min(parseKnownTime(since) ?? startTime, startTime);
    const end = simulatedUpdateEnd(this.assumed, start);
    this.updates.set(node, { start, end, isResumed: true });
    return end;
  }

  /** Records the canaries of a step, and the soak or pause for which it waits. */
  recordStep({ blocker, progress }: Pick<Starts, 'blocker' | 'progress'>): void {
    for (const name of progress?.canaries ?? []) this.canaries.add(name);
    if (blocker?.until === undefined) return;

    const end = Date.parse(blocker.until);
    if (blocker.code === 'SOAKING') this.soaks.push([end - this.rules.soak, end]);
    if (blocker.code === 'PAUSE_BETWEEN_WAVES') {
      this.pauses.push([end - this.rules.pauseBetweenWaves, end]);
    }
  }

  /** Builds the forecast, once the simulation has ended. */
  forecast(outcome: SimulationOutcome): RolloutForecast {
    const { startTime, timePerNode } = this.assumed;
    const nodes = outcome.nodes.map((member) => this.forecastNode(member, outcome));
    const left = nodes
      .filter((node) => node.outcome === 'left' || node.outcome === 'failed')
      .map(({ name }) => name);

    // The update of a node that does not end up updated is part of no wave and no band.
    for (const name of left) this.updates.delete(name);
    const [start, end] = this.measureRollout();

    return {
      waves: this.listWaves(),
      isComplete: left.length === 0,
      left,
      now: timestamp(startTime),
      ...(this.updates.size > 0 && { endsAt: timestamp(end) }),
      limit: outcome.limit,
      minutesPerNode: timePerNode / minute,
      nodes,
      bands: this.listBands([start, end], outcome.shootInfo),
    };
  }

  private forecastNode(
    member: Pick<RolloutNode, 'node' | 'state'>,
    outcome: SimulationOutcome,
  ): NodeForecast {
    const name = nameOf(member.node);
    const facts = {
      name,
      zone: zoneOf(member.node),
      isCanary: this.canaries.has(name),
      phases: [],
    };

    const failure = outcome.failures.get(name);
    if (failure !== undefined || member.state === 'failed') {
      const blocker = failure ?? failureReason(name, 'its update failed');
      return { ...facts, outcome: 'failed', reason: formatCauseAndHelp(blocker), blocker };
    }

    if (member.state !== 'done') {
      const blocker =
        outcome.whyLeft(name) ?? blocked('SLOT', 'the simulation ended before its turn');
      return { ...facts, outcome: 'left', reason: formatCauseAndHelp(blocker), blocker };
    }

    const update = this.updates.get(name);
    if (update === undefined) return { ...facts, outcome: 'done' };
    return { ...facts, outcome: 'updated', phases: this.splitIntoPhases(update) };
  }

  /** The wait for load balancers is shown as part of the drain. */
  private splitIntoPhases({ start, end }: RecordedUpdate): NodeForecast['phases'] {
    const { loadBalancerDelay } = this.rules;
    const evictionTime = Math.round((this.assumed.timePerNode - loadBalancerDelay) * drainShare);
    const drainEnd = start + loadBalancerDelay + evictionTime;
    return [
      { phase: 'Draining', ...toInterval([start, drainEnd]) },
      { phase: 'Updating', ...toInterval([drainEnd, end]) },
    ];
  }

  /** Returns the span that covers all updates and the start of the simulation. */
  private measureRollout(): Span {
    let earliest = this.assumed.startTime;
    let latest = this.assumed.startTime;
    for (const { start, end } of this.updates.values()) {
      earliest = Math.min(earliest, start);
      latest = Math.max(latest, end);
    }
    return [earliest, latest];
  }

  private listWaves(): readonly Wave[] {
    const nodesByStart = new Map<number, string[]>();
    for (const [name, { start, isResumed }] of this.updates) {
      if (isResumed) continue;
      const nodes = nodesByStart.get(start) ?? [];
      nodes.push(name);
      nodesByStart.set(start, nodes);
    }

    return [...nodesByStart]
      .map(([start, nodes]) => ({ afterMinutes: (start - this.assumed.startTime) / minute, nodes }))
      .sort((a, b) => a.afterMinutes - b.afterMinutes);
  }

  private listBands(rollout: Span, shootInfo: StartInput['shootInfo']): readonly Band[] {
    const [, rolloutEnd] = rollout;
    const canaryUpdates = [...this.canaries]
      .map((name) => this.updates.get(name))
      .filter((update) => update !== undefined)
      .map(({ start, end }): Span => [start, end]);
    const windows = openIntervals(this.rules, toInterval(rollout), shootInfo);

    return [
      ...joinIntoBands('canary', canaryUpdates, rolloutEnd),
      ...joinIntoBands('soak', this.soaks, rolloutEnd),
      ...joinIntoBands('pause', this.pauses, rolloutEnd),
      ...windows.map((window): Band => ({ kind: 'window', ...window })),
    ];
  }
}

/** A time that is absent, unreadable or the Unix epoch counts as unknown. */
function parseKnownTime(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;

  const time = Date.parse(text);
  return Number.isNaN(time) || time === 0 ? undefined : time;
}

/** Joins the spans that overlap, and leaves out those that begin once the last node is back. */
function joinIntoBands(
  kind: Band['kind'],
  spans: readonly Span[],
  rolloutEnd: number,
): readonly Band[] {
  const duringRollout = spans.filter(([start]) => start < rolloutEnd);
  return joinSpans(duringRollout).map((span) => ({ kind, ...toInterval(span) }));
}

function toInterval([from, to]: Span): Interval {
  return { from: timestamp(from), to: timestamp(to) };
}
