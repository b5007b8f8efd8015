// The last gate before a node starts: the policy's checks and hooks. First the checks have to pass.
// Then the due hooks are stored in the record, and once they have succeeded, the node starts.
// A plan only lists the calls that it needs. The caller makes them, and later plans read the
// answers.
//
// A probe is one check for one node, with its latest result. A node is announced once the record
// lists it for the hooks that run before its start.
import { blocked, type Blocker } from '../../objects/blocker.js';
import { countWhere, listed } from '../../objects/helpers.js';
import { actionTimeout, isCallable } from '../../policy/actions.js';
import type { PoolPolicy } from '../../policy/policy.js';
import type { Check } from '../../policy/values.js';
import {
  buildProbes,
  checkBlocker,
  firstUnpassed,
  type Probe,
  summarizeCheckResults,
} from '../calls/checks.js';
import {
  followHooks,
  hookBlocker,
  hookCall,
  type HookFacts,
  isAnnounced,
  nextHooked,
} from '../calls/hooks.js';
import type { Observation } from '../observation.js';
import { probesAfter } from '../observe/unreleased-slots.js';
import { canaryProbes } from '../proof/soak.js';
import type { Call, HookedNode } from '../record/calls.js';
import type { RolloutProgress } from '../record/progress.js';
import type { StartContext } from '../types.js';

export interface CallGate {
  /** Those of the next nodes that may start now. */
  readonly start: readonly string[];
  readonly calls: readonly Call[];
  /** A check or hook that is missing or still due. It is shown before any other blocker. */
  readonly unfinished?: Blocker | undefined;
  /** Why the next nodes wait. */
  readonly blocker?: Blocker | undefined;
  readonly stored: Pick<RolloutProgress, 'checks' | 'hooks'>;
}

/** What the checks say about the next nodes. A node in neither list waits for an answer. */
interface Clearance {
  /** The checks before these nodes. */
  readonly probes: readonly Probe[];
  /** The nodes for which every check has passed. */
  readonly cleared: readonly string[];
  /** The nodes for which a check has failed. */
  readonly refused: readonly string[];
  readonly blocker: Blocker | undefined;
}

const notChecked: Clearance = { probes: [], cleared: [], refused: [], blocker: undefined };

/**
 * Decides which of the next nodes the checks and hooks let start, and which calls are due.
 *
 * @param driverView the pool as the driver sees it, without unreleased slots
 * @param next the nodes that every other gate lets start
 */
export function decideCalls(
  driverView: StartContext,
  observation: Observation,
  next: readonly string[],
): CallGate {
  if (!driverView.rules.hasCalls) {
    return { start: next, calls: [], stored: { checks: undefined, hooks: undefined } };
  }

  const { context, progress, unreleasedSlots } = observation;
  const hookFacts = { driverView, context, unreleasedSlots };
  const announced = next.filter((name) => isAnnounced(driverView, name));

  const ofCanaries = canaryProbes(context, progress, observation);
  const ofReturnedNodes = probeReturnedNodes(observation);
  const clearance = isHookDueForOtherNode(hookFacts, announced)
    ? notChecked
    : checkNextNodes(observation, next, ofCanaries);
  const probes = [...ofReturnedNodes, ...ofCanaries, ...clearance.probes];

  // Only a failed check cancels an announced start. A missing result is usual after a restart.
  const stillAnnounced = announced.filter((name) => !clearance.refused.includes(name));
  const hooks = followHooks(hookFacts, [...stillAnnounced, ...clearance.cleared]);

  const missingAction = missingActionBlocker(driverView);
  return {
    start: missingAction === undefined ? chooseStarts(driverView, next, clearance, hooks) : [],
    calls: listCalls(hookFacts, progress, probes, hooks),
    unfinished:
      missingAction ?? dueHookBlocker(hooks) ?? recheckBlocker(hookFacts, ofReturnedNodes),
    blocker: clearance.blocker,
    stored: {
      checks: summarizeCheckResults(driverView, [...probes, ...findPassedProbes(hookFacts)]),
      hooks: hooks.length === 0 ? undefined : hooks,
    },
  };
}

/** Lists the checks of the updated nodes that keep their slots until those checks pass. */
function probeReturnedNodes({ context, unreleasedSlots, tracks }: Observation): readonly Probe[] {
  return [...unreleasedSlots]
    .filter(([, slot]) => slot.isCheck === true)
    .flatMap(([name]) => probesAfter(context, tracks.get(name)!));
}

/**
 * The checks before the next nodes wait for such a hook, because a result from before it has run
 * would describe an earlier state of the cluster.
 */
function isHookDueForOtherNode(facts: HookFacts, announced: readonly string[]): boolean {
  const ofOtherNodes = followHooks(facts, announced).filter(
    ({ node }) => !announced.includes(node),
  );
  return nextHooked(ofOtherNodes) !== undefined;
}

/** A node has to pass its own checks, and the canaries have to keep passing theirs. */
function checkNextNodes(
  { context, progress }: Observation,
  next: readonly string[],
  ofCanaries: readonly Probe[],
): Clearance {
  const results = next.map((name) => {
    // A check result from before the last node returned is stale.
    const probes = buildProbes(context, 'before', name, progress.lastEndedAt);
    return { name, probes, obstacle: firstUnpassed([...probes, ...ofCanaries]) };
  });

  const cleared = results.filter(({ obstacle }) => obstacle === undefined);
  const refused = results.filter(({ obstacle }) => obstacle?.state === 'failed');
  const obstacles = results.map(({ obstacle }) => obstacle).filter((probe) => probe !== undefined);
  const firstObstacle = firstUnpassed(obstacles);

  return {
    probes: results.flatMap(({ probes }) => probes),
    cleared: cleared.map(({ name }) => name),
    refused: refused.map(({ name }) => name),
    blocker: firstObstacle === undefined ? undefined : checkBlocker(firstObstacle),
  };
}

/** Blocks a rollout whose record names a check or hook that the policy does not define. */
function missingActionBlocker({ policy, realPool }: StartContext): Blocker | undefined {
  // A caller without answers makes no calls. Its report shows the stored results instead.
  if (realPool?.answers === undefined) return undefined;

  const missing = [
    ...nameUncallableActions('check', policy.checks),
    ...nameUncallableActions('hook', policy.hooks),
  ];
  if (missing.length === 0) return undefined;

  const cause = `the rollout was started with ${listed(missing, 3)}, which this policy lacks`;
  return blocked('CHECK_MISSING', cause, { help: 'pass the policy that it was started with' });
}

function nameUncallableActions(kind: Call['kind'], actions: readonly Check[] = []): string[] {
  return actions.filter((action) => !isCallable(action)).map(({ name }) => `${kind} ${name}`);
}

/** Chooses the nodes whose checks have passed and whose hooks have run. */
function chooseStarts(
  { rules }: StartContext,
  next: readonly string[],
  { cleared, refused }: Clearance,
  hooks: readonly HookedNode[],
): readonly string[] {
  const hasDueHook = (name: string): boolean =>
    hooks.some(({ node, due }) => node === name && due.length > 0);
  const ready = cleared.filter((name) => !hasDueHook(name));
  if (!rules.hasWaves) return ready;

  // No node can join a wave once its first node has started. So that start waits for the calls of
  // the other nodes.
  const isWaveComplete = next.every((name) => ready.includes(name) || refused.includes(name));
  return isWaveComplete ? ready : [];
}

/** Lists a call for each check and for the next hook, as far as the policy defines them. */
function listCalls(
  facts: HookFacts,
  progress: RolloutProgress,
  probes: readonly Probe[],
  hooks: readonly HookedNode[],
): readonly Call[] {
  const calls = probes.map((probe) => checkCall(facts.driverView, progress, probe));
  const nextHook = hookCall(facts, hooks);
  if (nextHook !== undefined) calls.push(nextHook);

  return calls.filter(({ action }) => isCallable(action));
}

function checkCall(
  { nodeNamed }: StartContext,
  { running }: RolloutProgress,
  { id, action, when, node }: Probe,
): Call {
  return {
    id,
    kind: 'check',
    name: action.name,
    when,
    node,
    target: nodeNamed(node)?.target,
    action,
    othersAway: countWhere(
      running,
      ({ name }) => name !== node && nodeNamed(name)?.state !== 'done',
    ),
    timeoutMilliseconds: actionTimeout(action),
  };
}

function dueHookBlocker(hooks: readonly HookedNode[]): Blocker | undefined {
  const entry = nextHooked(hooks);
  return entry === undefined ? undefined : hookBlocker(entry);
}

/**
 * Waits for a new result if a node counts as failed because of a check whose result is out of date.
 * Otherwise the caller could give up on a node that would pass now.
 */
function recheckBlocker(
  { driverView, unreleasedSlots }: HookFacts,
  ofReturnedNodes: readonly Probe[],
): Blocker | undefined {
  const makesCalls = Boolean(driverView.realPool?.answers);
  if (!makesCalls) return undefined;

  const unanswered = ofReturnedNodes.find(
    ({ node, isFresh }) => !isFresh && unreleasedSlots.get(node)!.isFailed,
  );
  return unanswered === undefined ? undefined : checkBlocker({ ...unanswered, state: 'unknown' });
}

/** The checks that have just freed a slot are not run again, but theirs are the latest results. */
function findPassedProbes({ driverView, context }: HookFacts): readonly Probe[] {
  const storedTracks = driverView.progress?.tracked ?? [];
  return storedTracks
    .flatMap(({ name, startedAt }) => buildProbes(context, 'after', name, startedAt))
    .filter(({ state }) => state === 'passed');
}

/** Lists the checks and due hooks that a record names. The record lacks their definitions. */
export function recordedActions(
  progress: Partial<RolloutProgress> = {},
): Pick<PoolPolicy, 'checks' | 'hooks'> {
  const { checks = [], hooks = [] } = progress;

  // A check that runs both before and after nodes has two results.
  const moments = new Map<string, 'before' | 'after' | 'both'>();
  for (const { name, when } of checks) moments.set(name, moments.has(name) ? 'both' : when);

  const dueHooks = new Set(hooks.flatMap(({ due }) => due));
  return {
    checks: [...moments].map(([name, when]) => ({ name, when })),
    hooks: [...dueHooks].map((name) => ({ name })),
  };
}
