import { isKubeError } from '../client/error.js';
import type { InformerHealth } from './health.js';

/** The program becomes unready if its credentials are refused for longer than this. */
const patienceMilliseconds = 60_000;

/**
 * Creates a readiness check for informers. It returns the first problem, or undefined if all have synced and are authorized.
 *
 * @example
 * startProbeServer({ readyz: { caches: informerCheck({ nodes, pods }) } });
 */
export const informerCheck =
  (informers: Readonly<Record<string, { health(): InformerHealth }>>): (() => string | undefined) =>
  () =>
    Object.entries(informers)
      .map(([name, informer]) => troubleWith(name, informer.health()))
      .find((reason) => reason !== undefined);

const troubleWith = (name: string, { isRunning, hasSynced, refusedMilliseconds, lastFailure }: InformerHealth): string | undefined => {
  if (!isRunning) return `the informer for ${name} is not running`;
  const failure = isKubeError(lastFailure) ? ` (${lastFailure.reason})` : '';
  if (!hasSynced) return `the informer for ${name} has not synced yet${failure}`;
  return refusedMilliseconds > patienceMilliseconds
    ? `access to ${name} has been denied for ${Math.round(refusedMilliseconds / 1000)} s${failure}`
    : undefined;
};
