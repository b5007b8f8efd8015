// Whether a pod's trouble is the version's fault. A workload testifies against an updated node if it fails there, and was well before or
// is well on the pool's nodes without the update. Nothing shows which version other nodes have, so their pods are only counted.
import type { Pod } from '@gardener-inplace/api';
import { fnv32a } from '@gardener-inplace/api/helpers';
import { staysBecause } from '../../drain/pods.js';
import { successTime } from '../../node/history.js';
import { controllerOf, countOf, groupBy, isReady, lazy, memoized, own, podName } from '../../objects/helpers.js';
import { isRejected } from '../../objects/pod-status.js';
import { day } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import type { RolloutProgress, Track } from '../record/progress.js';
import type { StartContext } from '../types.js';
import { bounded } from './baseline.js';
import {
  crashedWithin,
  isActive,
  isServing,
  lastingNameOf,
  longestBackoff,
  nothingStarts,
  type Symptom,
  symptomOf,
  workloadOf,
} from './pods.js';
import { mayChange, namedWorkloadOf, titleOf } from './workload-names.js';

/** What a pod holds against its node. */
export interface Testimony extends Symptom {
  readonly pod: Pod;
  /** The pod and its trouble. */
  readonly sighting: string;
  /** The same with the comparison. */
  readonly cause: string;
  /** Its workload is known to have run without the update. */
  readonly wasWell: boolean;
}

/** What is held against a recently updated node. Only the stage `failed` is an illness. */
export interface Finding extends Partial<Omit<Testimony, 'stage' | 'cause'>>, Pick<Testimony, 'stage' | 'cause'> {
  readonly node: RolloutNode;
}

type Kind = Symptom['kind'] | 'restarts';
type Memory = Pick<RolloutProgress, 'wasReady' | 'broken' | 'proven'>;

export interface Witnesses {
  /** Whether a node is without the update. */
  isOld(node: string): boolean;
  /** Whether the pod had such trouble before, its workload has it on old nodes too or has proved itself, or a person has allowed it. */
  isExcused(pod: Pod, kind: Kind, track?: Track): boolean;
  /** Why such trouble of the pod would be the version's fault. Undefined if it would not. */
  comparison(pod: Pod, kind: Kind, track?: Track): string | undefined;
  /** Whether half of a witness's pods on old nodes have had such trouble for minutes. */
  failsOnOldNodes(key: string, kind: Symptom['kind']): boolean;
  /** Whether a drain has moved the pod's workload, which now has fewer ready pods than before. */
  isMissed(pod: Pod): boolean;
  /** The most serious first. */
  against(node: string, track?: Track): readonly Testimony[];
  /** The pods on a node, without rejected ones that are excused. */
  judged(node: string, track?: Track): readonly Pod[];
  /** What to remember when these nodes begin their updates. */
  remember(nodes: readonly string[]): Memory;
}

/** These keep the record small. The workloads that were evicted last stay. */
const maximumWorkloads = 1000;
const maximumCharacters = 10_000;

export const belongsToNode = (pod: Pod): boolean => ['daemon-set', 'mirror'].includes(staysBecause(pod) ?? '');

const revisionOf = ({ metadata }: Pod): string => metadata?.labels?.['controller-revision-hash'] ?? '';

/** A StatefulSet keeps its name when its template changes, but another template is another witness. */
function templateName(pod: Pod): string {
  const { kind, name = '' } = controllerOf(pod) ?? {};
  return kind === 'StatefulSet' ? `${pod.metadata?.namespace ?? ''}/${name}@${revisionOf(pod)}` : lastingNameOf(pod);
}

/** Letters first, so that no key is an integer and the order of the keys is kept. */
export const witnessKey = (pod: Pod): string => `w${fnv32a(templateName(pod)).toString(36)}`;

/** The entries of `broken`: one for a pod and its replacement, and one for each kind of trouble that a whole workload has. */
const podEntry = (pod: Pod): string => (belongsToNode(pod) ? `${lastingNameOf(pod)} on ${pod.spec?.nodeName}` : lastingNameOf(pod));
const workloadEntry = (pod: Pod, kind: Kind): string => `${templateName(pod)} ${kind}`;
const kinds: readonly Kind[] = ['fails', 'unready', 'restarts'];

const seriousness = { failed: 0, slow: 1, starting: 2 } as const;

/** @param isOld whether a node is without the update */
export function witnessesOf(context: StartContext, { wasReady, broken = [], proven }: Memory, isOld: (node: string) => boolean): Witnesses {
  const { members = context.nodes, pods = [], nodeNamed, podsOn, rules, setAside, time } = context;
  const nodeOf = ({ spec }: Pod): string => spec?.nodeName ?? '';
  const symptom = (pod: Pod): Symptom | undefined => symptomOf(pod, time, nodeNamed(nodeOf(pod))?.node);
  const byOwner = lazy(() => groupBy(pods.filter(isActive), workloadOf));
  const revisionsOf = memoized((owner: string) => groupBy(byOwner().get(owner) ?? [], templateName));
  const peersOf = (pod: Pod): readonly Pod[] => revisionsOf(workloadOf(pod) ?? '').get(templateName(pod)) ?? [pod];
  const has = (pod: Pod, kind: Kind): boolean => {
    if (kind === 'restarts') return crashedWithin(pod, day, time);
    const found = symptom(pod);
    return found !== undefined && found.stage !== 'starting' && (kind === 'unready' || found.kind === 'fails');
  };
  const factsOf = memoized((peers: readonly Pod[]) => {
    const old = peers.filter((pod) => isOld(nodeOf(pod)));
    // A crash loop shows as ready between two crashes.
    const well = old.find((pod) => isReady(pod) && !crashedWithin(pod, longestBackoff, time));
    const areLooping = old.every((pod) => has(pod, 'fails') || crashedWithin(pod, longestBackoff, time));
    // One broken replica must not excuse the others.
    const troubles = kinds.filter((kind) => old.length > 0 && (areLooping || 2 * countOf(old, (pod) => has(pod, kind)) >= old.length));
    const hasRun = peers.some((pod) => isReady(pod) && nodeNamed(nodeOf(pod))?.state === 'done' && !isOld(nodeOf(pod)));
    return { troubles, well, hasRun, ready: countOf(peers, isServing), revisions: new Set(old.map(revisionOf)) };
  });
  const known = new Set(broken);

  /** A DaemonSet with a wrong image tag stops at its first pod, wherever that is. */
  function hasWrongTag(pod: Pod): boolean {
    const revisions = /Image/.test(symptom(pod)?.text ?? '') ? factsOf(peersOf(pod)).revisions : new Set();
    return revisions.size > 0 && !revisions.has(revisionOf(pod));
  }

  function isProven(pod: Pod): boolean {
    const each = proven && nodeNamed(nodeOf(pod));
    return each !== undefined && (own(proven, witnessKey(pod)) ?? 0) >= (successTime(each.marks) ?? Infinity);
  }

  const oldPods = lazy(() =>
    groupBy(
      pods.filter((pod) => isActive(pod) && isOld(nodeOf(pod))),
      witnessKey,
    ),
  );

  function failsOnOldNodes(key: string, kind: Symptom['kind']): boolean {
    const old = oldPods().get(key) ?? [];
    return old.length > 0 && 2 * countOf(old, (pod) => has(pod, kind) && symptom(pod)?.stage === 'failed') >= old.length;
  }

  function isExcused(pod: Pod, kind: Kind, track?: Track): boolean {
    if (mayChange(rules, pod) || setAside?.get(namedWorkloadOf(pod).name)?.as === 'accepted' || isProven(pod)) return true;
    if (known.has(podEntry(pod)) || track?.baseline?.unready.includes(lastingNameOf(pod))) return true;
    if (known.has(workloadEntry(pod, kind)) || known.has(`${podName(pod)} ${kind}`)) return true;
    return factsOf(peersOf(pod)).troubles.includes(kind) || hasWrongTag(pod);
  }

  const isMissed = (pod: Pod): boolean => factsOf(peersOf(pod)).ready < (own(wasReady, witnessKey(pod)) ?? 0);
  const hasFewerReady = (pod: Pod): boolean => belongsToNode(pod) || isMissed(pod);

  function comparison(pod: Pod, kind: Kind, track?: Track): string | undefined {
    // Jobs fail for many reasons, and are over before they can be compared.
    if (controllerOf(pod)?.kind === 'Job' || isExcused(pod, kind, track) || (kind === 'unready' && !hasFewerReady(pod))) return undefined;
    const { ready, well } = factsOf(peersOf(pod));
    const before = own(wasReady, witnessKey(pod));
    const workload = titleOf(namedWorkloadOf(pod));
    if (well !== undefined && well !== pod) return `${workload} is well on nodes without the update`;
    if (before !== undefined) return `${workload} had ${before} ready pods before the update, and has ${ready}`;
    return belongsToNode(pod) ? `${workload} fails on no node without the update` : undefined;
  }

  function against(name: string, track?: Track): readonly Testimony[] {
    const suspects = podsOn(name).flatMap((pod) => {
      const found = symptom(pod);
      return found === undefined || isExcused(pod, found.kind, track) ? [] : { ...found, pod };
    });
    if (suspects.length === 0) return [];
    const isDead = nothingStarts(podsOn(name), 1);
    const areSeveral =
      isDead &&
      nothingStarts(
        suspects.map(({ pod }) => pod),
        2,
      );
    return suspects
      .flatMap(({ pod, ...found }) => {
        const isStuck = isDead && !belongsToNode(pod);
        const compared = comparison(pod, found.kind, track);
        const why = compared ?? (isStuck && areSeveral ? 'no other workload starts there either' : undefined);
        // Pods come and go all the time, so a slow one holds nodes back only if its workload misses it.
        const isSlow = (isStuck && !factsOf(peersOf(pod)).hasRun) || found.hasError || (found.stage === 'slow' && hasFewerReady(pod));
        const stage = found.stage === 'failed' ? found.stage : isSlow ? 'slow' : 'starting';
        const sighting = `pod ${podName(pod)} ${found.text}`;
        const wasWell = compared !== undefined;
        return why === undefined ? [] : ({ ...found, pod, stage, sighting, cause: `${sighting}, while ${why}`, wasWell } as const);
      })
      .sort((a, b) => seriousness[a.stage] - seriousness[b.stage] || (a.cause < b.cause ? -1 : 1));
  }

  function remember(nodes: readonly string[]): Memory {
    const [counts, entries] = [new Map(Object.entries(wasReady ?? {})), new Set(known)];
    const onNodes = nodes.flatMap(podsOn).filter(isActive);
    for (const [pod, ...others] of groupBy(onNodes, templateName).values()) {
      const [here, peers, key] = [[pod!, ...others], peersOf(pod!), witnessKey(pod!)];
      const isWitness = here.some(isReady) && !belongsToNode(pod!) && controllerOf(pod!)?.kind !== 'Job';
      const count = Math.max(peers.every(isServing) ? 0 : (counts.get(key) ?? 0), factsOf(peers).ready);
      if (isWitness) counts.delete(key);
      if (isWitness) counts.set(key, count);
      for (const kind of kinds) if (!peers.some((peer) => has(peer, kind) || has(peer, 'fails'))) entries.delete(workloadEntry(pod!, kind));
      // What an earlier version has broken excuses nothing.
      const old = here.filter((each) => isOld(nodeOf(each)));
      for (const each of old) {
        const isDown = belongsToNode(each) ? symptom(each) !== undefined : lastingNameOf(each) === podName(each) && has(each, 'unready');
        entries[isDown ? 'add' : 'delete'](podEntry(each));
        if (has(each, 'restarts')) entries.add(workloadEntry(each, 'restarts'));
      }
      // This drain lowers the number of ready pods, which must not make a standby testify.
      for (const peer of isWitness && old.length > 0 ? peers : [])
        if (symptom(peer)?.kind === 'unready' && symptom(peer)?.stage === 'failed') entries.add(`${podName(peer)} unready`);
    }
    const isTroubled = (pod: Pod): boolean => has(pod, 'unready') || has(pod, 'restarts');
    for (const pod of members.flatMap(({ name }) => podsOn(name)).filter(isTroubled)) {
      if (hasWrongTag(pod)) entries.add(podEntry(pod));
      for (const kind of factsOf(peersOf(pod)).troubles) entries.add(workloadEntry(pod, kind));
    }
    const newest = bounded([...entries].reverse(), maximumCharacters).toReversed();
    return {
      wasReady: counts.size > 0 ? Object.fromEntries([...counts].slice(-maximumWorkloads)) : undefined,
      broken: newest.length > 0 ? newest : undefined,
    };
  }

  const judged = (name: string, track?: Track) => podsOn(name).filter((pod) => !isRejected(pod) || !isExcused(pod, 'fails', track));
  return { isOld, isExcused, failsOnOldNodes, isMissed, comparison, against, judged, remember };
}
