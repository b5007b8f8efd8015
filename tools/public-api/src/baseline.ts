import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readSurface } from './programs/surface.js';
import type { Surface } from './programs/compare-surfaces.js';
import {
  type Declarations,
  packDeclarations,
  readDeclarations,
  unpackDeclarations,
} from './types/declarations.js';

/** What programs and users could rely on at some commit. */
export interface Baseline {
  readonly commit: string;
  readonly declarations: Declarations;
  readonly surface: Surface;
}

const files = (directory: string) => ({
  declarations: join(directory, 'declarations.golden.txt'),
  surface: join(directory, 'programs.golden.json'),
});

/**
 * One baseline per folder.
 * @throws Error if there is none
 */
export function readBaselines(home: string): readonly Baseline[] {
  const commits = readdirSync(home).sort();
  if (commits.length === 0) throw new Error(`${home} has no baseline`);
  return commits.map((commit) => readBaseline(join(home, commit)));
}

function readBaseline(directory: string): Baseline {
  const { declarations, surface } = files(directory);
  const { commit, ...programs } = JSON.parse(readFileSync(surface, 'utf8')) as {
    readonly commit: string;
    readonly programs: Surface;
  };
  return {
    commit,
    surface: programs.programs,
    declarations: unpackDeclarations(readFileSync(declarations, 'utf8')),
  };
}

/** Writes down what a built checkout offers. */
export async function recordBaseline(
  directory: string,
  checkout: string,
  commit: string,
): Promise<void> {
  const { declarations, surface } = files(directory);
  mkdirSync(join(directory, 'configurations'), { recursive: true });
  if (!existsSync(join(directory, 'exceptions.json'))) {
    writeFileSync(join(directory, 'exceptions.json'), '[]\n');
  }
  writeFileSync(declarations, packDeclarations(readDeclarations(checkout)));
  writeFileSync(
    surface,
    `${JSON.stringify({ commit, programs: await readSurface(checkout) }, undefined, 1)}\n`,
  );
}
