// The Events of every kind of pool: those of decisions, and those that follow from two successive statuses. Events may be lost; `explain`
// does not depend on them.
import type { EventRecorder, KubeObject } from '@gardener-inplace/kube-runtime';
import type { Blocker, Call, DecisionKind, PoolStatus } from '@gardener-inplace/rollout';
import type { ClusterCaches } from './cluster-caches.js';
import type { PoolView, Step } from './driver.js';

interface Reported {
  readonly isRunning: boolean;
  readonly away: readonly string[] | undefined;
  readonly failed: readonly string[];
  readonly cause: string | undefined;
}

type Occasion = DecisionKind | 'started' | 'failed' | 'unwritable' | 'undelivered' | 'stopped' | 'completed';

/** Changes of sizes, records and status would only be noise. */
const wordings: Partial<Readonly<Record<Occasion, { readonly reason: string; readonly action: string; readonly type?: 'Warning' }>>> = {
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
  started: { reason: 'RolloutStarted', action: 'Updating' },
  failed: { reason: 'UpdateFailed', action: 'Updating', type: 'Warning' },
  unwritable: { reason: 'NodeUnwritable', action: 'Updating', type: 'Warning' },
  undelivered: { reason: 'NotificationFailed', action: 'Notifying', type: 'Warning' },
  stopped: { reason: 'RolloutStopped', action: 'Updating', type: 'Warning' },
  completed: { reason: 'RolloutCompleted', action: 'Updating' },
};

/** A command may print a token, and Events are read and exported more widely than Nodes. Both modes of the agent quote it like this. */
const withoutOutput = (note: string): string => note.replace(/, output: .*/s, '; "kubectl inplace explain" shows its output');

/** A rollout ends without its held nodes, but not with a pause or while a person selects the nodes. */
export const isOver = ({ state, blocker }: PoolStatus): boolean =>
  state === 'done' || (state === 'held' && blocker?.code !== 'PAUSED' && blocker?.code !== 'MANUAL');

export const workOf = (status: PoolStatus) => ({ nodes: status.nodes.map(({ name }) => name), isRunning: !isOver(status) });

const namesOf = ({ nodes }: PoolStatus, ...states: readonly string[]): readonly string[] =>
  nodes.filter(({ state }) => states.includes(state)).map(({ name }) => name);

const hasCandidates = ({ nodes }: PoolStatus): boolean => nodes.some(({ phase }) => phase !== 'Idle');

/** An end that happened before this process began is reported by the write that replaces the record, and so only once. */
function reportedEarlier({ status, stored }: PoolView, steps: readonly Step[]): Reported {
  const { isRunning = hasCandidates(status), away, cause, areFailuresKnown } = stored();
  const failed = areFailuresKnown ? namesOf(status, 'failed') : [];
  if (steps.some(({ isRecord }) => isRecord)) return { isRunning, away, failed, cause };
  return { isRunning: !isOver(status) && (isRunning || hasCandidates(status)), away: [], failed, cause };
}

/** A code as the reason of a condition. */
export const reasonOf = ({ code }: Blocker): string =>
  code.toLowerCase().replace(/(?:^|_)(.)/g, (_, letter: string) => letter.toUpperCase());

export type PoolEvents = ReturnType<typeof createPoolEvents>;

/** The Events of one pool. Its state is safe to lose. */
export function createPoolEvents(pool: string, recorder: EventRecorder, { nodes }: Pick<ClusterCaches, 'nodes'>) {
  let reported: Reported | undefined;
  let lastStatus: PoolStatus | undefined;
  let isInterrupted = false;
  function record(occasion: Occasion, regarding: KubeObject | undefined, note: string, action?: string): void {
    const wording = wordings[occasion];
    if (wording && regarding)
      recorder.record({ type: 'Normal', ...wording, action: action ?? wording.action, regarding, note: withoutOutput(note) });
  }
  // Events with the same action become a series, which keeps its first note.
  const stopped = (regarding: KubeObject | undefined, blocker: Blocker): void =>
    record('stopped', regarding, `${blocker.code}: ${blocker.detail}`, `StoppingFor${reasonOf(blocker)}`);
  // A node that is lost has only its name.
  const nodeNamed = (name: string) => ({ apiVersion: 'v1', kind: 'Node', metadata: nodes.get(name)?.metadata ?? { name } });

  return {
    decided({ kind, subject, why, regarding }: Step): void {
      if (!subject.startsWith('Node/')) return record(kind, regarding?.(), why);
      const node = subject.slice('Node/'.length);
      // A canary is released a second time after its soak. Without a Machine, a move only notes the node's target.
      const isBack = kind === 'release' && lastStatus?.nodes.some(({ name, phase }) => name === node && phase === 'Idle');
      if (!isBack && kind !== 'move') record(kind, nodeNamed(node), why);
    },

    unwritable: (node: string, cause: string): void =>
      record('unwritable', nodeNamed(node), `the update of pool ${pool} cannot finish: ${cause}`),

    undelivered: ({ name, when, node }: Call, detail: string): void =>
      record('undelivered', nodeNamed(node), `hook ${name} of pool ${pool} failed ${when} the update, and is not tried again: ${detail}`),

    /** The pool needs a person, and has no plan. */
    interrupted(regarding: KubeObject, blocker: Blocker): void {
      if (!isInterrupted) stopped(regarding, blocker);
      isInterrupted = true;
    },

    planned(view: PoolView, steps: readonly Step[]): void {
      const { status, regarding } = view;
      const { needsPerson, blocker } = status;
      const before = reported ?? reportedEarlier(view, steps);
      const isRunning = !isOver(status) && (before.isRunning || hasCandidates(status) || steps.some(({ kind }) => kind === 'candidate'));
      const cause = needsPerson && reasonOf(needsPerson);
      if (isRunning && !before.isRunning) record('started', regarding, `the update of pool ${pool} has started`);
      for (const { name, state, detail = 'the update failed' } of status.nodes) {
        if (state === 'failed' && !before.failed.includes(name)) record('failed', nodeNamed(name), detail);
        if (state === 'done' && before.away?.includes(name)) record('release', nodeNamed(name), 'the node is back in service');
      }
      if (needsPerson && cause !== before.cause) stopped(regarding, needsPerson);
      if (!isRunning && before.isRunning)
        record('completed', regarding, blocker?.detail ?? `no node of pool ${pool} is waiting for an update`);
      const away = view.isReleasedByOthers ? namesOf(status, 'updating', 'failed') : [];
      lastStatus = status;
      isInterrupted = false;
      reported = { isRunning, away, failed: namesOf(status, 'failed'), cause };
    },
  };
}
