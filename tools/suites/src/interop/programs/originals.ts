import { buildGardenerProgram, type GardenerProgram } from '@gardener-inplace-tools/oracle/gardener-programs';

/**
 * The file of one of Gardener's own programs.
 * @throws Error if no scene that is played lists it
 */
export type Originals = (name: GardenerProgram) => string;

/** Builds the programs that are missing, or returns the reason why it cannot. */
export function buildOriginals(names: readonly GardenerProgram[], report: (line: string) => void): Originals | string {
  const files = new Map<GardenerProgram, string>();
  for (const name of new Set(names)) {
    const built = buildGardenerProgram(name, report);
    if (!built.ok) return built.reason;
    files.set(name, built.file);
  }
  return (name) => {
    const file = files.get(name);
    if (file === undefined) throw new Error(`${name} was not built: add it to the programs of the scene`);
    return file;
  };
}
