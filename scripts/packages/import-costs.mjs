// An import costs what it uses. Each row is bundled from the installed tarballs, as a user's
// esbuild would.
import { gzipSync } from 'node:zlib';
import { build } from 'esbuild';
import { pure } from './type-check-consumers.mjs';

/**
 * The largest size in bytes, minified and gzipped. A small import shows that the rest of its
 * package stays behind.
 */
const imports = [
  { from: 'node-state', names: 'phases', ceiling: 1000 },
  { from: 'node-state', names: 'decodeNode', ceiling: 7750 },
  { from: 'node-state', names: 'decodeNode, transitionNode', ceiling: 22_000 },
  { from: 'admission-handlers', names: 'answerReview', ceiling: 1000 },
  { from: 'api', names: 'isInPlace', ceiling: 1000 },
  { from: 'declared-features', names: 'matchNode', ceiling: 2000 },
  { from: 'rollout', names: 'holdOf', ceiling: 2000 },
  { from: 'validation', names: 'toStatus', ceiling: 1000 },
  { from: 'worker-pool', names: 'manualConstraint', ceiling: 2500 },
];

const measureImport = async ({ from, names }, folder) => {
  const { outputFiles } = await build({
    stdin: {
      contents: `export { ${names} } from '@gardener-inplace/${from}';`,
      resolveDir: folder,
    },
    bundle: true,
    minify: true,
    format: 'esm',
    write: false,
    logLevel: 'silent',
  });
  return gzipSync(outputFiles[0].contents).length;
};

/**
 * Lists the imports that cost more than their ceiling, and the pure packages that have none.
 * @param {string} folder a project in which the packages are installed
 * @param {(line: string) => void} say
 * @returns {Promise<string[]>}
 */
export const checkImportCosts = async (folder, say) => {
  const unmeasured = pure.filter((name) => !imports.some(({ from }) => from === name));
  const problems = unmeasured.map(
    (name) => `${name} has no small import: add one to scripts/packages/import-costs.mjs`,
  );
  for (const row of imports) {
    const title = `${row.names} from ${row.from}`;
    try {
      const bytes = await measureImport(row, folder);
      say(`${title}: ${bytes} of ${row.ceiling} bytes`);
      if (bytes > row.ceiling) {
        problems.push(
          `${title}: ${bytes} bytes minified and gzipped, above the ceiling of ${row.ceiling}`,
        );
      }
    } catch (error) {
      problems.push(`${title} cannot be bundled: ${error.message}`);
    }
  }
  return problems;
};

/** These only read policies. The planner is ten times as large as the code for that. */
const policyReaders = ['admission-handlers', 'admission', 'node-update', 'node-agent'];
const policyCeiling = 200_000;

/** The bytes of `rollout` that Node reads for a statement, whether or not they are used. */
const measureRolloutLoadedBy = async (statement, folder) => {
  const { metafile } = await build({
    stdin: { contents: statement, resolveDir: folder },
    bundle: true,
    platform: 'node',
    external: ['@kubernetes/client-node'],
    metafile: true,
    write: false,
    logLevel: 'silent',
  });
  return Object.entries(metafile.inputs)
    .filter(([path]) => path.includes('@gardener-inplace/rollout/'))
    .reduce((sum, [, { bytes }]) => sum + bytes, 0);
};

/**
 * Lists the packages of the webhook and the agent that load the planner.
 * @param {string} folder a project in which the packages are installed
 * @returns {Promise<string[]>}
 */
export const checkPlannerStaysOut = async (folder) => {
  const statements = policyReaders.flatMap((name) => [
    `import '@gardener-inplace/${name}'`,
    `require('@gardener-inplace/${name}')`,
  ]);
  const problems = [];
  for (const statement of statements) {
    const bytes = await measureRolloutLoadedBy(statement, folder);
    if (bytes > policyCeiling) {
      problems.push(`${statement} loads ${bytes} bytes of rollout; import only rollout/policy`);
    }
  }
  return problems;
};
