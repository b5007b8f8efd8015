// Finds the declarations that a package's entries can reach. It reads the compiler's output as
// text, since the compiler has no API.

/** The comments of a statement and its first word, which the compiler puts at the left margin. */
const statementStart =
  /((?:^\/\*\*(?:(?!\*\/).)*\*\/\n)*)^(?:import|export|declare|interface|type) /gms;
const declaration =
  /^(?:export )?(?:declare )?(?:abstract )?(?:function|const|let|class|interface|type|enum|namespace) ([\w$]+)/;
const namespaceImport = /^import (?:type )?\* as ([\w$]+)/;
const list = /^((?:import|export)(?: type)?) \{(.*)\} from '(.*)';$/;
const reference = /(?:^(?:import|export) .* from |\bimport\()['"]([^'"]+)['"](?:\)\.([\w$]+))?/g;

/** Stands for all that a file exports. */
const allExports = '*';

/**
 * A statement has a comment, and parts that can be left out: the names of an import or export list,
 * or else the whole.
 */
const parseStatement = (comment, text) => {
  const code = text.replace(/\/\*.*?\*\//gs, '').trim();
  const [, keyword, items, from] = list.exec(code) ?? [];
  const isExported = code.startsWith('export');
  if (from === undefined) {
    const name = (declaration.exec(code) ?? namespaceImport.exec(code))?.[1];
    const imports = [...code.matchAll(reference)].map(([, path, imported = allExports]) => [
      path,
      imported,
    ]);
    return {
      comment,
      parts: [{ name, isExported, words: code.match(/[\w$]+/g) ?? [], imports }],
      print: () => text,
    };
  }
  const parts = [...items.matchAll(/(?:type )?([\w$]+)(?: as ([\w$]+))?/g)].map(
    ([item, imported, name = imported]) => ({
      item,
      name,
      isExported,
      words: [],
      imports: [[from, imported]],
    }),
  );
  return {
    comment,
    parts,
    print: (kept) => `${keyword} { ${kept.map(({ item }) => item).join(', ')} } from '${from}';\n`,
  };
};

const parseStatements = (text) =>
  [...text.matchAll(statementStart)].map(({ 1: comment, index }, position, starts) =>
    parseStatement(comment, text.slice(index + comment.length, starts[position + 1]?.index)),
  );

/**
 * The declaration files that the entries reach, each cut down to what is needed. A statement
 * without a name, such as `export *`, stays.
 * @param {string[]} entries
 * @param {(module: string) => string} read
 * @param {(path: string, module: string) => string | undefined} resolve the module that an import
 *   leads to; none if it is not to be copied
 * @returns {Map<string, string>} the text of each module
 */
export const reachableDeclarations = (entries, read, resolve) => {
  const modules = new Map();
  const kept = new Set();
  const keep = (module, isWanted) => {
    if (!modules.has(module)) modules.set(module, parseStatements(read(module)));
    for (const part of modules.get(module).flatMap(({ parts }) => parts)) {
      if (kept.has(part) || !(part.name === undefined || isWanted(part))) continue;
      kept.add(part);
      keep(module, ({ name }) => part.words.includes(name));
      for (const [path, imported] of part.imports) {
        const target = resolve(path, module);
        if (target !== undefined) {
          keep(target, ({ name, isExported }) =>
            imported === allExports ? isExported : name === imported,
          );
        }
      }
    }
  };
  for (const entry of entries) keep(entry, ({ isExported }) => isExported);
  const print = (statement) => {
    const parts = statement.parts.filter((part) => kept.has(part));
    return parts.length === 0 ? '' : statement.comment + statement.print(parts);
  };
  return new Map(
    [...modules].map(([module, statements]) => [module, statements.map(print).join('')]),
  );
};
