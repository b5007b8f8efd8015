import { fileURLToPath } from 'node:url';

/** The file of a script in `tests/suites/machine` that stands in for a program of a node. */
export const standIn = (name: string): string =>
  fileURLToPath(new URL(`../../../machine/${name}`, import.meta.url));
