// What maintenance does with a Shoot's operations. Gardener: `maintainOperation`,
// pkg/controllermanager/controller/shoot/maintenance.
import { operations } from '@gardener-inplace/api';
import { withValueAt } from '../defaulting/edits.js';
import { memberAt, membersOf } from '../model/input.js';
import { immediateOperations, isKnown, maintenanceOperations } from '../model/operations.js';
import type { ShootView } from '../model/shoot.js';
import type { FieldError } from '../rule.js';

const immediatePath = ['metadata', 'annotations', operations.annotation];
const scheduledPath = ['metadata', 'annotations', operations.maintenanceAnnotation];

const hasStatus = ({ object }: ShootView): boolean =>
  Object.keys(membersOf(memberAt(object, 'status'))).length > 0;

/**
 * Maintenance starts no operation on a Shoot that has failed, or has no last operation yet. A
 * manifest counts as a running Shoot.
 */
function startsOperations(shoot: ShootView): boolean {
  const lastOperation = memberAt(shoot.object, 'status', 'lastOperation');
  if (lastOperation === undefined) return !hasStatus(shoot);
  return memberAt(lastOperation, 'state') !== 'Failed';
}

/**
 * The changed Shoot with the operations that the server validates. Maintenance replaces the
 * immediate operations with the scheduled ones and `reconcile`. They stay in the maintenance
 * annotation here, so that an error names the annotation that the user has to edit.
 */
export function withMaintenanceOperations(
  shoot: ShootView,
  changed: unknown,
  changesSpec: boolean,
): unknown {
  if (!startsOperations(shoot)) {
    const isRequested = immediateOperations(shoot).some(({ name }) => name === 'maintain');
    return isRequested ? withValueAt(changed, immediatePath, undefined) : changed;
  }
  // An operation of a newer Gardener would keep the rules from judging the others.
  const names = new Set(
    maintenanceOperations(shoot)
      .map(({ name }) => name)
      .filter(isKnown),
  );
  // The server removes `reconcile` before it validates, unless the new spec starts a reconciliation
  // anyway.
  if (changesSpec && memberAt(shoot.spec, 'maintenance', 'confineSpecUpdateRollout') !== true) {
    names.add('reconcile');
  }
  return withValueAt(
    withValueAt(changed, immediatePath, undefined),
    scheduledPath,
    [...names].join(';'),
  );
}

/**
 * Whether an error is about an operation, and holds for this Shoot. A manifest has no status that
 * could show an operation's conditions.
 */
export function refusesOperation(shoot: ShootView, { field, rule, params }: FieldError): boolean {
  const isAboutOperation =
    field === 'metadata.annotations' || field.endsWith(`${operations.annotation}]`);
  const needsStatus =
    rule.startsWith('V-SHOOT-28') ||
    params['problem'] === 'not-waiting' ||
    params['problem'] === 'encryption';
  return isAboutOperation && (hasStatus(shoot) || !needsStatus);
}

/**
 * The Shoot as a later window finds it. By then, an in-place update that runs today has ended.
 * Operations that have not started are still scheduled, and the rest of the status decides whether
 * they are refused again.
 *
 * @param maintained the Shoot's object after this window
 */
export function inLaterWindow(shoot: ShootView, maintained: unknown, isRefused: boolean): unknown {
  const withoutImmediate = withValueAt(maintained, immediatePath, undefined);
  const stayScheduled =
    maintenanceOperations(shoot).length > 0 && (isRefused || !startsOperations(shoot));
  if (stayScheduled) return withValueAt(withoutImmediate, ['status', 'inPlaceUpdates'], undefined);
  return withValueAt(
    withValueAt(withoutImmediate, scheduledPath, undefined),
    ['status'],
    undefined,
  );
}
