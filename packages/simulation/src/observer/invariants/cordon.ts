import { annotation, type Observed } from '../world.js';
import { type Invariant, isNode } from './invariant.js';

export const cordon: Invariant = {
  number: 3,
  title: 'Cordons: a node that someone else cordoned stays cordoned',
  isBroken: (sight) => {
    const { before, after, write, programs } = sight;
    if (
      !isNode(sight) ||
      after === undefined ||
      before?.spec?.unschedulable !== true ||
      isClaimed(before)
    ) {
      return undefined;
    }
    if (!programs.isOurs(write.userAgent)) return undefined;
    if (after.spec?.unschedulable !== true) {
      return `${write.userAgent} uncordoned a node that someone else had cordoned`;
    }
    return isClaimed(after)
      ? `${write.userAgent} took ownership of someone else's cordon`
      : undefined;
  },
};

const isClaimed = (node: Observed): boolean =>
  annotation(node, 'inplace.gardener.cloud/cordoned-by') !== undefined;
