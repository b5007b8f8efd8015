import { readFileSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import { published } from '../packages/pack.mjs';
import { programVersion } from '../release/versions.mjs';
import { inRoot, readJson } from '../stages/root.mjs';

const { fixed } = readJson(inRoot('.changeset/config.json')) as { readonly fixed: string[][] };

const linesOf = (...path: string[]): string[] => readFileSync(inRoot(...path), 'utf8').split('\n');

describe.each(published())('$folder', ({ folder, name, manifest }) => {
  // Changesets releases a dependent whenever a new version leaves its range.
  it('pins the packages of its fixed group, and has a caret range for the others', () => {
    const group = fixed.find((names) => names.includes(name)) ?? [];
    const ours = Object.entries(manifest['dependencies'] ?? {}).filter(([dependency]) =>
      dependency.startsWith('@gardener-inplace/'),
    );
    const wanted = ours.map(([dependency]) => [
      dependency,
      group.includes(dependency) ? 'workspace:*' : 'workspace:^',
    ]);
    expect(Object.fromEntries(ours)).toEqual(Object.fromEntries(wanted));
  });

  it('has its version at the top of its changelog', () => {
    const newest = linesOf('packages', folder, 'CHANGELOG.md').find((line) =>
      line.startsWith('## '),
    );
    expect(newest).toBe(`## ${manifest['version']}`);
  });
});

it('the page on upgrading has a section for the version of the programs', () => {
  expect(linesOf('docs/upgrading.md')).toContain(`## ${programVersion()}`);
});
