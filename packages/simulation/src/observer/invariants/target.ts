import {
  parseAttempt,
  claimOf,
  hasApplied,
  hasSucceeded,
  label,
  type Observed,
  ownerOf,
} from '../world.js';
import { type Invariant, isMachine, type Sight } from './invariant.js';

export const target: Invariant = {
  number: 4,
  title: 'Results: a success counts only for the requested update',
  isBroken: (sight) => {
    const { before, after, world } = sight;
    if (
      !isMachine(sight) ||
      before === undefined ||
      after === undefined ||
      ownerOf(before) === ownerOf(after)
    ) {
      return undefined;
    }
    const node = world.get('nodes', label(after, 'node') ?? '');
    const attempt = parseAttempt(node);
    if (attempt === undefined || isFromBefore(attempt.started, node)) {
      return judgeByNode(sight, node);
    }
    if (attempt.ended === undefined) return 'moved without a finished attempt';
    const set = world.all('machinesets').find(({ metadata }) => metadata?.uid === ownerOf(after));
    return attempt.target === label(set, 'machine-template-hash') ? undefined : unreached;
  },
};

const unreached = 'moved to a set that its node did not reach';

/** Another agent did the work since then, one that records no attempts. */
const isFromBefore = (started: string | undefined, node: Observed | undefined): boolean => {
  const since = claimOf(node)?.since ?? '';
  return started !== undefined && Date.parse(started) < Date.parse(since);
};

/**
 * gardener-node-agent leaves its result and the checksum of what it applied, and no record of the
 * attempt.
 */
function judgeByNode({ world }: Sight, node: Observed | undefined): string | undefined {
  if (!hasSucceeded(node)) return 'moved without a finished attempt';
  return hasApplied(world, node) === false ? unreached : undefined;
}
