/**
 * `kubectl inplace` as a library.
 *
 * - Run a command in your process: {@link run}
 * - Read files as the commands do: {@link readManifests}
 * - Draw rollouts: {@link renderTimeline}
 *
 * @packageDocumentation
 */

export { run } from './run.js';
export { readManifests } from './read-manifests.js';
export type { FileObject } from './files/file-object.js';
export type { Input, Output, RunOptions } from './run-options.js';
export { renderTimeline } from './timeline/page.js';
