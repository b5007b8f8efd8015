import type { Checker, Signature, Symbol, Type } from 'typescript/unstable/sync';

// Bits of TypeFlags and SymbolFlags: enums that TypeScript 7 exports as values without a type.
const any = 1;
const unknown = 2;
const undefinedBit = 4;
const voidBit = 16;
const nonPrimitive = 131_072;
const never = 262_144;
const typeParameter = 524_288;
const object = 1_048_576;
const indexedAccess = 33_554_432;
const conditional = 67_108_864;
const intersection = 268_435_456;
const optional = 16_777_216;
const typeName = 32 | 64 | 384 | 524_288;
const call = 0;
const construct = 1;

const has =
  (bits: number) =>
  ({ flags }: Type): boolean =>
    (flags & bits) !== 0;

export const isAnything = has(any | unknown);
export const isUndefined = has(undefinedBit | voidBit);
export const isObject = has(object | intersection);
export const isAnyObject = has(nonPrimitive);
export const isNever = has(never);
export const isTypeParameter = has(typeParameter);
/**
 * Such as `Kinds[Kind]`: it depends on a type parameter, so the compiler cannot compare it with its
 * counterpart.
 */
export const isDeferred = has(indexedAccess | conditional);

/**
 * `NO_FREE_SLOT`: codes of reasons and problems are meant to grow, and come with a text that
 * explains those that a program doesn't know.
 */
export const isCode = (type: Type): boolean =>
  type.isStringLiteralType() &&
  /^[A-Z][A-Z\d]*(?:_[A-Z\d]+)*$/.test(type.value) &&
  type.value.length > 2;

/**
 * A class, an interface, an enum or an alias; not a function or a method, and nothing without a
 * name.
 */
export const isTypeName = ({ flags, name }: Symbol): boolean =>
  (flags & typeName) !== 0 && !name.startsWith('__');

export const isOptional = ({ flags }: Symbol): boolean => (flags & optional) !== 0;

/** Members of a union, or the type itself. */
export const alternativesOf = (type: Type): readonly Type[] =>
  type.isUnionType() ? type.getTypes() : [type];

const reference = 4;

const isReference = (type: Type): boolean =>
  'objectFlags' in type && ((type.objectFlags as number) & reference) !== 0;

/** Undefined for a type that is not generic; asking the compiler about one would crash it. */
export const argumentsOf = (checker: Checker, type: Type): readonly Type[] | undefined =>
  isReference(type)
    ? checker.getTypeArguments(type as Parameters<typeof checker.getTypeArguments>[0])
    : undefined;

export const isList = (checker: Checker, type: Type): boolean =>
  isReference(type) && (checker.isArrayType(type) || checker.isTupleType(type));

export const callsOf = (checker: Checker, type: Type): readonly Signature[] =>
  checker.getSignaturesOfType(type, call);
export const constructorsOf = (checker: Checker, type: Type): readonly Signature[] =>
  checker.getSignaturesOfType(type, construct);

const longest = 90;

/** A list of alternatives is spelt out, whatever its name. */
export function formatType(checker: Checker, type: Type): string {
  const text = alternativesOf(type)
    .map((part) => checker.typeToString(part))
    .join(' | ')
    .replaceAll(/\s+/g, ' ');
  return text.length > longest ? `${text.slice(0, longest)}…` : text;
}
