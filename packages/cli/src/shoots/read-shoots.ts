// Reads Shoots and their profiles from files that may also hold other objects.
import type { FileObject } from '../files/file-object.js';
import type { FileSource } from '../files/list-files.js';
import { readWantedObjects } from '../files/read-objects.js';

/** Reads Shoots and profiles. The result also has the first object of each other kind. */
export function readShootsAndProfiles(
  source: FileSource,
  paths: readonly string[],
): Promise<readonly FileObject[]> {
  return readWantedObjects(source, paths, isShootOrProfile);
}

/** Whether an object is a Shoot, or a profile that a Shoot can name. */
export const isShootOrProfile = ({ kind }: FileObject['value']): boolean =>
  kind === 'Shoot' || kind === 'CloudProfile' || kind === 'NamespacedCloudProfile';
