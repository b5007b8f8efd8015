import { annotation, hasSoftTaint, isTaken, label, type Observed, softTaintKey } from '../world.js';
import { type Invariant, isNode } from './invariant.js';

export const foreignMarks: Invariant = {
  number: 8,
  title: 'Other tools: their labels, annotations, taints and conditions are kept',
  isBroken: (sight) => {
    const { before, after, write, programs } = sight;
    if (
      !isNode(sight) ||
      before === undefined ||
      after === undefined ||
      !programs.isOurs(write.userAgent)
    ) {
      return undefined;
    }
    const kept = collectForeignMarks(after);
    const lost = [...collectForeignMarks(before)]
      .filter(([mark, value]) => kept.get(mark) !== value)
      .map(([mark]) => mark);
    if (hasForeignSoftTaint(before) && (!hasSoftTaint(after) || taintOwner(after))) {
      lost.push(`taint ${softTaintKey}:PreferNoSchedule`);
    }
    return lost.length === 0 ? undefined : `lost or changed ${lost.join(', ')}`;
  },
};

const ourMarks =
  /^(node\.machine\.sapcloud\.io\/|cluster-autoscaler\.kubernetes\.io\/scale-down-disabled|inplace\.gardener\.cloud\/|worker\.gardener\.cloud\/kubernetes-version$|checksum\/cloud-config-data$|node-agent\.gardener\.cloud\/)/;
const ourTaints: readonly string[] = [
  softTaintKey,
  'node.gardener.cloud/critical-components-not-ready',
  'inplace.gardener.cloud/closed',
];
const ourCondition = 'InPlaceUpdate';

const taintOwner = (node: Observed): string | undefined =>
  annotation(node, 'inplace.gardener.cloud/tainted-by');

/**
 * On a candidate without a recorded owner, the taint belongs to a rollout that
 * machine-controller-manager began.
 */
function hasForeignSoftTaint(node: Observed): boolean {
  const isInRollout =
    label(node, 'node.machine.sapcloud.io/candidate-for-update') !== undefined || isTaken(node);
  return (
    hasSoftTaint(node) && (taintOwner(node) === undefined ? !isInRollout : taintOwner(node) === '')
  );
}

/** Every mark of others on a node with what it says. */
function collectForeignMarks({ metadata, spec, status }: Observed): ReadonlyMap<string, string> {
  const own = (
    entries: Readonly<Record<string, string>> = {},
  ): readonly (readonly [string, string])[] =>
    Object.entries(entries).filter(([key]) => !ourMarks.test(key));
  return new Map([
    ...own(metadata?.labels).map(([key, value]) => [`label ${key}`, value] as const),
    ...own(metadata?.annotations).map(([key, value]) => [`annotation ${key}`, value] as const),
    ...(spec?.taints ?? [])
      .filter(({ key }) => !ourTaints.includes(key))
      .map(({ key, value = '', effect }) => [`taint ${key}:${effect}`, value] as const),
    ...(status?.conditions ?? [])
      .filter(({ type }) => type !== ourCondition)
      .map(
        ({ type, status: holds, reason = '' }) =>
          [`condition ${type}`, `${holds} ${reason}`] as const,
      ),
  ]);
}
