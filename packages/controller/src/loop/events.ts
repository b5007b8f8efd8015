import type { Node } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import type { EventRecorder, KubeObject, Occurrence } from '@gardener-inplace/kube-runtime';
import { type Decision, type DecisionKind, decodeNode, type PoolSnapshot } from '@gardener-inplace/state-machine';

interface Wording {
  readonly reason: string;
  readonly action: string;
  readonly type?: 'Warning';
}

/** A decision, or a change of state that no single decision stands for. */
export type Occasion = DecisionKind | 'failed' | 'unwritable' | 'stopped' | 'completed';

/** The Events of all drivers. Changes of sizes, records and status would only be noise. */
const wordings: Partial<Readonly<Record<Occasion, Wording>>> = {
  start: { reason: 'RolloutStarted', action: 'Updating' },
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
  failed: { reason: 'UpdateFailed', action: 'Updating', type: 'Warning' },
  unwritable: { reason: 'NodeUnwritable', action: 'Updating', type: 'Warning' },
  stopped: { reason: 'RolloutStopped', action: 'Updating', type: 'Warning' },
  completed: { reason: 'RolloutCompleted', action: 'Updating' },
};

/** Records an Event if the occasion has one. Events may be lost; `explain` does not depend on them. */
export function recordEvent(
  recorder: EventRecorder | undefined,
  occasion: Occasion,
  regarding: Occurrence['regarding'],
  note: string,
  action?: string,
): void {
  const wording = wordings[occasion];
  if (wording !== undefined) recorder?.record({ type: 'Normal', ...wording, action: action ?? wording.action, regarding, note });
}

/** Records a decision of `planPool` on its object. */
export function recordEvents(recorder: EventRecorder, { kind, subject, why }: Decision, snapshot: PoolSnapshot): void {
  const regarding = subjectOf(subject, snapshot);
  if (regarding === undefined) return;
  const failure = kind === 'acknowledge' ? failureOf(regarding as Node) : undefined;
  recordEvent(recorder, failure === undefined ? kind : 'failed', regarding, failure ?? why);
}

/** The agent's report, or undefined if the update did not fail. */
function failureOf(node: Node): string | undefined {
  const { phase, marks } = decodeNode(node);
  return phase === 'Failed' ? (marks.failureMessage ?? 'the agent does not say why') : undefined;
}

function subjectOf(subject: string, { deployments, machineSets, machines, nodes }: PoolSnapshot): KubeObject | undefined {
  const [kind, name] = subject.split('/');
  const tables: Readonly<Record<string, readonly KubeObject[]>> = {
    MachineDeployment: deployments,
    MachineSet: machineSets,
    Machine: machines,
    Node: nodes,
  };
  return tables[kind ?? '']?.find((object) => nameOf(object) === name);
}
