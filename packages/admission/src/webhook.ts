import {
  cloudProfileHandler,
  declaredFeaturesHandler,
  type Route,
} from '@gardener-inplace/admission-handlers';
import { requireKnownKeys } from '@gardener-inplace/api/internal';
import type { Component } from '@gardener-inplace/declared-features';
import {
  type KubeClient,
  type Logger,
  type Metrics,
  systemClock,
} from '@gardener-inplace/kube-runtime';
import type { ValidationOptions } from '@gardener-inplace/validation';
import { createLookups } from './lookups.js';
import {
  allQuestions,
  chooseSources,
  decideQuestionState,
  type QuestionState,
  type WebhookQuestion,
} from './questions.js';
import { buildRoutes } from './routes.js';
import { Sources } from './sources.js';

/** The cluster that `startWebhook` watches, and what it checks. */
export interface WebhookOptions {
  /** Client of the cluster with the CloudProfiles and nodes. */
  readonly client: KubeClient;
  /** Receives failures, and which checks are available. */
  readonly log: Logger;
  /** Validation options. `now` is the time of each request. */
  readonly validation?: Omit<ValidationOptions, 'now'> | undefined;
  /** Version and gates of the API server and scheduler; decides which features count. */
  readonly server: Component;
  /** Returns the time of a request. Default: the system clock. */
  readonly clock?: (() => Date) | undefined;
  /** What to check, and so which kinds to watch. Default: whatever the cluster allows. */
  readonly questions?: readonly WebhookQuestion[] | undefined;
  /**
   * Receives the health of the caches. Pass the result of `createMetrics`, to one webhook only.
   * Default: no metrics.
   */
  readonly metrics?: Pick<Metrics, 'gauge' | 'informer'> | undefined;
}

const optionNames: readonly (keyof WebhookOptions)[] = [
  'client',
  'log',
  'validation',
  'server',
  'clock',
  'questions',
  'metrics',
];

/** The routes of a running webhook, and the state of the caches behind them. */
export interface Webhook {
  /** All routes. Those for checks that are unavailable respond with 503. */
  readonly routes: Readonly<Record<string, Route>>;
  /**
   * Whether discovery has finished and at least one check is available or, with `questions`, all of
   * those are.
   */
  readonly hasSynced: () => boolean;
  /** Resolves with true once `hasSynced` is true, or with false if the webhook stops first. */
  readonly synced: Promise<boolean>;
  /** For each check, whether it is available in this cluster. */
  readonly questions: () => readonly QuestionState[];
  /** Resolves when the signal has aborted and the caches have stopped. */
  readonly stopped: Promise<void>;
}

/**
 * Starts the CloudProfile and Node caches, and returns the routes that use them. While a cache is
 * stale, requests that need it read from the API server, or are refused with the reason. Updates of
 * Gardener's kinds that keep the spec and ask for no operation always pass.
 *
 * @throws TypeError if `questions` is invalid, an option is unknown or mistyped, or a gate is
 *   misspelt.
 * @example
 * const webhook = startWebhook({ client, log, server: { version: '1.36.2' } }, signal);
 * await startAdmissionServer({ routes: webhook.routes, isReady: webhook.hasSynced, tls, log });
 */
export function startWebhook(options: WebhookOptions, signal: AbortSignal): Webhook {
  requireKnownKeys(options, optionNames, 'option');
  return openWebhook(options, signal);
}

/**
 * `startWebhook` for the program, which also needs to know whether the first lists are making
 * progress.
 */
export function openWebhook(
  options: WebhookOptions,
  signal: AbortSignal,
): Webhook & { readonly stalledMilliseconds: () => number } {
  const { client, log, server, questions, metrics } = options;
  const { validation = {}, clock = () => new Date() } = options;
  const names = chooseSources(questions);
  requireValidHandlerOptions(validation, server);

  const sources = new Sources({ client, log, metrics, clock: systemClock }, names, () => {
    readiness.update();
  });
  const readiness = new Readiness(sources, questions, log);
  const stopped = sources.run(signal).then(() => readiness.stop());
  readiness.update();

  const withLookups = createLookups(client, sources);
  const validationOptions = () => ({ ...validation, now: clock().toISOString() });
  return {
    routes: buildRoutes({ sources, withLookups, log, server, validationOptions }),
    hasSynced: () => readiness.hasSynced(),
    synced: readiness.synced,
    questions: () => readiness.questionStates(),
    stopped,
    stalledMilliseconds: () => sources.stalledMilliseconds(),
  };
}

/**
 * Handlers are built for each request, but a mistake in their options must stop the start. So they
 * are built once here, only for what they throw.
 */
function requireValidHandlerOptions(validation: ValidationOptions, server: Component): void {
  requireKnownKeys(validation, ['featureGates', 'vocabulary', 'strict'], 'option');
  cloudProfileHandler(() => validation);
  if (server !== undefined) {
    declaredFeaturesHandler({ nodes: new Map(), isReady: () => false, server });
  }
}

/** Follows which questions can be answered. Once the webhook has synced, it logs each change. */
class Readiness {
  readonly synced: Promise<boolean>;
  private resolveSynced: (hasSynced: boolean) => void = () => undefined;
  private readonly lastLogged = new Map<WebhookQuestion, QuestionState>();

  constructor(
    private readonly sources: Sources,
    private readonly configured: readonly WebhookQuestion[] | undefined,
    private readonly log: Logger,
  ) {
    this.synced = new Promise((resolve) => {
      this.resolveSynced = resolve;
    });
  }

  update(): void {
    if (!this.hasSynced()) return;
    for (const state of this.questionStates()) this.logIfChanged(state);
    this.resolveSynced(true);
  }

  stop(): void {
    this.resolveSynced(false);
  }

  hasSynced(): boolean {
    if (this.configured !== undefined) {
      return this.questionStates().every(({ isAnswered }) => isAnswered);
    }
    const states = this.sources.names.map((name) => this.sources.stateOf(name));
    return states.includes('listed') && !states.includes('unknown');
  }

  questionStates(): readonly QuestionState[] {
    return (this.configured ?? allQuestions).map((question) =>
      decideQuestionState(question, this.sources),
    );
  }

  private logIfChanged(state: QuestionState): void {
    const { question, reason } = state;
    const last = this.lastLogged.get(question);
    if (last !== undefined && last.reason === reason) return;
    this.lastLogged.set(question, state);
    if (reason === undefined) this.log.info({ question }, 'Question is answered');
    else this.log.info({ question, reason }, 'Question is not answered');
  }
}
