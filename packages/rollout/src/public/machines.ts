// The exported forms of the functions in `drivers/machines/`. Each one checks the caller's objects
// and then calls the function of the same name, which the planner uses without that check.
import type { Input, Machine, MachineDeployment, Node } from '@gardener-inplace/api';
import { requireKind, requireTimestamp } from '@gardener-inplace/api/internal';
import type { ObjectInput } from '@gardener-inplace/node-state';
import { readableMetadata, requireNode } from '@gardener-inplace/node-state/internal';
import type { PoolRecord } from '../core/record/record.js';
import * as deletion from '../drivers/machines/deletion-order.js';
import * as record from '../drivers/machines/record.js';
import * as template from '../drivers/machines/template.js';
import * as view from '../drivers/machines/view.js';
import { plainList, readableDeployment, readableMachine } from '../objects/read.js';

type Deployment = ObjectInput<MachineDeployment>;

/**
 * Sorts machines in the order in which a scale-down deletes them: not preserved, chosen by the
 * cluster autoscaler, lowest priority, marked for deletion first, least healthy, oldest. Machines
 * that are being updated come last; those that just changed sets are left out.
 *
 * @param deployment the machines' deployment, which lists the autoscaler's choices. Default: none
 *   were chosen.
 */
export function deletionOrder(
  machines: readonly Input<Machine>[],
  time: string | Date,
  deployment?: Deployment,
): readonly Machine[] {
  const now = requireTimestamp(time, 'deletionOrder: now');
  // The checked copies are sorted, but the caller gets its own objects back.
  const originals = new Map(
    plainList<Machine>('Machine', machines).map((machine) => [readableMachine(machine), machine]),
  );
  const chosenBy = deployment === undefined ? undefined : readableDeployment(deployment);
  return deletion
    .deletionOrder([...originals.keys()], now, chosenBy)
    .map((machine) => originals.get(machine)!);
}

/**
 * Returns the name of a deployment's worker pool. That is the pool label of the deployment or its
 * template, or else the deployment's own name.
 */
export function poolNameOf(deployment: Input<MachineDeployment>): string {
  // Only the labels are read, so that a deployment with an unreadable spec still belongs to its
  // pool.
  const spec = {
    template: { metadata: readableMetadata(deployment?.spec?.template), spec: { class: {} } },
  };
  return template.poolNameOf({ metadata: readableMetadata(deployment), spec });
}

/** Returns the hash of a deployment's current template. */
export const templateHashOf = (deployment: Deployment): string =>
  template.templateHashOf(readableDeployment(deployment));

/**
 * Returns the deployment that holds the pool record: the first by name among those that are not
 * being deleted.
 */
export function recordHolder(
  deployments: readonly Input<MachineDeployment>[],
): MachineDeployment | undefined {
  const originals = plainList<MachineDeployment>('MachineDeployment', deployments);
  const checked = originals.map(readableDeployment);
  const holder = record.recordHolder(checked);
  return holder && originals[checked.indexOf(holder)];
}

/**
 * Reads the pool record of one deployment. The result is undefined if the record is missing or
 * malformed. For a whole pool, use `poolRecordOf`.
 */
export const readRecord = (deployment: Deployment): PoolRecord | undefined =>
  record.readRecord(readableDeployment(deployment));

/**
 * Merges the records of a pool's deployments. If two name the same node, the current holder's entry
 * wins.
 */
export const poolRecordOf = (deployments: readonly Deployment[]): PoolRecord | undefined =>
  record.poolRecordOf(deployments.map(readableDeployment));

/**
 * Returns the nodes that a pool's records name. Include them in the pool's snapshot even if their
 * machines have left the pool.
 */
export const recordedNodes = (deployments: readonly Deployment[]): readonly string[] =>
  record.recordedNodes(deployments.map(readableDeployment));

/**
 * Returns whether a node is unavailable for an update and will return without help, so that other
 * drains may wait for it. A failed node will not. Use this to fill `awayElsewhere` of a snapshot.
 *
 * @example nodes.filter((node) => isAwayForUpdate(node, machineOf(node)))
 */
export function isAwayForUpdate(node: ObjectInput<Node>, machine?: ObjectInput<Machine>): boolean {
  if (machine !== undefined) requireKind(machine, 'Machine');
  return view.isAwayForUpdate(requireNode(node), machine && readableMachine(machine));
}
