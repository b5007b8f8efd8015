import ts from 'typescript';

export interface Documented {
  readonly name: string;
  /** The doc comment with its `@deprecated`, `@returns` and `@throws`. */
  readonly text: string;
}

export interface Export extends Documented {
  readonly section: 'Functions' | 'Classes' | 'Constants' | 'Types' | 'Deprecated';
  /** The name; for a function, with the names of its parameters. */
  readonly usage: string;
  /** The fields of options and policies, which callers have to write. */
  readonly fields: readonly Documented[];
}

const tagLabels: Readonly<Record<string, string>> = { deprecated: 'Deprecated:', returns: 'Returns', throws: 'Throws' };

/** Compiles the entry points together and returns a function that lists the exports of one. */
export function readExports(files: readonly string[]): (file: string) => Export[] {
  const program = ts.createProgram(files, {
    module: ts.ModuleKind.NodeNext,
    target: ts.ScriptTarget.ES2023,
    customConditions: ['@gardener-inplace/source'],
    strict: true,
    types: [],
  });
  const checker = program.getTypeChecker();

  const textOf = (symbol: ts.Symbol): string => {
    const tags = symbol.getJsDocTags(checker).filter(({ name }) => Object.hasOwn(tagLabels, name));
    const comment = ts.displayPartsToString(symbol.getDocumentationComment(checker));
    return [comment, ...tags.map(({ name, text }) => `${tagLabels[name]} ${ts.displayPartsToString(text)}`)].join(' ');
  };

  // A generic type has the members of its constraint, such as `toString`.
  const isBuiltIn = ({ declarations = [] }: ts.Symbol): boolean =>
    declarations.some((declaration) => program.isSourceFileDefaultLibrary(declaration.getSourceFile()));

  const describe = (exported: ts.Symbol): Export => {
    const { name } = exported;
    const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
    const call = symbol.flags & ts.SymbolFlags.Value ? checker.getTypeOfSymbol(symbol).getCallSignatures().at(-1) : undefined;
    const deprecated = [exported, symbol].find((each) => each.getJsDocTags(checker).some((tag) => tag.name === 'deprecated'));
    const section = deprecated ? 'Deprecated' : call ? 'Functions' : sectionOf(symbol);
    const fields = section === 'Types' && /(Options|Policy)$/.test(name) ? checker.getDeclaredTypeOfSymbol(symbol) : undefined;
    return {
      name,
      section,
      usage: call ? `${name}(${call.parameters.map(parameterOf).join(', ')})` : name,
      text: textOf(deprecated ?? symbol),
      fields: (fields === undefined || fields.isUnion() ? [] : fields.getProperties().filter((field) => !isBuiltIn(field))).map(
        (field) => ({
          name: field.name + (field.flags & ts.SymbolFlags.Optional ? '?' : ''),
          text: textOf(field),
        }),
      ),
    };
  };

  return (file) => checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)!)!).map(describe);
}

function sectionOf({ flags }: ts.Symbol): Export['section'] {
  if (flags & ts.SymbolFlags.Class) return 'Classes';
  return flags & ts.SymbolFlags.Value ? 'Constants' : 'Types';
}

/** The type is shown where it is one name that the reader can look up. */
function parameterOf({ name, valueDeclaration: node }: ts.Symbol): string {
  if (node === undefined || !ts.isParameter(node)) return name;
  const type = /^(?:Input<)?([A-Z]\w+)>?$/.exec(node.type?.getText() ?? '')?.[1];
  const shown = ts.isIdentifier(node.name) ? name : '{…}';
  return `${node.dotDotDotToken ? '...' : ''}${shown}${(node.questionToken ?? node.initializer) ? '?' : ''}${type ? `: ${type}` : ''}`;
}
