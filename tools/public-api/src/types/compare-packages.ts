import type { Type } from 'typescript/unstable/sync';
import type { Difference } from '../difference.js';
import { createComparison } from './compare-types.js';
import { openTrees } from './compiler.js';
import { type Declarations, findEntries } from './declarations.js';

// Bits of SymbolFlags.
const value = 111_551;
const type = 788_968;

/**
 * What programs that were written against `before` miss in `after`: exports, and what they take and
 * give.
 *
 * @param taken types that programs hand over although no function asks for them, such as
 *   configurations: `controller: ControllerConfig`
 */
export function comparePackages(
  before: Declarations,
  after: Declarations,
  taken: readonly string[] = [],
): readonly Difference[] {
  const trees = openTrees({ before, after });
  try {
    const { checker, exportsOf, isDeclaredAlike, resolve } = trees;
    const comparison = createComparison(trees);
    const { compare, tell } = comparison;
    const types: (readonly [string, Type, Type])[] = [];
    for (const [entry, file] of findEntries(before)) {
      const now = exportsOf('after', entry);
      if (now === undefined) tell(entry, 'can no longer be imported');
      const wereTypes = typesPassedOn(before.get(file));
      const areTypes = typesPassedOn(after.get(findEntries(after).get(entry) ?? ''));
      for (const [name, exported] of (now && exportsOf('before', entry)) ?? []) {
        const place = `${entry}: ${name}`;
        const counterpart = now?.get(name);
        if (counterpart === undefined) {
          tell(place, 'is no longer exported');
          continue;
        }
        if (isDeclaredAlike(name)) continue;
        const old = resolve(exported);
        const current = resolve(counterpart);
        const isLost = (kind: number): boolean =>
          (old.flags & kind) !== 0 && (current.flags & kind) === 0;
        const isOnlyType = (old.flags & value) !== 0 && areTypes.has(name) && !wereTypes.has(name);
        if (isLost(value) || isLost(type) || isOnlyType) {
          tell(
            place,
            `is no longer exported as a ${isLost(value) || isOnlyType ? 'value' : 'type'}`,
          );
          continue;
        }
        if ((old.flags & value) !== 0) {
          const [was, is] = checker.getTypeOfSymbol([old, current]);
          if (was !== undefined && is !== undefined) compare(was, is, 'gives', place);
        }
        if ((old.flags & type) !== 0) {
          types.push([
            place,
            checker.getDeclaredTypeOfSymbol(old),
            checker.getDeclaredTypeOfSymbol(current),
          ]);
        }
      }
    }
    // Functions showed which way most types travel; what none of them speaks of may travel both
    // ways.
    for (const [place, was, is] of types) {
      const isMet = comparison.hasMet(was);
      if (!isMet || taken.includes(place)) compare(was, is, 'takes', place);
      if (!isMet) compare(was, is, 'gives', place);
    }
    return comparison.differences;
  } finally {
    trees.close();
  }
}

/** `export type { A }` and `export { type A }` of a class leave nothing to be called. */
const typesPassedOn = (text = ''): ReadonlySet<string> =>
  new Set(
    [...text.matchAll(/^export (type )?\{([^}]*)\}/gm)].flatMap(([, all, list = '']) =>
      list.split(',').flatMap((part) => {
        const [, own, name = ''] = /^\s*(type )?(?:.* as )?([\w$]+)\s*$/.exec(part) ?? [];
        return all === undefined && own === undefined ? [] : [name];
      }),
    ),
  );
