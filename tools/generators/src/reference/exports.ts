import ts from 'typescript';
import { type Comment, commentOf } from './comments.js';
import { type Field, fieldsOf } from './fields.js';
import { type Call, callOf, parameterName, typeTextOf } from './signatures.js';

/** A parameter, a result or an instance, with its fields. */
interface Shape {
  readonly title: string;
  /** What `@param` says. */
  readonly text: string;
  readonly fields: readonly Field[];
}

export interface Export extends Comment {
  readonly name: string;
  readonly kind: 'function' | 'class' | 'constant' | 'type';
  /** The file that declares it. */
  readonly file: string;
  /** The overloads of a function. */
  readonly calls: readonly Call[];
  /** The type of a constant, if it was written down. */
  readonly type: string | undefined;
  /** The keys of a constant that is an object literal. */
  readonly keys: readonly string[];
  /** What callers write and read. Computed on demand, since only the main API and options show it. */
  readonly shapes: () => Shape[];
}

/** Such an overload exists so that an editor can describe a string, such as an event. */
const explainsOneValue = (signature: ts.Signature, checker: ts.TypeChecker): boolean =>
  signature.parameters.some((each) => checker.getTypeOfSymbol(each).isStringLiteral());

function describe(exported: ts.Symbol, checker: ts.TypeChecker): Export {
  const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
  const declaration = symbol.declarations![0]!;
  const file = declaration.getSourceFile().fileName;
  const isValue = (symbol.flags & ts.SymbolFlags.Value) !== 0 && !exported.declarations?.some(ts.isTypeOnlyExportDeclaration);
  const overloads = isValue ? checker.getTypeOfSymbol(symbol).getCallSignatures() : [];
  const signatures = overloads.filter((each, index) => index === overloads.length - 1 || !explainsOneValue(each, checker));
  const kind = !isValue ? 'type' : signatures.length > 0 ? 'function' : symbol.flags & ts.SymbolFlags.Class ? 'class' : 'constant';
  const isTyped = kind === 'constant' && ts.isVariableDeclaration(declaration) && declaration.type !== undefined;
  const isLiteral = kind === 'constant' && checker.getTypeOfSymbol(symbol).getSymbol()?.name === '__object';

  const shape = (title: string, type: ts.Type, depth: number, text = ''): Shape => ({
    title,
    text,
    fields: fieldsOf([type], depth, checker),
  });
  const shapes = (): Shape[] => {
    const call = signatures.at(-1);
    if (call === undefined) return kind === 'constant' ? [] : [shape('Fields', checker.getDeclaredTypeOfSymbol(symbol), 1)];
    const parameters = call.parameters.map((each) =>
      shape(`\`${parameterName(each, checker)}\``, checker.getTypeOfSymbol(each), 1, commentOf(each, checker).text),
    );
    const result = call.getReturnType();
    return [...parameters, shape(result.aliasSymbol?.name === 'Result' ? '`value` of the result' : 'Result', result, 2)];
  };

  // An old name is deprecated where it is exported.
  const alias = commentOf(exported, checker);
  return {
    ...(alias.isDeprecated ? alias : commentOf(signatures.length < overloads.length ? signatures.at(-1)! : symbol, checker)),
    name: exported.name,
    kind,
    file,
    calls: signatures.map((signature) => callOf(signature, checker)),
    type: isTyped ? typeTextOf(symbol, checker) : undefined,
    keys: isLiteral ? checker.getPropertiesOfType(checker.getTypeOfSymbol(symbol)).map(({ name }) => name) : [],
    shapes: () => shapes().filter(({ text, fields }) => text !== '' || fields.length > 0),
  };
}

/** Compiles the entry points together and returns a function that lists the exports of one, by name. */
export function readExports(files: readonly string[]): (file: string) => Export[] {
  const program = ts.createProgram(files, {
    module: ts.ModuleKind.NodeNext,
    target: ts.ScriptTarget.ES2023,
    customConditions: ['@gardener-inplace/source'],
    strict: true,
    types: [],
  });
  const checker = program.getTypeChecker();
  return (file) =>
    checker
      .getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)!)!)
      .map((exported) => describe(exported, checker))
      .toSorted((a, b) => a.name.localeCompare(b.name, 'en'));
}
