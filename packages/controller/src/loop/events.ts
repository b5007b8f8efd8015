// The Events of every kind of pool: those of decisions, and those that follow from two successive
// statuses. Events expire and may be lost, so each is also logged, and `explain` does not depend on
// them.
import { fnv32a } from '@gardener-inplace/api/helpers';
import type { EventRecorder, KubeObject, Logger } from '@gardener-inplace/kube-runtime';
import type {
  Blocker,
  Call,
  DecisionKind,
  PoolPolicy,
  PoolStatus,
} from '@gardener-inplace/rollout';
import { policyWarnings } from '@gardener-inplace/rollout/policy';
import type { ClusterCaches } from './cluster-caches.js';
import type { PoolView, Step } from './driver.js';

interface Reported {
  readonly isRunning: boolean;
  /**
   * The nodes that were unavailable for their update. Each gets an Event when it is back in
   * service.
   */
  readonly away: readonly string[] | undefined;
  readonly failed: readonly string[];
  readonly cause: string | undefined;
}

type Occasion = DecisionKind | keyof typeof headlines;

/** Changes of sizes, records and status would only be noise. */
const wordings: Partial<
  Readonly<
    Record<
      Occasion,
      { readonly reason: string; readonly action: string; readonly type?: 'Warning' }
    >
  >
> = {
  select: { reason: 'NodesSelected', action: 'Selecting' },
  'give-up': { reason: 'DrainGivenUp', action: 'Draining', type: 'Warning' },
  'mark-ready': { reason: 'ReadyForUpdate', action: 'Draining' },
  'fail-overdue': { reason: 'UpdateOverdue', action: 'Updating', type: 'Warning' },
  judge: { reason: 'NodeUnhealthy', action: 'Updating', type: 'Warning' },
  repair: { reason: 'MarksRepaired', action: 'Repairing', type: 'Warning' },
  move: { reason: 'MachinesMoved', action: 'Moving' },
  release: { reason: 'NodeReleased', action: 'Releasing' },
  'create-machine': { reason: 'MachineCreated', action: 'Scaling' },
  replace: { reason: 'FailedMachineDeleted', action: 'Repairing', type: 'Warning' },
  'delete-surplus': { reason: 'MachineDeleted', action: 'Scaling' },
  doubtful: { reason: 'PoolWarning', action: 'Validating', type: 'Warning' },
  started: { reason: 'RolloutStarted', action: 'Updating' },
  failed: { reason: 'UpdateFailed', action: 'Updating', type: 'Warning' },
  unwritable: { reason: 'NodeUnwritable', action: 'Updating', type: 'Warning' },
  undelivered: { reason: 'NotificationFailed', action: 'Notifying', type: 'Warning' },
  stopped: { reason: 'RolloutStopped', action: 'Updating', type: 'Warning' },
  completed: { reason: 'RolloutCompleted', action: 'Updating' },
};

/** The messages in the log, for the Events that do not come from a decision. */
const headlines = {
  doubtful: 'Pool settings have a warning',
  started: 'Rollout started',
  release: 'Node is back in service',
  failed: 'Update of node failed',
  unwritable: 'Node refuses writes',
  undelivered: 'Notification given up',
  stopped: 'Rollout needs manual action',
  completed: 'Rollout completed',
} as const;

/**
 * A command may print a token, and Events are read and exported more widely than Nodes. Both modes
 * of the agent quote it like this.
 */
const withoutOutput = (note: string, node: string | undefined): string =>
  note.replace(/, output: .*/s, () => `; "${commandFor(node)}" shows its output`);

/** The command that says more, and what to do. */
const commandFor = (node: string | undefined): string =>
  `kubectl inplace ${node === undefined ? 'status' : `explain ${node}`}`;

/** Decisions that are logged at level debug. */
const routine: ReadonlySet<DecisionKind> = new Set(['status', 'size', 'record']);

/**
 * A rollout ends without its held nodes, but not with a pause or while a user selects the nodes.
 */
export const isOver = ({ state, blocker }: PoolStatus): boolean =>
  state === 'done' ||
  (state === 'held' && blocker?.code !== 'PAUSED' && blocker?.code !== 'MANUAL');

export const workOf = (status: PoolStatus) => ({
  nodes: status.nodes.map(({ name }) => name),
  isRunning: !isOver(status),
});

const nodeNamesInStates = (
  { nodes }: PoolStatus,
  ...states: readonly string[]
): readonly string[] => nodes.filter(({ state }) => states.includes(state)).map(({ name }) => name);

const hasCandidates = ({ nodes }: PoolStatus): boolean =>
  nodes.some(({ phase }) => phase !== 'Idle');

/**
 * An end that happened before this process began is reported by the write that replaces the record,
 * and so only once.
 */
function reportedEarlier({ status, stored }: PoolView, steps: readonly Step[]): Reported {
  const { isRunning = hasCandidates(status), away, cause, areFailuresKnown } = stored();
  const failed = areFailuresKnown ? nodeNamesInStates(status, 'failed') : [];
  if (steps.some(({ isRecord }) => isRecord)) return { isRunning, away, failed, cause };
  return {
    isRunning: !isOver(status) && (isRunning || hasCandidates(status)),
    away: [],
    failed,
    cause,
  };
}

/** A code as the reason of a condition. */
export const formatReason = ({ code }: Blocker): string =>
  code.toLowerCase().replace(/(?:^|_)(.)/g, (_, letter: string) => letter.toUpperCase());

/** These warnings are the same under every driver. */
export const deletionWarnings = (policy: PoolPolicy): readonly string[] =>
  policyWarnings(policy, 'machines').flatMap(({ code, detail, help }) =>
    code === 'DELETES_PROTECTED_PODS' ? `${detail}; ${help}` : [],
  );

export type PoolEvents = ReturnType<typeof createPoolEvents>;

interface Outlets {
  readonly log: Logger;
  readonly recorder: EventRecorder | undefined;
}

interface Occurrence {
  readonly regarding: KubeObject | undefined;
  readonly note: string;
  /** Default: that of the occasion. */
  readonly action?: string;
  /** The node that it is about. Default: `regarding`, if that is a node. */
  readonly node?: string | undefined;
}

/** The Events and the log of one pool. Its state is safe to lose. */
export function createPoolEvents(
  pool: string,
  { log, recorder }: Outlets,
  { nodes }: Pick<ClusterCaches, 'nodes'>,
) {
  let reported: Reported | undefined;
  let lastStatus: PoolStatus | undefined;
  let isInterrupted = false;
  let warned: readonly string[] = [];

  /**
   * Records the Event of an occasion. Returns the level and the fields of its line in the log, or
   * undefined if there is no Event.
   */
  function send(occasion: Occasion, { regarding, action, ...occurrence }: Occurrence) {
    const wording = wordings[occasion];
    if (wording === undefined) return undefined;
    const { node = regarding?.kind === 'Node' ? regarding.metadata?.name : undefined } = occurrence;
    const note = withoutOutput(occurrence.note, node);
    if (regarding) {
      recorder?.record({
        type: 'Normal',
        ...wording,
        action: action ?? wording.action,
        regarding,
        note,
      });
    }
    const fields = { pool, reason: wording.reason, ...(node !== undefined && { node }), why: note };
    return wording.type === 'Warning'
      ? ({ level: 'warn', fields: { ...fields, help: commandFor(node) } } as const)
      : ({ level: 'info', fields } as const);
  }

  function record(
    occasion: keyof typeof headlines,
    regarding: KubeObject | undefined,
    note: string,
    more?: Pick<Occurrence, 'action' | 'node'>,
  ): void {
    const { level, fields } = send(occasion, { regarding, note, ...more })!;
    log[level](fields, headlines[occasion]);
  }
  // Events with the same action become a series, which keeps its first note.
  const stopped = (
    regarding: KubeObject | undefined,
    blocker: NonNullable<PoolStatus['needsPerson']>,
  ): void =>
    record('stopped', regarding, `${blocker.code}: ${blocker.detail}`, {
      action: `StoppingFor${formatReason(blocker)}`,
      node: blocker.node,
    });
  // A node that is lost has only its name.
  const nodeNamed = (name: string) => ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: nodes.get(name)?.metadata ?? { name },
  });

  function recordNewWarnings({ regarding, warnings = warned }: PoolView): void {
    // The first plan may have yet to create the pool's Lease.
    if (regarding === undefined) return;
    for (const warning of warnings.filter((each) => !warned.includes(each))) {
      record('doubtful', regarding, warning, { action: `Validating${fnv32a(warning)}` });
    }
    warned = warnings;
  }

  function sendStepEvent({ kind, subject, why: note, regarding }: Step): ReturnType<typeof send> {
    if (!subject.startsWith('Node/')) return send(kind, { regarding: regarding?.(), note });
    const node = subject.slice('Node/'.length);
    // A canary is released a second time after its soak. Without a Machine, a move only notes the
    // node's target.
    const isBack =
      kind === 'release' &&
      lastStatus?.nodes.some(({ name, phase }) => name === node && phase === 'Idle');
    if (isBack || kind === 'move') return undefined;
    // A series keeps its first note, and each drain may end for another reason.
    return send(kind, {
      regarding: nodeNamed(node),
      note,
      ...(kind === 'give-up' && { action: `Draining${fnv32a(note)}` }),
    });
  }

  return {
    /** A decision and its Event share one line. */
    decided(step: Step): void {
      const { kind: decision, subject, why } = step;
      const { level = routine.has(decision) ? 'debug' : 'info', fields } =
        sendStepEvent(step) ?? {};
      log[level]({ pool, decision, subject, why, ...fields }, 'Decision carried out');
    },

    unwritable: (node: string, cause: string): void =>
      record('unwritable', nodeNamed(node), `the update of pool ${pool} cannot finish: ${cause}`),

    undelivered: ({ name, when, node }: Call, detail: string): void =>
      record(
        'undelivered',
        nodeNamed(node),
        `hook ${name} of pool ${pool} failed ${when} the update, and is not tried again: ${detail}`,
      ),

    /** The pool needs manual action, and has no plan. */
    interrupted(regarding: KubeObject, blocker: Blocker): void {
      if (!isInterrupted) stopped(regarding, blocker);
      isInterrupted = true;
    },

    planned(view: PoolView, steps: readonly Step[]): void {
      const { status, regarding } = view;
      const { needsPerson, blocker } = status;
      const before = reported ?? reportedEarlier(view, steps);
      const isRunning =
        !isOver(status) &&
        (before.isRunning ||
          hasCandidates(status) ||
          steps.some(({ kind }) => kind === 'candidate'));
      const cause = needsPerson && formatReason(needsPerson);
      recordNewWarnings(view);
      if (isRunning && !before.isRunning) {
        record('started', regarding, `the update of pool ${pool} has started`);
      }
      for (const { name, state, detail = 'the update failed' } of status.nodes) {
        if (state === 'failed' && !before.failed.includes(name)) {
          record('failed', nodeNamed(name), detail);
        }
        if (state === 'done' && before.away?.includes(name)) {
          record('release', nodeNamed(name), 'the node is back in service');
        }
      }
      if (needsPerson && cause !== before.cause) stopped(regarding, needsPerson);
      if (!isRunning && before.isRunning) {
        record(
          'completed',
          regarding,
          blocker?.detail ?? `no node of pool ${pool} is waiting for an update`,
        );
      }
      const unavailable = view.isReleasedByOthers
        ? nodeNamesInStates(status, 'updating', 'failed')
        : [];
      lastStatus = status;
      isInterrupted = false;
      reported = {
        isRunning,
        away: unavailable,
        failed: nodeNamesInStates(status, 'failed'),
        cause,
      };
    },
  };
}
