import { spawnSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, posix } from 'node:path';

export const root = join(import.meta.dirname, '../../..');
export const packageNames = readdirSync(join(root, 'packages'));

/**
 * Where it is planted, what is planted, and every rule that reports it. A folder gets a new file; a
 * case without a rule is allowed.
 */
export type Fault = readonly [where: string, text: string, ...rules: string[]];

/** The file that a fault is planted in. */
export const fileOf = ([where]: Fault, index: number): string => {
  if (posix.extname(where)) return where;
  const extension = where === 'scripts' ? '.mjs' : '.ts';
  return `${where}/fault-${index}${extension}`;
};

const configuration = [
  '.dependency-cruiser.mjs',
  '.oxlintrc.json',
  'docs/architecture.md',
  'tools/floors/dependencies.md',
  'scripts/lint-plain.mjs',
  'scripts/lint-purity.mjs',
];

/** Runs a program in a repository that has our configuration, empty packages and the faults. */
export function runOnFaults(
  faults: readonly Fault[],
  program: string,
  ...args: string[]
): { status: number | null; stdout: string } {
  const scratch = realpathSync(mkdtempSync(join(tmpdir(), 'floors-')));
  const folder = join(scratch, 'repository');
  const write = (file: string, text: string): void => {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  };
  const addWorkspace = (path: string, name: string): void => {
    write(
      `${path}/package.json`,
      JSON.stringify({ name, type: 'module', exports: './src/index.ts' }),
    );
    write(`${path}/src/index.ts`, 'void 0;');
    mkdirSync(dirname(join(folder, 'node_modules', name)), { recursive: true });
    symlinkSync(join(folder, path), join(folder, 'node_modules', name));
  };
  try {
    for (const file of configuration) cpSync(join(root, file), join(folder, file));
    // Beside the repository, because oxlint would follow the link and lint all of it.
    symlinkSync(join(root, 'node_modules'), join(scratch, 'node_modules'));
    write('package.json', '{}');
    for (const name of packageNames) addWorkspace(`packages/${name}`, `@gardener-inplace/${name}`);
    for (const path of ['tests/conformance', 'tools/docs', 'examples/quickstart']) {
      addWorkspace(path, `@gardener-inplace-${path}`);
    }
    faults.forEach((fault, index) => write(fileOf(fault, index), fault[1]));
    const { status, stdout, stderr } = spawnSync(process.execPath, [join(root, program), ...args], {
      cwd: folder,
      encoding: 'utf8',
    });
    if (stdout === '') throw new Error(`${program} ended with ${status}:\n${stderr}`);
    return { status, stdout };
  } finally {
    rmSync(scratch, { recursive: true });
  }
}
