import ts from 'typescript';
import { commentOf } from './comments.js';
import { callOf, plain, shortSignature, typeTextOf } from './signatures.js';

/** A field or method of an object that callers write or read. */
export interface Field {
  readonly name: string;
  /** For example `now?: Date`. */
  readonly usage: string;
  readonly text: string;
  /** Whether its type allows one value only, which needs no explanation. */
  readonly isFixed: boolean;
  /** Where it is declared, as `file:line:column`. */
  readonly place: string;
  /** The same in all types that inherit the field, unless they fill in its type differently. */
  readonly id: string;
  readonly fields: readonly Field[];
}

/** The folder below `packages` that a file is in. */
export const packageOf = (file: string): string | undefined => /.*\/packages\/([^/]+)\/src\//.exec(file)?.[1];

/** The object types that a caller finds in a value, looking through promises, lists, unions and the `value` of a `Result`. */
function objectsIn(type: ts.Type, checker: ts.TypeChecker): ts.Type[] {
  const inside = (...types: readonly ts.Type[]): ts.Type[] => types.flatMap((each) => objectsIn(each, checker));
  const [argument] = type.aliasTypeArguments ?? [];
  if (argument !== undefined && ['Input', 'InputOptions', 'Result'].includes(type.aliasSymbol!.name)) return inside(argument);
  // An instance that may be passed instead of plain data is a result of ours, and nothing that callers write.
  if (type.isUnion()) return inside(...type.types.filter((member) => !member.isClass()));
  if (checker.isArrayType(type) || checker.isTupleType(type) || ['Promise', 'Iterable'].includes(type.getSymbol()?.name ?? ''))
    return inside(checker.getTypeArguments(type as ts.TypeReference)[0]!);
  return type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection) ? [type] : [];
}

const fileOf = ({ declarations }: ts.Symbol): string => declarations?.[0]?.getSourceFile().fileName ?? '';

const isPublic = (declaration: ts.Declaration): boolean =>
  (ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.NonPublicAccessibilityModifier) === 0 &&
  !/^[#[]/.test(ts.getNameOfDeclaration(declaration)?.getText() ?? '');

const isMethod = ({ flags }: ts.Symbol): boolean => (flags & ts.SymbolFlags.Method) !== 0;

function placeOf(declaration: ts.Declaration): string {
  const file = declaration.getSourceFile();
  const { line, character } = file.getLineAndCharacterOfPosition(declaration.getStart());
  return `${file.fileName}:${line + 1}:${character + 1}`;
}

const distinct = (texts: readonly string[]): string[] => [...new Set(texts)].filter((text) => text !== '');

/** For `value: T`, the type that was put in for `T`. */
function filledIn(field: ts.Symbol, checker: ts.TypeChecker): string | undefined {
  const { type } = field.declarations![0] as ts.PropertySignature;
  const isGeneric = type !== undefined && checker.getTypeFromTypeNode(type).isTypeParameter();
  return isGeneric ? checker.typeToString(checker.getTypeOfSymbol(field)) : undefined;
}

function usageOf(variants: readonly ts.Symbol[], isOptional: boolean, checker: ts.TypeChecker): string {
  const [first] = variants as [ts.Symbol];
  const name = first.name + (isOptional ? '?' : '');
  const call = checker.getTypeOfSymbol(first).getNonNullableType().getCallSignatures().at(-1);
  if (call !== undefined && ts.isMethodSignature(first.declarations![0]!)) return shortSignature(name, callOf(call, checker));
  const types = distinct(variants.map((variant) => filledIn(variant, checker) ?? typeTextOf(variant, checker)));
  const type = plain(types.filter((each) => each !== 'undefined' && each !== 'never').join(' | '));
  return `${name}: ${type.replace(/^(true \| false|false \| true)$/, 'boolean').replace(/^\((\(.* => [^()]*)\)$/, '$1')}`;
}

/**
 * The fields of a type, and theirs down to `depth` levels. The members of a union are merged: a field that some of them lack is optional.
 * Kubernetes objects are left to their schemas. Below the first level only data is followed, since the methods of a logger or a client
 * would bury the rest. A result that is computed on demand, such as `impact()`, gets as many levels as the result itself.
 */
export function fieldsOf(types: readonly ts.Type[], depth: number, checker: ts.TypeChecker, isFirstLevel = true): Field[] {
  const objects = [...new Set(types.flatMap((type) => objectsIn(type, checker)))];
  const properties = objects.flatMap((object) => object.getProperties());
  const isKubernetes = properties.some((each) => each.name === 'metadata' || fileOf(each).includes('/packages/api/src/kinds/'));
  if (depth === 0 || isKubernetes || (!isFirstLevel && properties.some(isMethod))) return [];

  const symbols = properties.filter((each) => packageOf(fileOf(each)) !== undefined && isPublic(each.declarations![0]!));
  return distinct(symbols.map(({ name }) => name)).map((name) => {
    const variants = symbols.filter((symbol) => symbol.name === name);
    const [first] = variants as [ts.Symbol];
    const isOptional = variants.length < objects.length || variants.some(({ flags }) => flags & ts.SymbolFlags.Optional);
    const inner = variants.map((variant) => checker.getTypeOfSymbol(variant));
    const computed = isFirstLevel && depth > 1 && !isMethod(first) ? inner[0]!.getCallSignatures()[0]?.getReturnType() : undefined;
    const place = placeOf(first.declarations![0]!);
    return {
      name,
      usage: usageOf(variants, isOptional, checker),
      text: distinct(variants.map((variant) => commentOf(variant, checker).text)).join(' '),
      isFixed: inner.length === 1 && inner[0]!.isLiteral(),
      place,
      id: `${place} ${filledIn(first, checker) ?? ''}`,
      fields: computed ? fieldsOf([computed], depth, checker, false) : fieldsOf(inner, depth - 1, checker, false),
    };
  });
}
