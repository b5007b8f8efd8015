import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { inlinedIn } from '../packages/inlined.mjs';
import { contentHash } from './content-hash.mjs';
import { inRoot, packageNames, readJson } from './root.mjs';
import { node } from './stage.mjs';

const bundleStamp = (name) => inRoot('.cache/bundle', name);

const inliningBundler = inRoot('scripts/bundle-inlined.mjs');
const isInlining = (name) => inlinedIn(name).length > 0;

const inputsHash = (name) =>
  contentHash([
    ...[name, ...inlinedIn(name)].flatMap((each) =>
      ['src', 'package.json'].map((path) => inRoot('packages', each, path)),
    ),
    ...(isInlining(name)
      ? [inliningBundler, inRoot('tools/agent-binary/src/licenses.mjs')]
      : [
          inRoot('packages', name, 'tsup.config.ts'),
          inRoot('tsup.base.ts'),
          inRoot('scripts/pure-constants.mjs'),
        ]),
    inRoot('pnpm-lock.yaml'),
  ]);

const bundleFiles = (name) => {
  const { main, module, bin = {} } = readJson(inRoot('packages', name, 'package.json'));
  return [main, module, ...Object.values(bin)]
    .filter(Boolean)
    .map((path) => inRoot('packages', name, path));
};

const isFresh = (name, hash) =>
  existsSync(bundleStamp(name)) &&
  readFileSync(bundleStamp(name), 'utf8') === hash &&
  bundleFiles(name).every((path) => existsSync(path));

/** Whether the package's bundle was made from its present sources. */
export const isBundled = (name) => isFresh(name, inputsHash(name));

/**
 * Bundles the packages whose inputs changed since they were last bundled, two at a time. No bundle
 * reads another, so their order does not matter.
 * @returns {Promise<number>} the exit code of the first that failed
 */
export const bundle = async (stdio, names = packageNames(), onStart = (_name) => {}) => {
  const stale = names
    .map((name) => ({ name, hash: inputsHash(name) }))
    .filter(({ name, hash }) => !isFresh(name, hash));
  let failed = 0;
  const worker = async () => {
    for (let next = stale.shift(); next; next = stale.shift()) {
      const { name, hash } = next;
      onStart(name);
      const bundler = isInlining(name)
        ? inliningBundler
        : inRoot('node_modules/tsup/dist/cli-default.js');
      const code = await node([bundler], { cwd: inRoot('packages', name), stdio });
      if (code !== 0) {
        console.error(`bundling packages/${name} failed`);
        failed ||= code;
        continue;
      }
      mkdirSync(dirname(bundleStamp(name)), { recursive: true });
      writeFileSync(bundleStamp(name), hash);
    }
  };
  await Promise.all([worker(), worker()]);
  return failed;
};
