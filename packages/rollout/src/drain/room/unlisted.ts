// A DRA driver or a scheduler extender can serve a resource such as nvidia.com/gpu. Then no Node
// says how much of it is left.
import type { Pod } from '@gardener-inplace/api';
import { lazy } from '../../objects/helpers.js';
import { type Host, noNeeds } from './hosts.js';
import { type Needs, readNeeds } from './needs.js';

export interface Counting {
  /** What a pod needs, without the resources that are served in that way. */
  readonly countedNeeds: (pod: Pod) => Needs;
  /** The names that have been left out so far. */
  readonly unlisted: ReadonlySet<string>;
}

export function indexCounting(
  hosts: readonly Host[],
  hostNamed: (name: string) => Host | undefined,
): Counting {
  // A node whose device plugin has been removed still lists the resource, as 0.
  const offeredBy = ({ allocatable = new Map() }: Host): readonly string[] =>
    [...allocatable].flatMap(([name, all]) => (all > 0 ? name : []));
  const offered = lazy(() => new Set(hosts.flatMap(offeredBy)));
  const unlisted = new Set<string>();

  function countedNeeds(pod: Pod): Needs {
    const needs = readNeeds(pod) ?? noNeeds;
    // Nodes of unknown size have a note of their own.
    if (offered().size === 0) return needs;
    const own = hostNamed(pod.spec?.nodeName ?? '')?.allocatable;
    const requests = new Map(needs.requests);
    for (const [name, amount] of needs.requests) {
      const isListed = offered().has(name) && own?.has(name) !== false;
      if (isListed || amount === 0) continue;
      requests.delete(name);
      unlisted.add(name);
    }
    return { ...needs, requests };
  }

  return { countedNeeds, unlisted };
}
