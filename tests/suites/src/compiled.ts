import { join } from 'node:path';

/**
 * The compiled file of a source, for Node to run as a process of its own. Jest loads the sources.
 * @param path from `src`, without the ending
 */
export const compiled = (path: string): string =>
  join(import.meta.dirname, '../dist', `${path}.js`);
