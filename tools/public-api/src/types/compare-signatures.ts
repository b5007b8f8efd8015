import type { Signature, Symbol } from 'typescript/unstable/sync';
import { type Comparison, otherRole, type Role } from './comparison.js';

/**
 * Functions that the program calls give their result and take their arguments; those that it hands
 * over, the other way round.
 */
export function compareSignatures(
  comparison: Comparison,
  before: readonly Signature[],
  after: readonly Signature[],
  role: Role,
  place: string,
): void {
  if (before.length === 0) return;
  if (after.length === 0) return comparison.tell(place, 'can no longer be called');
  // An overload that is new stands last or first; those that were there keep their order.
  const offset = Math.max(0, after.length - before.length);
  before.forEach((signature, index) => {
    const candidates = [after[index], after[index + offset]].filter((each) => each !== undefined);
    // Of two with the same parameters the later one is the wider, or no call would reach it.
    const counterpart = candidates.findLast((each) => sameNames(each, signature)) ?? candidates[0];
    if (counterpart === undefined) comparison.tell(place, 'can be called in fewer ways');
    else compareSignature(comparison, signature, counterpart, role, place);
  });
}

const sameNames = (a: Signature, b: Signature): boolean =>
  String(a.getParameters().map(({ name }) => name)) ===
  String(b.getParameters().map(({ name }) => name));

function compareSignature(
  comparison: Comparison,
  before: Signature,
  after: Signature,
  role: Role,
  place: string,
): void {
  const { trees, compare, tell } = comparison;
  const { checker } = trees;
  const old = before.getParameters();
  const now = after.getParameters();
  const arguments_ = otherRole(role);
  old.forEach((parameter, index) => {
    const inner = `${place}(${parameter.name})`;
    const counterpart = now[index];
    if (counterpart === undefined && !after.hasRestParameter) return tell(inner, 'is gone');
    const was = checker.getParameterType(before, index);
    const is = checker.getParameterType(after, index);
    const isNeeded =
      counterpart !== undefined &&
      !canBeLeftOut(trees, counterpart, after.hasRestParameter && index === now.length - 1);
    const wasNeeded = !canBeLeftOut(
      trees,
      parameter,
      before.hasRestParameter && index === old.length - 1,
    );
    if (arguments_ === 'takes' && isNeeded && !wasNeeded) tell(inner, 'must be given now');
    else if (arguments_ === 'gives' && !isNeeded && wasNeeded) tell(inner, 'may be missing now');
    else if (was !== undefined && is !== undefined) compare(was, is, arguments_, inner);
  });
  if (arguments_ === 'takes') {
    now.slice(old.length).forEach((parameter, index) => {
      const isRest = after.hasRestParameter && old.length + index === now.length - 1;
      if (!canBeLeftOut(trees, parameter, isRest)) {
        tell(`${place}(${parameter.name})`, 'is new and must be given');
      }
    });
  }
  const was = checker.getReturnTypeOfSignature(before);
  const is = checker.getReturnTypeOfSignature(after);
  if (was !== undefined && is !== undefined) compare(was, is, role, `${place}()`);
}

function canBeLeftOut(
  { project }: Comparison['trees'],
  parameter: Symbol,
  isRest: boolean,
): boolean {
  const declaration = parameter.valueDeclaration?.resolve(project) as
    | { readonly questionToken?: unknown }
    | undefined;
  return isRest || declaration?.questionToken !== undefined;
}
