import { parseAttempt, isTaken, mayBegin, type Observed } from '../world.js';
import { type Invariant, isNode } from './invariant.js';

export const order: Invariant = {
  number: 2,
  title: 'Order: a node is drained before its update begins',
  isBroken: (sight) => {
    const { before, after, world, write, programs } = sight;
    if (!isNode(sight) || after === undefined) return undefined;
    const isOpened = before?.spec?.unschedulable === true && after.spec?.unschedulable !== true;
    if (isOpened && isTaken(after) && programs.isOurs(write.userAgent)) {
      return 'uncordoned before its update had ended or was canceled';
    }
    if (!mayBegin(before) && mayBegin(after)) {
      const left = world
        .all('pods')
        .filter((pod) => pod.spec?.nodeName === write.name && mustLeave(pod));
      if (left.length > 0) return `marked ready with ${left.length} pods on it`;
    }
    const earlier = parseAttempt(before);
    const attempt = parseAttempt(after);
    const begins =
      attempt !== undefined && attempt.ended === undefined && attempt.started !== earlier?.started;
    if (begins && !mayBegin(before)) return 'began to update before it was marked ready';
    if (
      begins &&
      earlier !== undefined &&
      earlier.ended === undefined &&
      earlier.target === attempt.target
    ) {
      return 'began twice for one target';
    }
    return undefined;
  },
};

const mustLeave = ({ metadata, status }: Observed): boolean =>
  metadata?.ownerReferences?.some(({ kind }) => kind === 'DaemonSet') !== true &&
  metadata?.annotations?.['kubernetes.io/config.mirror'] === undefined &&
  status?.phase !== 'Succeeded' &&
  status?.phase !== 'Failed';
