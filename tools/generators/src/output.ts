import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

export const root = join(import.meta.dirname, '../../..');

/** A generated file, or a generated section of a handwritten file. */
export interface Output {
  /** From the root of the repository. */
  readonly path: string;
  readonly text: string;
  /** Matches the section. Default: the whole file. */
  readonly place?: RegExp;
}

/** What a generator returns. */
export interface Generated {
  readonly outputs: readonly Output[];
  /**
   * Matches the generated paths in the folders of the outputs. One that is not among the outputs is
   * left over, and is removed.
   */
  readonly owns?: RegExp;
  /** What a maintainer has to change in the sources. */
  readonly problems?: readonly string[];
}

function leftOver(folder: string, { outputs, owns }: Generated): string[] {
  if (owns === undefined) return [];
  const paths = outputs.map(({ path }) => path);
  return [...new Set(paths.map(dirname))]
    .filter((each) => existsSync(join(folder, each)))
    .flatMap((each) => readdirSync(join(folder, each)).map((name) => `${each}/${name}`))
    .filter((path) => owns.test(path) && !paths.includes(path));
}

/** Brings the files below `folder` up to date, or only compares them. */
export function apply(
  folder: string,
  generated: Generated,
  mode: 'write' | 'check',
): { changed: string[]; problems: string[] } {
  const problems = [...(generated.problems ?? [])];
  const changed = leftOver(folder, generated);
  if (mode === 'write') for (const path of changed) rmSync(join(folder, path));
  if (generated.outputs.length === 0) problems.push('a generator has no output');
  for (const { path, text, place = /[^]*/ } of generated.outputs) {
    const file = join(folder, path);
    const present = existsSync(file) ? readFileSync(file, 'utf8') : '';
    if (!place.test(present)) {
      problems.push(
        `${path} has lost the place of a generated section: nothing matches ${String(place)}`,
      );
    }
    const wanted = present.replace(place, () => text);
    if (wanted === present) continue;
    if (!changed.includes(path)) changed.push(path);
    if (mode === 'check') continue;
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, wanted);
  }
  const stale =
    mode === 'check'
      ? changed.map((path) => `${path} is out of date: run \`npm run generate\``)
      : [];
  return { changed, problems: [...problems, ...stale] };
}
