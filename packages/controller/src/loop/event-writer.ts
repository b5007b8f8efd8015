// Writes an Event to the recorder and to the log. Events expire and may be lost, so each is also
// logged, and `kubectl inplace explain` does not depend on them.
import { replaceQuotedOutput } from '@gardener-inplace/api/internal';
import type { EventRecorder, KubeObject, Logger } from '@gardener-inplace/kube-runtime';
import type { DecisionKind } from '@gardener-inplace/rollout';
import type { Step } from './driver.js';
import { decisionEvents, type EventKind, type ObservedEventKind } from './event-kinds.js';

export interface EventOutputs {
  readonly log: Logger;
  readonly recorder: EventRecorder | undefined;
}

export interface EventDetails {
  /** The object that gets the Event. Without one, the Event is only logged. */
  readonly regarding: KubeObject | undefined;
  readonly note: string;
  /**
   * Default: the action of the Event's kind. Events with the same action become a series, which
   * keeps only its first note. So a note that must not be lost needs an action of its own.
   */
  readonly action?: string;
  /** The node that the Event is about. Default: `regarding`, if that is a node. */
  readonly node?: string | undefined;
}

export interface ObservedEvent extends EventDetails {
  readonly kind: ObservedEventKind;
}

export interface EventWriter {
  /** Records an Event, and logs it. */
  write(event: ObservedEvent): void;
  /**
   * Logs an applied step. If it has `details` and its kind of decision has an Event, also records
   * that Event. The step and its Event share one line in the log.
   */
  writeDecision(step: Step, details: EventDetails | undefined): void;
}

interface LogEntry {
  readonly level: 'debug' | 'info' | 'warn';
  readonly fields: Readonly<Record<string, string>>;
}

/** These decisions are logged at level debug. */
const routineDecisions: ReadonlySet<DecisionKind> = new Set(['status', 'size', 'record']);

export function createEventWriter(pool: string, { log, recorder }: EventOutputs): EventWriter {
  function write({ kind, ...details }: ObservedEvent): void {
    const { level, fields } = record(kind, details);
    log[level](fields, kind.logMessage);
  }

  function writeDecision(step: Step, details: EventDetails | undefined): void {
    const { kind: decision, subject, why } = step;
    const { level, fields } = recordDecision(decision, details);
    log[level]({ pool, decision, subject, why, ...fields }, 'Decision carried out');
  }

  function recordDecision(decision: DecisionKind, details: EventDetails | undefined): LogEntry {
    const kind = decisionEvents[decision];
    if (kind !== undefined && details !== undefined) return record(kind, details);
    return { level: routineDecisions.has(decision) ? 'debug' : 'info', fields: {} };
  }

  /** Records an Event, and returns what to log about it. */
  function record(kind: EventKind, details: EventDetails): LogEntry {
    const { type, reason } = kind;
    const { regarding, action = kind.action, node = nameIfNode(regarding) } = details;
    const note = hideCommandOutput(details.note, node);
    if (regarding !== undefined) recorder?.record({ type, reason, action, regarding, note });

    const fields = { pool, reason, ...(node !== undefined && { node }), why: note };
    if (type === 'Normal') return { level: 'info', fields };
    return { level: 'warn', fields: { ...fields, help: helpCommand(node) } };
  }

  return { write, writeDecision };
}

function nameIfNode(object: KubeObject | undefined): string | undefined {
  return object?.kind === 'Node' ? object.metadata?.name : undefined;
}

/**
 * Removes the output of a host's command from a note. A command may print a token, and Events are
 * read and exported more widely than Nodes.
 */
function hideCommandOutput(note: string, node: string | undefined): string {
  return replaceQuotedOutput(note, `; "${helpCommand(node)}" shows its output`);
}

/** Returns the command that shows the details, and says what to do. */
function helpCommand(node: string | undefined): string {
  return node === undefined ? 'kubectl inplace status' : `kubectl inplace explain ${node}`;
}
