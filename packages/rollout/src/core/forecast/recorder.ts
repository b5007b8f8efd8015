import { blocked, type Blocker, formatCauseAndHelp } from '../../objects/blocker.js';
import { groupBy, nameOf, zoneOf } from '../../objects/helpers.js';
import { type Interval, minute, timestamp } from '../../objects/time.js';
import { joinSpans, type Span } from '../../policy/calendar.js';
import type { Rules } from '../../policy/rules.js';
import { openIntervals } from '../../policy/windows.js';
import type { RolloutNode } from '../node.js';
import { failureReason } from '../status/reasons.js';
import type { Starts } from '../outcome.js';
import type { StartInput } from '../types.js';
import { type Assumed, simulatedUpdateEnd } from './assumptions.js';
import { isWaitedFor } from './gates.js';
import type { NodeForecast, RolloutForecast, Wave } from './types.js';

/** The pool at the end of a simulation. */
interface SimulationOutcome extends Pick<StartInput, 'nodes' | 'shootInfo'> {
  readonly limit: number;
  /** Why nodes count as failed, by name, where that is known. */
  readonly failures: ReadonlyMap<string, Blocker>;
  readonly whyLeft: (node: string) => Blocker | undefined;
}

/** Only the total time of a node is measured. This share of it is shown as the drain. */
const drainShare = 0.3;

const interval = ([from, to]: Span): Interval => ({ from: timestamp(from), to: timestamp(to) });

/** Collects what happens during a simulation, and turns it into a forecast. */
export class ForecastRecorder {
  private readonly updates = new Map<string, { readonly span: Span; readonly isNew: boolean }>();
  private readonly canaries = new Set<string>();
  private readonly waits: Readonly<Record<'soak' | 'pause', Span[]>> = { soak: [], pause: [] };

  constructor(
    private readonly assumed: Assumed,
    private readonly rules: Rules,
  ) {}

  /** Returns when the node will be back. */
  start(node: string, time: number): number {
    const end = simulatedUpdateEnd(this.assumed, time);
    this.updates.set(node, { span: [time, end], isNew: true });
    return end;
  }

  /** The same for an update that began before the simulation. */
  resume(node: string, since: string | undefined): number {
    const time = Math.min(Date.parse(since ?? '') || Infinity, this.assumed.begun);
    const end = simulatedUpdateEnd(this.assumed, time);
    this.updates.set(node, { span: [time, end], isNew: false });
    return end;
  }

  note({ blocker, progress }: Pick<Starts, 'blocker' | 'progress'>): void {
    for (const name of progress?.canaries ?? []) this.canaries.add(name);
    const until = Date.parse(blocker?.until ?? '');
    if (blocker?.code === 'SOAKING') this.waits.soak.push([until - this.rules.soak, until]);
    if (blocker?.code === 'PAUSE_BETWEEN_WAVES') {
      this.waits.pause.push([until - this.rules.pause, until]);
    }
  }

  forecast(outcome: SimulationOutcome): RolloutForecast {
    const { begun, perNode } = this.assumed;
    const nodes = outcome.nodes.map((node) => this.nodeForecast(node, outcome));
    const left = nodes
      .filter((node) => node.outcome === 'left' || node.outcome === 'failed')
      .map(({ name }) => name);
    for (const name of left) this.updates.delete(name);
    const end = [...this.updates.values()].reduce(
      (latest, { span }) => Math.max(latest, span[1]),
      begun,
    );
    return {
      waves: this.waves(),
      isComplete: left.length === 0,
      left,
      now: timestamp(begun),
      ...(this.updates.size > 0 && { endsAt: timestamp(end) }),
      limit: outcome.limit,
      minutesPerNode: perNode / minute,
      nodes,
      bands: this.bands(end, outcome),
    };
  }

  private nodeForecast(
    { node, state }: Pick<RolloutNode, 'node' | 'state'>,
    { whyLeft, failures }: SimulationOutcome,
  ): NodeForecast {
    const name = nameOf(node);
    const facts = { name, zone: zoneOf(node), isCanary: this.canaries.has(name), phases: [] };
    const stays = (outcome: 'failed' | 'left', blocker: Blocker): NodeForecast => ({
      ...facts,
      outcome,
      reason: formatCauseAndHelp(blocker),
      blocker,
    });
    if (failures.has(name) || state === 'failed') {
      return stays('failed', failures.get(name) ?? failureReason(name, 'its update failed'));
    }
    if (state !== 'done') {
      return stays(
        'left',
        whyLeft(name) ?? blocked('SLOT', 'the simulation ended before its turn'),
      );
    }
    const update = this.updates.get(name);
    if (update === undefined) return { ...facts, outcome: 'done' };
    const [from, to] = update.span;
    const { loadBalancerDelay } = this.rules;
    const drained =
      from +
      loadBalancerDelay +
      Math.round((this.assumed.perNode - loadBalancerDelay) * drainShare);
    const phases = [
      { phase: 'Draining', ...interval([from, drained]) },
      { phase: 'Updating', ...interval([drained, to]) },
    ] as const;
    return { ...facts, outcome: 'updated', phases };
  }

  private waves(): readonly Wave[] {
    const byStart = groupBy([...this.updates], ([, { span, isNew }]) =>
      isNew ? String(span[0]) : undefined,
    );
    return [...byStart]
      .map(([time, updates]) => ({
        afterMinutes: (Number(time) - this.assumed.begun) / minute,
        nodes: updates.map(([name]) => name),
      }))
      .sort((a, b) => a.afterMinutes - b.afterMinutes);
  }

  private bands(end: number, { shootInfo }: SimulationOutcome): RolloutForecast['bands'] {
    const canary = [...this.canaries]
      .map((name) => this.updates.get(name)?.span)
      .filter((span) => span !== undefined);
    const spans = { canary, ...this.waits };
    const start = [...this.updates.values()].reduce(
      (earliest, { span }) => Math.min(earliest, span[0]),
      this.assumed.begun,
    );
    const open = openIntervals(this.rules, interval([start, end]), shootInfo);
    return [
      ...(['canary', 'soak', 'pause'] as const).flatMap((kind) =>
        joinSpans(spans[kind].filter(([from]) => from < end)).map((span) => ({
          kind,
          ...interval(span),
        })),
      ),
      ...open.map((each) => ({ kind: 'window' as const, ...each })),
    ];
  }
}

/** The next time at which the policy lets something start. */
export function nextChance(
  { blocker, skipped }: Pick<Starts, 'blocker' | 'skipped'>,
  withHolds: boolean,
): number {
  return [blocker, ...skipped.values()].reduce(
    (next, wait) =>
      wait?.until === undefined || !isWaitedFor(wait, withHolds)
        ? next
        : Math.min(next, Date.parse(wait.until)),
    Infinity,
  );
}
