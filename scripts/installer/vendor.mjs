// The folder `vendor` of a project has one tarball of each of our packages.
/** @import { Backup } from './backup.mjs' */
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Puts a package's tarball there, in place of those of other versions and builds.
 * @param {string} vendor
 * @param {{ name: string, file: string, content: Buffer }} tarball with the name of its package
 * @param {Backup} backup
 */
export const replaceTarball = (vendor, { name, file, content }, backup) => {
  const ofPackage = new RegExp(
    `^${name.slice(1).replace('/', '-')}-\\d+\\.\\d+\\.\\d+(-[\\da-f]{8})?\\.tgz$`,
  );
  for (const earlier of readdirSync(vendor).filter((each) => ofPackage.test(each))) {
    backup.remember(join(vendor, earlier));
    rmSync(join(vendor, earlier));
  }
  backup.write(join(vendor, file), content);
};
