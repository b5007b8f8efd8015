// The first step of a verdict. It stands apart from the others because it needs the schemas, which
// the bundle of a form can do without.
import { checkShoot, type StructureProblem } from '@gardener-inplace/api/check';
import { sameContent } from '@gardener-inplace/api/internal';
import { entriesOf, memberAt } from '../model/input.js';
import type { FieldError } from '../rule.js';
import { checkStoredShoot } from '../rules/kinds.js';
import { kindError, toStructureErrors } from '../rules/structure.js';
import type { JudgeShootOptions, ShootObjects, ShootRequest } from './request.js';

/** Checks the Shoot against its schema. The stored Shoot only has to be the same Shoot. */
export function checkRequestStructure(
  objects: ShootObjects,
  { unknownFields = 'error' }: Pick<JudgeShootOptions, 'unknownFields'>,
): readonly FieldError[] {
  const { shoot } = objects;
  const problems =
    unknownFields === 'error' ? findNewProblems(objects) : checkShoot(shoot, 'ignore');
  return [...toStructureErrors('Shoot', shoot, problems), ...checkStoredShoot(objects)];
}

/** If `old` is undefined beside a copy of a stored Shoot, the caller's lookup has failed. */
export function checkLookup(request: ShootRequest): readonly FieldError[] {
  const isCopy = Boolean(memberAt(request.shoot, 'metadata', 'resourceVersion'));
  if (!isCopy || !('old' in request) || request.old !== undefined) return [];
  return [kindError('old', 'the stored Shoot, not undefined: for a new Shoot, leave the key out')];
}

/**
 * A newer server stores fields and values that the schema lacks. So these count only where the
 * change writes them. Users don't write a status.
 */
function findNewProblems({ shoot, old }: ShootObjects): readonly StructureProblem[] {
  const problems = checkShoot(shoot, 'error');
  if (problems.length === 0) return problems;

  const certain = checkShoot(shoot, 'ignore');
  const certainPaths = new Set(certain.map(({ path }) => JSON.stringify(path)));
  const remaining = problems.filter(
    ({ path }) =>
      certainPaths.has(JSON.stringify(path)) ||
      (path[0] !== 'status' && !isUnchangedAt(path, old, shoot)),
  );
  // The number of problems is limited, so those that were dropped may have hidden a certain one.
  return remaining.length > 0 ? remaining : certain;
}

/** Whether both objects have the same value at a path. Entries of lists may have moved. */
function isUnchangedAt(path: StructureProblem['path'], before: unknown, after: unknown): boolean {
  const [step, ...innerPath] = path;
  if (step === undefined) return sameContent(before, after);
  if (before === undefined) return false;

  if (typeof step === 'number') {
    const entry = entriesOf(after)[step];
    return entriesOf(before)
      .filter((stored) => memberAt(stored, 'name') === memberAt(entry, 'name'))
      .some((stored) => isUnchangedAt(innerPath, stored, entry));
  }
  const name = typeof step === 'string' ? step : step.key;
  return isUnchangedAt(innerPath, memberAt(before, name), memberAt(after, name));
}
