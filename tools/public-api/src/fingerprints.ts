import { createHash } from 'node:crypto';
import ts from 'typescript';

/** A word of a declaration, or a reference to another declaration of the same package. */
type Token = string | ts.Symbol;

const ignoredKinds: ReadonlySet<ts.SyntaxKind> = new Set([
  ts.SyntaxKind.JSDoc,
  ts.SyntaxKind.ExportKeyword,
  ts.SyntaxKind.DeclareKeyword,
]);

const isParameterName = (node: ts.Node): boolean =>
  (ts.isParameter(node.parent) && node.parent.name === node) ||
  (ts.isTypePredicateNode(node.parent) && node.parent.parameterName === node);

const isTopLevel = (declaration: ts.Declaration): boolean =>
  ts.isSourceFile(declaration) ||
  ts.isSourceFile(declaration.parent) ||
  ts.isVariableDeclaration(declaration);

/** The folder of the package that declares something. Undefined unless it is one of ours. */
const packageOf = (node: ts.Node): string | undefined =>
  /^.*\/packages\/([^/]+)\/dist\//.exec(node.getSourceFile().fileName)?.[1];

/**
 * Hashes the types of exports. A hash covers the export's declaration, and all those of the same
 * package that it refers to. It ignores comments, files, and the names of parameters and of those
 * other declarations. A type of another package counts by its name, because that package has a
 * version of its own.
 */
export class Fingerprints {
  private readonly tokens = new Map<ts.Symbol, readonly Token[]>();

  constructor(private readonly checker: ts.TypeChecker) {}

  of(exported: ts.Symbol): string {
    const hash = createHash('sha256');
    // The loop also visits what it adds.
    const reached = [this.followAlias(exported)];
    for (const symbol of reached) {
      const words = this.tokensOf(symbol).map((token) => {
        if (typeof token === 'string') return token;
        if (!reached.includes(token)) reached.push(token);
        return reached.indexOf(token);
      });
      hash.update(JSON.stringify(words));
    }
    return hash.digest('hex').slice(0, 8);
  }

  private tokensOf(symbol: ts.Symbol): readonly Token[] {
    const tokens =
      this.tokens.get(symbol) ?? (symbol.declarations ?? []).flatMap((each) => this.tokenize(each));
    this.tokens.set(symbol, tokens);
    return tokens;
  }

  private tokenize(node: ts.Node): Token[] {
    if (ignoredKinds.has(node.kind)) return [];
    if (!ts.isSourceFile(node) && isParameterName(node)) return [];
    if (ts.isStringLiteral(node)) return [JSON.stringify(node.text)];
    if (ts.isIdentifier(node)) return [this.findOwnDeclaration(node) ?? node.text];

    const children = node.getChildren();
    if (children.length === 0) return [node.getText()];
    // The compiler writes `import("./file.js").Name` for a type that the source does not import.
    const start =
      ts.isImportTypeNode(node) && node.qualifier ? children.indexOf(node.qualifier) : 0;
    return children.slice(start).flatMap((child) => this.tokenize(child));
  }

  private findOwnDeclaration(name: ts.Identifier): ts.Symbol | undefined {
    const symbol = this.checker.getSymbolAtLocation(name);
    const target = symbol && this.followAlias(symbol);
    const isOwn = target?.declarations?.some(
      (declaration) => isTopLevel(declaration) && packageOf(declaration) === packageOf(name),
    );
    return isOwn === true ? target : undefined;
  }

  private followAlias(symbol: ts.Symbol): ts.Symbol {
    const isAlias = (symbol.flags & ts.SymbolFlags.Alias) !== 0;
    return isAlias ? this.checker.getAliasedSymbol(symbol) : symbol;
  }
}
