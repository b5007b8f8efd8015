// Detects mistakes in a call of `versionChoices` that would otherwise give a wrong answer.
import { requireOptions } from '@gardener-inplace/api/internal';
import { memberAt } from '../model/input.js';

/** A request as a caller without types may pass it. */
interface UncheckedRequest {
  readonly shoot?: unknown;
  readonly cloudProfile?: unknown;
  readonly operation?: unknown;
  readonly old?: unknown;
  readonly pool?: unknown;
}

/** For each optional key, the other spellings that a caller probably means as that key. */
const requestKeyLookalikes = {
  old: /^(old|stored|previous)(Shoot|Object)?$/,
  pool: /^(pool|worker|workerPool)(Name)?$/,
};

/** Throws a TypeError for a missing, misspelt or misplaced argument. */
export function requireValidRequest(request: UncheckedRequest, options: unknown): void {
  requireOptions('versionChoices', request, [], ['shoot', 'cloudProfile']);
  if (typeof (request.pool ?? '') !== 'string') {
    throw new TypeError('versionChoices: "pool" must be the name of a pool');
  }
  rejectMisspeltKeys(request);
  requireValidOperation(request, options);
}

/** A UI component may pass all its props as the request, so other unknown keys are accepted. */
function rejectMisspeltKeys(request: UncheckedRequest): void {
  for (const [name, lookalike] of Object.entries(requestKeyLookalikes)) {
    if (name in request) continue;

    const misspelt = Object.keys(request).find((key) => lookalike.test(key));
    if (misspelt !== undefined) {
      throw new TypeError(`versionChoices: unknown key "${misspelt}": did you mean "${name}"?`);
    }
  }
}

function requireValidOperation({ operation, old }: UncheckedRequest, options: unknown): void {
  if (operation === undefined && memberAt(options, 'operation') === 'CREATE') {
    throw new TypeError(
      'versionChoices: "operation" is not an option: pass it in the first argument, beside "shoot"',
    );
  }
  if (operation === 'CREATE' && old) {
    throw new TypeError(
      'versionChoices: a new Shoot has no "old": omit either "old" or "operation"',
    );
  }

  const meansCreate = typeof operation === 'string' && operation.toUpperCase() === 'CREATE';
  if (meansCreate && operation !== 'CREATE') {
    throw new TypeError(`versionChoices: unknown operation "${operation}": did you mean "CREATE"?`);
  }
}
