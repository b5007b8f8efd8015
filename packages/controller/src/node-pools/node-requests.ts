// The requests that an update sends for its Node, and how they are retried. They read from the
// server, never from a cache, because a stale Node could cause a second call of `update`.
import { type Node, resources } from '@gardener-inplace/api';
import { isKubeError } from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';
import { buildFailurePatches } from '@gardener-inplace/rollout/internal';
import { getIfExists } from '../loop/live-nodes.js';
import { describeErrorForLog } from './error-text.js';
import type { UpdateOptions } from './update-context.js';

const firstRetryMilliseconds = 20;
const longestRetryMilliseconds = 2000;
const neverAborted = new AbortController().signal;

/** The requests for one node. */
export interface NodeRequests {
  readonly name: string;
  /** Resolves to undefined if the Node does not exist. */
  read(signal?: AbortSignal): Promise<Node | undefined>;
  /** Sends a merge patch. */
  patch(body: object): Promise<Node>;
  /** Fails the node without ending its attempt. Without a message, it fails for its timeout. */
  fail(node: Node, message?: string): Promise<undefined>;
  /** Repeats a step until it succeeds. Resolves to undefined once `shouldGiveUp` returns true. */
  retry<T>(
    step: () => Promise<T>,
    shouldGiveUp: (error: unknown) => boolean,
  ): Promise<T | undefined>;
}

export function createNodeRequests(
  { client, clock, onWarning }: UpdateOptions,
  name: string,
): NodeRequests {
  const patch = (body: object) =>
    client.patch<Node>(resources.nodes, { name }, { type: 'merge', body });

  return {
    name,
    read: (signal = neverAborted) => getIfExists<Node>(client, resources.nodes, { name }, signal),
    patch,
    async fail(node, message) {
      for (const body of buildFailurePatches(node, message, clock.now())) await patch(body);
    },
    async retry(step, shouldGiveUp) {
      for (let round = 0; ; round += 1) {
        try {
          return await step();
        } catch (error) {
          if (shouldGiveUp(error)) return undefined;

          const isConflict = isKubeError(error) && error.code === 409;
          if (!isConflict) onWarning(`node/${name}: ${describeErrorForLog(error)}; retrying`);
          const backoff = firstRetryMilliseconds * 2 ** round;
          await sleep(clock, Math.min(backoff, longestRetryMilliseconds));
        }
      }
    },
  };
}
