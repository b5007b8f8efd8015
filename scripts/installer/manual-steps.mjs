// What to do in a project that uses Yarn or Bun. Both take the tarballs, given one line in
// `resolutions` for each package.
/** @import { Packed } from './edits.mjs' */
/** @import { Project } from './project.mjs' */
import { join } from 'node:path';
import { quoted } from '../packages/pack.mjs';
import { hashedName, sectionFor, buildSpecifiers } from './edits.mjs';
import { readFields } from './project.mjs';

/** @type {(project: Project, packed: Packed[], isDev: boolean) => string} */
export const manualSteps = ({ folder, root, manager }, packed, isDev) => {
  const vendor = join(root, 'vendor');
  const manifest = join(folder, 'package.json');
  const fields = readFields(manifest);
  /** @type {Record<string, Record<string, string>>} */
  const sections = {};
  for (const [name, specifier] of Object.entries(buildSpecifiers(packed, root, folder))) {
    const section = sectionFor(fields, name, isDev);
    sections[section] ??= {};
    sections[section][name] = specifier;
  }
  // Bun ignores `resolutions` in a project that has `overrides`.
  const overrides =
    manager === 'bun' && readFields(join(root, 'package.json'))['overrides']
      ? 'overrides'
      : 'resolutions';

  /** @param {object} value */
  const members = (value) => JSON.stringify(value, undefined, 2).slice(2, -2);
  return `This project uses ${manager}, which this script does not run. Nothing was changed. To install the packages:

1. Copy the tarballs:

  mkdir -p ${quoted(vendor)}
${packed.map(({ tarball }) => `  cp ${quoted(tarball)} ${quoted(join(vendor, hashedName(tarball)))}`).join('\n')}

2. Merge this into ${manifest}:

${members(sections)}

3. Merge this into ${join(root, 'package.json')}. Without it, ${manager} asks the registry for these names, which are not ours there:

${members({ [overrides]: buildSpecifiers(packed, root, root) })}

4. Run \`${manager} install\`. Commit vendor/, package.json and the lock file.`;
};
