// Looks through every file that git would add for what must not be published: paths of somebody's
// machine, the registry it happens to use, addresses that we don't own, lock files of npm, focused
// or skipped tests, properties without end, and reminders of unfinished work.
import { execFileSync } from 'node:child_process';
import { existsSync, lstatSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './stages/root.mjs';
import { unownedAddresses } from './unowned-addresses.mjs';

const configuredRegistry = () => {
  try {
    return execFileSync('npm', ['config', 'get', 'registry'], {
      cwd: root,
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
    }).trim();
  } catch {
    return '';
  }
};

const literally = (text) => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');

/**
 * The hosts of the registry that this machine installs from: an address of it would work nowhere
 * else.
 */
const registryHosts = () => {
  const configured = configuredRegistry();
  const host =
    URL.canParse(configured) && !configured.includes('//localhost')
      ? [new URL(configured).host]
      : [];
  return ['registry.npmjs' + '.org', ...host].map(literally).join('|');
};

const isTest = (file) => file.endsWith('.test.ts');
// Written so that this file does not find itself.
const unfinished = ['TO' + 'DO', 'FIX' + 'ME', 'XX' + 'X'].join('|');

const rules = [
  {
    what: 'a path of one machine',
    pattern: /(?:^|[\s"'`(=:])\/(?:work|root|(?:home|Users)\/[\w.-]+)\/[\w.-]/,
  },
  { what: 'a path of one machine', pattern: new RegExp(literally(root)) },
  { what: 'the address of a registry', pattern: new RegExp(registryHosts()) },
  // `… ? describe : describe.skip` is for the tests that need Linux.
  {
    what: 'a focused or skipped test',
    pattern:
      /(?<!\? describe : )\b(?:it|test|describe)(?:\.\w+)*\.(?:only|skip|todo)\b|\b(?:xit|xtest|xdescribe|fit|fdescribe)(?:\(|\.each)/,
    where: isTest,
  },
  {
    what: 'a property with more than 1000 runs',
    pattern: /numRuns:\s*(?!1_?000\b)\d[\d_]*\d{3}\b/,
    where: isTest,
  },
  {
    what: 'a limit that scripts/fast-check.mjs sets for all',
    pattern: /interruptAfterTimeLimit|configureGlobal\(/,
    where: isTest,
  },
  {
    what: 'a comment that turns off all lint rules, or one that guards the architecture',
    pattern: /(?:ox|es)lint-disable[\w-]*(?:\s*(?:$|\*\/|--)|.*(?:no-restricted|purity\/))/,
    where: (file) => file.startsWith('packages/'),
  },
  {
    what: 'a reminder of unfinished work',
    pattern: new RegExp(`\\b(?:${unfinished})\\b`),
    where: (file) => !file.endsWith('pnpm-lock.yaml'),
  },
];

const foreignLocks = /(?:^|\/)(?:package-lock\.json|npm-shrinkwrap\.json|yarn\.lock)$/;

const findings = (file) => {
  if (foreignLocks.test(file)) return [`${file}: a lock file of another package manager`];
  const text = readFileSync(join(root, file), 'utf8');
  if (text.includes('\0')) return [];
  const active = rules.filter(({ where }) => where === undefined || where(file));
  const lines = text.split('\n');
  const matches = lines.flatMap((line, index) =>
    active.filter(({ pattern }) => pattern.test(line)).map(({ what }) => ({ index, what })),
  );
  const addresses = file === 'scripts/test/unowned-addresses.test.ts' ? [] : unownedAddresses(text);
  return [...matches, ...addresses].map(
    ({ index, what }) => `${file}:${index + 1}: ${what}: ${lines[index].trim().slice(0, 120)}`,
  );
};

/** An archive of the sources has no repository. One that git cannot read is an error. */
const listFiles = () => {
  if (!existsSync(join(root, '.git'))) return [];
  const listed = execFileSync(
    'git',
    ['ls-files', '-z', '--cached', '--others', '--exclude-standard'],
    { cwd: root, encoding: 'utf8' },
  );
  // Git also lists deleted files, links and nested repositories.
  return listed
    .split('\0')
    .filter((file) => lstatSync(join(root, file), { throwIfNoEntry: false })?.isFile());
};

const checkedFiles = listFiles();
const leaks = checkedFiles.flatMap(findings);
leaks.forEach((line) => console.log(line));
console.log(
  checkedFiles.length === 0
    ? 'no git repository here: nothing to look through'
    : `${checkedFiles.length} files: ${leaks.length} leaks`,
);
process.exitCode = leaks.length === 0 ? 0 : 1;
