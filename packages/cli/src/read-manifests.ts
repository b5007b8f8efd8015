import type { FileObject } from './files/read-objects.js';

/**
 * The objects in a YAML or JSON file, or in a folder, read as kubectl reads them. Each can tell the
 * line of a field.
 *
 * ```ts
 * const [shoot] = await readManifests('shoot.yaml');
 * shoot.where('spec.region'); // 'shoot.yaml:9'
 * ```
 * @throws an Error with a `code`, such as `NOT_YAML`, and `facts: { where, detail, help }`.
 */
export const readManifests = async (
  path: string,
): Promise<readonly [FileObject, ...FileObject[]]> =>
  (await import('./files/read-objects.js')).readObjects({}, path);
