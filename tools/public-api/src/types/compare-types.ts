import type { Symbol, Type } from 'typescript/unstable/sync';
import type { Difference } from '../difference.js';
import { chooseCounterpart, classifyType } from './counterpart.js';
import { compareSignatures } from './compare-signatures.js';
import type { Comparison, Role } from './comparison.js';
import {
  alternativesOf,
  argumentsOf,
  callsOf,
  constructorsOf,
  isAnyObject,
  isAnything,
  isCode,
  isDeferred,
  isNever,
  isObject,
  isOptional,
  isTypeName,
  isTypeParameter,
  isUndefined,
  formatType,
} from './facts.js';
import type { Trees } from './compiler.js';

/** Types that grow while they are unfolded end here. */
const deepest = 30;

/** The name of a unique symbol ends with a number that differs between the two trees. */
const keyOf = ({ escapedName }: Symbol): string =>
  String(escapedName).replace(/(?<=^__@.+)@\d+$/, '');

/**
 * Compares types part by part, each in the direction in which it travels: what is handed out must
 * be assignable to what it was, what is taken must still accept what it did. A named type is told
 * of once, under its own name.
 */
export function createComparison(trees: Trees): Comparison {
  const { checker, packageOf, isSame } = trees;
  const differences: Difference[] = [];
  const compared = new Set<string>();
  const met = new Set<number>();
  let depth = 0;

  const nameOf = (type: Type): Symbol | undefined => {
    const symbol = type.getAliasSymbol() ?? type.getSymbol();
    return symbol === undefined || !isTypeName(symbol) || packageOf(symbol) === undefined
      ? undefined
      : symbol;
  };

  const compare: Comparison['compare'] = (before, after, role, place) => {
    const key = `${before.id} ${after.id} ${role}`;
    if (before.id === after.id || compared.has(key) || depth > deepest) return;
    compared.add(key);
    const name = nameOf(before);
    if (name !== undefined) {
      met.add(name.id);
      if (isSame(name.name)) return;
    }
    const here =
      name === undefined || isFunction(before) ? place : `${packageOf(name)}: ${name.name}`;
    depth += 1;
    compareAlternatives(before, after, role, here);
    depth -= 1;
  };

  const isFunction = (type: Type): boolean => isObject(type) && callsOf(checker, type).length > 0;

  const compareAlternatives = (before: Type, after: Type, role: Role, place: string): void => {
    const source = role === 'gives' ? after : before;
    const target = role === 'gives' ? before : after;
    if (isAnything(target) || isNever(source)) return;
    const targets = alternativesOf(target);
    for (const part of alternativesOf(source)) {
      if (targets.some((each) => each.id === part.id)) continue;
      if (isTypeParameter(part) && targets.some(isTypeParameter)) continue;
      if (
        isDeferred(part) &&
        targets.some((each) => formatType(checker, each) === formatType(checker, part))
      ) {
        continue;
      }
      if (role === 'gives' && isCode(part) && targets.some(isCode)) continue;
      if (!isObject(part)) {
        if (!checker.isTypeAssignableTo(part, target)) tell(place, lost(part, target, role));
        continue;
      }
      if (targets.some(isAnyObject)) continue;
      const counterpart = chooseCounterpart(trees, part, targets.filter(isObject));
      if (counterpart === undefined) {
        if (!checker.isTypeAssignableTo(part, target)) tell(place, lost(part, target, role));
      } else if (role === 'gives') {
        compareObjects(counterpart, part, role, place);
      } else {
        compareObjects(part, counterpart, role, place);
      }
    }
  };

  const lost = (part: Type, target: Type, role: Role): string => {
    if (isUndefined(part)) return role === 'gives' ? 'may be missing now' : 'must be given now';
    return role === 'gives'
      ? `may be ${formatType(checker, part)} now; it was ${formatType(checker, target)}`
      : `no longer takes ${formatType(checker, part)}; it takes ${formatType(checker, target)}`;
  };

  const compareObjects = (before: Type, after: Type, role: Role, place: string): void => {
    if (before.id === after.id) return;
    const kind = classifyType(checker, before, packageOf);
    if (kind === 'list' || kind === 'foreign') return compareArguments(before, after, role, place);
    const calls = [callsOf, constructorsOf] as const;
    for (const signaturesOf of calls) {
      compareSignatures(
        comparison,
        signaturesOf(checker, before),
        signaturesOf(checker, after),
        role,
        place,
      );
    }
    compareProperties(before, after, role, place);
    compareIndexes(before, after, role, place);
  };

  /** Arrays, promises, maps: the same generic type, so its arguments travel as it does. */
  const compareArguments = (before: Type, after: Type, role: Role, place: string): void => {
    const [old, now] = [before, after].map((type) => argumentsOf(checker, type));
    if (old === undefined || now === undefined || old.length !== now.length) {
      const source = role === 'gives' ? after : before;
      const target = role === 'gives' ? before : after;
      if (!checker.isTypeAssignableTo(source, target)) tell(place, lost(source, target, role));
      return;
    }
    old.forEach((argument, index) => compare(argument, now[index]!, role, `${place}[]`));
  };

  const compareProperties = (before: Type, after: Type, role: Role, place: string): void => {
    const now = new Map(
      checker.getPropertiesOfType(after).map((property) => [keyOf(property), property]),
    );
    const isOpen = checker.getIndexInfosOfType(after).length > 0;
    const old = checker.getPropertiesOfType(before).filter(({ name }) => name !== 'prototype');
    const pairs = old.flatMap((property) => {
      const counterpart = now.get(keyOf(property));
      now.delete(keyOf(property));
      if (counterpart !== undefined) return [[property, counterpart] as const];
      if (!isOpen) tell(`${place}.${property.name}`, 'is gone');
      return [];
    });
    const types = checker.getTypeOfSymbol(pairs.flat());
    pairs.forEach(([property, counterpart], index) => {
      const was = types[2 * index];
      const is = types[2 * index + 1];
      const inner = `${place}.${property.name}`;
      const source = role === 'gives' ? counterpart : property;
      const target = role === 'gives' ? property : counterpart;
      if (isOptional(source) && !isOptional(target)) {
        tell(inner, role === 'gives' ? 'may be missing now' : 'must be given now');
      } else if (was !== undefined && is !== undefined) {
        compare(was, is, role, inner);
      }
    });
    if (role === 'takes') {
      for (const property of now.values()) {
        if (!isOptional(property)) tell(`${place}.${property.name}`, 'is new and must be given');
      }
    }
  };

  const compareIndexes = (before: Type, after: Type, role: Role, place: string): void => {
    const now = checker.getIndexInfosOfType(after);
    for (const { keyType, valueType } of checker.getIndexInfosOfType(before)) {
      const counterpart = now.find((info) => info.keyType.id === keyType.id);
      if (counterpart === undefined) {
        tell(place, `no longer has any ${formatType(checker, keyType)} as a key`);
      } else {
        compare(
          valueType,
          counterpart.valueType,
          role,
          `${place}[${formatType(checker, keyType)}]`,
        );
      }
    }
  };

  const tell: Comparison['tell'] = (place, what) => {
    if (!differences.some((each) => each.place === place && each.what === what)) {
      differences.push({ place, what });
    }
  };

  const comparison: Comparison = {
    trees,
    compare,
    tell,
    differences,
    hasMet: (type) => met.has(nameOf(type)?.id ?? -1),
  };
  return comparison;
}
