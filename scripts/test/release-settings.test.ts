import { readFileSync } from 'node:fs';
import { expect, it } from '@jest/globals';
import { readSettings } from '../release/settings.mjs';
import { programs, versionedChart } from '../release/versions.mjs';
import { inRoot, readJson } from '../stages/root.mjs';

const GITHUB_REPOSITORY = 'Example/nodes';

it.each([
  [undefined, 'ghcr.io', 'ghcr.io/example', false],
  ['', 'ghcr.io', 'ghcr.io/example', false],
  ['registry.example/a/b', 'registry.example', 'registry.example/a/b', false],
  ['registry.example:5000', 'registry.example:5000', 'registry.example:5000', false],
  ['127.0.0.1:5000/team', '127.0.0.1:5000', '127.0.0.1:5000/team', true],
  ['localhost:5000', 'localhost:5000', 'localhost:5000', true],
  ['localhost.example:5000', 'localhost.example:5000', 'localhost.example:5000', false],
])('the registry %j is at %s', (RELEASE_REGISTRY, registry, namespace, isPlainHttp) => {
  expect(readSettings({ GITHUB_REPOSITORY, RELEASE_REGISTRY })).toMatchObject({
    registry,
    charts: `${namespace}/charts`,
    isPlainHttp,
  });
});

it.each([
  'team',
  'https://registry.example',
  'oci://registry.example/a',
  'registry.example/Team',
  'registry.example/',
  'a.example/b c',
])('the registry %j is refused', (RELEASE_REGISTRY) =>
  expect(() => readSettings({ GITHUB_REPOSITORY, RELEASE_REGISTRY })).toThrow(
    'Set RELEASE_REGISTRY',
  ),
);

it.each([
  undefined,
  '',
  'nodes',
  'https://example.com/a/b',
  'example/nodes.git',
  '../..',
  'example/..',
])('the repository %j is refused', (repository) =>
  expect(() => readSettings({ GITHUB_REPOSITORY: repository })).toThrow('Set GITHUB_REPOSITORY'),
);

it('changesets releases the programs of the image together', () => {
  expect(readJson(inRoot('.changeset/config.json')).fixed).toContainEqual(
    programs.map((folder) => `@gardener-inplace/${folder}`),
  );
});

it('the chart gets the version twice', () => {
  expect(versionedChart('name: a\nversion: 0.1.0\nappVersion: 0.1.0\n', '1.2.3')).toBe(
    "name: a\nversion: 1.2.3\nappVersion: '1.2.3'\n",
  );
});

it.each([
  '',
  'version: 1.2.3\n',
  'appVersion: 1.2.3\n',
  'version: 1.2.3\n=======\nversion: 1.2.4\nappVersion: 1.2.3\n',
])('the chart %j is refused', (chart) =>
  expect(() => versionedChart(chart, '1.2.3')).toThrow('Chart.yaml must have'),
);

it('the Dockerfile pins each base to the same exact version', () => {
  const bases = readFileSync(inRoot('Dockerfile'), 'utf8').match(/(?<=^FROM .*)\S+\/\S+/gm) ?? [];
  expect([...new Set(bases)]).toEqual([expect.stringMatching(/\/node:\d+\.\d+\.\d+-slim$/)]);
});

// Debian's buildah builds the right images without this, so a rehearsal on Debian would not notice.
it('every stage of the Dockerfile names its platform', () => {
  const dockerfile = readFileSync(inRoot('Dockerfile'), 'utf8');
  expect(dockerfile.split('\nFROM ')[0]).toContain('\nARG TARGETPLATFORM\n');
  const stages = dockerfile.match(/^FROM .*/gm) ?? [];
  const platformOf = (stage: string): string =>
    / AS build/.test(stage) ? 'BUILDPLATFORM' : 'TARGETPLATFORM';
  expect(stages.map((stage) => /--platform=\$\{?(\w+)/.exec(stage)?.[1])).toEqual(
    stages.map(platformOf),
  );
});
