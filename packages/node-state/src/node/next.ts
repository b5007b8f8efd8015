import type { Node } from '@gardener-inplace/api';
import { type PatchWrite, strategicPatch } from '../objects/write.js';
import { attemptPatch, resultPatch } from './agent.js';
import type { Attempt } from './attempt.js';
import { decodeNode, isOrderOfOthers, isRunOver } from './decode.js';
import { type EncodeContext, encodeEffects, type TaintEffect } from './encode.js';
import type { Claim, NodeMarks } from './marks.js';
import { type NodePatch, nodePatch } from './patch.js';
import type { Phase } from './phase.js';
import { hasTaintOfRollout } from './taints.js';
import {
  type Effect,
  type NodeEvent,
  possibleTransitions,
  type Transition,
} from './transitions.js';

/** The result of `transitionNode`. */
export type NodeTransition =
  | {
      /** Whether the event can happen to the node. */
      readonly ok: true;
      /** The phase after the patches. */
      readonly phase: Phase;
      /**
       * What to send, in order; stop at the first failure. Each has its `type`, `subresource` and
       * `body`. There is none if the node already has the marks, and there are several if both its
       * status and its spec change. The first conflicts if the node has changed since it was read.
       * The others have no precondition.
       */
      readonly patches: readonly PatchWrite[];
      /**
       * A copy of the node with the patches applied. It keeps the old resourceVersion, so use the
       * server's response instead if you have one.
       */
      readonly node: Node;
    }
  | {
      readonly ok: false;
      /** Why there is nothing to send. `allowed` lists the events of the node's phase. */
      readonly error: {
        readonly code: 'EVENT_NOT_ALLOWED' | 'MARKS_IN_THE_WAY';
        readonly detail: string;
        readonly help: string;
        readonly allowed: readonly NodeEvent[];
      };
    };

interface TransitionContext extends Pick<
  EncodeContext,
  'vocabulary' | 'owner' | 'now' | 'message'
> {
  readonly target?: string | undefined;
}

/**
 * The rows of Gardener's own programs describe what they write. Of the other rows, phase and event
 * select at most one.
 */
const isOurs = ({ by }: Transition): boolean =>
  by === 'orchestrator' || by === 'agent' || by === 'user';

/** The events that need a cordon. */
const helpWithoutCordon: Readonly<Partial<Record<NodeEvent, string>>> = {
  drained: 'send taken-over, which cordons it, and drain it again',
  'attempt-started': 'send update-failed; after retry-requested it is drained again',
};

export function transitionNode(
  node: Node,
  event: NodeEvent,
  context: TransitionContext,
): NodeTransition {
  const { phase: from, marks: nodeMarks } = decodeNode(node);
  const rows = possibleTransitions(from).filter(isOurs);
  const allowed = rows.map(({ on }) => on);
  const refuse = (
    code: 'EVENT_NOT_ALLOWED' | 'MARKS_IN_THE_WAY',
    detail: string,
    help: string,
  ): NodeTransition => ({
    ok: false,
    error: { code, detail: `node ${node.metadata?.name} ${detail}`, help, allowed },
  });
  const row = rows.find(({ on }) => on === event);
  if (row === undefined) {
    return refuse(
      'EVENT_NOT_ALLOWED',
      `is ${from}, where ${event} cannot happen`,
      `use one of ${allowed.join(', ')}`,
    );
  }
  const withoutCordon = nodeMarks.cordoned ? undefined : helpWithoutCordon[event];
  if (withoutCordon !== undefined) {
    return refuse('MARKS_IN_THE_WAY', 'is not cordoned, so pods may return to it', withoutCordon);
  }

  const other = event === 'move-seen' ? attemptAtOtherTarget(nodeMarks) : undefined;
  if (other !== undefined) {
    const detail = `has a success for ${other.target}, not for its target ${nodeMarks.claim?.target}`;
    return refuse(
      'MARKS_IN_THE_WAY',
      detail,
      'send result-rejected, and it is drained and updated again',
    );
  }

  const patches =
    row.by === 'agent'
      ? [agentPatch(node, nodeMarks, event, context)]
      : markPatches(node, nodeMarks, row, context);
  const next = patches.reduce(applied, node);
  const { phase } = decodeNode(next);
  // An agent that never ended its attempt at this target is still updating.
  if (phase === row.to || (phase === 'Updating' && row.to === 'Ready')) {
    return { ok: true, phase, patches: patches.map((patch) => nodePatch(node, patch)), node: next };
  }
  return refuse(
    'MARKS_IN_THE_WAY',
    `would be ${phase} instead of ${row.to} after ${event}`,
    helpFor(event, nodeMarks),
  );
}

/**
 * The agent's attempt, if it names another target than the claim and is not that of the last
 * update.
 */
function attemptAtOtherTarget(nodeMarks: NodeMarks): Attempt | undefined {
  const { attempt, claim, lastUpdate = '' } = nodeMarks;
  if (attempt?.target === undefined || claim === undefined || attempt.target === claim.target) {
    return undefined;
  }
  const isOfLastUpdate =
    attempt.ended !== undefined &&
    !isRunOver(nodeMarks) &&
    lastUpdate.startsWith(`${attempt.target}@`);
  return isOfLastUpdate ? undefined : attempt;
}

/** Whether the event removes the attempt, which would otherwise spoil a later success. */
function endsAttempt(event: NodeEvent, nodeMarks: NodeMarks): boolean {
  const isOpen = nodeMarks.attempt !== undefined && nodeMarks.attempt.ended === undefined;
  // A success that was only a label has left it open.
  if (event === 'move-seen' || event === 'result-rejected') return isOpen;
  if (attemptAtOtherTarget(nodeMarks) === undefined) return false;
  return event === 'already-updated' || (event === 'drained' && !isOpen);
}

function helpFor(event: NodeEvent, nodeMarks: NodeMarks): string {
  if (event === 'attempt-started') {
    return `its target is ${nodeMarks.claim?.target ?? 'not set'}, so start no other`;
  }
  return 'remove the labels, annotations and conditions of the earlier update; decodeNode and lint show them';
}

/** What a user writes beyond the effects in the table. */
const userEffects: Readonly<Partial<Record<NodeEvent, readonly Effect[]>>> = {
  'user-selected': ['add selected'],
  'user-unselected': ['remove selected'],
  'drain-requested': ['add selected'],
  'result-removed': ['remove result', 'start over'],
};

/**
 * A claim orders one attempt. After a user has removed its result, the next ready mark needs a
 * claim that is no older than its end.
 */
function renewedClaim(nodeMarks: NodeMarks, now: string): Claim | undefined {
  const { claim, attempt: { ended = now } = {} } = nodeMarks;
  if (claim === undefined || !isRunOver(nodeMarks)) return undefined;
  return { target: claim.target, since: Date.parse(ended) > Date.parse(now) ? ended : now };
}

function listEffects({ on, then }: Transition, nodeMarks: NodeMarks): (Effect | TaintEffect)[] {
  // A planner also notes an update that was canceled, to close its own record of it. A caller would
  // mistake that note for a success.
  const effects = then.filter((effect) => effect !== 'remember update' || on === 'move-seen');
  return [
    ...effects,
    ...(userEffects[on] ?? []),
    ...(endsAttempt(on, nodeMarks) ? (['forget attempt'] as const) : []),
  ];
}

function markPatches(
  node: Node,
  before: NodeMarks,
  row: Transition,
  context: TransitionContext,
): readonly NodePatch[] {
  const renewed = row.on === 'drained' ? renewedClaim(before, context.now) : undefined;
  const nodeMarks = renewed === undefined ? before : { ...before, claim: renewed };
  const effects = listEffects(row, before);
  if (renewed !== undefined) effects.push('claim');
  const values: EncodeContext = {
    ...context,
    ...(effects.includes('claim') && { claim: renewed ?? chooseClaim(nodeMarks, row.on, context) }),
    keepsSelection: row.from === 'Selected' || row.on === 'result-removed',
  };
  const first = encodeEffects(node, nodeMarks, effects, values);
  if (first?.subresource === undefined) return first === undefined ? [] : [first];
  // A patch replaces all taints, so that one needs the precondition.
  const dropsTaint = effects.includes('clear marks') && hasTaintOfRollout(node, nodeMarks);
  const head = dropsTaint ? encodeEffects(node, nodeMarks, ['remove soft taint'], values)! : first;
  // A later patch cannot know the resourceVersion that an earlier one will cause.
  const afterHead = withoutVersion(applied(node, head));
  const second = encodeEffects(afterHead, nodeMarks, effects, values);
  const third = second && encodeEffects(applied(afterHead, second), nodeMarks, effects, values);
  return [head, second, third].filter((patch) => patch !== undefined);
}

const applied = (node: Node, { body }: NodePatch): Node => strategicPatch(node, body);

function withoutVersion(node: Node): Node {
  const { resourceVersion: _, ...metadata } = node.metadata ?? {};
  return { ...node, metadata };
}

function chooseClaim(
  nodeMarks: NodeMarks,
  event: NodeEvent,
  { now, target = nodeMarks.claim?.target }: TransitionContext,
): Claim {
  if (target === undefined) {
    throw new TypeError(
      `transitionNode: the option "target" is required for ${event}, because the node has none.`,
    );
  }
  if (event !== 'taken-over') return { target, since: now };
  // Another claim, or a newer one, would cancel the ready mark of the previous orchestrator.
  return (
    nodeMarks.claim ?? {
      target,
      since: (isOrderOfOthers(nodeMarks) ? nodeMarks.reasonSince : undefined) ?? now,
    }
  );
}

function agentPatch(
  node: Node,
  nodeMarks: NodeMarks,
  event: NodeEvent,
  context: TransitionContext,
): NodePatch {
  const { now, vocabulary, message = 'The update failed' } = context;
  // A result belongs to the attempt that is running, even if the node has been given another target
  // since.
  const isAnswered =
    nodeMarks.attempt?.ended !== undefined && attemptAtOtherTarget(nodeMarks) === undefined;
  const running = event === 'attempt-started' || isAnswered ? undefined : nodeMarks.attempt;
  const target = context.target ?? running?.target ?? nodeMarks.claim?.target;
  const begun = {
    bootID: node.status?.nodeInfo?.bootID || 'unknown',
    started: now,
    ...running,
    ...(target !== undefined && { target }),
  };
  if (event === 'attempt-started') {
    return { subresource: undefined, body: attemptPatch(node, begun) };
  }
  const result = event === 'update-failed' ? 'failed' : 'successful';
  const attempt = { ...begun, ended: chooseEndTime(target, nodeMarks.claim, now) };
  return {
    subresource: undefined,
    body: resultPatch(node, vocabulary, { result, attempt, message }),
  };
}

/**
 * A late result ends after the new claim, also by a slow clock. Otherwise it could pass for that of
 * the last update.
 */
function chooseEndTime(target: string | undefined, claim: Claim | undefined, now: string): string {
  if (claim === undefined || target === claim.target || Date.parse(now) > Date.parse(claim.since)) {
    return now;
  }
  return new Date(Date.parse(claim.since) + 1).toJSON() ?? now;
}
