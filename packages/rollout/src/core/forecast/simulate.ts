// Forecasts a rollout for every driver, by running `decideStarts` on a simulated clock. Every
// update, check and hook succeeds, and failed nodes stay failed.
import type { Input } from '@gardener-inplace/api';
import type { Blocker } from '../../objects/blocker.js';
import { isReady } from '../../objects/helpers.js';
import { windowWarnings } from '../gates/window.js';
import { automaticNodes } from '../node.js';
import { observe } from '../observation.js';
import { unreleasedSlotBlocker } from '../observe/unreleased-slots.js';
import type { RolloutProgress } from '../record/progress.js';
import type { StartContext } from '../types.js';
import {
  resolveAssumptions,
  type ResolvedAssumptions,
  type RolloutAssumptions,
} from './assumptions.js';
import { advanceTo, findNextTime } from './clock.js';
import { findDelay } from './delay.js';
import type { ForecastInput } from './input.js';
import { explainLeftNodes } from './left-nodes.js';
import { SimulatedPool } from './pool.js';
import { ForecastRecorder } from './recorder.js';
import { createSimulatedNodes, type SimulatedNode } from './simulated-nodes.js';
import { deriveStartingPoint, type StartingPoint } from './starting-point.js';
import type { RolloutForecast } from './types.js';

interface Simulation {
  readonly startingPoint: StartingPoint;
  /** The progress at the start. */
  readonly progress: RolloutProgress;
  readonly assumed: ResolvedAssumptions;
  readonly pool: SimulatedPool;
  readonly recorder: ForecastRecorder;
}

/**
 * Simulates the rest of a rollout.
 *
 * @param caller the name of the public function, for error messages
 */
export function simulate(
  caller: string,
  input: ForecastInput,
  assumptions: Input<RolloutAssumptions> & { readonly now: string },
): RolloutForecast {
  const simulation = prepareSimulation(caller, input, assumptions);
  continueRunningUpdates(simulation);
  runClock(simulation);
  const forecast = buildForecast(simulation);
  if (assumptions.explainsDelay !== true) return forecast;

  const start = { context: simulation.startingPoint.simulated, budgets: simulation.pool.budgets };
  const delay = findDelay(input, forecast, start, (variant) =>
    simulate(caller, variant, { ...assumptions, explainsDelay: false }),
  );
  return delay === undefined ? forecast : { ...forecast, delay };
}

function prepareSimulation(
  caller: string,
  input: ForecastInput,
  assumptions: Input<RolloutAssumptions> & { readonly now: string },
): Simulation {
  const startingPoint = deriveStartingPoint(input, assumptions.now);
  const { simulated } = startingPoint;
  const { progress } = observe(simulated);
  const assumed = resolveAssumptions(caller, assumptions, {
    rules: simulated.rules,
    durations: input.durations ?? progress.durations,
    size: input.nodes.length,
  });

  const groups = input.groups ?? [{ size: input.nodes.length, surge: 0, joining: 0 }];
  const nodes = createSimulatedNodes(input, startingPoint, groups);

  // A new node is assumed to take as long to join as one update takes.
  const joinTime = assumed.startTime + assumed.timePerNode;
  const pool = new SimulatedPool({ ...input, nodes, groups }, { ...simulated, progress }, joinTime);

  const recorder = new ForecastRecorder(assumed, simulated.rules);
  return { startingPoint, progress, assumed, pool, recorder };
}

/** Schedules the return of each node that is already being updated, unless it never finishes. */
function continueRunningUpdates(simulation: Simulation): void {
  const { startingPoint, progress, assumed, pool, recorder } = simulation;
  const storedStarts = new Map(progress.running.map(({ name, since }) => [name, since]));
  const running = [...pool.nodes.values()].filter(
    ({ state, obstacle }) => state === 'updating' && obstacle === undefined,
  );

  for (const { name, stage, since, isApplied } of running) {
    const startTime = startingPoint.restartTimes.get(name) ?? assumed.startTime;

    // The node only has to be released, or already runs the target's configuration.
    const takesNoTime = stage === 'over' || isApplied === true;

    let endTime: number;
    if (takesNoTime) endTime = startTime;
    else if (stage === 'granted') endTime = recorder.start(name, startTime);
    else endTime = recorder.resume(name, since ?? storedStarts.get(name));
    pool.startUpdate(name, endTime);
  }
}

/** Moves the clock from one event to the next, until nothing more happens or a limit is reached. */
function runClock({ assumed, pool, recorder }: Simulation): void {
  let time = assumed.startTime;
  let round = 0;
  while (round < assumed.maximumRounds && time < assumed.horizon) {
    const step = advanceTo(pool, time);
    recorder.recordStep(step);
    for (const name of step.start) {
      const takesNoTime = pool.requireNode(name).isApplied === true;
      pool.startUpdate(name, takesNoTime ? time : recorder.start(name, time));
    }

    // After a change the gates are asked again at once, as they are in a cluster.
    if (step.hasChanged) continue;

    time = findNextTime(pool, step);
    round += 1;
  }
}

function buildForecast({ startingPoint, progress, pool, recorder }: Simulation): RolloutForecast {
  const { actual, simulated, failedSlots } = startingPoint;
  const finalNodes = [...pool.nodes.values()];
  const [firstFailedSlot] = failedSlots.values();

  const forecast = recorder.forecast({
    nodes: [...finalNodes, ...pool.lostNodes],
    limit: chooseShownLimit(pool.input),
    shootInfo: pool.input.shootInfo,
    // If a node has several reasons, the last one counts.
    failures: new Map([
      ...findFailedUpdates(pool.input.nodes),
      ...findNodesThatStayDown(actual, finalNodes),
      ...failedSlots,
    ]),
    whyLeft: explainLeftNodes(pool, firstFailedSlot),
  });

  const warnings = windowWarnings(simulated, progress);
  return warnings.length === 0 ? forecast : { ...forecast, warnings };
}

/** If users select all nodes, the forecast has obeyed the limit that the driver gives them. */
function chooseShownLimit({ nodes, maxUnavailable, manualLimit }: ForecastInput): number {
  const isManual = automaticNodes(nodes).length === 0;
  return isManual && manualLimit !== undefined ? manualLimit : maxUnavailable;
}

function findFailedUpdates(nodes: readonly SimulatedNode[]): ReadonlyMap<string, Blocker> {
  const failures = new Map<string, Blocker>();
  for (const { name, state, obstacle } of nodes) {
    if (state === 'failed' && obstacle !== undefined) failures.set(name, obstacle);
  }
  return failures;
}

/**
 * Once no node is left to start, a rollout treats an updated node that is down as a failure. The
 * forecast does too, because nothing shows that such a node will recover.
 */
function findNodesThatStayDown(
  actual: StartContext,
  finalNodes: readonly SimulatedNode[],
): ReadonlyMap<string, Blocker> {
  const failures = new Map<string, Blocker>();
  const downNodes = new Set(finalNodes.filter(isUpdatedButDown).map(({ name }) => name));
  if (downNodes.size === 0) return failures;
  if (automaticNodes(finalNodes).some(({ state }) => state === 'waiting')) return failures;

  // Without its waiting nodes, the real pool looks as it will at the end of the rollout.
  const { unreleasedSlots } = observe({
    ...actual,
    nodes: actual.nodes.filter(({ state }) => state !== 'waiting'),
  });
  for (const [name, { code, cause }] of unreleasedSlots) {
    if (!downNodes.has(name)) continue;
    failures.set(name, unreleasedSlotBlocker(name, { code, cause, isFailed: true }));
  }
  return failures;
}

function isUpdatedButDown({ state, isDown, node }: SimulatedNode): boolean {
  return state === 'done' && isDown === true && !isReady(node);
}
