// Simulates what maintenance does with the operations in a Shoot's annotations. Gardener:
// `maintainOperation`, pkg/controllermanager/controller/shoot/maintenance.
import { operations } from '@gardener-inplace/api';
import { withValueAt } from '../defaulting/edits.js';
import { memberAt, membersOf } from '../model/input.js';
import {
  immediateOperations,
  isKnownOperation,
  maintenanceOperations,
} from '../model/operations.js';
import type { ShootView } from '../model/shoot.js';
import type { FieldError } from '../rule.js';

const immediatePath = ['metadata', 'annotations', operations.annotation];
const scheduledPath = ['metadata', 'annotations', operations.maintenanceAnnotation];

/**
 * Gives a changed Shoot the operations that the API server will validate. Maintenance replaces the
 * immediate operations with the scheduled ones and `reconcile`. Here those stay in the maintenance
 * annotation, so that an error names the annotation that the user has to edit.
 */
export function withMaintenanceOperations(
  shoot: ShootView,
  changed: unknown,
  { changesSpec }: { readonly changesSpec: boolean },
): unknown {
  if (!startsOperations(shoot)) {
    const isRequested = immediateOperations(shoot).some(({ name }) => name === 'maintain');
    return isRequested ? withValueAt(changed, immediatePath, undefined) : changed;
  }

  // Operations that only a newer Gardener knows are left out, because they would keep the rules
  // from judging the others.
  const names = new Set(
    maintenanceOperations(shoot)
      .map(({ name }) => name)
      .filter(isKnownOperation),
  );

  // The server removes `reconcile` before it validates, unless the new spec starts a reconciliation
  // anyway. With `confineSpecUpdateRollout`, a new spec starts none.
  const isConfined = memberAt(shoot.spec, 'maintenance', 'confineSpecUpdateRollout') === true;
  if (changesSpec && !isConfined) names.add('reconcile');

  const withoutImmediate = withValueAt(changed, immediatePath, undefined);
  return withValueAt(withoutImmediate, scheduledPath, [...names].join(';'));
}

/**
 * Whether an error refuses an operation of this Shoot. Some operations require a certain status.
 * A manifest has no status at all, so the errors about those requirements do not count for it.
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
 * Returns the Shoot as a later window finds it. By then, today's in-place updates have ended.
 * Operations that have not started are still scheduled. In that case the rest of the status is
 * kept, because it decides whether they are refused again.
 *
 * @param maintained the Shoot's object after this window
 */
export function advanceToLaterWindow(
  shoot: ShootView,
  maintained: unknown,
  { isRefused }: { readonly isRefused: boolean },
): unknown {
  const withoutImmediate = withValueAt(maintained, immediatePath, undefined);
  const keepsSchedule =
    maintenanceOperations(shoot).length > 0 && (isRefused || !startsOperations(shoot));
  if (keepsSchedule) return withValueAt(withoutImmediate, ['status', 'inPlaceUpdates'], undefined);

  const withoutOperations = withValueAt(withoutImmediate, scheduledPath, undefined);
  return withValueAt(withoutOperations, ['status'], undefined);
}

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
