// A Shoot's manual pool has two reports. The controller's comes from the Machines, and only knows
// that a node has not been selected. The conductor's comes from its Lease, and knows why. This file
// merges them into the one report that a user sees.
import type { NodeReport } from '../core/status/report.js';
import type { PoolStatus } from '../core/status/status.js';
import type { NodePoolReport } from '../drivers/conductor/explain.js';
import type { PoolReport } from '../drivers/machines/explain.js';

type Warnings = PoolReport['warnings'];

/** The reasons for a node to wait that only the conductor's record shows. */
const conductorReasons: readonly NodeReport['waitsFor'][] = [
  'NODE_WORSE',
  'NODE_LOST',
  'SET_ASIDE',
  'SOAKING',
  'CANARY_UNHEALTHY',
  'PODS_NOT_STARTING',
  'PODS_NOT_READY',
  'CHECK_PENDING',
  'HOOK_DUE',
];

/** The warnings that only the conductor's Lease shows. */
const conductorWarnings: readonly Warnings[number]['code'][] = [
  'SET_ASIDE',
  'KEY_IGNORED',
  'FITS_NO_WINDOW',
  'DELETES_PROTECTED_PODS',
];

/**
 * The states of a pool, ordered by how far they are from done. `held`: only a pause, holds or a
 * user's selection are left. `stopped`: the pool needs manual action.
 */
const statesFromDone: readonly PoolStatus['state'][] = [
  'done',
  'held',
  'waiting',
  'rolling',
  'stopped',
];

/** Adds what the conductor knows about a manual pool to the controller's report. */
export function mergeConductorReport(
  controller: PoolReport,
  conductor: NodePoolReport,
): PoolReport {
  // Each program has a record of its own, so the pool is only as far as the slower of the two.
  const showsConductorStatus =
    distanceFromDone(conductor.poolStatus) >= distanceFromDone(controller.poolStatus);
  const poolStatus = showsConductorStatus ? conductor.poolStatus : controller.poolStatus;
  const wayBack = chooseWayBack(controller.poolStatus, conductor.poolStatus);

  // The advice of NOTHING_STARTS depends on the pool's status, so it follows the one that is shown.
  const controllerWarnings = showsConductorStatus
    ? withConductorAdvice(controller.warnings, conductor.warnings)
    : controller.warnings;
  const addedWarnings = findAddedWarnings(controller.warnings, conductor.warnings);

  return {
    ...controller,
    poolStatus: { ...poolStatus, ...(wayBack && { wayBack }) },
    updated: Math.min(controller.updated, poolStatus.counts.updated),
    failed: Math.max(controller.failed, conductor.failed),
    isComplete: poolStatus.state === 'done',
    ...(conductor.checks && { checks: conductor.checks }),
    warnings: [...controllerWarnings, ...addedWarnings],
    nodes: mergeNodes(controller.nodes, conductor.nodes),
  };
}

function distanceFromDone({ state, needsPerson }: PoolStatus): number {
  return statesFromDone.indexOf(needsPerson === undefined ? state : 'stopped');
}

/** Either record may have the stop, and with it the way back. One with steps left comes first. */
function chooseWayBack(controller: PoolStatus, conductor: PoolStatus): PoolStatus['wayBack'] {
  const waysBack = [controller.wayBack, conductor.wayBack].filter((each) => each !== undefined);
  const unfinished = waysBack.find(({ cordon, pods }) => cordon.length > 0 || pods.length > 0);
  return unfinished ?? waysBack[0];
}

/** Replaces the controller's NOTHING_STARTS by the conductor's form of the same warning. */
function withConductorAdvice(controller: Warnings, conductor: Warnings): Warnings {
  const replacements = conductor.filter(({ code }) => code === 'NOTHING_STARTS');
  return controller.map(
    (warning) => replacements.find(({ detail }) => detail === warning.detail) ?? warning,
  );
}

function findAddedWarnings(controller: Warnings, conductor: Warnings): Warnings {
  const shown = new Set(controller.map(({ detail }) => detail));
  return conductor.filter(
    ({ code, detail }) => conductorWarnings.includes(code) && !shown.has(detail),
  );
}

/** Lists the controller's nodes, and then those that the conductor has lost with their Machines. */
function mergeNodes(
  controller: readonly NodeReport[],
  conductor: readonly NodeReport[],
): readonly NodeReport[] {
  const conductorNodes = new Map(conductor.map((report) => [report.node, report]));
  const merged = controller.map((report) =>
    mergeNode(report, conductorNodes.get(nodeNameOf(report))),
  );

  const shown = new Set(controller.map(nodeNameOf));
  const lost = conductor.filter(
    ({ node, waitsFor }) => waitsFor === 'NODE_LOST' && !shown.has(node),
  );
  return [...merged, ...lost];
}

const nodeNameOf = (report: NodeReport): string => report.missingNode ?? report.node;

function mergeNode(controller: NodeReport, conductor: NodeReport | undefined): NodeReport {
  if (conductor === undefined) return controller;
  const { phase, waitsFor, blocker } = conductor;

  // The conductor drains a node before it selects it, so the controller still sees a candidate.
  if (controller.phase === 'Candidate' && phase === 'Draining') {
    return { ...controller, phase, waitsFor, blocker };
  }
  return knowsMore(waitsFor, controller.waitsFor)
    ? { ...controller, waitsFor, blocker }
    : controller;
}

/** Whether the conductor's reason for a node to wait says more than the controller's. */
function knowsMore(
  conductorReason: NodeReport['waitsFor'],
  controllerReason: NodeReport['waitsFor'],
): boolean {
  // MANUAL and SELECTION both say only that the node has not been selected yet.
  if (controllerReason === 'MANUAL') return conductorReason !== 'SELECTION';
  return conductorReasons.includes(conductorReason);
}
