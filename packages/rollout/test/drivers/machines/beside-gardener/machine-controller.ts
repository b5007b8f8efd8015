import type { Machine, Node } from '@gardener-inplace/api';
import { label, nameOf, prefix, type Stage, type Steps } from './stage.js';

/**
 * What a provider's machine controller does to machines and nodes in an in-place update, one
 * reconcile of each machine.
 *
 * @source machine-controller-manager v0.63.1, pkg/util/provider/machinecontroller/machine_util.go
 */
export function* machineController(stage: Stage, drained: (node: string) => unknown): Steps {
  for (const machine of stage.machines()) {
    const node = stage.nodes().find((each) => nameOf(each) === label(machine, 'node'));
    if (node !== undefined) yield* reconcile(stage, machine, node, drained);
  }
}

function* reconcile(
  stage: Stage,
  machine: Machine,
  node: Node,
  drained: (node: string) => unknown,
): Steps {
  const name = nameOf(machine);
  const at = nameOf(node);
  const result = label(node, `${prefix}/update-result`);
  const phase = machine.status?.currentStatus?.phase;
  const told = stage.conditionOf(at);
  const copied = (machine.status as { conditions?: readonly { reason?: string }[] } | undefined)
    ?.conditions?.[0]?.reason;
  const status = (patch: object): void => stage.patch('machines', name, { status: patch });
  const become = (next: string): void =>
    status({ currentStatus: { phase: next, lastUpdateTime: stage.now() } });

  if (told !== undefined && copied !== told.reason) {
    status({ conditions: [told] });
    return yield `${name} copies ${told.reason}`;
  }
  if (result === 'successful' && (phase === 'InPlaceUpdating' || phase === 'InPlaceUpdateFailed')) {
    become('InPlaceUpdateSuccessful');
    return yield `${name} succeeded`;
  }
  if (result === 'failed' && phase === 'InPlaceUpdating') {
    become('InPlaceUpdateFailed');
    return yield `${name} failed`;
  }
  if (phase === 'InPlaceUpdateSuccessful') {
    become('Running');
    return yield `${name} runs`;
  }
  const next = reasonAfter(node, told?.reason, result);
  if (next !== undefined) {
    // Its write carries the version that it read.
    if (!stage.isCurrent(node)) return;
    stage.tell(at, next);
    yield `${at} is told ${next}`;
  }
  const reason = next ?? told?.reason;
  if (reason === 'SelectedForUpdate') {
    stage.patch('nodes', at, { spec: { unschedulable: true } });
    yield `${at} is cordoned`;
    drained(at);
    become('InPlaceUpdating');
    yield `${name} is being updated`;
    stage.tell(at, 'DrainSuccessful');
    yield `${at} is drained`;
  }
  if (stage.conditionOf(at)?.reason === 'DrainSuccessful') {
    stage.tell(at, 'ReadyForUpdate');
    yield `${at} is marked ready`;
  }
}

function reasonAfter(
  node: Node,
  reason: string | undefined,
  result: string | undefined,
): string | undefined {
  if (label(node, `${prefix}/candidate-for-update`) === undefined) return undefined;
  if (reason === undefined || (reason === 'UpdateSuccessful' && result === undefined)) {
    return 'CandidateForUpdate';
  }
  const isSelected = label(node, `${prefix}/selected-for-update`) !== undefined;
  if (isSelected && reason === 'CandidateForUpdate') return 'SelectedForUpdate';
  if (isSelected && reason === 'SelectedForUpdate') return undefined;
  if (result === 'successful' && reason !== 'UpdateSuccessful') return 'UpdateSuccessful';
  return result === 'failed' && reason !== 'UpdateFailed' ? 'UpdateFailed' : undefined;
}
