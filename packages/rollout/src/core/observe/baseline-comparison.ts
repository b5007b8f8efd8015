// Compares an updated node with its baseline. A node that has lost something, or has a new problem,
// is degraded. It is neither cordoned nor replaced for that.
import type { Node, Pod, Taint } from '@gardener-inplace/api';
import { namesProblem, reportsHealth } from '../../node/conditions.js';
import { parseProblemConditions } from '../../node/taints.js';
import { isReady, own, podName } from '../../objects/helpers.js';
import type { Rules } from '../../policy/rules.js';
import type { RolloutNode } from '../node.js';
import type { Regression } from '../outcome.js';
import type { Baseline } from '../record/track.js';
import type { StartContext } from '../types.js';
import {
  comparableConditions,
  comparableTaints,
  isAtLeast,
  isStaticPod,
  type NodeBaseline,
  taintName,
  unreadyDaemons,
} from './baseline.js';
import { compareDraDevices } from './dra-devices.js';
import { stableNameOf } from './pods.js';
import { identifyWorkload } from './workload-names.js';

export const notReady: Regression = { text: 'the node is not ready' };

/** machine-controller-manager notes here which taints the node's pool asks for. */
const lastAppliedAnnotation = 'node.machine.sapcloud.io/last-applied-anno-labels-taints';

/**
 * Lists the regressions of an updated node. Empty if it has none, or is not compared with its
 * baseline.
 *
 * @param suspectPods the node's pods whose problems the update may have caused
 */
export function compareWithBaseline(
  baseline: Baseline,
  member: RolloutNode,
  suspectPods: readonly Pod[],
  { rules, realPool }: StartContext,
): readonly Regression[] {
  const before = baseline.node;
  if (before === undefined || !rules.comparesWithBaseline) return [];
  if (!isReady(member.node)) return [notReady];

  return [
    ...compareAllocatable(before, member, rules),
    ...compareDraDevices(before, realPool?.resourceSlices, member.name, rules.mayChange),
    ...compareConditions(before, member, rules),
    ...compareTaints(before, member, rules),
    ...compareDaemons(baseline, suspectPods, rules),
  ];
}

function compareAllocatable(
  before: NodeBaseline,
  { node }: RolloutNode,
  { mayChange }: Rules,
): readonly Regression[] {
  const amountNow = (name: string): string => String(own(node.status?.allocatable, name) ?? '0');
  return Object.entries(before.devices)
    .filter(([name, amountBefore]) => !isAtLeast(amountNow(name), amountBefore) && !mayChange(name))
    .map(([name, amountBefore]) => ({
      subject: name,
      text: `allocatable ${name} fell from ${amountBefore} to ${amountNow(name)}`,
    }));
}

function compareConditions(
  before: NodeBaseline,
  { node, settings }: RolloutNode,
  { mayChange }: Rules,
): readonly Regression[] {
  const problems = parseProblemConditions(settings.problemConditions);
  return comparableConditions(node)
    .filter(([type, isTrue]) => hasTurnedBad(type, isTrue, own(before.conditions, type), problems))
    .filter(([type]) => !mayChange(type))
    .map(([type, isTrue]) => ({ subject: type, text: `condition ${type} is ${isTrue}` }));
}

/**
 * @param wasTrue undefined if the baseline does not have the condition
 * @param problems the condition types that are configured to make the node unhealthy
 */
function hasTurnedBad(
  type: string,
  isTrue: boolean,
  wasTrue: boolean | undefined,
  problems: readonly string[],
): boolean {
  if (problems.includes(type)) return isTrue && wasTrue !== true;

  // A condition such as `GPUHealthy` or `EtcdIsVoter` is good while it is true.
  if (reportsHealth(type)) return wasTrue === true && !isTrue;

  // A monitor may add a condition only when there is a problem. So a new condition counts if its
  // name says that it is one.
  if (wasTrue === undefined) return isTrue && namesProblem(type);
  return isTrue && !wasTrue;
}

/** A taint that the node's pool asks for is expected, even if it is new. */
function compareTaints(
  before: NodeBaseline,
  { node, settings }: RolloutNode,
  { mayChange }: Rules,
): readonly Regression[] {
  const newTaints = comparableTaints(node).filter(
    (taint) => !before.taints.includes(taintName(taint)) && !mayChange(taint.key),
  );
  if (newTaints.length === 0) return [];

  const wantedKeys = [...taintKeys(settings.wantedTaints), ...taintKeys(readPoolTaints(node))];
  return newTaints
    .filter(({ key }) => !wantedKeys.includes(key))
    .map((taint) => ({ subject: taint.key, text: `taint ${taintName(taint)} is new` }));
}

/** Returns the keys of a list of taints that nothing has validated. */
function taintKeys(taints: unknown): readonly unknown[] {
  return Array.isArray(taints) ? taints.map((taint: Partial<Taint> | null) => taint?.key) : [];
}

/** Undefined if the annotation is missing or malformed. */
function readPoolTaints({ metadata }: Node): unknown {
  try {
    const lastApplied = JSON.parse(metadata?.annotations?.[lastAppliedAnnotation] ?? '{}') as Node;
    return lastApplied.spec?.taints;
  } catch {
    return undefined;
  }
}

/** Only the pods that exist are judged, so a DaemonSet pod that is gone does not count. */
function compareDaemons(
  before: Baseline,
  pods: readonly Pod[],
  { mayChange }: Rules,
): readonly Regression[] {
  return unreadyDaemons(pods)
    .filter((pod) => !before.unready.includes(stableNameOf(pod)) && !mayChange(stableNameOf(pod)))
    .map((pod) => ({
      subject: identifyWorkload(pod).name,
      text: `${describeDaemon(pod)} is not ready`,
    }));
}

function describeDaemon(pod: Pod): string {
  if (isStaticPod(pod)) return `static pod ${podName(pod)}`;
  return `pod ${podName(pod)} of DaemonSet ${stableNameOf(pod)}`;
}
