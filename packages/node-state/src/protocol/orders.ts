// The protocol for orders, in both modes of the node agent: may it start, record the attempt, deliver the result, show staging.
import { marks, type Node } from '@gardener-inplace/api';
import { attemptPatch, isUnclaimed, resultPatch } from '../node/agent.js';
import type { Attempt } from '../node/attempt.js';
import { readiness, readMarks, stagingOf } from '../public/nodes.js';

/** The orchestrator's permission to update a drained node, and the attempt that answers it. */
export interface Order {
  readonly claim: string;
  readonly vocabulary: 'gep' | 'shipped';
  readonly attempt: Attempt;
}

/** Every orchestrator cordons a node before it drains it. A node that someone has uncordoned since may have pods again. */
export const mayStart = (node: Node): boolean => readiness(node).ready && readMarks(node).cordoned;

export const claimedAt = (node: Node): number => Date.parse(readMarks(node).claim?.since ?? '') || 0;

/** An attempt never predates its claim, even if this clock is behind. Otherwise its end would not use up the ready mark. */
export function orderOf(node: Node, now: number, facts: { readonly bootID: string; readonly checksum?: string }): Order {
  const { claim = '', vocabulary, target, attempt: last } = readiness(node);
  const time = Math.max(now, claimedAt(node));
  // Attempts are told apart by their start.
  const started = new Date(time === Date.parse(last?.started ?? '') ? time + 1 : time).toISOString();
  return { claim, vocabulary, attempt: { ...(target !== undefined && { target }), ...facts, started } };
}

export const showsAttempt = (node: Node, { attempt }: Order): boolean => readiness(node).attempt?.started === attempt.started;

/** The Node says that the update runs before anything changes. Undefined if the order was withdrawn first, which leaves no trace. */
export const recordPatch = (node: Node, { claim, attempt }: Order): object | undefined =>
  mayStart(node) && readiness(node).claim === claim ? attemptPatch(node, attempt) : undefined;

/** False once the node was given back or claimed anew. A missed deadline withdraws nothing, because a late success still counts. */
export function isStanding(node: Node, order: Order): boolean {
  const { claim, ready, results, reason } = readMarks(node);
  if (isUnclaimed(order.claim)) return ready || results.length > 0 || reason === 'UpdateFailed';
  const now = readiness(node);
  return (claim !== undefined && `${claim.target}@${claim.since}` === order.claim) || (now.ready && now.claim === order.claim);
}

/** Without its order, a result would stay behind, or count for an update that has not run. Then only the attempt is ended. */
export function dueAtEnd(node: Node, order: Order): 'result' | 'end' | 'nothing' {
  const isShown = showsAttempt(node, order);
  if (isShown && readiness(node).attempt?.ended !== undefined) return 'nothing';
  return isStanding(node, order) ? 'result' : isShown ? 'end' : 'nothing';
}

/** Result and end of the attempt go in one patch, which `extend` adds to. Undefined if nothing is left to write. */
export function endPatch(node: Node, order: Order, now: number, failure: string | undefined, extend: (body: object) => object) {
  const due = dueAtEnd(node, order);
  const attempt = { ...order.attempt, ended: new Date(Math.max(now, Date.parse(order.attempt.started) + 1)).toISOString() };
  if (due !== 'result') return due === 'end' ? attemptPatch(node, attempt) : undefined;
  const result = failure === undefined ? ({ result: 'successful' } as const) : ({ result: 'failed', message: failure } as const);
  return extend(resultPatch(node, order.vocabulary, { ...result, attempt }));
}

export type Notes = Readonly<Record<string, string | null>>;

/** The annotations that must change for the Node to show these, and this staging. A request to stage goes with what it was for. */
export function changedNotes(node: Node, notes: Readonly<Record<string, string | undefined>>, staging?: { checksum: string }): Notes {
  const found = node.metadata?.annotations ?? {};
  const isRequestCurrent = staging !== undefined && stagingOf(node).request?.checksum === staging.checksum;
  const request = isRequestCurrent ? found[marks.stagingRequest] : undefined;
  const wanted = { ...notes, [marks.staging]: staging && JSON.stringify(staging), [marks.stagingRequest]: request };
  return Object.fromEntries(Object.entries(wanted).flatMap(([key, value]) => (found[key] === value ? [] : [[key, value ?? null]])));
}
