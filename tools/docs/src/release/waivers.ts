// A sample of the latest release may fail only if a changeset gives its upgrade step, and names it
// with `<!-- breaks: PLACE -->`.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Failure } from '../page.js';

export interface Waiver {
  /** A page or an example of the release, or one block as `PAGE:LINE`. */
  readonly place: string;
  /** The changeset or changelog that has it. */
  readonly file: string;
}

/** A text that only names a sample gives no upgrade step, and so has no waivers. */
export function parseWaivers(file: string, text: string): Waiver[] {
  const prose = text.replace(/^---\n.*?^---$/ms, '').replaceAll(/<!--.*?-->/gs, '');
  if (prose.trim() === '') return [];
  return [...text.matchAll(/<!-- breaks: (\S+) -->/g)].map(([, place = '']) => ({ place, file }));
}

/** The entries that `release:version` has added to a changelog since the release. */
function entriesSince(released: string, changelog: string): string {
  const newest = /^## .*\n/m.exec(released)?.[0];
  if (newest === undefined) return changelog;
  const [added = ''] = changelog.split(`\n${newest}`);
  return added;
}

const readIfPresent = (file: string): string =>
  existsSync(file) ? readFileSync(file, 'utf8') : '';

/** The waivers in a checkout that are newer than the release. Both arguments are folders. */
export function readWaivers(checkout: string, release: string): Waiver[] {
  const ofChangesets = readdirSync(join(checkout, '.changeset'))
    .filter((name) => name.endsWith('.md') && name !== 'README.md')
    .map((name) => `.changeset/${name}`)
    .flatMap((file) => parseWaivers(file, readFileSync(join(checkout, file), 'utf8')));
  const ofChangelogs = readdirSync(join(checkout, 'packages'))
    .map((name) => `packages/${name}/CHANGELOG.md`)
    .flatMap((file) => {
      const released = readIfPresent(join(release, file));
      return parseWaivers(file, entriesSince(released, readIfPresent(join(checkout, file))));
    });
  return [...ofChangesets, ...ofChangelogs];
}

export const excuses = ({ place }: Waiver, { path, line }: Failure): boolean =>
  place === path || place === `${path}:${line}`;

/** A waiver that excuses nothing would hide the next break of its sample. */
export const findUnused = (waivers: readonly Waiver[], failures: readonly Failure[]): Waiver[] =>
  waivers.filter((waiver) => !failures.some((failure) => excuses(waiver, failure)));
