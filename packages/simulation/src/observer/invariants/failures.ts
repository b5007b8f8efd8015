import { isUser } from '../programs.js';
import { annotation, hasSucceeded, isTaken, label, type Observed } from '../world.js';
import { type Invariant, isNode } from './invariant.js';

export const failures: Invariant = {
  number: 6,
  title: 'Failures: a failed node keeps counting as unavailable',
  isBroken: (sight) => {
    const { before, after, write } = sight;
    if (!isNode(sight) || after === undefined || !isTaken(before) || isUser(write.userAgent)) {
      return undefined;
    }
    // A release removes the mark and the claim in one patch, so the state before it counts too.
    if (!isTaken(after)) {
      return hasUpdateFailed(before) || hasUpdateFailed(after)
        ? 'stopped counting as unavailable while failed'
        : undefined;
    }
    const isRetried =
      hasUpdateFailed(before) &&
      !hasUpdateFailed(after) &&
      !hasSucceeded(after) &&
      targetOf(before) === targetOf(after);
    return isRetried
      ? 'its failure was cleared without a retry by a user or a new target'
      : undefined;
  },
};

const targetOf = (node: Observed | undefined): string | undefined =>
  annotation(node, 'inplace.gardener.cloud/target');
const result = (node: Observed | undefined): string | undefined =>
  label(node, 'node.machine.sapcloud.io/update-result');
const hasUpdateFailed = (node: Observed | undefined): boolean =>
  !hasSucceeded(node) &&
  (result(node) === 'failed' ||
    label(node, 'node.machine.sapcloud.io/update-failed') !== undefined);
