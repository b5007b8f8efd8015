import ts from 'typescript';

/** One way to call a function. */
export interface Call {
  /** For example `<T extends KubeObject>`, or empty. */
  readonly generics: string;
  /** `name` includes `...` and `?`. */
  readonly parameters: readonly { readonly name: string; readonly type: string }[];
  readonly returns: string;
}

const inferred = ts.TypeFormatFlags.NoTruncation | ts.TypeFormatFlags.UseAliasDefinedOutsideCurrentScope;

/** A fixed value is kept, since it tells the members of a union apart. */
function memberName(member: ts.TypeElement): string {
  const value = ts.isPropertySignature(member) && member.type && ts.isLiteralTypeNode(member.type) ? `: ${member.type.getText()}` : '';
  return `${member.name!.getText()}${member.questionToken ? '?' : ''}${value}`;
}

/** Nearly everything is read-only, so lists don't say it. */
export const plain = (type: string): string => type.replaceAll('readonly ', '').replaceAll(/Readonly<(Record<[^<>]*>)>/g, '$1');

/** The type behind a file's private shorthand, such as `type Pods = readonly Pod[]`, which the reader could not look up. */
function abbreviatedBy(node: ts.Node): ts.TypeNode | undefined {
  if (!ts.isTypeReferenceNode(node)) return undefined;
  const alias = node
    .getSourceFile()
    .statements.filter(ts.isTypeAliasDeclaration)
    .find(({ name, modifiers }) => modifiers === undefined && name.text === node.getText());
  // Anywhere else it might need parentheses.
  return alias && (ts.isTypeReferenceNode(alias.type) || !ts.isTypeNode(node.parent)) ? alias.type : undefined;
}

/** A type as its author wrote it, on one line. Of an object literal, only the names of the fields are kept. */
function written(node: ts.Node): string {
  if (ts.isQualifiedName(node) && ts.isTypeReferenceNode(node.parent)) return node.right.text;
  const meant = abbreviatedBy(node);
  if (meant !== undefined) return written(meant);
  if (ts.isTypeLiteralNode(node) && node.members.every(({ name }) => name !== undefined))
    return `{ ${node.members.map(memberName).join(', ')} }`;
  const { text } = node.getSourceFile();
  let [result, position] = ['', node.getStart()];
  node.forEachChild((child) => {
    result += text.slice(position, child.getStart()) + written(child);
    position = child.end;
  });
  return (result + text.slice(position, node.end))
    .replaceAll(/\/\*.*?\*\//gs, '')
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/^ ?\| |(?<=[(<]) (?:\| )?|,? (?=[)>])/g, '');
}

const textOf = (node: ts.Node | undefined, type: ts.Type, checker: ts.TypeChecker): string =>
  node === undefined ? checker.typeToString(type, undefined, inferred).replaceAll('"', "'") : written(node);

/** The type of a field, parameter or constant. */
export function typeTextOf(symbol: ts.Symbol, checker: ts.TypeChecker): string {
  const node = symbol.declarations?.[0] as (ts.Declaration & Partial<Pick<ts.ParameterDeclaration, 'type' | 'initializer'>>) | undefined;
  const type = checker.getTypeOfSymbol(symbol);
  const isOptional = (symbol.flags & ts.SymbolFlags.Optional) !== 0 || node?.initializer !== undefined;
  const text = textOf(node?.type, isOptional ? type.getNonNullableType() : type, checker);
  return isOptional ? text.replace(/ \| undefined$/, '') : text;
}

/** The name as a caller would choose it: a destructured parameter is named after its type, and `shootInput` is just `shoot`. */
export function parameterName(parameter: ts.Symbol, checker: ts.TypeChecker): string {
  const [, type = 'Options'] = /^(?:Input<)?([A-Z]\w*)/.exec(typeTextOf(parameter, checker)) ?? [];
  if (parameter.name.startsWith('__')) return type.endsWith('Options') ? 'options' : type[0]!.toLowerCase() + type.slice(1);
  return parameter.name === 'given' ? 'options' : parameter.name.replace(/(?<=.)Input$/, '');
}

export function callOf(signature: ts.Signature, checker: ts.TypeChecker): Call {
  const { type, typeParameters = [] } = signature.getDeclaration();
  return {
    generics: typeParameters.length === 0 ? '' : `<${typeParameters.map(written).join(', ')}>`,
    parameters: signature.parameters.map((parameter) => {
      const { dotDotDotToken, questionToken, initializer } = parameter.valueDeclaration as ts.ParameterDeclaration;
      return {
        name: `${dotDotDotToken ? '...' : ''}${parameterName(parameter, checker)}${(questionToken ?? initializer) ? '?' : ''}`,
        type: typeTextOf(parameter, checker),
      };
    }),
    returns: textOf(type, signature.getReturnType(), checker),
  };
}

/** The whole signature, with a line for each parameter if one line is too short. */
export function fullSignature(name: string, { generics, parameters, returns }: Call): string {
  const typed = parameters.map((parameter) => `${parameter.name}: ${parameter.type}`);
  const line = `${name}${generics}(${typed.join(', ')}): ${returns}`;
  return line.length <= 100 ? line : [`${name}${generics}(`, ...typed.map((parameter) => `  ${parameter},`), `): ${returns}`].join('\n');
}

/** A signature for a list: a parameter has its type only where that is one name, which the reader can look up. */
export function shortSignature(name: string, { parameters, returns }: Call): string {
  const shown = parameters.map((parameter) => {
    const type = /^(?:\w*Input<)?([A-Z]\w+)>?$/.exec(parameter.type)?.[1];
    return type === undefined ? parameter.name : `${parameter.name}: ${type}`;
  });
  return `${name}(${shown.join(', ')}): ${plain(returns)}`;
}
