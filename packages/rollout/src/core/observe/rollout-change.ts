// Notices that a new rollout has begun since the progress was stored, and says what then becomes of
// the tracked nodes.
import { parseRequestTarget } from '@gardener-inplace/node-state/internal';
import { awaitsVersion, type RolloutNode } from '../node.js';
import type { RolloutProgress } from '../record/progress.js';
import { type Track, unpackTracks } from '../record/track.js';
import type { StartContext } from '../types.js';
import { uidOf } from './nodes.js';

/**
 * Whether the stored progress belongs to an earlier rollout. Not every driver can report a new
 * target, but a finished node that needs another update also shows that the pool has changed.
 */
export function beginsNewRollout(context: StartContext, stored: RolloutProgress): boolean {
  if (context.isNewRollout === true) return true;

  const isRunning = (name: string): boolean => stored.running.some((entry) => entry.name === name);
  return [...stored.lastWave, ...stored.canaries].some(
    (name) => needsVersionAgain(context.nodeNamed(name)) && !isRunning(name),
  );
}

function needsVersionAgain(member: RolloutNode | undefined): boolean {
  if (member === undefined || !awaitsVersion(member)) return false;

  // A node that has finished only a requested update, under another target of the pool, needs the
  // version for the first time.
  const request = parseRequestTarget(member.marks.lastUpdate);
  return request === undefined || request.base === member.target;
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
