// Records the Events of a pool. Some report an applied decision. The others report how the pool's
// status differs from the one that was reported last.
import { fnv32a } from '@gardener-inplace/api/helpers';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import type { Blocker, Call, PoolStatus } from '@gardener-inplace/rollout';
import type { ClusterCaches } from './cluster-caches.js';
import type { PoolView, Step } from './driver.js';
import { observedEvents } from './event-kinds.js';
import {
  createEventWriter,
  type EventDetails,
  type EventOutputs,
  type EventWriter,
} from './event-writer.js';
import {
  buildStopEvent,
  inferReportedState,
  listStatusEvents,
  nextReportedState,
  type ReportedState,
} from './status-events.js';

const nodeSubjectPrefix = 'Node/';

/** The Events of one pool. Each is also logged. What it remembers is safe to lose. */
export class PoolEvents {
  private readonly writer: EventWriter;
  /** Undefined until this process has reported a plan. */
  private lastPlan: { readonly status: PoolStatus; readonly reported: ReportedState } | undefined;
  private reportedWarnings: readonly string[] = [];
  private isInterruptionReported = false;

  constructor(
    private readonly pool: string,
    outputs: EventOutputs,
    private readonly nodes: ClusterCaches['nodes'],
  ) {
    this.writer = createEventWriter(pool, outputs);
  }

  /** Reports what has changed since the last plan. */
  reportPlan(view: PoolView, steps: readonly Step[]): void {
    const before = this.lastPlan?.reported ?? inferReportedState(view, steps);
    const after = nextReportedState(before, view, steps);
    const nodeReference = (name: string): KubeObject => this.nodeReference(name);
    const events = listStatusEvents({ pool: this.pool, view, before, after, nodeReference });

    this.reportNewWarnings(view);
    for (const event of events) this.writer.write(event);

    this.lastPlan = { status: view.status, reported: after };
    this.isInterruptionReported = false;
  }

  /** Reports a step that was applied. */
  reportStep(step: Step): void {
    this.writer.writeDecision(step, this.describeStep(step));
  }

  /** Reports that the pool cannot be planned and needs manual action, once until the next plan. */
  reportInterruption(regarding: KubeObject, blocker: Blocker): void {
    if (!this.isInterruptionReported) this.writer.write(buildStopEvent(regarding, blocker));
    this.isInterruptionReported = true;
  }

  /** Reports a node that keeps refusing writes. */
  reportUnwritable(node: string, cause: string): void {
    this.writer.write({
      kind: observedEvents.nodeUnwritable,
      regarding: this.nodeReference(node),
      note: `the update of pool ${this.pool} cannot finish: ${cause}`,
    });
  }

  /** Reports a notification that is not tried again. */
  reportUndelivered({ name, when, node }: Call, detail: string): void {
    this.writer.write({
      kind: observedEvents.notificationFailed,
      regarding: this.nodeReference(node),
      note: `hook ${name} of pool ${this.pool} failed ${when} the update, and is not tried again: ${detail}`,
    });
  }

  private reportNewWarnings({ regarding, warnings }: PoolView): void {
    // The first plan may have yet to create the pool's Lease, which gets these Events.
    if (regarding === undefined || warnings === undefined) return;

    for (const note of warnings) {
      if (this.reportedWarnings.includes(note)) continue;
      const action = `Validating${fnv32a(note)}`;
      this.writer.write({ kind: observedEvents.poolWarning, regarding, note, action });
    }
    this.reportedWarnings = warnings;
  }

  /** Returns the details of a step's Event, or undefined if the step should get none. */
  private describeStep({ kind, subject, why: note, regarding }: Step): EventDetails | undefined {
    if (!subject.startsWith(nodeSubjectPrefix)) return { regarding: regarding?.(), note };

    const node = subject.slice(nodeSubjectPrefix.length);
    // A canary is released a second time after its soak, when it is already back in service.
    if (kind === 'release' && this.isIdle(node)) return undefined;
    // Without a Machine, a move only notes the node's target.
    if (kind === 'move') return undefined;

    const details = { regarding: this.nodeReference(node), note };
    // Each drain may end for another reason, so these Events must not become one series.
    return kind === 'give-up' ? { ...details, action: `Draining${fnv32a(note)}` } : details;
  }

  private isIdle(node: string): boolean {
    const nodes = this.lastPlan?.status.nodes ?? [];
    return nodes.some(({ name, phase }) => name === node && phase === 'Idle');
  }

  /** Refers to a node in an Event. If the node has disappeared, only its name is known. */
  private nodeReference(name: string): KubeObject {
    return { apiVersion: 'v1', kind: 'Node', metadata: this.nodes.get(name)?.metadata ?? { name } };
  }
}
