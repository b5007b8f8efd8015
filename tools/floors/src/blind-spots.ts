// dependency-cruiser passes what it does not see, and what no rule names.
import type { ICruiseResult } from 'dependency-cruiser';
import type { Floor } from './cruise.js';

/** @param folders each `src` of the repository */
export function blindSpots(
  { modules }: Pick<ICruiseResult, 'modules'>,
  floors: readonly Floor[],
  folders: readonly string[],
): string[] {
  const read = modules.filter(
    ({ source, followable }) => source.endsWith('.ts') && followable !== false,
  );
  const planned = floors.flatMap(({ packages }) =>
    Object.keys(packages).map((name) => `packages/${name}/src`),
  );
  const unseen = [...new Set([...planned, ...folders])].filter(
    (folder) => !read.some(({ source }) => source.startsWith(`${folder}/`)),
  );
  const unplanned = folders.filter(
    (folder) => folder.startsWith('packages/') && !planned.includes(folder),
  );
  return [
    ...unseen.map(
      (folder) =>
        `${folder} yields no modules: dependency-cruiser needs TypeScript 5 beside it; see pnpm-workspace.yaml`,
    ),
    ...unplanned.map(
      (folder) =>
        `${folder} is on no floor: add its package to \`floors\` in .dependency-cruiser.mjs`,
    ),
  ];
}
