// Compares a forecast with what then happens. Every step of every story does that, for every kind
// of pool.
import { nameOf } from '@gardener-inplace/api/helpers';
import type { RolloutForecast } from '../../src/index.js';
import { needsManualAction } from '../../src/objects/blocker.js';
import type { Rollout } from './world.js';

/**
 * A forecast, with the minute at which it was made and the number of updates that had started by
 * then.
 */
export interface Prediction {
  readonly forecast: RolloutForecast;
  readonly minute: number;
  readonly started: number;
}

interface Start {
  readonly node: string;
  readonly minute: number;
}

/**
 * What a forecast assumes to pass. If a step ends with one of these codes, the rollout may be
 * behind the forecast, but never ahead.
 */
const assumedToPass: ReadonlySet<string> = new Set([
  'CHECK_PENDING',
  'CHECK_FAILED',
  'HOOK_DUE',
  'NODE_WORSE',
  'PODS_NOT_STARTING',
  'PODS_NOT_READY',
  'BUDGET_USED_UP',
  'CONTROL_PLANE',
  'SCALED_DOWN',
]);

export const predict = (pool: Rollout): Prediction => ({
  forecast: pool.forecast(),
  minute: pool.minute,
  started: pool.started.length,
});

const expectedStarts = ({ forecast, minute }: Prediction, until: number): readonly Start[] =>
  forecast.waves
    .flatMap(({ afterMinutes, nodes }) =>
      nodes.map((node) => ({ node, minute: minute + afterMinutes })),
    )
    .filter((start) => start.minute <= until);

/** A node that the forecast leaves may be tried, as long as it is not updated. */
const actualStarts = (pool: Rollout, { forecast, started }: Prediction): readonly Start[] =>
  pool.started
    .map((node, index) => ({ node, minute: pool.startMinutes[index]! }))
    .slice(started)
    .filter(({ node }) => pool.updated.has(node) || !forecast.left.includes(node));

const textOf = (starts: readonly Start[]): string =>
  starts
    .map(({ node, minute }) => `${node} at minute ${minute}`)
    .sort()
    .join(', ') || 'no node';

/** The same nodes start at the same minutes. */
function aboutStarts(
  pool: Rollout,
  prediction: Prediction,
  mayBeBehind: boolean,
): string | undefined {
  const expected = expectedStarts(prediction, pool.minute);
  const actual = actualStarts(pool, prediction);
  const isAhead = actual.some(
    ({ minute }, index) => minute < (expected[index]?.minute ?? Infinity),
  );
  const agrees = mayBeBehind ? !isAhead : textOf(expected) === textOf(actual);
  return agrees
    ? undefined
    : `the forecast starts ${textOf(expected)} instead of ${textOf(actual)}`;
}

/**
 * A rollout that the forecast finishes is done by then, and the nodes that it leaves are not
 * updated.
 */
function aboutEnd(
  pool: Rollout,
  { forecast }: Prediction,
  mayBeBehind: boolean,
): string | undefined {
  const { isComplete, left, endsAt = pool.time() } = forecast;
  const { state, needsPerson: stop } = pool.report().poolStatus;
  const isDue = endsAt <= pool.time();
  if (state === 'done') {
    const present = pool.nodes.map(nameOf);
    const outdated = present.filter((name) => !pool.updated.has(name));
    const leftOut = present.filter((name) => left.includes(name));
    if (!isDue) return `the forecast ends at ${endsAt}`;
    return leftOut.join() === outdated.join()
      ? undefined
      : `the forecast leaves ${leftOut.join(', ') || 'no node'}`;
  }
  // A wait that only takes long also raises an alert, but still ends by itself.
  const isStopped = stop !== undefined && needsManualAction(stop);
  return isComplete && !mayBeBehind && (isDue || isStopped)
    ? `the forecast finishes at ${endsAt}`
    : undefined;
}

/**
 * While only time passes, a node starts exactly if the forecast from before said so. It names the
 * end of a hold instead of waiting.
 */
function aboutWait(pool: Rollout, earlier: Prediction, end: number): string | undefined {
  const holdEnds = earlier.forecast.nodes.flatMap(({ blocker }) =>
    blocker?.code === 'HELD' ? (blocker.until ?? []) : [],
  );
  const expected = expectedStarts(earlier, end);
  const isDue = expected.length > 0 || holdEnds.some((until) => until <= pool.time(end));
  const hasStarted = actualStarts(pool, earlier).length > 0;
  return isDue === hasStarted
    ? undefined
    : `the forecast before the wait starts ${textOf(expected)} by now`;
}

/**
 * Where the forecasts of a step were wrong, once the rollout has settled.
 *
 * @param code what the pool waits for now
 * @param prediction made after the step's event
 * @param earlier made before it, if the event is only that time passes
 */
export function disagreements(
  pool: Rollout,
  code: string,
  prediction: Prediction,
  earlier: Prediction | undefined,
): readonly string[] {
  const mayBeBehind = assumedToPass.has(code);
  return [
    aboutStarts(pool, prediction, mayBeBehind),
    aboutEnd(pool, prediction, mayBeBehind),
    earlier === undefined || mayBeBehind ? undefined : aboutWait(pool, earlier, prediction.minute),
  ].filter((each) => each !== undefined);
}
