// The last gate before a node starts: checks pass → the due hooks are stored → they succeed → the
// node starts.
import { blocked } from '../../objects/blocker.js';
import { listed } from '../../objects/helpers.js';
import { isCallable, timeoutOfAction } from '../../policy/actions.js';
import type { PoolPolicy } from '../../policy/policy.js';
import type { Observation } from '../observation.js';
import { canaryProbes } from '../proof/soak.js';
import { probesAfter } from '../observe/unreleased-slots.js';
import type { RolloutProgress } from '../record/progress.js';
import type { BlockerOfPolicy } from '../outcome.js';
import type { StartContext } from '../types.js';
import {
  checkBlocker,
  firstUnpassed,
  type Probe,
  buildProbes,
  summarizeCheckResults,
} from '../calls/checks.js';
import { followHooks, hookBlocker, hookCall, isAnnounced, nextHooked } from '../calls/hooks.js';
import type { Call } from '../record/calls.js';

export interface CallGate {
  /** Those of the next nodes that may start now. */
  readonly start: readonly string[];
  readonly calls: readonly Call[];
  /** It keeps the rollout from ending, and comes before any other blocker. */
  readonly unfinished?: BlockerOfPolicy | undefined;
  /** Why the next nodes wait. */
  readonly blocker?: BlockerOfPolicy | undefined;
  readonly stored: Pick<RolloutProgress, 'checks' | 'hooks'>;
}

/** @param next the nodes that every other gate lets start */
export function decideCalls(
  given: StartContext,
  observation: Observation,
  next: readonly string[],
): CallGate {
  if (!given.rules.hasCalls) {
    return { start: next, calls: [], stored: { checks: undefined, hooks: undefined } };
  }
  const { context, unreleasedSlots, tracks, progress } = observation;
  const facts = { given, context, unreleasedSlots };
  const announced = next.filter((name) => isAnnounced(given, name));
  const overdue = nextHooked(
    followHooks(facts, announced).filter(({ node }) => !announced.includes(node)),
  );

  const ofCanaries = canaryProbes(context, progress, observation);
  const ofReturned = [...unreleasedSlots].flatMap(([name, { isCheck }]) =>
    isCheck ? probesAfter(context, tracks.get(name)!) : [],
  );
  // A check result from before the last node returned, or before its hooks ran, describes an
  // earlier state of the cluster.
  const before =
    overdue === undefined
      ? next.map((name) => buildProbes(context, 'before', name, progress.lastEndedAt))
      : [];
  const obstacles = new Map(
    before.map((probes, index) => [next[index]!, firstUnpassed([...probes, ...ofCanaries])]),
  );
  const cleared = next.filter((name) => obstacles.has(name) && obstacles.get(name) === undefined);
  // Only a failed check cancels an announced start. A missing result is usual after a restart.
  const kept = announced.filter((name) => obstacles.get(name)?.state !== 'failed');
  const hooks = followHooks(facts, [...kept, ...cleared]);

  const lacking = lackingBlocker(given);
  const ready = cleared.filter(
    (name) => !hooks.some(({ node, due }) => node === name && due.length > 0),
  );
  // The first start ends the choice of a wave, so it waits for the calls of the other nodes.
  const isWhole =
    !given.rules.hasWaves ||
    next.every((name) => ready.includes(name) || obstacles.get(name)?.state === 'failed');
  const start = lacking === undefined && isWhole ? ready : [];
  const probes = [...ofReturned, ...ofCanaries, ...before.flat()];
  // The checks that have just freed a slot are not run again, but their results are the latest
  // ones.
  const passed = (given.progress?.tracked ?? [])
    .flatMap(({ name, startedAt }) => buildProbes(context, 'after', name, startedAt))
    .filter(({ state }) => state === 'passed');
  const hooked = nextHooked(hooks);
  const byHook = hooked && hookBlocker(hooked);
  const obstacle = firstUnpassed([...obstacles.values()].flatMap((probe) => probe ?? []));
  // A node that failed by a check is asked again before a run ends over it.
  const unasked =
    given.answers &&
    ofReturned.find(({ node, isFresh }) => !isFresh && unreleasedSlots.get(node)!.isFailed);
  const calls = [
    ...probes.map((probe) => checkCall(given, progress, probe)),
    hookCall(facts, hooks) ?? [],
  ].flat();
  return {
    start,
    calls: calls.filter(({ action }) => isCallable(action)),
    unfinished: lacking ?? byHook ?? (unasked && checkBlocker({ ...unasked, state: 'unknown' })),
    blocker: obstacle && checkBlocker(obstacle),
    stored: {
      checks: summarizeCheckResults(given, [...probes, ...passed]),
      hooks: hooks.length === 0 ? undefined : hooks,
    },
  };
}

const checkCall = (
  { nodeNamed }: StartContext,
  { running }: RolloutProgress,
  { id, action, when, node }: Probe,
): Call => ({
  id,
  kind: 'check',
  name: action.name,
  when,
  node,
  target: nodeNamed(node)?.target,
  action,
  othersAway: running.filter(({ name }) => name !== node && nodeNamed(name)?.state !== 'done')
    .length,
  timeoutMilliseconds: timeoutOfAction(action),
});

/** Only for a caller that makes calls. A report shows the stored results instead. */
function lackingBlocker({
  policy: { checks = [], hooks = [] },
  answers,
}: StartContext): BlockerOfPolicy | undefined {
  const names = Object.entries({ check: checks, hook: hooks }).flatMap(([kind, actions]) =>
    actions.filter((action) => !isCallable(action)).map(({ name }) => `${kind} ${name}`),
  );
  if (answers === undefined || names.length === 0) return undefined;
  return blocked(
    'CHECK_MISSING',
    `the rollout was started with ${listed(names, 3)}, which this policy lacks`,
    {
      help: 'pass the policy that it was started with',
    },
  );
}

/** The checks and due hooks that a record names, without their definitions. */
export function recordedActions({ checks = [], hooks = [] }: Partial<RolloutProgress> = {}): Pick<
  PoolPolicy,
  'checks' | 'hooks'
> {
  const whenOf = (name: string) =>
    checks.filter((each) => each.name === name).length > 1 ? 'both' : undefined;
  return {
    checks: [
      ...new Map(
        checks.map(({ name, when }) => [name, { name, when: whenOf(name) ?? when } as const]),
      ).values(),
    ],
    hooks: [...new Set(hooks.flatMap(({ due }) => due))].map((name) => ({ name })),
  };
}
