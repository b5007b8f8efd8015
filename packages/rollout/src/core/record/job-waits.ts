// Reads and writes the lists of pods in the progress's `firstJobs` and `jobWaits`.
import type { Pod } from '@gardener-inplace/api';
import { podName, shortHash } from '../../objects/helpers.js';
import type { JobWait } from './progress.js';

/** Returns what stands for a pod in such a list. */
export const jobKeyOf = (pod: Pod): string => shortHash(pod.metadata?.uid ?? podName(pod));

export const formatJobKeys = (keys: readonly string[]): string => keys.join(' ');

export const parseJobKeys = (stored: string): readonly string[] =>
  stored === '' ? [] : stored.split(' ');

/** One plan looks up each job several times. */
const indexes = new WeakMap<readonly JobWait[], ReadonlyMap<string, string>>();

/** Returns when the shared timeout of a job began, or undefined if it shares none. */
export function findJobWaitStart(waits: readonly JobWait[], pod: Pod): string | undefined {
  const index = indexes.get(waits) ?? indexStarts(waits);
  indexes.set(waits, index);
  return index.get(jobKeyOf(pod));
}

function indexStarts(waits: readonly JobWait[]): ReadonlyMap<string, string> {
  return new Map(waits.flatMap(({ since, pods }) => parseJobKeys(pods).map((key) => [key, since])));
}
