import type { Input, Node } from '@gardener-inplace/api';
import {
  type ClusterNodes,
  extenderFilter,
  type ExtenderArgs,
  preFilter,
  type Scheduler,
} from '@gardener-inplace/declared-features';
import { nestingProblem } from './nesting.js';
import {
  type AdmissionReview,
  answerReview,
  type FailureListener,
  type Handler,
  reviewProblem,
} from './review.js';

/** An HTTP response. */
export interface Answer {
  readonly code: number;
  readonly body: object;
}

/** Answers a parsed JSON body. */
export type Route = (body: unknown) => Promise<Answer> | Answer;

/**
 * `answerReview` as a route for `startAdmissionServer`. A body that is not an AdmissionReview gets
 * the status 400.
 */
export const reviewRoute =
  (handler: Handler, onFailure?: FailureListener): Route =>
  async (body) => {
    const problem = reviewProblem(body);
    if (problem !== undefined) return { code: 400, body: { error: problem } };
    return { code: 200, body: await answerReview(body as AdmissionReview, handler, onFailure) };
  };

/**
 * The scheduler extender's filter verb. Responds with 503 until the node cache has synced, so that
 * the scheduler retries soon. Rejecting unknown nodes instead would leave the pod pending for
 * minutes.
 *
 * @throws TypeError if an option or a gate of `scheduler` is misspelt.
 */
export function extenderRoute(
  scheduler: Scheduler,
  nodes?: Pick<ClusterNodes<Input<Node>>, 'get'>,
  isReady: () => boolean = () => true,
): Route {
  // A trial call, so that a bad `scheduler` throws at startup instead of in each request.
  preFilter({ spec: { containers: [] } }, scheduler);
  return (body) => {
    const problem = nestingProblem(body, 'the body');
    if (problem !== undefined) return { code: 400, body: { error: problem } };
    if (!isReady()) return { code: 503, body: { error: 'the nodes are not known yet' } };
    return { code: 200, body: extenderFilter(body as ExtenderArgs, scheduler, nodes) };
  };
}
