import { blocked, type Blocker } from '../../objects/blocker.js';
import { nameOf, own } from '../../objects/helpers.js';
import { actionsAt, type Moment, timeoutOfAction } from '../../policy/actions.js';
import type { UnreleasedSlot } from '../outcome.js';
import type { StartContext } from '../types.js';
import { shortenDetail } from './checks.js';
import type { Call, HookedNode } from '../record/calls.js';

/** The pool as the driver sees it, and with the slots that nodes keep. */
export interface HookFacts {
  readonly given: StartContext;
  readonly context: StartContext;
  readonly unreleasedSlots: ReadonlyMap<string, UnreleasedSlot>;
}

type HookEvent = HookedNode['event'];

const momentOf = (event: HookEvent): Moment => (event === 'before' ? 'before' : 'after');
const hookCallId = ({ node, event, since, due }: HookedNode): string =>
  `hook/${due[0]}/${event}/${node}/${since}`;
const isFinal = (event: HookEvent): boolean => event === 'updated' || event === 'cancelled';

/**
 * The hook that has to run before the checks after a node, since it may undo what they would object
 * to.
 */
export function awaitedHook({ policy, progress }: StartContext, node: string): string | undefined {
  const entry = progress?.hooks?.find((each) => each.node === node);
  const names = actionsAt(policy.hooks, 'after').map(({ name }) => name);
  if (entry === undefined) return undefined;
  // The hooks have yet to learn that the node is back.
  if (!isFinal(entry.event)) return names[0] && `hook ${names[0]}`;
  const name = entry.due.find((each) => names.includes(each));
  return name && `hook ${name}${entry.failure === undefined ? '' : ` (${entry.failure})`}`;
}

/** Whether the node's start has been announced to the hooks. It then stays first in line. */
export const isAnnounced = ({ progress }: StartContext, node: string): boolean =>
  progress?.hooks?.some((each) => each.node === node && each.event === 'before') === true;

/**
 * What the hooks have to learn, from the state of the nodes alone. So nothing is missed while no
 * program runs, and a node that something else started is announced late.
 *
 * @param starting the nodes that start as soon as their hooks have run
 */
export function followHooks(facts: HookFacts, starting: readonly string[]): readonly HookedNode[] {
  const { policy, progress, nodeNamed, now } = facts.given;
  if (!policy.hooks?.length) return [];
  const stored = new Map(progress?.hooks?.map((entry) => [entry.node, entry]));
  const unavailable = facts.context.nodes
    .filter(({ state }) => state === 'updating' || state === 'failed')
    .map(({ node }) => nameOf(node));
  return [...new Set([...stored.keys(), ...unavailable.sort(), ...starting])].flatMap((node) => {
    const entry = stored.get(node);
    const event = starting.includes(node) ? 'before' : decideHookEvent(facts, node, entry?.event);
    if (event === undefined) return [];
    const names = actionsAt(policy.hooks, momentOf(event)).map(({ name }) => name);
    const target = (event === 'before' ? undefined : entry?.target) ?? nodeNamed(node)?.target;
    const next =
      entry?.event === event
        ? applyHookAnswer(facts.given, entry, names)
        : { node, target, event, since: now, due: names };
    return isFinal(event) && next.due.length === 0 ? [] : [next];
  });
}

function decideHookEvent(
  { given, context, unreleasedSlots }: HookFacts,
  node: string,
  lastEvent: HookEvent | undefined,
): HookEvent | undefined {
  const member = context.nodeNamed(node);
  const unreleasedSlot = unreleasedSlots.get(node);
  if (member?.state === 'failed') return 'failed';
  // It has not ended: it may recover or fail.
  if (unreleasedSlot !== undefined && unreleasedSlot.isCheck !== true) return lastEvent;
  if (
    unreleasedSlot === undefined &&
    (member?.state === 'updating' || (member?.isPending === true && !member.isWorking))
  ) {
    return 'before';
  }
  if (lastEvent === undefined || isFinal(lastEvent)) return lastEvent;
  return member?.state !== 'waiting' && given.nodeNamed(node)?.isOfThisRollout === true
    ? 'updated'
    : 'cancelled';
}

/**
 * @param names the policy's hooks for the entry's event. One that was taken out of the policy is no
 *   longer due.
 */
function applyHookAnswer(
  { answers, policy }: StartContext,
  entry: HookedNode,
  names: readonly string[],
): HookedNode {
  const answer = own(answers, hookCallId(entry));
  const isNotification = policy.hooks?.some(
    ({ name, notification }) => name === entry.due[0] && notification === true,
  );
  const due = entry.due
    .slice(answer?.isOk === true || (answer && isNotification) ? 1 : 0)
    .filter((name) => names.includes(name));
  if (due[0] !== entry.due[0]) return { ...entry, due, failure: undefined };
  return { ...entry, due, failure: answer ? shortenDetail(answer) : entry.failure };
}

/**
 * One hook runs at a time, and those after a node come first: what they undo must not be undone
 * after the next node has asked for it.
 */
export const nextHooked = (entries: readonly HookedNode[]): HookedNode | undefined =>
  entries.find(({ due, event }) => due.length > 0 && event !== 'before') ??
  entries.find(({ due }) => due.length > 0);

export function hookBlocker({
  node,
  event,
  due: [name],
  failure,
}: HookedNode): Blocker<'HOOK_DUE'> {
  const which = `hook ${name} ${momentOf(event)} ${node}`;
  if (failure === undefined) return blocked('HOOK_DUE', `waiting for ${which}`);
  return blocked('HOOK_DUE', `${which} failed: ${failure}`, {
    help: 'it is repeated until it succeeds or is taken out of the policy',
  });
}

/**
 * Undefined until the record says that the call is due: after a crash, the next run has to know
 * that it may have been made.
 */
export function hookCall(
  { given, context, unreleasedSlots }: HookFacts,
  entries: readonly HookedNode[],
): Call | undefined {
  const entry = nextHooked(entries);
  if (
    entry === undefined ||
    !given.progress?.hooks?.some((stored) => hookCallId(stored) === hookCallId(entry))
  ) {
    return undefined;
  }
  const { node, target, event, due } = entry;
  const action = given.policy.hooks!.find(({ name }) => name === due[0])!;
  // A node that only its checks hold back does not count as unavailable. They may be waiting for
  // this very hook.
  const isUnavailable = (other: HookedNode): boolean =>
    other.event === 'failed'
      ? unreleasedSlots.get(other.node)?.isCheck !== true
      : other.event === 'before' &&
        (!other.due.includes(action.name) || context.nodeNamed(other.node)?.state !== 'waiting');
  return {
    id: hookCallId(entry),
    kind: 'hook',
    name: action.name,
    when: momentOf(event),
    node,
    target,
    action,
    othersAway: entries.filter((other) => other !== entry && isUnavailable(other)).length,
    ...(event !== 'before' && { outcome: event }),
    timeoutMilliseconds: timeoutOfAction(action),
  };
}
