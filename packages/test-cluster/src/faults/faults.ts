import { checkFault, matches } from './match.js';
import type { FaultEffect, Fault, RequestFacts } from './fault.js';

/**
 * Fault injection. If several faults match a request, all latencies and the first other effect
 * apply.
 */
export interface Faults {
  /**
   * Returns a function that removes the fault.
   * @throws TypeError when the fault can hit nothing, such as a `watch` that is to end although
   *   only lists are matched, or cannot be carried out, such as an error without a code of HTTP.
   */
  add(fault: Fault): () => void;
  clear(): void;
}

export interface FaultEngine extends Faults {
  /** The effects for one request; counted as used. */
  take(request: RequestFacts): readonly FaultEffect[];
}

export function createFaults(): FaultEngine {
  const faults = new Set<{ readonly fault: Fault; left: number }>();
  return {
    add: (fault) => {
      checkFault(fault);
      const entry = { fault, left: fault.times ?? Infinity };
      faults.add(entry);
      return () => {
        faults.delete(entry);
      };
    },
    clear: () => faults.clear(),
    take: (request) => {
      const effects: FaultEffect[] = [];
      for (const entry of faults) {
        const { match = {}, effect } = entry.fault;
        if (!matches(match, effect, request)) continue;
        if (effect.type !== 'latency' && effects.some(({ type }) => type !== 'latency')) continue;
        effects.push(effect);
        entry.left -= 1;
        if (entry.left <= 0) faults.delete(entry);
      }
      return effects;
    },
  };
}
