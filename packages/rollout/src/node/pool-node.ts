// Reads the state of a node's update from the Node alone, whichever program updates it.
import type { Node, Pod } from '@gardener-inplace/api';
import type { NodeMarks, Phase } from '@gardener-inplace/node-state';
import { decodeNode, holdsSlot } from '@gardener-inplace/node-state/internal';
import { isReady, nameOf, zoneOf } from '../objects/helpers.js';
import { conductedSince, phaseUnderGardenlet } from './other-programs.js';
import { lastUpdateTimes } from './history.js';
import { findStartupTaint } from './taints.js';

/**
 * Why a node counts as unavailable. `starting`: a startup taint such as
 * `critical-components-not-ready` still keeps pods off.
 */
export type AwayReason = 'failed' | 'updating' | 'selected' | 'not-ready' | 'cordoned' | 'starting';

/** The state of one node, read from the Node object alone. */
export interface PoolNode {
  readonly name: string;
  /** Empty if the node has no zone label. */
  readonly zone: string;
  readonly node: Node;
  readonly pods: readonly Pod[];
  readonly marks: NodeMarks;
  readonly phase: Phase;
  readonly isReady: boolean;
  /** Why the node is unavailable, whatever caused it. Undefined if it is available. */
  readonly away: AwayReason | undefined;
  /**
   * The agent reported a failure. Timeouts are recorded on the Machine only, so they do not show
   * here.
   */
  readonly isFailed: boolean;
  /**
   * The node was updated and is back in service. The update may belong to an earlier rollout:
   * compare `updatedAt`.
   */
  readonly isFinished: boolean;
  /** When its last successful update ended, RFC 3339. Undefined while another update is pending. */
  readonly updatedAt: string | undefined;
  /**
   * The node is labelled as selected but is not a candidate, so it will be drained as soon as the
   * next rollout begins.
   */
  readonly hasStraySelection: boolean;
}

export function readPoolNode(node: Node, pods: readonly Pod[] = []): PoolNode {
  const { phase: labelledPhase, marks: nodeMarks } = decodeNode(node);
  // If the labels show no running update, another program may still be running one.
  const phase = holdsSlot(labelledPhase)
    ? labelledPhase
    : (findUnlabelledPhase(node, nodeMarks) ?? labelledPhase);
  const unavailableReason = findUnavailableReason(node, phase, nodeMarks);
  const updatedAt = phase === 'Idle' ? findLastSuccess(nodeMarks) : undefined;

  return {
    name: nameOf(node),
    zone: zoneOf(node),
    node,
    pods,
    marks: nodeMarks,
    phase,
    isReady: isReady(node),
    away: unavailableReason,
    isFailed: phase === 'Failed',
    isFinished: updatedAt !== undefined && unavailableReason === undefined,
    updatedAt,
    hasStraySelection: phase === 'Idle' && nodeMarks.selected,
  };
}

/** Returns the phase of an update that another program runs, and that the labels do not show. */
function findUnlabelledPhase(node: Node, nodeMarks: NodeMarks): Phase | undefined {
  const gardenletPhase = nodeMarks.candidate ? undefined : phaseUnderGardenlet(node);

  // While gardenlet drains a node again, the condition still shows the failure of the last update.
  const hasOldFailure = nodeMarks.reason === 'UpdateFailed' && nodeMarks.results.length === 0;
  if (gardenletPhase === 'Draining' && hasOldFailure) return 'Draining';

  const conditionPhase = phaseByCondition(nodeMarks);
  if (conditionPhase !== undefined) return conditionPhase;

  return conductedSince(node) === undefined ? gardenletPhase : 'Draining';
}

/**
 * Returns the phase that the condition `InPlaceUpdate` shows. Removing the labels does not stop an
 * update: the machine controller and the agent go by the condition (`inPlaceUpdate`,
 * machine_util.go).
 */
function phaseByCondition({ reason, results, candidate }: NodeMarks): Phase | undefined {
  switch (reason) {
    case 'SelectedForUpdate':
    case 'DrainSuccessful':
      return 'Draining';
    case 'ReadyForUpdate':
      return phaseByResults(results) ?? 'Ready';
    case 'UpdateFailed':
      return phaseByResults(results) ?? 'Failed';
    case 'UpdateSuccessful':
      return candidate && results.includes('successful') ? 'Succeeded' : undefined;
    default:
      return undefined;
  }
}

function phaseByResults(results: NodeMarks['results']): Phase | undefined {
  if (results.length === 0) return undefined;
  return results.includes('failed') ? 'Failed' : 'Succeeded';
}

function findUnavailableReason(
  node: Node,
  phase: Phase,
  { selected, cordoned }: NodeMarks,
): AwayReason | undefined {
  if (phase === 'Failed') return 'failed';
  if (holdsSlot(phase)) return 'updating';
  if (selected) return 'selected';
  if (!isReady(node)) return 'not-ready';
  if (cordoned) return 'cordoned';
  return findStartupTaint(node) === undefined ? undefined : 'starting';
}

/** Returns when the node's last update ended, RFC 3339, if it was successful. */
function findLastSuccess(nodeMarks: NodeMarks): string | undefined {
  const { reason, reasonSince, attempt } = nodeMarks;
  if (reason !== undefined) return reason === 'UpdateSuccessful' ? reasonSince : undefined;

  // The GEP-0031 vocabulary has no condition, so the annotations of our controller give the time.
  const times = lastUpdateTimes(nodeMarks);
  const hasEnded = times !== undefined && times.ended > times.begun;
  return hasEnded ? attempt?.ended : undefined;
}
