// Handles retired features. Once every supported kubelet has a feature, nodes stop declaring it and
// pods stop requiring it.
import { readVersion, requireVersion } from '../version.js';
import { isPastMaxVersion, type Registry } from './registry.js';
import { registryFor } from './releases.js';

/**
 * Lists the features that a component of this version assumes on every node, so they are no longer
 * declared or required. No built-in feature is retired yet.
 *
 * @throws TypeError if the version is invalid.
 * @source KEP-5328 "Post-GA clean-up"
 */
export function retiredFeatures(
  version: string,
  registry: Registry = registryFor(version),
): readonly string[] {
  const parsedVersion = requireVersion(version);
  return registry.features
    .filter((feature) => isPastMaxVersion(feature, parsedVersion))
    .map(({ name }) => name);
}

/**
 * Returns the `maxVersion` for a feature whose gate is locked on since the given minor. That is the
 * last minor in which a supported kubelet, up to three minors older, may still have the gate off.
 * Undefined for a string that is not a version.
 *
 * ```ts
 * recommendedMaxVersion('1.38'); // '1.40'
 * ```
 * @source contributor guide "Node declared features"
 */
export function recommendedMaxVersion(lockedIn: string): string | undefined {
  const [major, minor] = readVersion(lockedIn)?.numbers ?? [];
  if (major === undefined || minor === undefined) return undefined;
  // Two minors after the lock, the oldest supported kubelet is still one minor older than the lock.
  return `${major}.${minor + 2n}`;
}
