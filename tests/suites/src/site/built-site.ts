import { spawn } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export const repository = join(import.meta.dirname, '../../../..');

const output = join(repository, 'site/dist');

/**
 * GitHub Pages serves a site below the repository's name, where a link that ignores the base
 * breaks.
 */
const base = '/manual/';

/** Builds the site and serves it. */
export function startSite(): { readonly url: Promise<string>; stop(): void } {
  const child = spawn(process.execPath, [
    join(repository, 'site/.tsbuild/main.js'),
    '--serve',
    '--base',
    base,
  ]);
  const url = new Promise<string>((resolve, reject) => {
    let printed = '';
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding('utf8').on('data', (text: string) => {
        printed += text;
        const [, address] = /The manual is at (\S+)\n/.exec(printed) ?? [];
        if (address !== undefined) resolve(address);
      });
    }
    child.on('close', () => reject(new Error(`the site was not built:\n${printed}`)));
  });
  return {
    url,
    stop: () => {
      child.kill();
    },
  };
}

/** The HTML of each page, by its path. typedoc checks the links of its own pages. */
export function readPages(): Map<string, string> {
  const paths = readdirSync(output, { recursive: true, encoding: 'utf8' }).filter(
    (path) => path.endsWith('.html') && !path.startsWith('api/'),
  );
  return new Map(paths.map((path) => [path, readFileSync(join(output, path), 'utf8')]));
}

/**
 * Each link within the site, and whether its file and its anchor exist. VitePress checks no
 * anchors.
 */
export function followLinks(): {
  readonly page: string;
  readonly href: string;
  readonly exists: boolean;
}[] {
  const pages = readPages();
  const exists = ({ pathname, hash }: URL): boolean => {
    const path = decodeURI(pathname).replace(/\/$/, '/index.html').slice(base.length);
    if (!pathname.startsWith(base) || !existsSync(join(output, path))) return false;
    return (
      hash === '' ||
      (pages.get(path) ?? readFileSync(join(output, path), 'utf8')).includes(
        ` id="${decodeURI(hash.slice(1))}"`,
      )
    );
  };
  return [...pages].flatMap(([page, html]) =>
    [...html.matchAll(/<(?:a|img)\b[^>]* (?:href|src)="(?![a-z]+:)([^"]+)"/g)].map(
      ([, href = '']) => ({
        page,
        href,
        exists: exists(new URL(href, `http://localhost${base}${page}`)),
      }),
    ),
  );
}
