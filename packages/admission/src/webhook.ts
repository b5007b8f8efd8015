import {
  cloudProfileHandler,
  declaredFeaturesHandler,
  extenderRoute,
  type Handler,
  machineDeploymentHandler,
  namespacedCloudProfileHandler,
  reviewRoute,
  type Route,
  shootHandler,
} from '@gardener-inplace/admission-handlers';
import type { CloudProfile, NamespacedCloudProfile, Node, Shoot } from '@gardener-inplace/api';
import type { Component } from '@gardener-inplace/declared-features';
import type { Informer, KubeClient, Logger } from '@gardener-inplace/kube-runtime';
import type { ValidationOptions } from '@gardener-inplace/validation';
import { allQuestions, createQuestionLog, type QuestionState, sourcesOf, stateOf, type WebhookQuestion } from './questions.js';
import { createSources } from './sources.js';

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
  /** What to check. Only the kinds needed for it are watched. Default: whatever the cluster allows. */
  readonly questions?: readonly WebhookQuestion[] | undefined;
}

/** The routes of a running webhook, and the state of the caches behind them. */
export interface Webhook {
  /** All routes. Those for checks that are unavailable respond with 503. */
  readonly routes: Readonly<Record<string, Route>>;
  /** Whether discovery has finished and at least one check is available or, with `questions`, all of those are. */
  readonly hasSynced: () => boolean;
  /** Resolves with true once `hasSynced` is true, or with false if the webhook stops first. */
  readonly synced: Promise<boolean>;
  /** For each check, whether it is available in this cluster. */
  readonly questions: () => readonly QuestionState[];
  /** Resolves when the signal has aborted and the caches have stopped. */
  readonly stopped: Promise<void>;
}

/** Starts the CloudProfile and Node caches, and returns the routes that use them. */
export function startWebhook(
  { client, log, validation = {}, server, clock = () => new Date(), questions: asked }: WebhookOptions,
  signal: AbortSignal,
): Webhook {
  const names = sourcesOf(asked);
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
  const sources = createSources(client, log, names, changed);
  const questions = (): readonly QuestionState[] => (asked ?? allQuestions).map((question) => stateOf(question, sources.reading));
  const hasSynced = (): boolean => {
    if (asked !== undefined) return questions().every(({ isAnswered }) => isAnswered);
    const readings = [...names].map(sources.reading);
    return readings.includes('read') && !readings.includes('unknown');
  };

  const onThrow = (err: unknown, uid: string): void => log.error({ err, uid }, 'Admission request could not be checked');
  const review = (handler: Handler): Route => reviewRoute(handler, onThrow);
  /** Without the caches, a valid object would be refused for a misleading reason. */
  const ifAnswered = (question: WebhookQuestion, route: Route): Route => {
    return (body) => {
      const { isAnswered, reason } = stateOf(question, sources.reading);
      return isAnswered ? route(body) : { code: 503, body: { error: `${question} can't be checked: ${reason}` } };
    };
  };
  const optionsOf = (): ValidationOptions => ({ ...validation, now: clock().toISOString() });
  const profiles = sources.informer<CloudProfile>('cloudprofiles');
  const namespaced = sources.informer<NamespacedCloudProfile>('namespacedcloudprofiles');
  const nodes = sources.informer<Node>('nodes');
  const byName = { get: (name: string) => nodes.get(name), values: () => nodes.list() };
  const cloudProfileOf = (shoot: Shoot): CloudProfile | undefined => profileOf(shoot, profiles, namespaced);
  const parentOf = ({ spec }: NamespacedCloudProfile): CloudProfile | undefined => profiles.get(spec?.parent?.name ?? '');
  const stopped = sources.start(signal).then(() => resolveSynced(false));
  changed();
  return {
    routes: {
      '/validate/shoots': ifAnswered('shoots', review(shootHandler({ cloudProfileOf, optionsOf }))),
      '/validate/cloudprofiles': review(cloudProfileHandler(optionsOf)),
      '/validate/namespacedcloudprofiles': ifAnswered(
        'namespacedcloudprofiles',
        review(namespacedCloudProfileHandler(parentOf, optionsOf)),
      ),
      '/validate/machinedeployments': review(machineDeploymentHandler(optionsOf)),
      '/validate/declared-features': review(declaredFeaturesHandler({ nodes: byName, isReady: nodes.hasSynced, server })),
      '/extender/filter': extenderRoute(server, byName, nodes.hasSynced),
    },
    hasSynced,
    synced,
    questions,
    stopped,
  };
}

function profileOf(
  { metadata, spec }: Shoot,
  profiles: Informer<CloudProfile>,
  namespaced: Informer<NamespacedCloudProfile>,
): CloudProfile | undefined {
  const name = spec.cloudProfile?.name ?? spec.cloudProfileName ?? '';
  if (spec.cloudProfile?.kind !== 'NamespacedCloudProfile') return profiles.get(name);
  const merged = namespaced.get(`${metadata?.namespace ?? ''}/${name}`)?.status?.cloudProfileSpec;
  return merged && { metadata: { name }, spec: merged };
}
