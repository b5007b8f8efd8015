import type { Clock } from '../clock/clock.js';
import { eventReference, type Occurrence } from './event.js';

const burst = 25;
const refillMilliseconds = 5 * 60 * 1000;
const maximumObjects = 4096;

/**
 * A token bucket for each object: 25 new events at once, then one every five minutes, as in
 * client-go. The returned function takes a token, and returns false if there is none.
 */
export const createSpamFilter = (clock: Clock): ((occurrence: Occurrence) => boolean) => {
  /** By object, the least recently used first. */
  const buckets = new Map<string, { tokens: number; refilledAt: number }>();
  return ({ regarding }) => {
    const { uid, kind, namespace, name } = eventReference(regarding);
    const key = uid ?? `${kind}/${namespace ?? ''}/${name}`;
    const now = clock.monotonic();
    const { tokens, refilledAt } = buckets.get(key) ?? { tokens: burst, refilledAt: now };
    const available = Math.min(burst, tokens + (now - refilledAt) / refillMilliseconds);
    const hasToken = available >= 1;
    buckets.delete(key);
    buckets.set(key, { tokens: hasToken ? available - 1 : available, refilledAt: now });
    const oldest = buckets.keys().next();
    if (buckets.size > maximumObjects && !oldest.done) buckets.delete(oldest.value);
    return hasToken;
  };
};
