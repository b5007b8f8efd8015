import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { build } from 'esbuild';
import { installedKilobytes, installTarballs } from './install-tarballs.mjs';

const handlers = '@gardener-inplace/admission-handlers';

/** What a webhook may install, with every dependency, in kB. */
const handlersCeiling = 5700;

const withPackedDependencies = (name, packed) =>
  packed
    .filter((pkg) => pkg.name === name)
    .flatMap((pkg) => [
      pkg,
      ...Object.keys(pkg.manifest.dependencies ?? {}).flatMap((each) =>
        withPackedDependencies(each, packed),
      ),
    ]);

const webhookSource = `
import * as everything from '${handlers}';
const request = { uid: '1', operation: 'CREATE', resource: { resource: 'shoots' }, object: { spec: 1 } };
globalThis.everything = everything;
globalThis.answer = everything.answerReview({ request }, everything.shootHandler({ cloudProfileOf: () => undefined }));`;

/**
 * Installs the handlers and nothing else, weighs them, and runs their bundle where only the
 * language's own globals exist.
 */
export const checkHandlersAlone = async (packed, parent, say) => {
  const folder = join(parent, 'webhook');
  mkdirSync(folder);
  const problems = await installTarballs(
    [...new Set(withPackedDependencies(handlers, packed))],
    folder,
    say,
  );
  if (problems.length > 0) return problems;
  const size = installedKilobytes(folder);
  say(`admission-handlers with its dependencies: ${size} kB of ${handlersCeiling} kB`);
  if (size > handlersCeiling) {
    problems.push(
      `admission-handlers installs ${size} kB, above the ceiling of ${handlersCeiling} kB`,
    );
  }
  const { outputFiles } = await build({
    stdin: { contents: webhookSource, resolveDir: folder },
    bundle: true,
    platform: 'neutral',
    format: 'iife',
    write: false,
  });
  const globals = {};
  runInNewContext(outputFiles[0].text, globals, { contextCodeGeneration: { strings: false } });
  const code = (await globals.answer).response.status?.code;
  return code === 422
    ? problems
    : [...problems, `the neutral bundle answered a malformed Shoot with ${code}, not 422`];
};
