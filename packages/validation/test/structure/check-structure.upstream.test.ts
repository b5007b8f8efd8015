import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { parse } from 'yaml';
import { checkStructure } from '../../src/index.js';

// `npm run check -- upstream` fills this folder and runs these tests.
const folder = process.env['UPSTREAM_FOLDER']!;

describe('example manifests of Gardener', () => {
  it.each([
    ['Shoot', '90-shoot.yaml'],
    ['CloudProfile', '30-cloudprofile.yaml'],
    ['NamespacedCloudProfile', '35-namespacedcloudprofile.yaml'],
  ] as const)('%s has nothing wrong', (kind, file) => {
    expect(checkStructure(kind, parse(readFileSync(join(folder, file), 'utf8')))).toEqual([]);
  });
});
