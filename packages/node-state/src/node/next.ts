// Takes a node through one event. The rules are in transitions.ts and event-rules.ts; this file
// only applies them.
import type { Node } from '@gardener-inplace/api';
import type { PatchWrite } from '../objects/write.js';
import { decodeNode } from './decode.js';
import type { AnyEffect, EncodeContext } from './encode.js';
import {
  addedEffects,
  agentReports,
  alternativePhases,
  claimOverrides,
  claimRenewals,
  droppedEffects,
  forgetsAttempt,
  guards,
  helpForWrongPhase,
  keepsSelection,
  type Refusal,
} from './event-rules.js';
import type { Claim, NodeMarks } from './marks.js';
import { applyPatch, encodePatchSequence } from './patch-sequence.js';
import { type NodePatch, nodePatch } from './patch.js';
import type { Phase } from './phase.js';
import { type NodeEvent, possibleTransitions, type Transition } from './transitions.js';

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
      /** Why there is nothing to send. `allowed` lists the events that the node accepts now. */
      readonly error: {
        readonly code: 'EVENT_NOT_ALLOWED' | 'MARKS_IN_THE_WAY';
        readonly detail: string;
        readonly help: string;
        readonly allowed: readonly NodeEvent[];
      };
    };

/** The options of `transitionNode`, checked and with their defaults. */
export interface TransitionContext extends Pick<
  EncodeContext,
  'vocabulary' | 'owner' | 'now' | 'message'
> {
  readonly target?: string | undefined;
}

/** Finds the event's row and follows it, or says why the event is refused. */
export function transitionNode(
  node: Node,
  event: NodeEvent,
  context: TransitionContext,
): NodeTransition {
  const { phase, marks: nodeMarks } = decodeNode(node);
  const rows = possibleTransitions(phase).filter(canBeSent);

  const row = rows.find(({ on }) => on === event);
  const outcome = row && followRow(node, nodeMarks, row, context);
  if (outcome !== undefined && 'ok' in outcome) return outcome;

  // Some events need a target, but none is refused for the one that it gets.
  const withTarget = { ...context, target: context.target ?? 'any' };
  const allowed = rows
    .filter((other) => 'ok' in followRow(node, nodeMarks, other, withTarget))
    .map(({ on }) => on);
  if (outcome !== undefined) return refuse(node, allowed, 'MARKS_IN_THE_WAY', outcome);

  return refuse(node, allowed, 'EVENT_NOT_ALLOWED', {
    detail: `is ${phase}, where ${event} cannot happen`,
    help: allowed.length === 0 ? helpForStaleMarks : `use one of ${allowed.join(', ')}`,
  });
}

/** Checks the row's guard, builds the patches and verifies the new phase. */
function followRow(
  node: Node,
  nodeMarks: NodeMarks,
  row: Transition,
  context: TransitionContext,
): Extract<NodeTransition, { ok: true }> | Refusal {
  const refusal = guards[row.on]?.(nodeMarks);
  if (refusal !== undefined) return refusal;

  const patches = buildPatches(node, nodeMarks, row, context);
  const patchedNode = patches.reduce(applyPatch, node);

  const nextPhase = decodeNode(patchedNode).phase;
  if (!isExpectedPhase(row, nextPhase)) return explainWrongPhase(row, nextPhase, nodeMarks);

  return {
    ok: true,
    phase: nextPhase,
    patches: patches.map((patch) => nodePatch(node, patch)),
    node: patchedNode,
  };
}

/**
 * Whether a caller can send the row's event. The rows of Gardener's own components only describe
 * what those write. Among the other rows, a phase has at most one for each event.
 */
function canBeSent({ by }: Transition): boolean {
  return by === 'orchestrator' || by === 'agent' || by === 'user';
}

function buildPatches(
  node: Node,
  nodeMarks: NodeMarks,
  row: Transition,
  context: TransitionContext,
): readonly NodePatch[] {
  const report = agentReports[row.on];
  if (report !== undefined) {
    return [{ subresource: undefined, body: report(node, nodeMarks, context) }];
  }

  const effects = listEffects(row, nodeMarks);
  const values: EncodeContext = { ...context, keepsSelection: keepsSelection[row.on] ?? false };

  const renewedClaim = claimRenewals[row.on]?.(nodeMarks, context.now);
  if (renewedClaim !== undefined) {
    // The row's effects must see the renewed claim, because the ready mark refers to it.
    const renewedMarks = { ...nodeMarks, claim: renewedClaim };
    const renewedValues = { ...values, claim: renewedClaim };
    return encodePatchSequence(node, renewedMarks, [...effects, 'claim'], renewedValues);
  }

  if (!effects.includes('claim')) return encodePatchSequence(node, nodeMarks, effects, values);

  const claim = chooseClaim(row.on, nodeMarks, context);
  return encodePatchSequence(node, nodeMarks, effects, { ...values, claim });
}

function listEffects({ on: event, then }: Transition, nodeMarks: NodeMarks): readonly AnyEffect[] {
  const dropped = droppedEffects[event] ?? [];
  const added = addedEffects[event] ?? [];
  const effects = [...then.filter((effect) => !dropped.includes(effect)), ...added];

  return forgetsAttempt[event]?.(nodeMarks) ? [...effects, 'forget attempt'] : effects;
}

function chooseClaim(event: NodeEvent, nodeMarks: NodeMarks, context: TransitionContext): Claim {
  const target = context.target ?? nodeMarks.claim?.target;
  if (target === undefined) {
    throw new TypeError(
      `transitionNode: the option "target" is required for ${event}, because the node has none.`,
    );
  }

  const newClaim = { target, since: context.now };
  return claimOverrides[event]?.(nodeMarks, newClaim) ?? newClaim;
}

function isExpectedPhase(row: Transition, phase: Phase): boolean {
  if (phase === row.to) return true;

  const alternative = alternativePhases[row.on];
  return alternative?.expected === row.to && alternative.actual === phase;
}

const helpForStaleMarks =
  'remove the labels, annotations and conditions of the earlier update; decodeNode and lint show them';

function explainWrongPhase(row: Transition, phase: Phase, nodeMarks: NodeMarks): Refusal {
  return {
    detail: `would be ${phase} instead of ${row.to} after ${row.on}`,
    help: helpForWrongPhase[row.on]?.(nodeMarks) ?? helpForStaleMarks,
  };
}

function refuse(
  node: Node,
  allowed: readonly NodeEvent[],
  code: 'EVENT_NOT_ALLOWED' | 'MARKS_IN_THE_WAY',
  { detail, help }: Refusal,
): NodeTransition {
  return {
    ok: false,
    error: { code, detail: `node ${node.metadata?.name} ${detail}`, help, allowed },
  };
}
