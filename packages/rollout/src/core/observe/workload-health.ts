// Whether a pod's problem is the version's fault. A workload has a regression on an updated node if
// it fails there, and was healthy before or is healthy on the pool's nodes without the update.
// Nothing shows which version other nodes have, so their pods are only counted.
import type { Pod } from '@gardener-inplace/api';
import { fnv32a } from '@gardener-inplace/api/helpers';
import { staysBecause } from '../../drain/pods.js';
import { successTime } from '../../node/history.js';
import {
  controllerOf,
  countWhere,
  groupBy,
  isReady,
  lazy,
  memoized,
  own,
  podName,
} from '../../objects/helpers.js';
import { isRejected } from '../../objects/pod-status.js';
import { day } from '../../objects/time.js';
import { hasHadFault, type RolloutNode } from '../node.js';
import type { PoolMemory, RolloutProgress, Track } from '../record/progress.js';
import type { StartContext } from '../types.js';
import { itemsThatFit } from './baseline.js';
import {
  crashedWithin,
  isActive,
  isActiveAndReady,
  lacksImage,
  stableNameOf,
  longestBackoff,
  nothingStarts,
  provingTime,
  type PodProblem,
  diagnosePod,
  workloadOf,
} from './pods.js';
import { mayChange, identifyWorkload, workloadTitle } from './workload-names.js';

/** A pod's problem that the update of its node may have caused. */
export interface PodRegression extends PodProblem {
  readonly pod: Pod;
  /** Names the pod and its problem. */
  readonly description: string;
  /** The description, followed by the comparison that points to the update. */
  readonly cause: string;
  /** Its workload is known to have run without the update. */
  readonly wasHealthy: boolean;
}

/** What is wrong on a recently updated node. Only the stage `failed` makes the node unhealthy. */
export interface Finding
  extends Partial<Omit<PodRegression, 'stage' | 'cause'>>, Pick<PodRegression, 'stage' | 'cause'> {
  readonly node: RolloutNode;
  /** What has degraded, if it is not a pod. */
  readonly subjects?: readonly string[] | undefined;
}

type Kind = PodProblem['kind'] | 'restarts';
type Memory = Pick<RolloutProgress, 'wasReady' | 'broken'>;

/**
 * A node that is up to date without an update of ours may have either version. It clears nothing,
 * and proves nothing.
 */
export interface KnownVersions {
  /** Whether a node is known to be without the update. */
  readonly isOld: (node: string) => boolean;
  /** Whether it is in service, and known to have got the update. */
  readonly isNew: (node: RolloutNode) => boolean;
  /** Whether it is up to date without an update of ours, and looks like the updated nodes. */
  readonly mayBeNew: (node: RolloutNode) => boolean;
}

export interface WorkloadHealth extends KnownVersions {
  /**
   * Whether the problem is not the update's fault: the pod had such a problem before, its workload
   * has it on old nodes too or is proven, or a user has allowed it.
   */
  isIgnored(pod: Pod, kind: Kind, track?: Track): boolean;
  /** Why such a problem of the pod would be the version's fault. Undefined if it would not. */
  comparison(pod: Pod, kind: Kind, track?: Track): string | undefined;
  /**
   * Whether half of the pods with this template key on old nodes have had such a problem for
   * minutes.
   */
  failsOnOldNodes(key: string, kind: PodProblem['kind']): boolean;
  /** Whether a drain has moved the pod's workload, which now has fewer ready pods than before. */
  isMissed(pod: Pod): boolean;
  /** The regressions of the node's pods, the most serious first. */
  regressionsOn(node: string, track?: Track): readonly PodRegression[];
  /** The pods on a node, without those rejected pods whose rejection is ignored. */
  judged(node: string, track?: Track): readonly Pod[];
  /** What to remember when these nodes begin their updates. */
  remember(nodes: readonly string[]): Memory;
}

/** These keep the record small. The workloads that were evicted last stay. */
const maximumReadyCounts = 1000;
const maximumBrokenCharacters = 10_000;

export const belongsToNode = (pod: Pod): boolean =>
  ['daemon-set', 'mirror'].includes(staysBecause(pod) ?? '');

const revisionHashOf = ({ metadata }: Pod): string =>
  metadata?.labels?.['controller-revision-hash'] ?? '';

/**
 * A StatefulSet keeps its name when its template changes, but each template is judged separately.
 */
function templateName(pod: Pod): string {
  const { kind, name = '' } = controllerOf(pod) ?? {};
  return kind === 'StatefulSet'
    ? `${pod.metadata?.namespace ?? ''}/${name}@${revisionHashOf(pod)}`
    : stableNameOf(pod);
}

/** Letters first, so that no key is an integer and the order of the keys is kept. */
export const templateKey = (pod: Pod): string => `w${fnv32a(templateName(pod)).toString(36)}`;

/**
 * The entries of `broken`: one for a pod and its replacement, and one for each kind of problem that
 * a whole workload has.
 */
const podEntry = (pod: Pod): string =>
  belongsToNode(pod) ? `${stableNameOf(pod)} on ${pod.spec?.nodeName}` : stableNameOf(pod);
const workloadEntry = (pod: Pod, kind: Kind): string => `${templateName(pod)} ${kind}`;

/**
 * The entry of a workload ends with the number of its pods that were healthy on old nodes
 * meanwhile, if any were.
 */
function splitEntry(entry: string): readonly [entry: string, healthyCount: number] {
  const [, withoutCount = entry, healthyCount = 0] =
    /^(.* (?:fails|unready)) (\d+)$/.exec(entry) ?? [];
  return [withoutCount, Number(healthyCount)];
}

const joinEntry = ([entry, healthyCount]: readonly [string, number]): string =>
  healthyCount === 0 ? entry : `${entry} ${healthyCount}`;

const kinds: readonly Kind[] = ['fails', 'unready', 'restarts'];

const seriousness = { failed: 0, slow: 1, starting: 2 } as const;

export function createWorkloadHealth(
  context: StartContext,
  memory: PoolMemory,
  versions: KnownVersions,
): WorkloadHealth {
  const { wasReady, broken = [], proven, ill, harms = [] } = memory;
  const { isOld } = versions;
  const { members = context.nodes, pods = [], nodeNamed, podsOn, rules, setAside, time } = context;
  const nodeOf = ({ spec }: Pod): string => spec?.nodeName ?? '';
  const diagnose = (pod: Pod): PodProblem | undefined =>
    diagnosePod(pod, time, nodeNamed(nodeOf(pod))?.node);
  const byOwner = lazy(() => groupBy(pods.filter(isActive), workloadOf));
  const podsByTemplate = memoized((owner: string) =>
    groupBy(byOwner().get(owner) ?? [], templateName),
  );
  const findPeers = (pod: Pod): readonly Pod[] =>
    podsByTemplate(workloadOf(pod) ?? '').get(templateName(pod)) ?? [pod];
  const has = (pod: Pod, kind: Kind): boolean => {
    if (kind === 'restarts') return crashedWithin(pod, day, time);
    const problem = diagnose(pod);
    return (
      problem !== undefined &&
      problem.stage !== 'starting' &&
      (kind === 'unready' || problem.kind === 'fails')
    );
  };
  const isOnNewNode = (pod: Pod): boolean => {
    const member = nodeNamed(nodeOf(pod));
    return member !== undefined && versions.isNew(member);
  };
  const summarizePeers = memoized((peers: readonly Pod[]) => {
    const old = peers.filter((pod) => isOld(nodeOf(pod)));
    // A crash loop shows as ready between two crashes.
    const healthyOnOldNodes = old.filter(
      (pod) => isReady(pod) && !crashedWithin(pod, longestBackoff, time),
    );
    const areLooping = old.every(
      (pod) => has(pod, 'fails') || crashedWithin(pod, longestBackoff, time),
    );
    // One broken replica is no reason to ignore the problems of the others.
    const problemsOnOldNodes = kinds.filter(
      (kind) =>
        old.length > 0 &&
        (areLooping || 2 * countWhere(old, (pod) => has(pod, kind)) >= old.length),
    );
    const hasRun = peers.some((pod) => isReady(pod) && isOnNewNode(pod));
    return {
      problemsOnOldNodes,
      healthyOnOldNodes,
      hasRun,
      ready: countWhere(peers, isActiveAndReady),
      revisions: new Set(old.map(revisionHashOf)),
    };
  });
  const known = new Map(broken.map(splitEntry));

  /** A DaemonSet with a wrong image tag stops at its first pod, wherever that is. */
  function hasWrongTag(pod: Pod): boolean {
    const revisions = lacksImage(pod) ? summarizePeers(findPeers(pod)).revisions : new Set();
    return revisions.size > 0 && !revisions.has(revisionHashOf(pod));
  }

  /**
   * Time on other nodes shows that the version works. It does not show that this node has come back
   * intact.
   */
  function isUntested(name: string): boolean {
    const member = nodeNamed(name);
    const updatedAt = member?.state === 'updating' ? time : member && successTime(member.marks);
    return (
      own(ill, name) !== undefined ||
      (updatedAt !== undefined && time - updatedAt < provingTime(rules))
    );
  }

  function isProven(pod: Pod): boolean {
    const covered = proven && own(proven, templateKey(pod));
    const member = covered === undefined ? undefined : nodeNamed(nodeOf(pod));
    if (
      covered === undefined ||
      member === undefined ||
      (belongsToNode(pod) && isUntested(member.name))
    ) {
      return false;
    }
    return (
      covered >=
      (versions.mayBeNew(member) ? lastUpdate() : (successTime(member.marks) ?? Infinity))
    );
  }

  const lastUpdate = lazy(() =>
    members.reduce((last, { marks }) => Math.max(last, successTime(marks) ?? 0), 0),
  );

  /** Whether any application runs on the version of this rollout, or of an earlier one. */
  const carriesPods = memoized((isOfThisRollout: boolean) => {
    const hasVersion = (member: RolloutNode): boolean =>
      member.isOfThisRollout === true ||
      (!isOfThisRollout && successTime(member.marks) !== undefined);
    const runsPods = ({ name }: RolloutNode): boolean =>
      podsOn(name).some((pod) => isActiveAndReady(pod) && !belongsToNode(pod));
    return members.some((each) => hasVersion(each) && !hasHadFault(harms, each) && runsPods(each));
  });

  const oldPods = lazy(() =>
    groupBy(
      pods.filter((pod) => isActive(pod) && isOld(nodeOf(pod))),
      templateKey,
    ),
  );

  function failsOnOldNodes(key: string, kind: PodProblem['kind']): boolean {
    const old = oldPods().get(key) ?? [];
    return (
      old.length > 0 &&
      2 * countWhere(old, (pod) => has(pod, kind) && diagnose(pod)?.stage === 'failed') >=
        old.length
    );
  }

  const canShowRegression = (pod: Pod): boolean =>
    rules.countsWorkloadsIn(pod.metadata?.namespace) || belongsToNode(pod);
  const isIgnored = (pod: Pod, kind: Kind, track?: Track): boolean =>
    isProven(pod) || isUnrelated(pod, kind, track);

  /**
   * A pod that the kubelet rejects or never sets up may show a fault of the node, so it counts in
   * any namespace.
   */
  function mayShowNodeFault(pod: Pod): boolean {
    const isNotSetUp =
      nodeOf(pod) !== '' && pod.status?.phase === 'Pending' && diagnose(pod)?.hasError === false;
    return isRejected(pod) || isNotSetUp;
  }

  function isUnrelated(pod: Pod, kind: Kind, track?: Track): boolean {
    if (!canShowRegression(pod) && !mayShowNodeFault(pod)) return true;
    if (mayChange(rules, pod) || setAside?.get(identifyWorkload(pod).name)?.as === 'accepted') {
      return true;
    }
    return (
      failedBefore(pod, kind, track) ||
      summarizePeers(findPeers(pod)).problemsOnOldNodes.includes(kind) ||
      hasWrongTag(pod)
    );
  }

  /**
   * A problem of a whole workload is over once more of its pods are healthy on old nodes. Between
   * two restarts, any pod looks healthy.
   */
  function failedBefore(pod: Pod, kind: Kind, track?: Track): boolean {
    const healthyCountThen = (problemKind: Kind): number | undefined =>
      known.get(workloadEntry(pod, problemKind));
    const isOver = (problemKind: Kind): boolean =>
      summarizePeers(findPeers(pod)).healthyOnOldNodes.length >
      (healthyCountThen(problemKind) ?? Infinity);
    if (healthyCountThen(kind) !== undefined && (kind === 'restarts' || !isOver(kind))) return true;
    // A pod that was down with all the others had no problem of its own.
    if (isOver('unready')) return false;
    return (
      known.has(podEntry(pod)) ||
      known.has(`${podName(pod)} ${kind}`) ||
      track?.baseline?.unready.includes(stableNameOf(pod)) === true
    );
  }

  const isMissed = (pod: Pod): boolean =>
    summarizePeers(findPeers(pod)).ready < (own(wasReady, templateKey(pod)) ?? 0);
  const hasFewerReady = (pod: Pod): boolean => belongsToNode(pod) || isMissed(pod);

  function comparison(pod: Pod, kind: Kind, track?: Track): string | undefined {
    if (!canShowRegression(pod)) return undefined;
    // Jobs fail for many reasons, and are over before they can be compared.
    if (
      controllerOf(pod)?.kind === 'Job' ||
      isIgnored(pod, kind, track) ||
      (kind === 'unready' && !hasFewerReady(pod))
    ) {
      return undefined;
    }
    const { ready, healthyOnOldNodes } = summarizePeers(findPeers(pod));
    const before = own(wasReady, templateKey(pod));
    const workload = workloadTitle(identifyWorkload(pod));
    if (healthyOnOldNodes.length > 0 && healthyOnOldNodes[0] !== pod) {
      return `${workload} is healthy on nodes without the update`;
    }
    if (before !== undefined) {
      return `${workload} had ${before} ready pods before the update, and has ${ready}`;
    }
    return belongsToNode(pod)
      ? `${workload} does not fail on any node without the update`
      : undefined;
  }

  /**
   * Whether a pod that does not start shows that nothing starts on its node. One that has never
   * worked does so only on a new version.
   */
  function testsNode(pod: Pod): boolean {
    const { hasRun, ready } = summarizePeers(findPeers(pod));
    if (isProven(pod)) return hasRun && isUntested(nodeOf(pod));
    const hasWorked = ready > 0 || own(wasReady, templateKey(pod)) !== undefined;
    return (
      hasWorked ||
      (canShowRegression(pod) && !carriesPods(nodeNamed(nodeOf(pod))?.isOfThisRollout === true))
    );
  }

  function regressionsOn(name: string, track?: Track): readonly PodRegression[] {
    const suspects = podsOn(name).flatMap((pod) => {
      const problem = diagnose(pod);
      return problem === undefined || isUnrelated(pod, problem.kind, track)
        ? []
        : { ...problem, pod };
    });
    if (suspects.length === 0) return [];
    const isDead = nothingStarts(podsOn(name), 1);
    const informative = isDead ? suspects.map(({ pod }) => pod).filter(testsNode) : [];
    const areSeveral = nothingStarts(informative, 2);
    return suspects
      .flatMap(({ pod, ...problem }) => {
        const isStuck = isDead && !belongsToNode(pod);
        const compared = comparison(pod, problem.kind, track);
        const isOneOfSeveral = isStuck && areSeveral && informative.includes(pod);
        const why =
          compared ?? (isOneOfSeveral ? 'no other workload starts there either' : undefined);
        // Pods come and go all the time, so a slow one holds nodes back only if its workload misses
        // it.
        const isSlow =
          (isStuck && !summarizePeers(findPeers(pod)).hasRun) ||
          problem.hasError ||
          (problem.stage === 'slow' && hasFewerReady(pod));
        const stageBeforeTimeout = isSlow ? 'slow' : 'starting';
        const stage = problem.stage === 'failed' ? problem.stage : stageBeforeTimeout;
        const description = `pod ${podName(pod)} ${problem.text}`;
        const wasHealthy = compared !== undefined;
        return why === undefined
          ? []
          : ({
              ...problem,
              pod,
              stage,
              description,
              cause: `${description}, while ${why}`,
              wasHealthy,
            } as const);
      })
      .sort((a, b) => seriousness[a.stage] - seriousness[b.stage] || (a.cause < b.cause ? -1 : 1));
  }

  function remember(nodes: readonly string[]): Memory {
    const counts = new Map(Object.entries(wasReady ?? {}));
    const entries = new Map(known);
    const onNodes = nodes.flatMap(podsOn).filter(isActive);
    for (const [pod, ...others] of groupBy(onNodes, templateName).values()) {
      const here = [pod!, ...others];
      const peers = findPeers(pod!);
      const key = templateKey(pod!);
      const isCounted =
        here.some(isReady) && !belongsToNode(pod!) && controllerOf(pod!)?.kind !== 'Job';
      const count = Math.max(
        peers.every(isActiveAndReady) ? 0 : (counts.get(key) ?? 0),
        summarizePeers(peers).ready,
      );
      if (isCounted) counts.delete(key);
      if (isCounted) counts.set(key, count);
      for (const kind of kinds) {
        if (!peers.some((peer) => has(peer, kind) || has(peer, 'fails'))) {
          entries.delete(workloadEntry(pod!, kind));
        }
      }
      // What an earlier version has broken is no reason to ignore a problem.
      const old = here.filter((each) => isOld(nodeOf(each)));
      for (const oldPod of old) {
        const isDown = belongsToNode(oldPod)
          ? diagnose(oldPod) !== undefined
          : stableNameOf(oldPod) === podName(oldPod) && has(oldPod, 'unready');
        if (isDown) entries.set(podEntry(oldPod), 0);
        else entries.delete(podEntry(oldPod));
        if (has(oldPod, 'restarts')) entries.set(workloadEntry(oldPod, 'restarts'), 0);
      }
      // This drain lowers the number of ready pods, which must not make a standby look like a
      // regression.
      for (const peer of isCounted && old.length > 0 ? peers : []) {
        if (diagnose(peer)?.kind === 'unready' && diagnose(peer)?.stage === 'failed') {
          entries.set(`${podName(peer)} unready`, 0);
        }
      }
    }
    const isUnreadyOrRestarting = (pod: Pod): boolean =>
      has(pod, 'unready') || has(pod, 'restarts');
    for (const pod of members.flatMap(({ name }) => podsOn(name)).filter(isUnreadyOrRestarting)) {
      if (hasWrongTag(pod)) entries.set(podEntry(pod), 0);
      const { problemsOnOldNodes, healthyOnOldNodes } = summarizePeers(findPeers(pod));
      for (const kind of problemsOnOldNodes) {
        entries.set(workloadEntry(pod, kind), kind === 'restarts' ? 0 : healthyOnOldNodes.length);
      }
    }
    const newest = itemsThatFit(
      [...entries].map(joinEntry).reverse(),
      maximumBrokenCharacters,
    ).toReversed();
    return {
      wasReady:
        counts.size > 0 ? Object.fromEntries([...counts].slice(-maximumReadyCounts)) : undefined,
      broken: newest.length > 0 ? newest : undefined,
    };
  }

  const judged = (name: string, track?: Track) =>
    podsOn(name).filter((pod) => !isRejected(pod) || !isIgnored(pod, 'fails', track));
  return {
    ...versions,
    isIgnored,
    failsOnOldNodes,
    isMissed,
    comparison,
    regressionsOn,
    judged,
    remember,
  };
}
