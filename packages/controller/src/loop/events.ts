// Decides which Events a pool gets. Some report an applied decision. The others report how the
// pool's status differs from the one that was reported last.
import { fnv32a } from '@gardener-inplace/api/helpers';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import type { Blocker, Call, PoolStatus } from '@gardener-inplace/rollout';
import type { ClusterCaches } from './cluster-caches.js';
import type { PoolView, Step } from './driver.js';
import { observedEvents } from './event-kinds.js';
import { createEventWriter, type EventDetails, type EventOutputs } from './event-writer.js';
import { formatReason, isRolloutOver } from './pool-status.js';

/** The Events of one pool. Each is also logged. */
export interface PoolEvents {
  /** Reports what has changed since the last plan. */
  planned(view: PoolView, steps: readonly Step[]): void;
  /** Reports a step that was applied. */
  decided(step: Step): void;
  /** Reports that the pool cannot be planned and needs manual action, once until the next plan. */
  interrupted(regarding: KubeObject, blocker: Blocker): void;
  /** Reports a node that keeps refusing writes. */
  unwritable(node: string, cause: string): void;
  /** Reports a notification that is not tried again. */
  undelivered(call: Call, detail: string): void;
}

/** The part of a pool's status whose changes cause Events. */
interface ReportedState {
  readonly isRunning: boolean;
  /** The nodes that are unavailable for their update, and get an Event when they are back. */
  readonly unavailableNodes: readonly string[];
  readonly failedNodes: readonly string[];
  /** Why the pool needs manual action, as the reason of a condition. */
  readonly stopReason: string | undefined;
}

const nodeSubjectPrefix = 'Node/';

/** Creates the Events of one pool. What it remembers is safe to lose. */
export function createPoolEvents(
  pool: string,
  outputs: EventOutputs,
  { nodes }: Pick<ClusterCaches, 'nodes'>,
): PoolEvents {
  const { write, writeDecision } = createEventWriter(pool, outputs);
  let reportedState: ReportedState | undefined;
  let reportedWarnings: readonly string[] = [];
  let isInterruptionReported = false;
  let lastStatus: PoolStatus | undefined;

  function planned(view: PoolView, steps: readonly Step[]): void {
    const before = reportedState ?? inferReportedState(view, steps);
    const after = nextReportedState(before, view, steps);

    reportNewWarnings(view);
    reportChanges(view, before, after);

    reportedState = after;
    lastStatus = view.status;
    isInterruptionReported = false;
  }

  function reportNewWarnings({ regarding, warnings }: PoolView): void {
    // The first plan may have yet to create the pool's Lease, which gets these Events.
    if (regarding === undefined || warnings === undefined) return;

    for (const note of warnings) {
      if (reportedWarnings.includes(note)) continue;
      write(observedEvents.poolWarning, { regarding, note, action: `Validating${fnv32a(note)}` });
    }
    reportedWarnings = warnings;
  }

  function reportChanges(view: PoolView, before: ReportedState, after: ReportedState): void {
    const { status, regarding } = view;
    if (!before.isRunning && after.isRunning) {
      const note = `the update of pool ${pool} has started`;
      write(observedEvents.rolloutStarted, { regarding, note });
    }

    reportNodeChanges(status, before);

    if (status.needsPerson !== undefined && after.stopReason !== before.stopReason) {
      reportStop(regarding, status.needsPerson);
    }
    if (before.isRunning && !after.isRunning) {
      const note = status.blocker?.detail ?? `no node of pool ${pool} is waiting for an update`;
      write(observedEvents.rolloutCompleted, { regarding, note });
    }
  }

  function reportNodeChanges(status: PoolStatus, before: ReportedState): void {
    for (const { name, state, detail = 'the update failed' } of status.nodes) {
      if (state === 'failed' && !before.failedNodes.includes(name)) {
        write(observedEvents.updateFailed, { regarding: nodeReference(name), note: detail });
      }
      if (state === 'done' && before.unavailableNodes.includes(name)) {
        const note = 'the node is back in service';
        write(observedEvents.nodeReleased, { regarding: nodeReference(name), note });
      }
    }
  }

  function reportStop(
    regarding: KubeObject | undefined,
    blocker: NonNullable<PoolStatus['needsPerson']>,
  ): void {
    write(observedEvents.rolloutStopped, {
      regarding,
      note: `${blocker.code}: ${blocker.detail}`,
      action: `StoppingFor${formatReason(blocker)}`,
      node: blocker.node,
    });
  }

  /** Returns the details of a step's Event, or undefined if the step should get none. */
  function describeStep({ kind, subject, why: note, regarding }: Step): EventDetails | undefined {
    if (!subject.startsWith(nodeSubjectPrefix)) return { regarding: regarding?.(), note };

    const node = subject.slice(nodeSubjectPrefix.length);
    // A canary is released a second time after its soak, when it is already back in service.
    if (kind === 'release' && isIdle(node)) return undefined;
    // Without a Machine, a move only notes the node's target.
    if (kind === 'move') return undefined;

    const details = { regarding: nodeReference(node), note };
    // Each drain may end for another reason, so these Events must not become one series.
    return kind === 'give-up' ? { ...details, action: `Draining${fnv32a(note)}` } : details;
  }

  function isIdle(node: string): boolean {
    return lastStatus?.nodes.some(({ name, phase }) => name === node && phase === 'Idle') === true;
  }

  /** Refers to a node in an Event. If the node has disappeared, only its name is known. */
  function nodeReference(name: string): KubeObject {
    return { apiVersion: 'v1', kind: 'Node', metadata: nodes.get(name)?.metadata ?? { name } };
  }

  return {
    planned,
    decided: (step) => writeDecision(step, describeStep(step)),
    interrupted(regarding, blocker) {
      if (!isInterruptionReported) reportStop(regarding, blocker);
      isInterruptionReported = true;
    },
    unwritable(node, cause) {
      const note = `the update of pool ${pool} cannot finish: ${cause}`;
      write(observedEvents.nodeUnwritable, { regarding: nodeReference(node), note });
    },
    undelivered({ name, when, node }, detail) {
      const note = `hook ${name} of pool ${pool} failed ${when} the update, and is not tried again: ${detail}`;
      write(observedEvents.notificationFailed, { regarding: nodeReference(node), note });
    },
  };
}

/** Infers from the stored objects what an earlier process has reported, so as not to repeat it. */
function inferReportedState(view: PoolView, steps: readonly Step[]): ReportedState {
  const { status } = view;
  const stored = view.stored();
  const wasRunning = stored.isRunning ?? hasCandidates(status);
  const failedNodes = stored.areFailuresKnown ? nodeNamesInStates(status, ['failed']) : [];
  const { stopReason } = stored;

  // A rollout or an update may have ended before this process began. Only the plan that replaces
  // the record reports that end, so that it is reported once.
  const replacesRecord = steps.some(({ isRecord }) => isRecord);
  if (replacesRecord) {
    const unavailableNodes = stored.unavailableNodes ?? [];
    return { isRunning: wasRunning, unavailableNodes, failedNodes, stopReason };
  }
  const isRunning = !isRolloutOver(status) && (wasRunning || hasCandidates(status));
  return { isRunning, unavailableNodes: [], failedNodes, stopReason };
}

function nextReportedState(
  before: ReportedState,
  { status, isReleasedByOthers }: PoolView,
  steps: readonly Step[],
): ReportedState {
  const marksCandidate = steps.some(({ kind }) => kind === 'candidate');
  const hasStarted = before.isRunning || hasCandidates(status) || marksCandidate;
  return {
    isRunning: hasStarted && !isRolloutOver(status),
    // If the plan releases the nodes itself, the Event of that decision reports their return.
    unavailableNodes: isReleasedByOthers ? nodeNamesInStates(status, ['updating', 'failed']) : [],
    failedNodes: nodeNamesInStates(status, ['failed']),
    stopReason: status.needsPerson === undefined ? undefined : formatReason(status.needsPerson),
  };
}

function hasCandidates({ nodes }: PoolStatus): boolean {
  return nodes.some(({ phase }) => phase !== 'Idle');
}

function nodeNamesInStates({ nodes }: PoolStatus, states: readonly string[]): readonly string[] {
  return nodes.filter(({ state }) => states.includes(state)).map(({ name }) => name);
}
