/**
 * The validating webhook and scheduler extender, as a server with its caches and manifests. For a
 * webhook in your own HTTP server, `@gardener-inplace/admission-handlers` is enough; this package
 * re-exports it.
 *
 * - Serve it from your own process: {@link startWebhook}, {@link startAdmissionServer}
 * - Deploy it: {@link readAdmissionConfig}, {@link webhookManifests}, {@link webhookConfiguration}
 *
 * @packageDocumentation
 */

export * from '@gardener-inplace/admission-handlers';
export {
  startAdmissionServer,
  type AdmissionServer,
  type AdmissionServerOptions,
} from './server.js';
export type { CertificateFiles } from './certificate.js';
export type { QuestionState, WebhookQuestion } from './questions.js';
export { startWebhook, type Webhook, type WebhookOptions } from './webhook.js';
export { admissionConfigSchema, readAdmissionConfig, type AdmissionConfig } from './config.js';
export { webhookConfiguration } from './webhook-configuration.js';
export type { WebhookConfigurationOptions, WebhookPlace } from './webhook-options.js';
export { webhookManifests, type WebhookManifestOptions } from './webhook-manifests.js';
