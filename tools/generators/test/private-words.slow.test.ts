import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';
import ts from 'typescript';

const root = join(import.meta.dirname, '../../..');

/** The code has these words, and the manual does not. Names such as `slot-granted` do not match. */
const privateWords =
  /(?<![\w/.-])(a person|slots?|(is|are|be|as) away|(a|the) conductor|ill|is well|worse|given back|goes alone|marked pods|closed to new pods)(?![\w-])/i;

/**
 * Installed admission policies deny a write with these words, and `roll` recognizes the denial by
 * them.
 */
const denial = 'the conductor may';

/** The guide to CloudProfiles and the result of `cloudProfileImpact` have the word "worse". */
const allowedIn = (path: string): string => (path.includes('profile-impact') ? 'worse' : denial);

const sourcesIn = (folder: string): readonly string[] =>
  readdirSync(join(root, folder))
    .map((name) => join(folder, name, 'src'))
    .filter((src) => existsSync(join(root, src)))
    .flatMap((src) =>
      readdirSync(join(root, src), { recursive: true, encoding: 'utf8' }).map((file) =>
        join(src, file),
      ),
    )
    .filter((path) => path.endsWith('.ts') && !path.endsWith('.generated.ts'));

function stringsIn(node: ts.Node): readonly string[] {
  const strings = ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node) ? [node.text] : [];
  node.forEachChild((child) => {
    strings.push(...stringsIn(child));
  });
  return strings;
}

it("messages use the manual's words", () => {
  const paths = ['packages', 'examples'].flatMap(sourcesIn);
  expect(paths.length).toBeGreaterThan(100);
  const offending = paths.flatMap((path) =>
    stringsIn(
      ts.createSourceFile(path, readFileSync(join(root, path), 'utf8'), ts.ScriptTarget.Latest),
    )
      // A single word is a key or a value, and so is each word in a list of stored keys.
      .filter((text) => text.includes(' ') && !text.startsWith('tracked baselines'))
      .filter((text) => privateWords.test(text.toLowerCase().replace(allowedIn(path), '')))
      .map((text) => `${path}: ${text}`),
  );
  expect(offending).toEqual([]);
});
