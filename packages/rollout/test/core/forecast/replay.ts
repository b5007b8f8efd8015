import type { Input } from '@gardener-inplace/api';
import { findNextPolicyChange } from '../../../src/core/forecast/wait-ends.js';
import { minReadyWaits } from '../../../src/core/gates/min-ready.js';
import { unreleasedSlotBlocker } from '../../../src/core/observe/unreleased-slots.js';
import { lastUpdateTimes } from '../../../src/node/history.js';
import { nameOf } from '../../../src/objects/helpers.js';
import { day, timestamp } from '../../../src/objects/time.js';
import { type PoolPolicy, resolvePolicy } from '../../../src/policy/policy.js';
import { resolveRules } from '../../../src/policy/rules.js';
import { listClosingTimes } from '../../../src/core/gates/closing.js';
import {
  resolveAssumptions,
  type ResolvedAssumptions,
  type RolloutAssumptions,
} from '../../../src/core/forecast/assumptions.js';
import { ForecastRecorder } from '../../../src/core/forecast/recorder.js';
import type { RolloutForecast } from '../../../src/core/forecast/types.js';
import { nodeInState } from '../../../src/core/node.js';
import { maxUnavailableOf } from '../../../src/drivers/machines/limit-use.js';
import { getOrCreateContext } from '../../../src/drivers/machines/driver.js';
import { explain } from '../../../src/drivers/machines/explain.js';
import { awaitsAgent, SimulatedCluster } from './simulated-cluster.js';
import { readSnapshot, type SnapshotInput } from '../../../src/drivers/machines/snapshot.js';
import { type PoolView, viewPool } from '../../../src/drivers/machines/view.js';

/**
 * What `planRollout` has to predict: the whole of `planPool`, run on a simulated clock. It takes
 * quadratic time.
 */
export function replay(
  start: SnapshotInput,
  policy: PoolPolicy,
  assumptions: Input<RolloutAssumptions>,
): RolloutForecast {
  const first = readSnapshot(start);
  const view = viewPool(first);
  // The component that removes this taint is not simulated.
  const resolved = resolvePolicy({ ...policy, taintAfterUpdate: false });
  const rules = resolveRules(resolved);
  const assumed = resolveAssumptions('planRollout', assumptions, {
    rules,
    durations: measuredDurations(view),
    size: view.members.length,
  });
  const recorder = new ForecastRecorder(assumed, rules);
  const { last, now } = view.isUnclear
    ? { last: first, now: timestamp(assumed.startTime) }
    : play(view, resolved, assumed, recorder);

  const final = getOrCreateContext(last, resolved, now);
  const known = new Set(view.snapshot.nodes.map(nameOf));
  const reasons = new Map(
    explain(last, resolved, now).nodes.map(({ node, blocker }) => [node, blocker]),
  );
  const unreleasedSlots = [...final.starts().unreleasedSlots];
  const nodes = final.nodes.filter(
    ({ node, state }) => state !== 'leaving' && known.has(nameOf(node)),
  );
  const lost = unreleasedSlots.filter(([name]) => !nodes.some(({ node }) => nameOf(node) === name));
  const forecast = recorder.forecast({
    nodes: [...nodes, ...lost.map(([name]) => nodeInState({ metadata: { name } }, 'failed'))],
    failures: new Map(
      unreleasedSlots.map(([name, unreleasedSlot]) => [
        name,
        unreleasedSlotBlocker(name, unreleasedSlot),
      ]),
    ),
    limit: maxUnavailableOf(view, resolved),
    shootInfo: view.snapshot.shootInfo,
    whyLeft: (node) => reasons.get(node),
  });
  return {
    ...forecast,
    isComplete: forecast.isComplete && !view.isUnclear && final.view.members.length > 0,
  };
}

/**
 * The default policy stores no measurements, but the nodes that this rollout has updated show their
 * own.
 */
const measuredDurations = ({ record, members }: PoolView): readonly number[] =>
  (record?.progress?.expected === undefined ? undefined : record.progress.durations) ??
  members
    .flatMap(({ isUpdated, state }) =>
      isUpdated && state?.phase === 'Idle' ? (lastUpdateTimes(state.marks) ?? []) : [],
    )
    .map(({ begun, ended }) => ended - begun)
    .filter((duration) => duration > 0 && duration < day);

function play(
  start: PoolView,
  policy: PoolPolicy,
  assumed: ResolvedAssumptions,
  recorder: ForecastRecorder,
) {
  const cluster = new SimulatedCluster(
    getOrCreateContext(start.snapshot, policy, timestamp(assumed.startTime)),
    policy,
  );
  /** What agents and the provider are working on, by machine. */
  const pending = new Map<
    string,
    { readonly end: number; readonly finish: (now: string) => void }
  >();
  const underWay = new Map(
    start.members
      .filter(({ holdsSlot, phase }) => holdsSlot && phase !== 'Failed' && phase !== 'Succeeded')
      .map(({ machine, state }) => [nameOf(machine), state?.marks]),
  );
  let now = timestamp(assumed.startTime);
  for (
    let round = 0, time = assumed.startTime;
    round < assumed.maximumRounds && time < assumed.horizon;
    round += 1
  ) {
    now = timestamp(time);
    for (const [machine, { end, finish }] of pending) {
      if (end <= time && pending.delete(machine)) finish(now);
    }
    cluster.settle(now);
    const context = getOrCreateContext(cluster.snapshot(), policy, now);
    const { view, starts } = context;
    for (const { machine, node, phase, machinePhase, isUpdated } of view.members) {
      const key = nameOf(machine);
      if (pending.has(key) || phase === 'Failed') continue;
      if (node === undefined && isUpdated && (machinePhase === '' || machinePhase === 'Pending')) {
        pending.set(key, {
          end: time + assumed.timePerNode,
          finish: (at) => cluster.join(key, at),
        });
      }
      if (node === undefined || phase === 'Idle' || !awaitsAgent(node)) continue;
      const earlier = round === 0 ? underWay.get(key) : undefined;
      const end = earlier
        ? recorder.resume(nameOf(node), earlier.claim?.since ?? earlier.reasonSince)
        : recorder.start(nameOf(node), time);
      pending.set(key, { end, finish: (at) => cluster.succeed(nameOf(node), at) });
    }
    recorder.recordStep(starts());
    const waits = minReadyWaits(context).map(({ until }) => Date.parse(until!));
    const closings = listClosingTimes(starts().progress, time);
    time = Math.min(
      findNextPolicyChange(starts(), pending.size > 0),
      ...waits,
      ...closings,
      ...[...pending.values()].map(({ end }) => end),
    );
  }
  return { last: cluster.snapshot(), now };
}
