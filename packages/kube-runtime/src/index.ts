/**
 * The parts of a long-running Kubernetes controller in Node.js. It knows nothing of Gardener or
 * in-place updates.
 *
 * - Talk to an API server: {@link createKubeClient}, {@link listAll}, {@link patchIfChanged},
 *   {@link evictPod}, {@link isKubeError}
 * - Watch and reconcile: {@link createInformer}, {@link keyOf}, {@link createWorkQueue},
 *   {@link runController}
 * - Run in production: {@link runProgram}, {@link createLeaderElector},
 *   {@link createEventRecorder}, {@link createLogger}
 * - Test without waiting: {@link createManualClock}
 *
 * The examples take `resources`, such as `resources.nodes`, from `@gardener-inplace/api`.
 *
 * @packageDocumentation
 */

export {
  createKubeClient,
  type ClosableKubeClient,
  type KubeClientOptions,
} from './client/client.js';
export type { RequestFacts } from './client/call.js';
export type { KubeConfigShape } from './client/access/kube-config.js';
export type { Impersonation, ServerOptions } from './client/access/server.js';
export { isKubeError, KubeError, type KubeErrorFacts } from './client/error.js';
export type { KubeFetch } from './client/fetch-transport.js';
export { listAll, type ListAllOptions } from './client/list-all.js';
export type {
  CallOptions,
  DeleteOptions,
  EvictOptions,
  KubeClient,
  KubeObject,
  ListOptions,
  ListResult,
  ObjectReference,
  Patch,
  Resource,
  Subresource,
  WatchEvent,
  WatchOptions,
  WriteOptions,
} from './client/port.js';
export { type Clock, systemClock, type Timer } from './clock/clock.js';
export { createManualClock, type ManualClock } from './clock/manual-clock.js';
export { createServerClock } from './clock/server-clock.js';
export { readReplicas } from './client/read-replicas.js';
export { evictPod, type EvictionOutcome, type PodToEvict } from './eviction/evict-pod.js';
export type { AddedFacts, ChangeHandlers, DeletedFacts } from './informer/handlers.js';
export type { InformerHealth } from './informer/health.js';
export { informerCheck, waitForSync } from './informer/informer-check.js';
export { createInformer, type Informer, type InformerOptions } from './informer/informer.js';
export { type Indexers, keyOf } from './informer/store.js';
export { ConfigError, type ConfigErrorFacts, type ConfigProblem } from './program/config-error.js';
export { readConfigFile } from './program/config-file.js';
export type { ConfigSchema } from './program/config-schema.js';
export { type Program, type ProgramContext, runProgram } from './program/program.js';
export type { Manifest } from './manifests/access-manifests.js';
export { StartError } from './process/start-failure.js';
export {
  createLogger,
  type LogFields,
  type Logger,
  type LoggerOptions,
  silentLogger,
} from './process/logger.js';
export {
  type ControllerOptions,
  type ReconcileContext,
  type ReconcileReport,
  runController,
} from './queue/controller.js';
export { type ReconcileResult, type Retry, retryFor, TerminalError } from './queue/outcome.js';
export type { QueueObserver } from './queue/queue-observer.js';
export type { FailureDelayOptions } from './queue/rate-limit.js';
export {
  createWorkQueue,
  type Priority,
  type WorkQueue,
  type WorkQueueOptions,
} from './queue/work-queue.js';
export { patchIfChanged } from './client/patch-if-changed.js';
export type { EventReference, Occurrence } from './events/event.js';
export {
  createEventRecorder,
  type EventRecorder,
  type EventRecorderOptions,
} from './events/event-recorder.js';
export {
  createLeaderElector,
  type LeaderElector,
  type LeaderElectorOptions,
  type Leadership,
} from './leader/leader-elector.js';
export { createMetrics, type Metrics, type MetricsOptions } from './process/metrics.js';
export type { WebhookObserver } from './process/webhook-metrics.js';
export {
  type Check,
  type ProbeServer,
  type ProbeServerOptions,
  startProbeServer,
} from './process/probe-server.js';
export {
  onShutdown,
  type ProcessLike,
  type Shutdown,
  type ShutdownOptions,
  type ShutdownStep,
} from './process/shutdown.js';
export {
  type AccessQuestion,
  type AccessRule,
  type MissingAccess,
  MissingAccessError,
  requireAccess,
} from './access-review/missing-access.js';
