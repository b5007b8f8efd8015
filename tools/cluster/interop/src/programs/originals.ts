import { buildGardenerProgram, type GardenerProgram } from '@gardener-inplace-tools/oracle/gardener-programs';

const names = ['machine-controller-manager', 'machine-controller', 'node-agent'] as const satisfies readonly GardenerProgram[];

/** Files of Gardener's own programs. */
export type Originals = Readonly<Record<(typeof names)[number], string> & Partial<Record<GardenerProgram, string>>>;

/**
 * Builds the programs that are missing, or returns the reason why it cannot.
 * @param extra programs that only some scenes need
 */
export function buildOriginals(extra: readonly GardenerProgram[], report: (line: string) => void): Originals | string {
  const files: Partial<Record<GardenerProgram, string>> = {};
  for (const name of [...names, ...extra]) {
    const built = buildGardenerProgram(name, report);
    if (!built.ok) return built.reason;
    files[name] = built.file;
  }
  return files as Originals;
}
