import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { Backup } from '../installer/backup.mjs';
import { replaceTarball } from '../installer/vendor.mjs';

const earlier = ['scope-admission-0.0.0.tgz', 'scope-admission-0.1.0-0123abcd.tgz'];
const others = ['scope-admission-handlers-0.0.0.tgz', 'unrelated-1.0.0.tgz'];
const tarball = {
  name: '@scope/admission',
  file: 'scope-admission-0.1.1.tgz',
  content: Buffer.from('new'),
};

let vendor: string;
beforeEach(() => {
  vendor = mkdtempSync(join(tmpdir(), 'vendor-'));
  for (const file of [...earlier, ...others]) writeFileSync(join(vendor, file), file);
});
afterEach(() => rmSync(vendor, { recursive: true }));

it('a tarball replaces those of the same package, and no others', () => {
  replaceTarball(vendor, tarball, new Backup());
  expect(readdirSync(vendor).toSorted()).toEqual([tarball.file, ...others]);
});

it('a failed installation gets the earlier tarballs back', () => {
  const backup = new Backup();
  replaceTarball(vendor, tarball, backup);
  backup.restore();
  expect(readdirSync(vendor).toSorted()).toEqual([...earlier, ...others]);
});
