// Detects mistakes in a call of `versionChoices` that would otherwise give a wrong answer.
import { requireKnownKeys, requireOptions } from '@gardener-inplace/api/internal';
import { isFromServer } from '../defaulting/reserved-resources.js';
import { memberAt, membersOf } from '../model/input.js';
import { readShoot, type ShootView } from '../model/shoot.js';

/** A request as a caller without types may pass it. */
interface UncheckedRequest {
  readonly shoot?: unknown;
  readonly cloudProfile?: unknown;
  readonly operation?: unknown;
  readonly old?: unknown;
  readonly pool?: unknown;
}

const requestKeys = ['operation', 'shoot', 'old', 'pool', 'cloudProfile', 'userInfo'];

/** Throws a TypeError for a missing, misspelt or misplaced argument. */
export function requireValidRequest(request: UncheckedRequest, options: unknown): void {
  requireOptions('versionChoices', request, [], ['shoot', 'cloudProfile']);
  requireKnownKeys(request, requestKeys, 'key');

  const { operation, old, pool } = request;
  if (typeof (pool ?? '') !== 'string') {
    throw new TypeError('versionChoices: "pool" must be the name of a pool');
  }
  if (memberAt(options, 'operation') !== undefined) {
    throw new TypeError(
      'versionChoices: "operation" is not an option: pass it in the first argument, beside "shoot"',
    );
  }
  if (operation !== undefined && operation !== 'CREATE' && operation !== 'UPDATE') {
    throw new TypeError('versionChoices: "operation" must be "CREATE" or "UPDATE"');
  }
  if (operation === 'CREATE' && old) {
    throw new TypeError(
      'versionChoices: a new Shoot has no "old": omit either "old" or "operation"',
    );
  }
}

/**
 * Returns the stored Shoot of a request without `old`, or undefined for a new Shoot.
 *
 * @throws TypeError if `shoot` may be either the stored Shoot or the draft of a new one
 */
export function selectStoredShoot(
  request: UncheckedRequest,
  shoot: ShootView,
): ShootView | undefined {
  if (request.operation === 'CREATE') return undefined;
  if (request.operation === undefined && !hasBeenStored(shoot)) {
    throw new TypeError(
      'versionChoices: cannot tell whether "shoot" is stored or a draft: pass operation: "CREATE" for a new Shoot, operation: "UPDATE" for a stored one, or the stored Shoot as "old"',
    );
  }

  // An `old` without a value is still loading, and the draft must not take its place.
  return 'old' in request ? readShoot(undefined, 'shipped') : shoot;
}

/** A template for a new Shoot may have `creationTimestamp: null` and an empty status. */
function hasBeenStored(shoot: ShootView): boolean {
  const hasStatus = Object.keys(membersOf(memberAt(shoot.object, 'status'))).length > 0;
  const hasCreationTime = memberAt(shoot.object, 'metadata', 'creationTimestamp') !== undefined;
  return isFromServer(shoot) || hasCreationTime || hasStatus;
}
