import { falseIfLate, until } from '@gardener-inplace-tests/cluster/until';
import { type Pod, resources } from '@gardener-inplace/api';
import type { Cluster } from '../in-cluster.js';

/** Where a scheduler put a pod: a node's name, or why nowhere. */
export interface Placement {
  readonly node?: string;
  readonly message?: string;
}

const limitSeconds = 120;

const placementOf = ({ spec, status }: Pod): Placement | undefined => {
  if (spec?.nodeName) return { node: spec.nodeName };
  const condition = status?.conditions?.find(
    ({ type, status: answer }) => type === 'PodScheduled' && answer === 'False',
  );
  return condition && { message: condition.message ?? '' };
};

/**
 * Creates the pods and waits until the scheduler has decided on each.
 * @throws Error naming the pods that it never decided on.
 */
export const place = async (
  { client }: Cluster,
  pods: readonly Pod[],
): Promise<ReadonlyMap<string, Placement>> => {
  await Promise.all(
    pods.map((pod) => client.create(resources.pods, pod, { fieldValidation: 'Strict' })),
  );
  const names = pods.map(({ metadata }) => metadata?.name ?? '');
  const placed = new Map<string, Placement>();
  const areDecided = async (): Promise<boolean> => {
    for (const pod of (await client.list<Pod>(resources.pods, { namespace: 'default' })).items) {
      const name = pod.metadata?.name ?? '';
      const placement = placementOf(pod);
      if (names.includes(name) && placement) placed.set(name, placement);
    }
    return placed.size === pods.length;
  };
  if (
    await until('the scheduler', areDecided, {
      seconds: limitSeconds,
      pauseMilliseconds: 200,
    }).then(() => true, falseIfLate)
  ) {
    return placed;
  }
  throw new Error(
    `not scheduled within ${limitSeconds} s: ${names.filter((name) => !placed.has(name)).join(', ')}`,
  );
};
