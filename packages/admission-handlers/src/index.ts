export {
  allowed,
  answerReview,
  reviewProblem,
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
export { extenderRoute, reviewRoute, type Answer, type Route } from './routes.js';
export { declaredFeaturesHandler, featureGateWarnings, type DeclaredFeaturesHandlerOptions } from './declared-features.js';
