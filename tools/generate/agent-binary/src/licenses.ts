import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
}

export const section = (title: string, text: string): string => `===== ${title} =====\n\n${text.trim()}\n\n`;

/** The license and notice files of each npm package that one of these files belongs to. Throws for a package without any license. */
export function licensesOf(files: readonly string[]): string {
  const folders = new Set(files.flatMap((file) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file)?.[0] ?? []));
  return [...new Set([...folders].map(licenseOf))].sort().join('');
}

function licenseOf(folder: string): string {
  const read = (file: string): string => readFileSync(join(folder, file), 'utf8');
  const { name, version, license } = JSON.parse(read('package.json')) as Manifest;
  const texts = readdirSync(folder)
    .filter((file) => /licen[cs]e|notice|^copying/i.test(file))
    .sort()
    .map(read);
  if (texts.length === 0 && license === undefined) throw new Error(`${name} ${version} has no license, so it cannot be bundled`);
  return section(`${name} ${version}`, texts.join('\n') || `License: ${license}. The package contains no license file.`);
}
