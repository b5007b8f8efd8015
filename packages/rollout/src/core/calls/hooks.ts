// Decides which of the policy's hooks are due. The record has an entry for each node that the hooks
// have to learn about: its latest event, and the hooks that have yet to succeed for that event.
//
// - `before`: the node is about to start, or is being updated. The hooks before a node are due.
// - `failed`: it counts as failed. The hooks after a node are due, and another event may follow.
// - `updated`, or `cancelled` if it was not updated after all: the hooks after a node are due, and
//   the entry is removed once they have run.
import { blocked, type Blocker } from '../../objects/blocker.js';
import { countWhere, nameOf, own } from '../../objects/helpers.js';
import { actionsAt, actionTimeout, type Moment } from '../../policy/actions.js';
import type { PoolPolicy } from '../../policy/policy.js';
import type { RolloutNode } from '../node.js';
import type { UnreleasedSlot } from '../outcome.js';
import type { Call, HookedNode } from '../record/calls.js';
import type { StartContext } from '../types.js';
import { shortenDetail } from './checks.js';

export interface HookFacts {
  /** The pool as the driver sees it. */
  readonly driverView: StartContext;
  /** The same pool, in which a node with an unreleased slot counts as updating or failed. */
  readonly context: StartContext;
  /** The nodes that keep their slot: they are degraded or lost, or await checks (`isCheck`). */
  readonly unreleasedSlots: ReadonlyMap<string, UnreleasedSlot>;
}

type HookEvent = HookedNode['event'];

/**
 * Brings the stored entries up to date.
 *
 * The events follow from the state of the nodes alone. So none is missed while no program runs, and
 * a node that something else has started is announced late.
 *
 * @param starting the nodes that start as soon as their hooks have run
 */
export function followHooks(facts: HookFacts, starting: readonly string[]): readonly HookedNode[] {
  const { driverView, context } = facts;
  if (!driverView.policy.hooks?.length) return [];

  const stored = new Map(driverView.progress?.hooks?.map((entry) => [entry.node, entry]));
  const unavailable = context.nodes
    .filter(({ state }) => state === 'updating' || state === 'failed')
    .map(({ node }) => nameOf(node))
    .sort();

  const entries: HookedNode[] = [];
  for (const node of new Set([...stored.keys(), ...unavailable, ...starting])) {
    const storedEntry = stored.get(node);
    const event = starting.includes(node) ? 'before' : decideEvent(facts, node, storedEntry?.event);
    if (event === undefined) continue;

    const entry =
      storedEntry?.event === event
        ? applyAnswer(driverView, storedEntry)
        : beginEvent(driverView, node, event, storedEntry);

    const isFinished = isFinal(event) && entry.due.length === 0;
    if (!isFinished) entries.push(entry);
  }
  return entries;
}

/** Decides the latest event of a node. Undefined if the hooks need not learn about the node. */
function decideEvent(
  { driverView, context, unreleasedSlots }: HookFacts,
  node: string,
  lastEvent: HookEvent | undefined,
): HookEvent | undefined {
  const member = context.nodeNamed(node);
  if (member?.state === 'failed') return 'failed';

  // The update of a degraded or lost node has not ended: the node may still recover or fail.
  const unreleasedSlot = unreleasedSlots.get(node);
  if (unreleasedSlot !== undefined && unreleasedSlot.isCheck !== true) return lastEvent;

  // A node that keeps its slot only for its checks counts as updating, but its update has ended. So
  // it passes on to the events below.
  if (unreleasedSlot === undefined && mayBeUpdating(member)) return 'before';

  // No update is running. That is news only if the hooks have heard of one, and not of its end.
  if (lastEvent === undefined || isFinal(lastEvent)) return lastEvent;

  const wasUpdated =
    member?.state !== 'waiting' && driverView.nodeNamed(node)?.isOfThisRollout === true;
  return wasUpdated ? 'updated' : 'cancelled';
}

/** A conductor cannot always tell whether an update has begun. An outage then counts as one. */
function mayBeUpdating(member: RolloutNode | undefined): boolean {
  if (member === undefined) return false;
  return member.state === 'updating' || (member.mayHaveStarted === true && !member.isWorking);
}

/** `failed` is not final, because the node may still be retried or recover. */
function isFinal(event: HookEvent): boolean {
  return event === 'updated' || event === 'cancelled';
}

/** Makes all hooks of an event due. */
function beginEvent(
  { policy, nodeNamed, now }: StartContext,
  node: string,
  event: HookEvent,
  previous: HookedNode | undefined,
): HookedNode {
  // The hooks after a node get the target that it started with, even if the pool has a newer one.
  const announcedTarget = event === 'before' ? undefined : previous?.target;
  const target = announcedTarget ?? nodeNamed(node)?.target;

  return { node, target, event, since: now, due: listHookNames(policy, momentOf(event)) };
}

function listHookNames(policy: PoolPolicy, moment: Moment): readonly string[] {
  return actionsAt(policy.hooks, moment).map(({ name }) => name);
}

function momentOf(event: HookEvent): Moment {
  return event === 'before' ? 'before' : 'after';
}

/** Takes the first due hook off an entry once it has succeeded, or notes why it has failed. */
function applyAnswer({ realPool, policy }: StartContext, entry: HookedNode): HookedNode {
  const [current, ...later] = entry.due;
  const answer = own(realPool?.answers, hookCallId(entry));

  // A hook is repeated until it succeeds. One that is only a notification ends with any answer.
  const hasEnded = answer ? answer.isOk === true || isNotification(policy, current) : false;
  const remaining = hasEnded ? later : entry.due;

  // A hook that was taken out of the policy is no longer due.
  const configured = listHookNames(policy, momentOf(entry.event));
  const due = remaining.filter((name) => configured.includes(name));

  const hasMovedOn = due[0] !== current;
  if (hasMovedOn) return { ...entry, due, failure: undefined };
  return { ...entry, due, failure: answer ? shortenDetail(answer) : entry.failure };
}

/** The id of the call for the first due hook of an entry. */
function hookCallId({ node, event, since, due }: HookedNode): string {
  return `hook/${due[0]}/${event}/${node}/${since}`;
}

function isNotification({ hooks = [] }: PoolPolicy, name: string | undefined): boolean {
  return hooks.some((hook) => hook.name === name && hook.notification === true);
}

/**
 * Finds the entry whose hook runs next. One hook runs at a time, and those after a node come first.
 * Otherwise they could undo what a hook has just done for the next node.
 */
export function nextHooked(entries: readonly HookedNode[]): HookedNode | undefined {
  const unfinished = entries.filter(({ due }) => due.length > 0);
  return unfinished.find(({ event }) => event !== 'before') ?? unfinished[0];
}

/** Returns the call for the next hook, if it may be made now. */
export function hookCall(facts: HookFacts, entries: readonly HookedNode[]): Call | undefined {
  const { policy, progress } = facts.driverView;
  const entry = nextHooked(entries);
  if (entry === undefined) return undefined;

  // The record has to say first that the call is due. After a crash, the next run then knows that
  // the call may have been made.
  const id = hookCallId(entry);
  const isStored = progress?.hooks?.some((stored) => hookCallId(stored) === id) === true;
  if (!isStored) return undefined;

  const { node, target, event, due } = entry;
  const action = policy.hooks?.find(({ name }) => name === due[0]);
  if (action === undefined) throw new Error(`the policy has no hook ${due[0]}`);

  const others = entries.filter((other) => other !== entry);
  const call: Omit<Call, 'timeoutMilliseconds'> = {
    id,
    kind: 'hook',
    name: action.name,
    when: momentOf(event),
    node,
    target,
    action,
    othersAway: countWhere(others, (other) => isUnavailableForHook(facts, other, action.name)),
  };
  const timeoutMilliseconds = actionTimeout(action);
  if (event === 'before') return { ...call, timeoutMilliseconds };
  return { ...call, outcome: event, timeoutMilliseconds };
}

/** Whether a hook is told that the node of another entry is unavailable. */
function isUnavailableForHook(
  { context, unreleasedSlots }: HookFacts,
  { node, event, due }: HookedNode,
  hookName: string,
): boolean {
  if (isFinal(event)) return false;

  // A node that only its checks hold back does not count. They may be waiting for this very hook.
  if (event === 'failed') return unreleasedSlots.get(node)?.isCheck !== true;

  // A waiting node counts as soon as this hook has run for it.
  const hasHookRun = !due.includes(hookName);
  return hasHookRun || context.nodeNamed(node)?.state !== 'waiting';
}

/** Returns the blocker for the first due hook of an entry. */
export function hookBlocker({ node, event, due, failure }: HookedNode): Blocker<'HOOK_DUE'> {
  const hook = `hook ${due[0]} ${momentOf(event)} ${node}`;
  const about = { nodes: [node] };
  if (failure === undefined) return blocked('HOOK_DUE', `waiting for ${hook}`, { about });

  const help = 'it is repeated until it succeeds or is taken out of the policy';
  return blocked('HOOK_DUE', `${hook} failed: ${failure}`, { help, about });
}

export interface AwaitedHook {
  readonly name: string;
  /** Why its last call has failed, if it has. */
  readonly failure?: string | undefined;
}

/**
 * Finds the hook that has to run before the checks after a node, if any. That hook may undo
 * something that would make the checks fail.
 */
export function awaitedHook(
  { policy, progress }: StartContext,
  node: string,
): AwaitedHook | undefined {
  const entry = progress?.hooks?.find((stored) => stored.node === node);
  if (entry === undefined) return undefined;

  // If the hooks have yet to learn that the update has ended, all of them are still to run.
  const configured = listHookNames(policy, 'after');
  const [first] = configured;
  if (!isFinal(entry.event)) return first === undefined ? undefined : { name: first };

  const name = entry.due.find((dueName) => configured.includes(dueName));
  return name === undefined ? undefined : { name, failure: entry.failure };
}

/** Whether the node's start has been announced to the hooks. It then stays first in line. */
export function isAnnounced({ progress }: StartContext, node: string): boolean {
  return progress?.hooks?.some((entry) => entry.node === node && entry.event === 'before') === true;
}
