// A conductor sets marks ahead of a selection: a taint, a request to stage and a cordon. This file
// decides whether such marks may be left on nodes, and what follows if the server denies one.
import { type Input, marks, type Node } from '@gardener-inplace/api';
import { type ConductorRecord, readConductorRecord } from './record.js';
import type { ConductorPlan, ConductorSnapshot, ConductorWrite } from './types.js';

/** What a conductor may have to take back when it ends. */
export interface PossibleMarks {
  /** Whether a node may be cordoned for a drain, according to the last plan. */
  readonly mayBeCordoned: boolean;
  /** Whether any plan so far has set or seen another mark. */
  readonly mayBeMarked: boolean;
}

/** Notes which marks may be on the pool's nodes once a plan is applied, in full or in part. */
export function trackPossibleMarks(
  previous: PossibleMarks,
  { nodes, lease }: Pick<ConductorSnapshot, 'nodes' | 'lease'>,
  { writes, record }: Pick<ConductorPlan, 'writes' | 'record'>,
): PossibleMarks {
  // A cached node may not show its cordon yet. The Lease is never cached, so it is asked instead.
  const stored = readConductorRecord(lease);
  const mayBeDraining = !stored.ok || hasDrainingSlot(stored.value) || hasDrainingSlot(record);
  const givesNodeBack = writes.some(({ purpose }) => purpose === 'give-back');
  const setsMark = writes.some(({ purpose }) => purpose === 'close' || purpose === 'stage');
  return {
    mayBeCordoned: mayBeDraining || givesNodeBack,
    mayBeMarked: previous.mayBeMarked || setsMark || nodes.some(hasMark),
  };
}

const hasDrainingSlot = (record: ConductorRecord | undefined): boolean =>
  record !== undefined && record.slots.some(({ isDraining }) => isDraining);

/** Whether the node has a request to stage, a time for its drain, or the taint against new pods. */
function hasMark({ metadata, spec }: Input<Node>): boolean {
  const annotations = metadata?.annotations;
  const annotation = annotations?.[marks.stagingRequest] ?? annotations?.[marks.drainNotBefore];
  if (typeof annotation === 'string') return annotation !== '';
  return spec?.taints?.some((taint) => taint?.key === marks.closed) ?? false;
}

/** A mark that the conductor may not set, because the installed admission policy lacks it. */
export interface MarkDenial {
  /**
   * The conductor goes on without an `optional` mark. A drain waits for a `required` one, because
   * it would otherwise evict pods from a node that is still in its load balancers.
   */
  readonly kind: 'optional' | 'required';
  readonly warning: string;
}

interface ServerError {
  /** The HTTP status. */
  readonly code: number;
  readonly message: string;
}

/** The statuses with which a server denies a write: Bad Request, Forbidden and Invalid. */
const denialCodes = [400, 403, 422];
/** How the conductor's admission policy denies a label or annotation that it does not know. */
const unknownMarkMessage = /the conductor may (change only the|exclude)/;

/** Judges whether a failed write means that its mark is denied. Undefined for other failures. */
export function judgeMarkDenial(
  { purpose, object }: Pick<ConductorWrite, 'purpose' | 'object'>,
  { code, message }: ServerError,
): MarkDenial | undefined {
  const describe = (action: string, benefit: string): string =>
    `may not ${action} (${message}); apply the manifests again to ${benefit}`;

  if (purpose === 'note' && unknownMarkMessage.test(message)) {
    const warning = describe(`label or annotate node ${object.name}`, 'let its drain go on');
    return { kind: 'required', warning };
  }
  if (!denialCodes.includes(code)) return undefined;

  if (purpose === 'close') {
    const warning = describe(`taint node ${object.name} NoSchedule`, 'let its jobs finish');
    return { kind: 'optional', warning };
  }
  if (purpose === 'stage') {
    const action = `ask node ${object.name} to stage its update`;
    return { kind: 'optional', warning: describe(action, 'let nodes download before their drain') };
  }

  // A conductor that may not cordon selects nodes without draining them. So only a denial by its
  // own admission policy counts, or one node that refuses writes would cost all others their drain.
  if (purpose === 'cordon' && message.includes('the conductor may')) {
    const warning = describe(`cordon node ${object.name}`, 'drain nodes before they are selected');
    return { kind: 'optional', warning };
  }
  return undefined;
}
