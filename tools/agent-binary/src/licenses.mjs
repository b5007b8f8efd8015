// Plain JavaScript, because the plugin is also bundled where nothing is compiled: in the image, and
// in an installation from git.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * One license under its heading.
 * @type {(title: string, text: string) => string}
 */
export const section = (title, text) => `===== ${title} =====\n\n${text.trim()}\n\n`;

/**
 * The license and notice files of each npm package that one of these files belongs to. Throws for a
 * package without any license.
 * @param {readonly string[]} files
 * @returns {string}
 */
export function collectLicenses(files) {
  const folders = new Set(
    files.flatMap(
      (file) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file.replaceAll('\\', '/'))?.[0] ?? [],
    ),
  );
  return [...new Set([...folders].map(readLicense))].sort((a, b) => (a < b ? -1 : 1)).join('');
}

function readLicense(folder) {
  const read = (file) => readFileSync(join(folder, file), 'utf8');
  const { name, version, license } = JSON.parse(read('package.json'));
  const texts = readdirSync(folder)
    .filter((file) => /licen[cs]e|notice|^copying/i.test(file))
    .sort()
    .map(read);
  if (texts.length === 0 && license === undefined) {
    throw new Error(`${name} ${version} has no license, so it cannot be bundled`);
  }
  return section(
    `${name} ${version}`,
    texts.join('\n') || `License: ${license}. The package contains no license file.`,
  );
}
