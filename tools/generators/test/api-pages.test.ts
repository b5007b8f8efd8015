import { expect, it } from '@jest/globals';
import { apiFiles, type Library } from '../src/pages/main-api.js';

const library = (changes: Partial<Library> = {}): Library => ({
  folder: 'rollout',
  introduction: 'Plans rollouts. It sends nothing.',
  body: '## planPool',
  members: [{ name: 'planPool', lacksExample: false }],
  ...changes,
});

function outputAt(path: string, changes?: Partial<Library>) {
  const output = apiFiles([library(changes)]).outputs.find((each) => each.path === path);
  if (output === undefined) throw new Error(`${path} is not generated`);
  return output;
}

it('refuses a main function without an example', () => {
  const members = [
    { name: 'planPool', lacksExample: false },
    { name: 'explain', lacksExample: true },
  ];
  expect(apiFiles([library({ members })]).problems).toEqual([
    'explain is main API of rollout: add an @example to its doc comment',
  ]);
});

const words = (count: number): string => Array.from({ length: count }, () => 'word').join(' ');

it.each([
  ['wraps a paragraph', words(25), `${words(24)}\nword`],
  ['wraps each item of a list', `- ${words(24)}\n- a\n  b`, `- ${words(23)}\n  word\n- a b`],
  ['keeps a table', `| ${words(30)} |\n| --- |`, `| ${words(30)} |\n| --- |`],
  ['keeps code', '```ts\nf(\n  a,\n\n  b,\n);\n```', '```ts\nf(\n  a,\n\n  b,\n);\n```'],
])('a page %s', (_, body, expected) => {
  expect(outputAt('docs/reference/api/rollout.md', { body }).text).toContain(`\n\n${expected}\n`);
});

it('replaces only the paragraph after the marker of a README', () => {
  const { place = /$^/, text } = outputAt('packages/rollout/README.md');
  const readme = (list: string): string =>
    `Before.\n\n<!-- \`npm run generate\` writes the next paragraph. -->\n${list}\n\nAfter.\n`;
  expect(readme('An old\nlist.').replace(place, text)).toBe(
    readme('[Main API](../../docs/reference/api/rollout.md): `planPool`.'),
  );
});
