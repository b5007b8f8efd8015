// The controller's waits are the real ones, such as five minutes for a crashing application. The
// plugin reads the computer's clock, so the playground cannot run its own clock faster. Instead, it
// moves everything that has happened into the past.
import { setTimeout as sleep } from 'node:timers/promises';
import { resources } from '@gardener-inplace/api';
import { readDuration } from '@gardener-inplace/api/helpers';
import { readiness } from '@gardener-inplace/node-state/agent';
import type { KubeObject, TestCluster } from '@gardener-inplace/test-cluster';

/** The annotation of an InPlacePool that asks for a skip. Its value is a duration, such as `5m`. */
const skip = 'playground/skip';

/** Leases are left out, because the kubelets would have renewed them. */
const aging = [
  resources.inPlacePools,
  resources.nodes,
  resources.pods,
  resources.podDisruptionBudgets,
];

/**
 * Also finds the times in annotations and in the pool's record. It leaves out fractions of a
 * second, which do not change.
 */
const times = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?=(?:\.\d+)?Z)/g;

function olderBy<T>(milliseconds: number, value: T): T {
  const earlier = (time: string): string =>
    new Date(Date.parse(`${time}Z`) - milliseconds).toISOString().slice(0, time.length);
  return JSON.parse(JSON.stringify(value).replace(times, earlier)) as T;
}

function isUpdating(node: KubeObject): boolean {
  const { attempt } = readiness(node);
  return attempt !== undefined && attempt.ended === undefined;
}

/** Serves the annotation and removes it, until the signal aborts. */
export async function skipTimeOnRequest(
  { store }: TestCluster,
  signal: AbortSignal,
): Promise<void> {
  while (!signal.aborted) {
    await sleep(200);
    const pool = store
      .list(resources.inPlacePools)
      .find(({ metadata }) => metadata.annotations?.[skip] !== undefined);
    // An agent knows its attempt by the time of its start, so that time must stay while the attempt
    // is open.
    if (pool === undefined || store.list(resources.nodes).some(isUpdating)) continue;
    const { [skip]: duration = '', ...annotations } = pool.metadata.annotations ?? {};
    store.put(resources.inPlacePools, { ...pool, metadata: { ...pool.metadata, annotations } });
    const milliseconds = readDuration(duration);
    if (milliseconds === undefined) {
      console.error(`${skip} takes a duration such as 5m, not "${duration}"`);
    } else {
      for (const kind of aging) {
        for (const object of store.list(kind)) store.put(kind, olderBy(milliseconds, object));
      }
    }
  }
}
