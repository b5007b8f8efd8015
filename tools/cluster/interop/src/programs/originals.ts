import { buildGardenerProgram, type GardenerProgram } from '@gardener-inplace-tools/oracle/gardener-programs';

const names = ['machine-controller-manager', 'machine-controller', 'node-agent'] as const satisfies readonly GardenerProgram[];

/** Files of Gardener's own programs. */
export type Originals = Readonly<Record<(typeof names)[number], string>>;

/** Builds what is missing; a text says why that is impossible. */
export function buildOriginals(report: (line: string) => void): Originals | string {
  const files: Partial<Record<(typeof names)[number], string>> = {};
  for (const name of names) {
    const built = buildGardenerProgram(name, report);
    if (!built.ok) return built.reason;
    files[name] = built.file;
  }
  return files as Originals;
}
