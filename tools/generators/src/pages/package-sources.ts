// The source text of the packages, for facts that a built package does not have, such as doc
// comments.
import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { root } from '../output.js';

export interface Source {
  /** From the folder `packages`. */
  readonly path: string;
  readonly text: string;
}

const packages = join(root, 'packages');

export const readSource = (path: string): Source => ({
  path,
  text: readFileSync(join(packages, path), 'utf8'),
});

/** Every hand-written source file, in the same order on every system. */
export const packageSources = (): Source[] =>
  readdirSync(packages)
    .filter((name) => !name.startsWith('.'))
    .flatMap((name) =>
      readdirSync(join(packages, name, 'src'), { recursive: true, encoding: 'utf8' }).map(
        (file) => `${name}/src/${file}`,
      ),
    )
    .filter((path) => path.endsWith('.ts') && !path.endsWith('.generated.ts'))
    .map((path) => path.replaceAll(sep, '/'))
    .sort()
    .map(readSource);

export const withoutComments = (text: string): string =>
  text.replaceAll(/^\s*(?:\/\/|\/?\*).*/gm, '');

/**
 * The strings that directly follow a doc comment and `lead`, each with its comment as one line.
 * `lead` must capture nothing.
 */
export function documentedStrings(
  { text }: Source,
  lead: RegExp,
): { value: string; comment: string }[] {
  const pattern = new RegExp(
    String.raw`/\*\*((?:(?!\*/)[^])*)\*/\s*(?:${lead.source})\s*'([^']+)'`,
    'g',
  );
  return [...text.matchAll(pattern)].map(([, comment = '', value = '']) => ({
    value,
    comment: comment.replaceAll(/\s*\n\s*\*? ?/g, ' ').trim(),
  }));
}
