import {
  allowed,
  type Answer,
  cloudProfileHandler,
  declaredFeaturesHandler,
  extenderRoute,
  type Handler,
  machineDeploymentHandler,
  namespacedCloudProfileHandler,
  reviewRoute,
  type Route,
  shootHandler,
  type Verdict,
} from '@gardener-inplace/admission-handlers';
import type { CloudProfile, NamespacedCloudProfile, Node, Shoot } from '@gardener-inplace/api';
import { requireKnownKeys } from '@gardener-inplace/api/internal';
import type { Component, ExtenderFilterResult } from '@gardener-inplace/declared-features';
import {
  type KubeClient,
  type Logger,
  type Metrics,
  systemClock,
} from '@gardener-inplace/kube-runtime';
import { findCloudProfile, type ValidationOptions } from '@gardener-inplace/validation';
import { profileNamedBy } from '@gardener-inplace/validation/internal';
import { createLookups, type Lookups } from './lookups.js';
import { asksForNothing, type GardenerQuestion } from './matching.js';
import { isTooLarge } from './object-size.js';
import {
  allQuestions,
  createQuestionLog,
  type QuestionState,
  chooseSources,
  decideQuestionState,
  type WebhookQuestion,
} from './questions.js';
import { createSources, type Sources } from './sources.js';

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
  /**
   * What to check. Only the kinds needed for it are watched. Default: whatever the cluster allows.
   */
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
  {
    client,
    log,
    validation = {},
    server,
    clock = () => new Date(),
    questions: asked,
    metrics,
  }: WebhookOptions,
  signal: AbortSignal,
): Webhook & Pick<Sources, 'stalledMilliseconds'> {
  const names = chooseSources(asked);
  // Handlers are built for each request. A mistake in their options must stop the start instead.
  requireKnownKeys(validation, ['featureGates', 'vocabulary', 'strict'], 'option');
  cloudProfileHandler(() => validation);
  if (server !== undefined) {
    declaredFeaturesHandler({ nodes: new Map(), isReady: () => false, server });
  }
  const tell = createQuestionLog(log);
  let resolveSynced: (isSynced: boolean) => void = () => undefined;
  const synced = new Promise<boolean>((resolve) => {
    resolveSynced = resolve;
  });
  const changed = (): void => {
    if (!hasSynced()) return;
    tell(questions());
    resolveSynced(true);
  };
  const sources = createSources({ client, log, metrics, clock: systemClock }, names, changed);
  const questions = (): readonly QuestionState[] =>
    (asked ?? allQuestions).map((question) => decideQuestionState(question, sources.reading));
  const hasSynced = (): boolean => {
    if (asked !== undefined) return questions().every(({ isAnswered }) => isAnswered);
    const readings = [...names].map(sources.reading);
    return readings.includes('read') && !readings.includes('unknown');
  };

  const onThrow = (err: unknown, uid: string): void =>
    log.error({ err, uid }, 'Admission request could not be checked');
  const review = (handler: Handler): Route => reviewRoute(handler, onThrow);
  /** Without the caches, a valid object would be refused for a misleading reason. */
  const ifAnswered = (question: WebhookQuestion, route: Route): Route => {
    return (body) => {
      const { isAnswered, reason } = decideQuestionState(question, sources.reading);
      return isAnswered
        ? route(body)
        : { code: 503, body: { error: `${question} can't be checked: ${reason}` } };
    };
  };
  const optionsOf = (): ValidationOptions => ({ ...validation, now: clock().toISOString() });
  const withLookups = createLookups(client, sources);
  const current =
    (handlerOf: (lookups: Lookups) => Handler): Handler =>
    (request) =>
      withLookups((lookups) => handlerOf(lookups)(request), unavailable);
  const gardener = (question: GardenerQuestion, handlerOf: (lookups: Lookups) => Handler): Route =>
    review((request) => {
      if (asksForNothing(question, request)) return allowed;
      return isTooLarge(question, request) ? tooLarge : current(handlerOf)(request);
    });
  const isReady = sources.informer('nodes').hasSynced;
  const filter: Route = async (body) => {
    // Most pods fit on any node, known or not.
    const unaided = await extenderRoute(server, undefined, isReady)(body);
    const { FailedAndUnresolvableNodes: unfit = {} } =
      unaided.body as Partial<ExtenderFilterResult>;
    if (Object.keys(unfit).length === 0) return unaided;
    return withLookups(
      (lookups) => extenderRoute(server, lookups<Node>('nodes'))(body),
      unfiltered,
    );
  };
  const stopped = sources.start(signal).then(() => resolveSynced(false));
  changed();
  return {
    routes: {
      '/validate/shoots': ifAnswered(
        'shoots',
        gardener('shoots', (lookups) =>
          shootHandler({ cloudProfileOf: (shoot) => findProfile(shoot, lookups), optionsOf }),
        ),
      ),
      '/validate/cloudprofiles': gardener('cloudprofiles', () => cloudProfileHandler(optionsOf)),
      '/validate/namespacedcloudprofiles': ifAnswered(
        'namespacedcloudprofiles',
        gardener('namespacedcloudprofiles', (lookups) =>
          namespacedCloudProfileHandler(
            (profile) => findParentProfile(profile, lookups),
            optionsOf,
          ),
        ),
      ),
      '/validate/machinedeployments': gardener('machinedeployments', () =>
        machineDeploymentHandler(optionsOf),
      ),
      '/validate/declared-features': review(
        current((lookups) =>
          declaredFeaturesHandler({ nodes: lookups<Node>('nodes'), isReady, server }),
        ),
      ),
      '/extender/filter': filter,
    },
    hasSynced,
    synced,
    questions,
    stopped,
    stalledMilliseconds: sources.stalledMilliseconds,
  };
}

/**
 * Offers only the kind that the Shoot names. With its parent, a NamespacedCloudProfile without a
 * status would be merged, but Gardener refuses its Shoots until it has written the status.
 */
const findProfile = (shoot: Shoot, lookups: Lookups) =>
  findCloudProfile(shoot, ({ kind, name, namespace }) => {
    if (kind !== profileNamedBy(shoot).kind) return undefined;
    if (kind === 'CloudProfile') return lookups<CloudProfile>('cloudprofiles').get(name);
    return lookups<NamespacedCloudProfile>('namespacedcloudprofiles').get(`${namespace}/${name}`);
  });

const findParentProfile = (
  { spec }: NamespacedCloudProfile,
  lookups: Lookups,
): CloudProfile | undefined => lookups<CloudProfile>('cloudprofiles').get(spec?.parent?.name ?? '');

const refusal = (code: number, reason: string, message: string): Verdict => ({
  allowed: false,
  status: { code, reason, message },
});

const tooLarge = refusal(
  413,
  'RequestEntityTooLarge',
  'the object has too many entries to check: shorten its lists, or give the webhook more memory',
);

const unavailable = (reason: string): Verdict =>
  refusal(
    503,
    'ServiceUnavailable',
    `the request cannot be checked now: ${reason}; try again later`,
  );

/**
 * The scheduler shows `Error` on the pod and tries again. Of a failed request it would show only
 * the status code.
 */
const unfiltered = (reason: string): Answer => ({
  code: 200,
  body: { Error: `node declared features: ${reason}` },
});
