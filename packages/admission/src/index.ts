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
  declaredFeaturesHandler,
  machineDeploymentHandler,
  namespacedCloudProfileHandler,
  shootHandler,
  type AsyncShootHandlerOptions,
  type DeclaredFeaturesHandlerOptions,
  type ShootHandlerOptions,
} from './handlers.js';
export { extenderRoute, reviewRoute, type Answer, type Route } from './routes.js';
export { startAdmissionServer, type AdmissionServer, type AdmissionServerOptions } from './server.js';
export { readCertificate, type CertificateFiles, type CertificatePair } from './certificate.js';
export { admissionAccess, type QuestionState, type WebhookQuestion } from './questions.js';
export { startWebhook, type Webhook, type WebhookOptions } from './webhook.js';
export { admissionConfigSchema, parseAdmissionConfig, readAdmissionConfig, type AdmissionConfig } from './config.js';
export { webhookConfiguration } from './webhook-configuration.js';
export type { WebhookConfigurationOptions, WebhookPlace } from './webhook-options.js';
export { webhookManifests, type WebhookManifestOptions } from './webhook-manifests.js';
