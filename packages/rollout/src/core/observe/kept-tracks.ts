// Decides which tracks stay in the record: in every plan, when further nodes start, and when a new
// rollout begins. tracks.ts adds the tracks, and follow-node.ts changes them.
// record/track.ts describes their states.
import type { RolloutProgress } from '../record/progress.js';
import { type Track, unpackTracks } from '../record/track.js';
import type { StartContext } from '../types.js';
import { uidOf } from './nodes.js';
import type { Tracking } from './tracks.js';

/**
 * A node that is back and healthy needs its track only while it is a canary, or while the rollout
 * waits for the pods of its wave.
 */
export function dropFinishedTracks(
  { policy }: StartContext,
  { canaries, lastWave }: RolloutProgress,
  { tracks }: Tracking,
): Tracking['tracks'] {
  const awaitedWave = policy.waitForPods === true ? lastWave : [];
  const isNeeded = ({ name, state }: Track): boolean =>
    state !== 'back' || canaries.includes(name) || awaitedWave.includes(name);
  return new Map([...tracks].filter(([, track]) => isNeeded(track)));
}

/**
 * Once further nodes start, a node that is back is no longer tracked, unless it is a canary. A node
 * that starts gets a new track.
 */
export function keepTracks(
  { tracks }: Tracking,
  canaries: readonly string[],
  started: readonly string[],
): readonly Track[] {
  return [...tracks.values()].filter(({ name, state }) => {
    if (started.includes(name)) return false;
    return state !== 'back' || canaries.includes(name);
  });
}

/**
 * A new target releases the slots that nodes kept because of the old one. Their baselines stay,
 * because the next version has to be compared with the state before the damage.
 */
export function tracksInNewRollout(
  { nodeNamed }: StartContext,
  stored: RolloutProgress,
): readonly Track[] {
  const tracks: Track[] = [];
  for (const track of unpackTracks(stored)) {
    const member = nodeNamed(track.name);
    if (member !== undefined) {
      const uid = uidOf(member);
      tracks.push({ ...track, uid, state: 'waiting', since: undefined, hasFailed: false });
    } else if (track.isControlPlane === true) {
      // No version brings back the etcd vote of a lost control plane node, so its track stays.
      tracks.push(track);
    }
  }
  return tracks;
}
