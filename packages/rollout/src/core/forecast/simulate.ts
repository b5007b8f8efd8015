import type { Input } from '@gardener-inplace/api';
import type { Blocker } from '../../objects/blocker.js';
import { isReady, nameOf } from '../../objects/helpers.js';
import { resolveRules } from '../../policy/rules.js';
import { agreementBlocker } from '../gates/control-plane.js';
import { resolveLimit } from '../gates/limit.js';
import { decideStarts, startContext } from '../gates/starts.js';
import { windowWarnings } from '../gates/window.js';
import { automatic, type RolloutNode } from '../node.js';
import { observe } from '../observation.js';
import { unreleasedSlotBlocker } from '../observe/tracks.js';
import type { Starts } from '../outcome.js';
import { proofInForecast } from '../proof/state.js';
import { isLeftOut, setAsideBlocker } from '../record/set-aside.js';
import type { StartContext } from '../types.js';
import { assume, healthyPod, type RolloutAssumptions } from './assumptions.js';
import type { SimulatedNode } from './capacity.js';
import { openingFor } from './gates.js';
import type { ForecastGroup, ForecastInput } from './input.js';
import { SimulatedPool } from './pool.js';
import { ForecastRecorder, nextChance } from './recorder.js';
import type { RolloutForecast } from './types.js';

/**
 * The forecast of every driver: runs `decideStarts` on a simulated clock. Every update, check and
 * hook succeeds, and failed nodes stay failed.
 */
export function simulate(
  caller: string,
  input: ForecastInput,
  assumptions: Input<RolloutAssumptions> & { readonly now: string },
): RolloutForecast {
  const { context, unreleasedSlots, restarts, actual } = startingPoint(input, assumptions.now);
  const { progress } = observe(context);
  const { rules } = context;
  const assumed = assume(caller, assumptions, {
    rules,
    durations: input.durations ?? progress.durations,
    size: input.nodes.length,
  });
  const recorder = new ForecastRecorder(assumed, rules);
  const { groups = [{ size: input.nodes.length, surge: 0, joining: 0 }] } = input;
  const nodes = simulatedNodes(input, context, groups[0]!).map((each) =>
    restarts.has(nameOf(each.node)) ? { ...each, stage: 'granted' as const } : each,
  );
  const known = new Set(nodes.map(({ node }) => nameOf(node)));
  const lost = context.nodes.filter(({ node }) => !known.has(nameOf(node)));
  const pool = new SimulatedPool(
    { ...input, nodes, groups },
    lost,
    { ...context, progress },
    assumed.begun + assumed.perNode,
  );

  const started = new Map(progress.running.map(({ name, since }) => [name, since]));
  // A copy, because `pool.start` writes to `pool.nodes`.
  const initialNodes = [...pool.nodes.values()];
  for (const { node, state, stage, since, obstacle, isApplied } of initialNodes) {
    const name = nameOf(node);
    if (state !== 'updating' || obstacle !== undefined) continue;
    const begins = restarts.get(name) ?? assumed.begun;
    if (stage === 'over' || isApplied === true) {
      pool.start(name, begins);
    } else {
      pool.start(
        name,
        stage === 'granted'
          ? recorder.start(name, begins)
          : recorder.resume(name, since ?? started.get(name)),
      );
    }
  }

  for (
    let round = 0, time = assumed.begun;
    round < assumed.maximumRounds && time < assumed.horizon;
  ) {
    const decided = pool.advance(time);
    recorder.note(decided);
    for (const name of decided.start) {
      pool.start(
        name,
        pool.nodes.get(name)!.isApplied === true ? time : recorder.start(name, time),
      );
    }
    // After a change the gates are asked again at once, as they are in a cluster.
    if (decided.hasChanged) continue;
    time = nextTime(pool, decided);
    round += 1;
  }

  const failed = nodes.flatMap(({ node, state, obstacle }) =>
    state === 'failed' && obstacle ? [[nameOf(node), obstacle] as const] : [],
  );
  const [judged] = unreleasedSlots.values();
  const ended = [...pool.nodes.values()];
  const forecast = recorder.forecast({
    nodes: [...ended, ...lost],
    limit: input.maxUnavailable,
    shootInfo: input.shootInfo,
    failures: new Map([...failed, ...stillDown(actual, ended), ...unreleasedSlots]),
    whyLeft: pool.whyLeft(judged),
  });
  const warnings = windowWarnings(context, progress);
  return warnings.length === 0 ? forecast : { ...forecast, warnings };
}

/**
 * A node that is still held when all others are done is reported as left, so that one long hold
 * does not hide how long the rest takes.
 */
function nextTime(pool: SimulatedPool, decided: Starts): number {
  const next = (withHolds: boolean): number =>
    Math.min(nextChance(decided, withHolds), pool.nextEvent(withHolds));
  return next(false) === Infinity ? Infinity : next(true);
}

/**
 * Degraded pods and nodes are assumed to recover, unless their time is up. A lost
 * node does not come back, but one that has registered again starts in its slot once its gates are
 * open. `restarts` has that time.
 */
function startingPoint(input: ForecastInput, now: string) {
  const blockedNodes = new Set(
    input.nodes.filter(({ obstacle }) => obstacle !== undefined).map(({ node }) => node),
  );
  const actual = startContext({
    ...input,
    isBlocked: (node) => blockedNodes.has(node),
    freeSlots: 0,
    now,
  });
  const observation = observe(actual);
  const passing = { ...input.rules.policy, checks: [], hooks: [] };
  const again =
    observation.unreleasedSlots.size === 0
      ? []
      : decideStarts(
          startContext({
            ...actual,
            rules: resolveRules(passing),
            freeSlots: observation.unreleasedSlots.size,
          }),
        ).start;
  const restarts = new Map(
    again.flatMap((name) => {
      const opensAt = observation.unreleasedSlots.has(name)
        ? openingFor(input.ask, name, now)
        : undefined;
      return opensAt === undefined ? [] : [[name, Date.parse(opensAt)] as const];
    }),
  );
  const permanentSlots = [...observation.unreleasedSlots].filter(
    ([name, { isFailed }]) =>
      (isFailed || actual.nodeNamed(name) === undefined) && !restarts.has(name),
  );
  const unreleasedSlots = new Map(
    permanentSlots.map(([name, unreleasedSlot]) => [
      name,
      unreleasedSlotBlocker(name, unreleasedSlot),
    ]),
  );
  const nodes = observation.context.nodes.map((member): RolloutNode => {
    const name = nameOf(member.node);
    if (!observation.unreleasedSlots.has(name)) return member;
    return { ...member, state: unreleasedSlots.has(name) ? 'failed' : 'updating' };
  });
  const { tracked, canaries } = observation.progress;
  const followed = tracked?.flatMap((track) => {
    if (track.state === 'waiting') return { ...track, baseline: undefined };
    return canaries.includes(track.name) ? track : [];
  });
  const proof = proofInForecast(
    observation.progress,
    input.isNewRollout ? undefined : input.progress,
  );
  // A stop outlasts the pods that failed, so only a fix is assumed to end it.
  const mayBeFixed = (name: string): boolean =>
    (actual.nodeNamed(name)?.state ?? 'done') !== 'done';
  const failedWorkloads = observation.stops.filter(
    (each) => !each.hasNewTarget && !each.wellSince && !each.nodes.some(mayBeFixed),
  );
  const recovered = { workloads: [], ill: undefined, failedWorkloads };
  const progress = {
    ...observation.progress,
    ...proof,
    ...recovered,
    hooks: undefined,
    tracked: followed,
  };
  // Later steps see only a few nodes, so a percentage is resolved now.
  const failureBudget = resolveLimit(passing.failureBudget ?? '100%', automatic(nodes).length);
  const rules = resolveRules({ ...passing, failureBudget, compareWithBaseline: false });
  const { shootInfo, setAside, isTargetKnown } = input;
  const pods = input.pods?.map(healthyPod);
  const recovers = (name: string): boolean =>
    restarts.has(name) ||
    nodes.some((each) => nameOf(each.node) === name && each.state === 'updating');
  const controlPlane =
    input.controlPlane &&
    new Map(
      [...input.controlPlane].map(([name, { problem, onlyEtcdPeer, goesLast }]) => [
        name,
        {
          problem: problem?.isPermanent === true && !recovers(name) ? problem : undefined,
          onlyEtcdPeer,
          goesLast,
        },
      ]),
    );
  return {
    context: startContext({
      nodes,
      pods,
      rules,
      progress,
      shootInfo,
      setAside,
      isTargetKnown,
      controlPlane,
      freeSlots: 0,
      now,
    }),
    unreleasedSlots,
    restarts,
    actual,
  };
}

/**
 * Once no node is left to start, the rollout treats an updated node that is down as a failure.
 * Nothing shows that such a node recovers.
 */
function stillDown(
  actual: StartContext,
  ended: readonly SimulatedNode[],
): readonly (readonly [string, Blocker])[] {
  const down = ended
    .filter((each) => each.state === 'done' && each.isDown === true && !isReady(each.node))
    .map(({ node }) => nameOf(node));
  if (down.length === 0 || automatic(ended).some(({ state }) => state === 'waiting')) return [];
  const { unreleasedSlots } = observe({
    ...actual,
    nodes: actual.nodes.filter(({ state }) => state !== 'waiting'),
  });
  return [...unreleasedSlots].flatMap(([name, unreleasedSlot]) =>
    down.includes(name)
      ? [
          [
            name,
            unreleasedSlotBlocker(name, {
              code: unreleasedSlot.code,
              cause: unreleasedSlot.cause,
              isFailed: true,
            }),
          ] as const,
        ]
      : [],
  );
}

/** The driver's nodes, in the state that the record and the decisions of users give them. */
const simulatedNodes = (
  { nodes, setAside, controlPlane }: ForecastInput,
  { nodeNamed }: StartContext,
  wholePool: ForecastGroup,
): readonly SimulatedNode[] =>
  nodes.map((member) => {
    const name = nameOf(member.node);
    const { state } = nodeNamed(name) ?? member;
    const obstacle =
      state === 'waiting' && isLeftOut(setAside, name)
        ? setAsideBlocker(setAside, name)
        : member.obstacle;
    const isRecovering =
      member.state === 'done' && state === 'updating' && member.stage === undefined;
    return {
      ...member,
      state,
      obstacle: obstacle ?? agreementBlocker(controlPlane, member),
      isDown: member.isDown === true && !isRecovering,
      group: member.group ?? wholePool,
      hasTarget: member.state === 'done',
    };
  });
