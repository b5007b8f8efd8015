import { isUser } from '../programs.js';
import { parseAttempt, claimOf, hasSucceeded, isTaken, poolOf, parseSlots } from '../world.js';
import { isNode, type Sight } from './invariant.js';

export const restartTitle = 'Restarts: after a crash, no update is repeated or forgotten';

/**
 * Judges with a memory: what a process that starts from nothing must find in the cluster instead of
 * doing it again.
 */
export function createRestartJudge(): (sight: Sight) => string | undefined {
  const begun = new Map<string, Set<string>>();
  const reached = new Map<string, string>();

  const repeated = ({ before, after, write }: Sight): string | undefined => {
    const attempt = parseAttempt(after);
    if (attempt?.started === undefined || attempt.started === parseAttempt(before)?.started) {
      return undefined;
    }
    const node = after?.metadata?.uid ?? write.name;
    const known = begun.get(node) ?? new Set<string>();
    begun.set(node, known);
    const id = `${attempt.target ?? ''} of ${claimOf(after)?.since ?? ''}`;
    if (known.has(id)) return `began a second time for target ${id}`;
    known.add(id);
    return undefined;
  };

  const claimedTwice = ({ before, after, write }: Sight): string | undefined => {
    const node = after?.metadata?.uid ?? write.name;
    const had = claimOf(before);
    const has = claimOf(after);
    if (had !== undefined && has === undefined && hasSucceeded(before)) {
      reached.set(node, had.target);
    }
    if (has === undefined || isUser(write.userAgent)) return undefined;
    if (had === undefined) {
      return reached.get(node) === has.target
        ? 'claimed again for the target that it reached'
        : undefined;
    }
    return had.target === has.target && had.since !== has.since
      ? 'claimed a second time for one target'
      : undefined;
  };

  const lostSlot = ({ before, after, world, write, programs }: Sight): string | undefined => {
    if (
      write.resource.plural !== 'machinedeployments' ||
      after === undefined ||
      !programs.isOurs(write.userAgent)
    ) {
      return undefined;
    }
    const kept = parseSlots(after);
    const lost = Object.entries(parseSlots(before)).filter(([name, { uid, since }]) => {
      const node = world.get('nodes', name);
      return (
        kept[name]?.since !== since &&
        node?.metadata?.uid === uid &&
        isTaken(node) &&
        claimOf(node)?.since === since
      );
    });
    return lost.length === 0
      ? undefined
      : `dropped the selection of ${lost.map(([name]) => name).join(', ')}, whose update has not ended`;
  };

  /**
   * The next leader counts what the record holds: a claim that it does not hold yet may be one too
   * many.
   */
  const unrecorded = ({ before, after, world, write, programs }: Sight): string | undefined => {
    const has = claimOf(after);
    // A node that holds a slot keeps it under another target.
    if (
      has === undefined ||
      has.since === '' ||
      isTaken(before) ||
      !programs.isController(write.userAgent)
    ) {
      return undefined;
    }
    const deployments = world
      .all('machinedeployments')
      .filter((deployment) => poolOf(deployment) === poolOf(after));
    const isRecorded = deployments.some(
      (deployment) => parseSlots(deployment)[write.name]?.since === has.since,
    );
    return deployments.length === 0 || isRecorded
      ? undefined
      : 'claimed before its pool had stored the selection';
  };

  return (sight) =>
    isNode(sight) ? (repeated(sight) ?? claimedTwice(sight) ?? unrecorded(sight)) : lostSlot(sight);
}
