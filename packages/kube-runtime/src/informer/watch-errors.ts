import { isKubeError } from '../client/error.js';
import { isExpired } from '../client/list-all.js';
import type { KubeObject, Resource, WatchEvent } from '../client/port.js';
import type { Backoff } from '../clock/backoff.js';
import { retryFor } from '../queue/outcome.js';

/**
 * What to do when a list or watch fails. `relist`: the version has expired. `relistUnset`: this
 * server is behind the version, so list without one. `resume`: the stream broke, but the version is
 * still valid.
 */
export type Remedy = 'relist' | 'relistUnset' | 'resume';

const isVersionTooLarge = (error: unknown): boolean =>
  isKubeError(error) &&
  (error.causes.some(({ reason }) => reason === 'ResourceVersionTooLarge') ||
    (error.code === 504 && error.message.includes('Too large resource version')));

export const remedyFor = (error: unknown): Remedy => {
  if (isExpired(error)) return 'relist';
  if (isVersionTooLarge(error)) return 'relistUnset';
  return 'resume';
};

/** Whether the same request may succeed later. */
export const isTransient = (error: unknown): boolean =>
  isKubeError(error) &&
  error.reason !== 'ClientClosed' &&
  remedyFor(error) === 'resume' &&
  retryFor(error).kind !== 'never';

/** Wait asked for by the server, in milliseconds. */
const retryAfterMilliseconds = (error: unknown): number =>
  isKubeError(error) ? (error.retryAfterSeconds ?? 0) * 1000 : 0;

/** How long to pause before the next attempt: the backoff, or longer if the server asks. */
export const nextRetryDelay = (backoff: Backoff, error: unknown): number =>
  Math.max(backoff.next(), retryAfterMilliseconds(error));

/** Whether authentication or authorization failed. */
export const isRefusal = (error: unknown): boolean =>
  isKubeError(error) && (error.code === 401 || error.code === 403);

/** Whether a watch sent an object of another kind. */
export const isForeign = ({ kind }: KubeObject, resource: Resource): boolean =>
  kind !== undefined && kind !== resource.kind;

/** The version from which a watch can be resumed after this event. */
export const resumeVersionOf = (event: WatchEvent<KubeObject>): string | undefined =>
  event.type === 'BOOKMARK' ? event.resourceVersion : event.object.metadata?.resourceVersion;
