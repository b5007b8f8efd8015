/**
 * Answers AdmissionReviews for Gardener's kinds and for declared features, under any HTTP
 * framework. Create a handler for each kind, and pass it with the request's body to `answerReview`.
 *
 * - Answer a request: {@link answerReview}
 * - Judge Gardener's kinds: {@link shootHandler}, {@link cloudProfileHandler},
 *   {@link namespacedCloudProfileHandler}, {@link machineDeploymentHandler}
 * - Judge InPlacePools: {@link inPlacePoolHandler}, or {@link judgeInPlacePool} without a request
 * - Judge pods and ResourceSlices: {@link declaredFeaturesHandler}
 *
 * @packageDocumentation
 */

export {
  allowed,
  answerReview,
  type AdmissionRequest,
  type AdmissionReview,
  type Handler,
  type Verdict,
  type VerdictStatus,
} from './review.js';
export {
  cloudProfileHandler,
  machineDeploymentHandler,
  namespacedCloudProfileHandler,
  shootHandler,
  type AsyncShootHandlerOptions,
  type ShootHandlerOptions,
} from './handlers.js';
export { inPlacePoolHandler } from './in-place-pools.js';
export { judgeInPlacePool, type InPlacePoolVerdict } from './pool-verdict.js';
export { extenderRoute, reviewRoute, type Answer, type Route } from './routes.js';
export {
  declaredFeaturesHandler,
  type DeclaredFeaturesHandlerOptions,
} from './declared-features.js';
