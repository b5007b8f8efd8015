import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it } from '@jest/globals';
import { excuses, findUnused, parseWaivers, readWaivers } from '../src/release/waivers.js';

const header = "---\n'@gardener-inplace/api': minor\n---\n\n";
const failure = { path: 'docs/a.md', line: 12, problem: 'ended with 1' };
const waiverOf = (place: string) => ({ place, file: '.changeset/a.md' });

it.each([
  ['docs/a.md', true],
  ['docs/a.md:12', true],
  ['docs/a.md:1', false],
  ['docs/a.md:120', false],
  ['docs/b.md:12', false],
  ['docs', false],
])('%s excuses the block at docs/a.md:12: %s', (place, expected) => {
  expect(excuses(waiverOf(place), failure)).toBe(expected);
});

it('finds the waivers that excuse nothing', () => {
  const waivers = ['docs/a.md:12', 'docs/a.md:30', 'docs/b.md'].map(waiverOf);
  expect(findUnused(waivers, [failure])).toEqual(['docs/a.md:30', 'docs/b.md'].map(waiverOf));
});

it.each([
  ['Use `b`.\n<!-- breaks: docs/a.md:12 -->', ['docs/a.md:12']],
  ['Use `b`. <!-- breaks: README.md --> <!-- breaks: examples/a -->', ['README.md', 'examples/a']],
  ['Use `b`. This breaks: docs/a.md', []],
  ['<!-- breaks: docs/a.md -->', []],
])('the changeset %j waives %j', (text, places) => {
  expect(parseWaivers('.changeset/a.md', header + text)).toEqual(places.map(waiverOf));
});

it('reads changesets, and only the changelog entries that the release lacks', () => {
  const entry = (version: string): string =>
    `## ${version}\n\n- Use \`b\`.\n  <!-- breaks: docs/${version}.md -->\n\n`;
  const files = {
    'today/.changeset/a.md': `${header}Use \`b\`. <!-- breaks: docs/a.md -->`,
    'today/packages/api/CHANGELOG.md': `# api\n\n${entry('0.1.10')}${entry('0.1.1')}${entry('0.1.0')}`,
    'today/packages/cli/package.json': '{}',
    'today/packages/new/CHANGELOG.md': `# new\n\n${entry('0.2.0')}`,
    'release/packages/api/CHANGELOG.md': `# api\n\n${entry('0.1.1')}${entry('0.1.0')}`,
  };
  const folder = mkdtempSync(join(tmpdir(), 'waivers-'));
  try {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    }
    expect(readWaivers(join(folder, 'today'), join(folder, 'release'))).toEqual([
      { place: 'docs/a.md', file: '.changeset/a.md' },
      { place: 'docs/0.1.10.md', file: 'packages/api/CHANGELOG.md' },
      { place: 'docs/0.2.0.md', file: 'packages/new/CHANGELOG.md' },
    ]);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
