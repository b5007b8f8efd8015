// `validate` leaves these fields to Gardener, so running the manual's samples does not show that
// one is missing.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';
import { parse } from 'yaml';

const root = join(import.meta.dirname, '../../..');

const pages = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' }).filter(
  (name) => name.endsWith('.md'),
);

const shoots = [
  'README.md',
  'examples/quickstart/shoot.yaml',
  ...pages.map((name) => `docs/${name}`),
].flatMap((file) => {
  const text = readFileSync(join(root, file), 'utf8');
  const blocks = file.endsWith('.md')
    ? [...text.matchAll(/^```yaml.*\n([^]*?)^```/gm)].map(([, block = '']) => block)
    : [text];
  return blocks.filter((block) => /^kind: Shoot$/m.test(block)).map((block) => [file, block]);
});

it.each(shoots)('the Shoot in %s has what Gardener requires', (_file, block) => {
  const text = expect.any(String);
  expect(parse(block)).toMatchObject({
    metadata: { name: text },
    spec: {
      cloudProfile: { name: text },
      credentialsBindingName: text,
      region: text,
      networking: { type: text },
    },
  });
});
