// The project has no address yet: its names on npm, on GitHub and in image registries are free for
// anybody to take.
//
// For the first release:
// 1. Change what `git grep -E 'install.mjs|on npm'` finds to `npm install`, but keep the steps for
//    a clone in docs/start/install.md. Correct the README's limits, and the image and the chart in
//    the manual.
// 2. Delete this file, its test, and what `git grep unowned-addresses` then finds.
// 3. Extend tools/docs/src/npm.ts so that it hands our names to scripts/install.mjs. Pages are then
//    still checked against the checkout.

const projectName = 'gardener-inplace';

/**
 * Hosts that cannot belong to a stranger: examples, this machine, and services inside a cluster.
 * @param {string} host
 */
const isReserved = (host) =>
  /(?:^|\.)(?:example(?:\.(?:com|org|net))?|invalid|test|localhost|svc|local)$|^127\./.test(host);

const urls = /\b(?:(?:https?|ssh|git):\/\/(?:[\w.-]+@)?|git@)([\w.-]+)([^\s'"`)]*)/g;
const withoutScheme = new RegExp(
  `\\b((?:[\\w-]+\\.)+(?:com|io|org|dev|net|aws|sh))(/@?${projectName})`,
  'g',
);
const shorthand = new RegExp(
  `\\b(?:github|gitlab|npm|jsr):@?${projectName}|\\b(?:uses:|repo clone|docker (?:pull|run)(?: -\\S+)*) ${projectName}/|(?:--image|\\bimage:) ${projectName}[/:]`,
);

/** @param {string} line */
const hasAddress = (line) =>
  shorthand.test(line) ||
  [...line.matchAll(urls), ...line.matchAll(withoutScheme)].some(
    ([, host = '', path = '']) => (host + path).includes(projectName) && !isReserved(host),
  );

/**
 * A command that takes packages by name, with its arguments up to the end of the command or of the
 * quotation around it.
 */
const installCommandPattern =
  /\b(?:(?:npm|pnpm|yarn|bun|deno)(?: -\S+| global)* (?:install|i|add|update|exec|x|dlx|pack)|npx|pnpx|bunx)((?: +[^\s`;|&#]+)+)/g;
const ourName = new RegExp(
  `^['"]?(?:--package=)?(?:@${projectName}/|(?:${projectName}(?:-[a-z-]+)?|kubectl-inplace)(?:$|[@/'",]))`,
);

/** @param {string} line */
const fetchesByName = (line) =>
  [...line.matchAll(installCommandPattern)]
    .map(([, words = '']) => words.trim().split(/ +/))
    .some((words) => !words.includes('--no') && words.some((word) => ourName.test(word)));

/**
 * Whether the line sends our scope to the reader's own registry, and runs the next line only if
 * that has worked.
 * @param {string} line
 */
const setsRegistryFirst = (line) =>
  line.trim() === `printf '\\n@${projectName}:registry=%s\\n' "\${REGISTRY:?}" >> .npmrc &&`;

/**
 * The lines of a file that name an address that we don't own, or fetch one of our packages from a
 * registry.
 * @param {string} text
 * @returns {{ index: number, what: string }[]} lines count from 0
 */
export const unownedAddresses = (text) => {
  const lines = text.split('\n');
  /** @type {(index: number) => string} */
  const continued = (index) =>
    lines[index]?.endsWith('\\')
      ? lines[index].slice(0, -1) + continued(index + 1)
      : (lines[index] ?? '');
  return lines.flatMap((line, index) => {
    if (hasAddress(line)) {
      return [{ index, what: "an address that we don't own (link by a relative path)" }];
    }
    if (setsRegistryFirst(lines[index - 1] ?? '')) return [];
    return fetchesByName(continued(index))
      ? [{ index, what: "a name that we don't own on npm (use scripts/install.mjs)" }]
      : [];
  });
};
