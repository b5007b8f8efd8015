import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { API, type Checker, type Project, type Symbol, type Type } from 'typescript/unstable/sync';
import { changedNames, genericNames } from './changed.js';
import { type Declarations, findEntries } from './declarations.js';

/**
 * Two trees of declarations in one program of TypeScript, so that their types can be held against
 * each other.
 */
export interface Trees {
  readonly checker: Checker;
  readonly project: Project;
  /** What an entry such as `validation/rules` exports; undefined where there is none. */
  readonly exportsOf: (tree: Tree, entry: string) => ReadonlyMap<string, Symbol> | undefined;
  /** Package that declares the symbol; undefined for what comes from elsewhere. */
  readonly packageOf: (symbol: Symbol) => string | undefined;
  /** Whether a name of ours means the same in both trees, as far as their texts tell. */
  readonly isSame: (name: string) => boolean;
  /** The same for its declaration alone: a generic type may still be used with other arguments. */
  readonly isDeclaredAlike: (name: string) => boolean;
  /** What an export stands for. */
  readonly resolve: (exported: Symbol) => Symbol;
  readonly close: () => void;
}

export type Tree = 'before' | 'after';

const options = {
  target: 'es2022',
  lib: ['es2023'],
  types: ['node'],
  typeRoots: [join(import.meta.dirname, '../../../../node_modules/@types')],
  module: 'nodenext',
  strict: true,
  skipLibCheck: true,
  noEmit: true,
};

/** Compiles both trees. `close` ends the compiler and removes its files. */
export function openTrees(trees: Readonly<Record<Tree, Declarations>>): Trees {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'gardener-inplace-api-')));
  const api = new API({ cwd: folder });
  const close = (): void => {
    endQuietly(api);
    rmSync(folder, { recursive: true, force: true });
  };
  try {
    const config = writeProject(folder, trees);
    const project = api.updateSnapshot({ openProjects: [config] }).getProject(config);
    if (project === undefined) throw new Error('TypeScript did not open the declarations');
    const { checker, program } = project;
    rememberAnswers(checker);
    const changed = changedNames(trees.before, trees.after);
    const generic = genericNames(trees.before);
    /** Path below its tree. */
    const fileOf = ({ declarations }: Symbol): string | undefined => {
      const path = declarations[0]?.path ?? '';
      return path.startsWith(`${folder}/`)
        ? path.slice(folder.length + 1).replace(/^\w+\//, '')
        : undefined;
    };
    return {
      checker,
      project,
      close,
      exportsOf: (tree, entry) => {
        const path = findEntries(trees[tree]).get(entry);
        const source =
          path === undefined ? undefined : program.getSourceFile(join(folder, tree, path));
        const module = source && checker.getSymbolAtLocation(source);
        if (module === undefined) return undefined;
        return new Map(checker.getExportsOfModule(module).map((symbol) => [symbol.name, symbol]));
      },
      packageOf: (symbol) => fileOf(symbol)?.split('/')[0],
      isSame: (name) => !changed.has(name) && !generic.has(name),
      isDeclaredAlike: (name) => !changed.has(name),
      resolve: (exported) =>
        (exported.flags & alias) === 0 ? exported : checker.getAliasedSymbol(exported),
    };
  } catch (error) {
    close();
    throw error;
  }
}

interface Child {
  kill: (signal?: string) => boolean;
}

/** A compiler that is asked to end complains about it on standard error, so it is not asked. */
function endQuietly(api: API): void {
  const { client } = api as unknown as {
    readonly client?: { readonly channel?: { readonly child?: Child } };
  };
  const child = client?.channel?.child;
  if (child !== undefined) {
    const kill = child.kill.bind(child);
    child.kill = () => kill('SIGKILL');
  }
  api.close();
}

/** Its configuration. */
function writeProject(folder: string, trees: Readonly<Record<Tree, Declarations>>): string {
  const files: string[] = [];
  for (const [tree, declarations] of Object.entries(trees)) {
    for (const [path, text] of declarations) {
      const file = join(folder, tree, path);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, text);
    }
    files.push(...[...findEntries(declarations).values()].map((path) => join(folder, tree, path)));
  }
  writeFileSync(join(folder, 'package.json'), '{"type":"module"}');
  const config = join(folder, 'tsconfig.json');
  writeFileSync(config, JSON.stringify({ compilerOptions: options, files }));
  return config;
}

/** `SymbolFlags.Alias`; the enum itself has no declaration that isolated modules can read. */
const alias = 2_097_152;

/** Every question goes to another process, and many are asked again. */
function rememberAnswers(checker: Checker): void {
  const remembered = <Rest extends readonly unknown[], Answer>(
    ask: (type: Type, ...rest: Rest) => Answer,
  ) => {
    const answers = new Map<string, Answer>();
    return (type: Type, ...rest: Rest): Answer => {
      const key = [type.id, ...rest].join(' ');
      const known = answers.get(key);
      if (known !== undefined) return known;
      const answer = ask.call(checker, type, ...rest);
      answers.set(key, answer);
      return answer;
    };
  };
  checker.getSignaturesOfType = remembered(checker.getSignaturesOfType);
  checker.getPropertiesOfType = remembered(checker.getPropertiesOfType);
  checker.isArrayType = remembered(checker.isArrayType);
  checker.isTupleType = remembered(checker.isTupleType);
}
