// A small model of kube-scheduler. It filters as the real one does, but scores only roughly. A pod
// stands for its own replacement.
import type { Pod } from '@gardener-inplace/api';
import { controllerOf, countWhere } from '../../objects/helpers.js';
import {
  type Host,
  indexSearches,
  type SearchFacts,
  findShortage,
  type Space,
  spaceAfter,
} from './hosts.js';
import type { Needs } from './needs.js';
import { indexAntiAffinity, indexSpreads, type Layout, type PodFinder } from './pod-rules.js';
import type { Counting } from './unlisted.js';

/** How many nodes each reason rules out. */
export type Refusals = ReadonlyMap<string, number>;

/** The cluster during one drain. */
export interface Scheduler {
  readonly remove: (pod: Pod) => void;
  /** Puts a pod on a node, or says why none takes it. */
  readonly place: (pod: Pod) => Refusals | undefined;
  /** Whether a pod has found only few nodes, so that another order might end differently. */
  readonly wasTight: () => boolean;
}

export interface SchedulerFacts extends SearchFacts, Counting {
  readonly pods: readonly Pod[];
  readonly podsOn: (node: string) => readonly Pod[];
  readonly hostNamed: (name: string) => Host | undefined;
  readonly find: PodFinder;
}

/**
 * Like the real one in a large cluster, it stops looking once it has enough nodes to choose from.
 */
const enoughChoices = 8;

/** From 0 to 1, as the strategy LeastAllocated scores. */
function emptiness({ allocatable }: Host, { free }: Space, { requests }: Needs): number {
  const left = (name: string): number =>
    ((free?.get(name) ?? 0) - (requests.get(name) ?? 0)) / (allocatable?.get(name) || Infinity);
  return (left('cpu') + left('memory')) / 2;
}

/** By default, the scheduler prefers nodes with fewer pods of the same workload. */
const siblingPenalty = 0.2;
/** Stands for the scores that are not modeled. */
const noise = 0.1;

/**
 * Without `random`, a pod takes the first node that it fits on. After `lastStep`, every pod is
 * taken to fit, so that the rehearsal ends at once. Its outcome then means nothing.
 */
export function createSchedulers(
  facts: SchedulerFacts,
): (drained: Host, lastStep: number, random?: () => number) => Scheduler {
  const { hosts, pods, podsOn, hostNamed, find, countedNeeds, effort } = facts;
  const searchFor = indexSearches(facts);
  const antiAffinityRules = indexAntiAffinity(pods, find, effort);
  const spreadRules = indexSpreads(hosts, find, effort);

  return (drained, lastStep, random) => {
    const moved = new Map<Pod, Host | undefined>();
    const filled = new Map<Host, { readonly space: Space; readonly pods: readonly Pod[] }>();
    const spaceOf = (host: Host): Space => filled.get(host)?.space ?? host.space();
    const podsOf = (host: Host): readonly Pod[] => filled.get(host)?.pods ?? podsOn(host.name);
    const layout: Layout = {
      drained,
      hostOf: (pod) => (moved.has(pod) ? moved.get(pod) : hostNamed(pod.spec?.nodeName ?? '')),
    };
    let wasTight = false;

    function filter(
      pod: Pod,
      needs: Needs,
    ): { readonly choices: readonly Host[]; readonly refusals?: Refusals } {
      const search = searchFor(pod, needs);
      const rules = [
        (host: Host) => findShortage(spaceOf(host), needs),
        ...antiAffinityRules(pod, layout),
        ...spreadRules(pod, needs.spreads, layout),
      ];
      const choices: Host[] = [];
      const refusals = new Map<string, number>();
      const count = (refusal: string, more: number) =>
        refusals.set(refusal, (refusals.get(refusal) ?? 0) + more);
      for (let index = 0; choices.length < (random ? enoughChoices : 1); index += 1) {
        const host = search.at(index);
        if (host === undefined) break;
        if (host === drained) continue;
        effort.steps += 1;
        const refusal = rules.reduce(
          (found: string | undefined, rule) => found ?? rule(host),
          undefined,
        );
        if (refusal === undefined) choices.push(host);
        else count(refusal, 1);
      }
      if (choices.length > 0) return { choices };
      const ofDrained = search.findRefusal(drained);
      for (const [refusal, all] of search.refusals) {
        const others = all - Number(refusal === ofDrained);
        if (others > 0) count(refusal, others);
      }
      return { choices, refusals };
    }

    function best(choices: readonly Host[], pod: Pod, needs: Needs): Host {
      if (random === undefined) return choices[0]!;
      const owner = controllerOf(pod)?.uid;
      const siblingsOn = (host: Host): number =>
        needs.spreads.length > 0
          ? 0
          : countWhere(podsOf(host), (each) => controllerOf(each)?.uid === owner);
      const scores = choices.map(
        (host) =>
          emptiness(host, spaceOf(host), needs) -
          siblingPenalty * siblingsOn(host) +
          noise * random(),
      );
      return choices[scores.indexOf(Math.max(...scores))] ?? choices[0]!;
    }

    function place(pod: Pod): Refusals | undefined {
      if (effort.steps > lastStep) return undefined;
      const needs = countedNeeds(pod);
      const { choices, refusals } = filter(pod, needs);
      if (refusals !== undefined) return refusals;
      wasTight ||= choices.length < enoughChoices;
      const host = best(choices, pod, needs);
      moved.set(pod, host);
      filled.set(host, { space: spaceAfter(spaceOf(host), [needs]), pods: [...podsOf(host), pod] });
      return undefined;
    }

    return {
      remove: (pod) => {
        moved.set(pod, undefined);
      },
      place,
      wasTight: () => wasTight,
    };
  };
}
