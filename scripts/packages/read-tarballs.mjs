import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { checkPackage, createPackageFromTarballData } from '@arethetypeswrong/core';
import { publint } from 'publint';
import { formatMessage } from 'publint/utils';

/**
 * TypeScript's old resolution, `node10`, knows no `exports`, and finds further entries only through
 * `typesVersions`. These packages support it.
 */
const needsNode10 = ['node-state', 'rollout'];

/**
 * Problems that publint and attw see in the tarballs, and sources that ship beside their bundle.
 */
export const readTarballs = async (packed) => {
  const problems = [];
  for (const { folder, name, tarball, entries } of packed) {
    const data = new Uint8Array(readFileSync(tarball));
    const { messages, pkg } = await publint({
      pack: { tarball: data.slice().buffer },
      strict: true,
    });
    problems.push(
      ...messages.map(
        (message) => `${name}: publint: ${formatMessage(message, pkg, { color: false })}`,
      ),
    );
    const duplicate = /^package\/(?:src\/.*|.*\.map)$/m.exec(
      execFileSync('tar', ['-tzf', tarball], { encoding: 'utf8' }),
    );
    if (duplicate) problems.push(`${name} ships its sources twice: ${duplicate[0]}`);
    const entrypoints = entries
      .filter((entry) => !entry.endsWith('.json'))
      .map((entry) => `.${entry.slice(name.length)}`);
    const types = await checkPackage(createPackageFromTarballData(data), { entrypoints });
    if (!types.types) problems.push(`${name}: attw: no types`);
    for (const problem of types.problems ?? []) {
      if (problem.resolutionKind !== 'node10' || needsNode10.includes(folder)) {
        problems.push(`${name}: attw: ${JSON.stringify(problem)}`);
      }
    }
  }
  return problems;
};
