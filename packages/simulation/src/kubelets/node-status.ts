import {
  compareQuantities,
  type Condition,
  type Node,
  type NodeStatus,
  type Taint,
} from '@gardener-inplace/api';
import {
  defaultGates,
  discover,
  isMechanismOn,
  releaseOf,
  reportedFeatures,
  requiredForScheduling,
} from '@gardener-inplace/declared-features';
import type { HostFacts } from './host.js';

const notReadyTaint = 'node.kubernetes.io/not-ready';

/** The object that a kubelet creates for itself. */
export const registration = ({ metadata, spec }: Node, facts: HostFacts): Node => ({
  apiVersion: 'v1',
  kind: 'Node',
  ...(metadata === undefined ? {} : { metadata }),
  ...(spec === undefined ? {} : { spec }),
  status: { nodeInfo: buildNodeInfo(facts) },
});

export interface Moment {
  /** RFC 3339. */
  readonly now: string;
  /** Whether a machine that is down is told so here, or by the node life cycle. */
  readonly tellsDown: boolean;
}

/**
 * The patch that a kubelet, or the node lifecycle controller for it, would send now. Undefined if
 * the status is up to date.
 */
export function nodeStatus(
  node: Node,
  manifest: Node,
  facts: HostFacts,
  { now, tellsDown }: Moment,
): NodeStatus | undefined {
  if (!facts.isUp && !tellsDown) return undefined;
  const before = node.status ?? {};
  const present = ({ type }: Condition) =>
    before.conditions?.find((condition) => condition.type === type);
  const isPresent = (condition: Condition): boolean =>
    present(condition)?.status === condition.status;
  const conditions = [readyCondition(facts), ...(facts.isUp ? problemConditions(facts) : [])].map(
    (condition) => ({
      ...condition,
      lastTransitionTime:
        (isPresent(condition) ? present(condition)?.lastTransitionTime : undefined) ?? now,
    }),
  );
  const declared = facts.isUp
    ? declaredBy(facts, before.declaredFeatures)
    : before.declaredFeatures;
  const info = buildNodeInfo(facts);
  const { capacity, addresses } = manifest.status ?? {};
  const allocatable = facts.allocatable
    ? { ...manifest.status?.allocatable, ...facts.allocatable }
    : manifest.status?.allocatable;
  const isReported =
    sameText(before.nodeInfo, info) &&
    sameList(before.declaredFeatures, declared) &&
    sameQuantities(before.allocatable, facts.allocatable);
  if (conditions.every(isPresent) && (!facts.isUp || isReported)) return undefined;
  const features = declared === undefined ? {} : { declaredFeatures: declared };
  return {
    conditions,
    ...(facts.isUp ? { nodeInfo: info, ...features } : {}),
    ...(addresses === undefined ? {} : { addresses }),
    ...(capacity === undefined ? {} : { capacity }),
    ...(allocatable === undefined ? {} : { allocatable }),
  };
}

/**
 * The taints of a node whose host is up and has gone from the taints `earlier` to `wanted`.
 * Undefined if the node has them.
 */
export function nodeTaints(
  node: Node,
  wanted: readonly Taint[],
  earlier: readonly Taint[],
): readonly Taint[] | undefined {
  const isIn = (list: readonly Taint[], { key, effect }: Taint): boolean =>
    list.some((each) => each.key === key && each.effect === effect);
  const present = node.spec?.taints ?? [];
  const kept = present.filter(
    (taint) => isIn(wanted, taint) || !(taint.key === notReadyTaint || isIn(earlier, taint)),
  );
  const added = wanted.filter((taint) => !isIn(present, taint));
  return kept.length === present.length && added.length === 0 ? undefined : [...kept, ...added];
}

/** Gates that decide what the kubelet declares: those of its release, then its own settings. */
export function declaredBy(
  { kubeletVersion, featureGates = {}, runtimeFeatures, cpuManagerPolicy }: HostFacts,
  previous?: readonly string[],
): readonly string[] | undefined {
  // A host may report any version, for example from a damaged file.
  if (!requiredForScheduling({}, kubeletVersion).ok) return previous;

  const release = releaseOf(kubeletVersion);
  if (!isMechanismOn(release, featureGates)) return previous;
  const discovered = discover({
    kubeletVersion,
    featureGates: { ...defaultGates(release), ...featureGates },
    ...(runtimeFeatures === undefined ? {} : { runtimeFeatures }),
    ...(cpuManagerPolicy === undefined ? {} : { cpuManagerPolicy }),
  });
  return reportedFeatures(discovered.length > 0 ? discovered : undefined, previous, {
    version: kubeletVersion,
    featureGates,
  });
}

const readyCondition = ({ isUp }: HostFacts) =>
  isUp
    ? ({
        type: 'Ready',
        status: 'True',
        reason: 'KubeletReady',
        message: 'the kubelet says that it is ready',
      } as const)
    : ({
        type: 'Ready',
        status: 'Unknown',
        reason: 'NodeStatusUnknown',
        message: 'the kubelet has stopped reporting',
      } as const);

const problemConditions = ({ conditions = {} }: HostFacts): readonly Condition[] =>
  Object.entries(conditions).map(([type, isTrue]) => ({
    type,
    status: isTrue ? 'True' : 'False',
    reason: isTrue ? type : `No${type}`,
  }));

const buildNodeInfo = ({ bootID, osImage, kubeletVersion }: HostFacts) => ({
  bootID,
  osImage,
  kubeletVersion: `v${kubeletVersion.replace(/^v/, '')}`,
});

const sameText = (a: object | undefined, b: object): boolean =>
  Object.entries(b).every(
    ([key, value]) => (a as Readonly<Record<string, unknown>> | undefined)?.[key] === value,
  );

const sameList = (a: readonly string[] | undefined, b: readonly string[] | undefined): boolean =>
  (a ?? []).join('\n') === (b ?? []).join('\n');

/** A real API server rewrites `1024Mi` as `1Gi`. */
const sameQuantities = (
  present: NodeStatus['allocatable'],
  wanted: NodeStatus['allocatable'] = {},
): boolean =>
  Object.entries(wanted).every(([name, quantity]) => {
    const order = compareQuantities(present?.[name] ?? '', quantity);
    return order.ok ? order.value === 0 : present?.[name] === quantity;
  });
