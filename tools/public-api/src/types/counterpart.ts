import type { Checker, Type } from 'typescript/unstable/sync';
import type { Trees } from './compiler.js';
import { alternativesOf, callsOf, isList, isObject } from './facts.js';

/** `foreign`: declared by the language, by Node or by another library. */
export type Kind = 'list' | 'function' | 'foreign' | 'record';

export function classifyType(
  checker: Checker,
  type: Type,
  packageOf: Trees['packageOf'] = () => 'ours',
): Kind {
  if (isList(checker, type)) return 'list';
  const symbol = type.getSymbol();
  if (symbol !== undefined && !symbol.name.startsWith('__') && packageOf(symbol) === undefined) {
    return 'foreign';
  }
  return callsOf(checker, type).length > 0 ? 'function' : 'record';
}

/**
 * The alternative that stands for the same thing: told apart by literal fields such as `kind`, then
 * by name, then by shape.
 */
export function chooseCounterpart(
  { checker, packageOf }: Trees,
  type: Type,
  candidates: readonly Type[],
): Type | undefined {
  const kind = classifyType(checker, type, packageOf);
  const alike = candidates.filter(
    (candidate) =>
      classifyType(checker, candidate, packageOf) === kind && agree(checker, type, candidate),
  );
  if (alike.length < 2) return alike[0];
  const name = nameOf(type);
  const named = alike.filter((candidate) => name !== undefined && nameOf(candidate) === name);
  // Two uses of one generic type, such as `Pick`, have the same name.
  const withSameKeys = [...named, ...alike].filter(
    (candidate) => formatKeys(checker, candidate) === formatKeys(checker, type),
  );
  return (
    // Kubernetes objects have the same keys, and differ only inside `spec`.
    withSameKeys.find(
      (candidate) => formatInnerKeys(checker, candidate) === formatInnerKeys(checker, type),
    ) ??
    withSameKeys[0] ??
    named[0] ??
    alike.find((candidate) => checker.isTypeAssignableTo(type, candidate)) ??
    alike.find((candidate) => checker.isTypeAssignableTo(candidate, type)) ??
    alike.toSorted((a, b) => shared(checker, type, b) - shared(checker, type, a))[0]
  );
}

const nameOf = (type: Type): string | undefined => {
  const name = (type.getAliasSymbol() ?? type.getSymbol())?.name;
  return name?.startsWith('__') === true ? undefined : name;
};

const formatKeys = (checker: Checker, type: Type): string =>
  [
    checker.getIndexInfosOfType(type).length,
    ...checker
      .getPropertiesOfType(type)
      .map(({ name }) => name)
      .sort(),
  ].join();

/** The keys of the objects in the type's fields. */
function formatInnerKeys(checker: Checker, type: Type): string {
  const properties = checker.getPropertiesOfType(type);
  if (properties.length === 0) return '';
  const objects = checker
    .getTypeOfSymbol(properties)
    .flatMap((field) => (field === undefined ? [] : alternativesOf(field).filter(isObject)));
  const keys = objects.map((object) => formatKeys(checker, object));
  return keys.sort().join(' ');
}

const shared = (checker: Checker, type: Type, candidate: Type): number => {
  const names = new Set(
    checker.getPropertiesOfType(candidate).map(({ escapedName }) => escapedName),
  );
  return checker.getPropertiesOfType(type).filter(({ escapedName }) => names.has(escapedName))
    .length;
};

/** No field has a literal value on both sides without a value in common. */
function agree(checker: Checker, type: Type, candidate: Type): boolean {
  const literals = literalFields(checker, type);
  if (literals.size === 0) return true;
  return [...literalFields(checker, candidate)].every(([name, values]) => {
    const own = literals.get(name);
    return own === undefined || own.some((value) => values.includes(value));
  });
}

function literalFields(checker: Checker, type: Type): ReadonlyMap<string, readonly unknown[]> {
  const properties = checker.getPropertiesOfType(type);
  if (properties.length === 0 || classifyType(checker, type) !== 'record') return new Map();
  const types = checker.getTypeOfSymbol(properties);
  return new Map(
    properties.flatMap(({ name }, index) => {
      const parts = alternativesOf(types[index]!).filter((part) => !isObject(part));
      const values = parts.map((part) => (part.isLiteralType() ? part.value : undefined));
      return parts.length > 0 && !values.includes(undefined) ? [[name, values] as const] : [];
    }),
  );
}
