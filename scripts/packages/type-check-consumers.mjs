import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inRoot } from '../stages/root.mjs';
import { execute } from './execute.mjs';

/** Packages that must also type-check where no types of Node are installed. */
export const pure = [
  'api',
  'validation',
  'worker-pool',
  'node-state',
  'rollout',
  'declared-features',
  'admission-handlers',
];

/** Compiles consumers of the installed packages, in strict mode and with declarations checked. */
export const typeCheckConsumers = async (packed, folder) => {
  const isPure = ({ folder: name }) => pure.includes(name);
  return [
    ...(await compileConsumer(packed.filter(isPure), join(folder, 'pure'), [])),
    ...(await compileConsumer(packed, join(folder, 'whole'), ['node'])),
  ];
};

/** The plugin has its own copy of the types that it takes from our other packages. */
const acrossPackages = `
import { renderTimeline } from '@gardener-inplace/cli';
import type { Timeline } from '@gardener-inplace/rollout';
export const draw = (timeline: Timeline): string => renderTimeline('Rollout', [timeline]);
// @ts-expect-error: this line would compile if the copy had turned into any
renderTimeline('Rollout', [{ pool: 'gpu', nodes: [], bands: 1 }]);
`;

const compileConsumer = async (packed, folder, types) => {
  const entries = packed.flatMap((pkg) => pkg.entries).filter((entry) => !entry.endsWith('.json'));
  mkdirSync(folder, { recursive: true });
  const use = (line) =>
    `${entries.map(line).join('\n')}\nexport const used: readonly object[] = [${entries.map((_, index) => `entry${index}`).join(', ')}];\n`;
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ private: true, type: 'module' }));
  writeFileSync(
    join(folder, 'esm.mts'),
    use((entry, index) => `import * as entry${index} from '${entry}';`),
  );
  writeFileSync(
    join(folder, 'cjs.cts'),
    use((entry, index) => `import entry${index} = require('${entry}');`),
  );
  const hasBoth = ['cli', 'rollout'].every((name) => packed.some((each) => each.folder === name));
  writeFileSync(join(folder, 'across.mts'), hasBoth ? acrossPackages : '');
  return typeCheck(folder, ['esm.mts', 'cjs.cts', 'across.mts'], types);
};

/**
 * @param {string} folder
 * @param {string[]} files
 * @param {string[]} types the packages of `@types` that the files may use
 * @returns {Promise<string[]>} the compiler's first errors
 */
export const typeCheck = async (folder, files, types) => {
  mkdirSync(join(folder, 'node_modules/@types'), { recursive: true });
  for (const name of types) {
    symlinkSync(inRoot('node_modules/@types', name), join(folder, 'node_modules/@types', name));
  }
  writeFileSync(
    join(folder, 'tsconfig.json'),
    JSON.stringify({
      compilerOptions: {
        target: 'es2022',
        lib: ['es2023'],
        module: 'nodenext',
        strict: true,
        noEmit: true,
        skipLibCheck: false,
        types,
      },
      files,
    }),
  );
  const { ok, stdout, stderr } = await execute(
    process.execPath,
    [inRoot('node_modules/typescript/bin/tsc'), '-p', folder],
    {
      cwd: folder,
    },
  );
  return ok ? [] : `${stdout}${stderr}`.trim().split('\n').slice(0, 20);
};
