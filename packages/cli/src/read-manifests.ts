// The library entry for reading manifests. It loads the YAML parser only when it is called.
import type { FileObject } from './files/file-object.js';

/**
 * Reads the objects in a YAML or JSON file, or in a folder, as kubectl reads them. Each object can
 * report the line of any of its fields.
 *
 * @throws an Error with a `code`, such as `NOT_YAML`, and `facts: { where, detail, help }`.
 * @example
 * const [shoot] = await readManifests('shoot.yaml');
 * shoot.where('spec.region'); // 'shoot.yaml:9'
 */
export const readManifests = async (
  path: string,
): Promise<readonly [FileObject, ...FileObject[]]> => {
  const { readAllObjects } = await import('./files/read-objects.js');
  return readAllObjects({}, path);
};
