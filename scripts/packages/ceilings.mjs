import { execFileSync } from 'node:child_process';

/** Largest unpacked size in kB, of one package or of several together. Raise one only for a reason that users would accept. */
const ceilings = {
  // What a dashboard installs to check Shoots.
  'api + validation + worker-pool': 2210,
  admission: 250,
  'admission-handlers': 80,
  // With everything that it uses inside.
  cli: 4800,
  controller: 530,
  'declared-features': 250,
  'kube-runtime': 600,
  'node-agent': 660,
  'node-state': 200,
  rollout: 1550,
  simulation: 350,
  'state-machine': 40,
  'test-cluster': 500,
};

const tar = (flags, tarball) => execFileSync('tar', [flags, tarball], { maxBuffer: 2 ** 28 });

/**
 * Lists the packages that exceed their ceiling, have none, or ship their sources a second time.
 * @param {{ folder: string, tarball: string }[]} packed
 * @param {(line: string) => void} say
 * @returns {string[]}
 */
export const checkCeilings = (packed, say) => {
  const sizes = new Map(packed.map(({ folder, tarball }) => [folder, tar('-xzOf', tarball).length / 1000]));
  const problems = [];
  for (const [group, ceiling] of Object.entries(ceilings)) {
    const size = Math.ceil(group.split(' + ').reduce((sum, folder) => sum + (sizes.get(folder) ?? 0), 0));
    say(`${group}: ${size} kB of ${ceiling} kB`);
    if (size > ceiling) problems.push(`${group}: ${size} kB unpacked, above the ceiling of ${ceiling} kB`);
  }
  const limited = Object.keys(ceilings).flatMap((group) => group.split(' + '));
  for (const { folder, tarball } of packed) {
    if (!limited.includes(folder)) problems.push(`${folder} has no ceiling: add one to scripts/packages/ceilings.mjs`);
    const duplicate = /^package\/(?:src\/.*|.*\.map)$/m.exec(tar('-tzf', tarball).toString());
    if (duplicate) problems.push(`${folder} ships its sources twice: ${duplicate[0]}`);
  }
  return problems;
};
