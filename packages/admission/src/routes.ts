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
import type { Component, ExtenderFilterResult } from '@gardener-inplace/declared-features';
import type { Logger } from '@gardener-inplace/kube-runtime';
import { findCloudProfile, type ValidationOptions } from '@gardener-inplace/validation';
import { profileNamedBy } from '@gardener-inplace/validation/internal';
import type { Lookups, WithLookups } from './lookups.js';
import { asksForNothing, type GardenerQuestion } from './matching.js';
import { isTooLarge } from './object-size.js';
import { decideQuestionState, type WebhookQuestion } from './questions.js';
import type { Sources } from './sources.js';

interface RouteContext {
  readonly sources: Sources;
  readonly withLookups: WithLookups;
  readonly log: Logger;
  /** Version and gates of the API server and scheduler. */
  readonly server: Component;
  /** Called for each request, because the options include its time. */
  readonly validationOptions: () => ValidationOptions;
}

/** The paths of the webhook for Gardener's kinds and declared features. */
export function buildRoutes(context: RouteContext): Readonly<Record<string, Route>> {
  const { sources, validationOptions: optionsOf } = context;
  const shoots = gardenerRoute(context, 'shoots', (lookups) =>
    shootHandler({ cloudProfileOf: (shoot) => findProfile(shoot, lookups), optionsOf }),
  );
  const profiles = gardenerRoute(context, 'cloudprofiles', () => cloudProfileHandler(optionsOf));
  const namespaced = gardenerRoute(context, 'namespacedcloudprofiles', (lookups) =>
    namespacedCloudProfileHandler((profile) => findParentProfile(profile, lookups), optionsOf),
  );
  const deployments = gardenerRoute(context, 'machinedeployments', () =>
    machineDeploymentHandler(optionsOf),
  );
  return {
    '/validate/shoots': ifAnswered(sources, 'shoots', shoots),
    '/validate/cloudprofiles': profiles,
    '/validate/namespacedcloudprofiles': ifAnswered(sources, 'namespacedcloudprofiles', namespaced),
    '/validate/machinedeployments': deployments,
    '/validate/declared-features': declaredFeaturesRoute(context),
    '/extender/filter': filterRoute(context),
  };
}

/** `reviewRoute` that logs what the handler throws. */
export const loggingReviewRoute = (log: Logger, handler: Handler): Route =>
  reviewRoute(handler, (err, uid) =>
    log.error({ err, uid }, 'Admission request could not be checked'),
  );

/** Without the caches, a valid object would be refused for a misleading reason. */
function ifAnswered(sources: Sources, question: WebhookQuestion, route: Route): Route {
  return (body) => {
    const { isAnswered, reason } = decideQuestionState(question, sources);
    if (isAnswered) return route(body);
    return { code: 503, body: { error: `${question} can't be checked: ${reason}` } };
  };
}

function gardenerRoute(
  { log, withLookups }: RouteContext,
  question: GardenerQuestion,
  buildHandler: (lookups: Lookups) => Handler,
): Route {
  return loggingReviewRoute(log, (request) => {
    if (asksForNothing(question, request)) return allowed;
    if (isTooLarge(question, request)) return tooLarge;
    return withLookups((lookups) => buildHandler(lookups)(request), unavailable);
  });
}

function declaredFeaturesRoute({ sources, withLookups, log, server }: RouteContext): Route {
  const isReady = () => sources.informer('nodes').hasSynced();
  const buildHandler = (lookups: Lookups) =>
    declaredFeaturesHandler({ nodes: lookups<Node>('nodes'), isReady, server });
  return loggingReviewRoute(log, (request) =>
    withLookups((lookups) => buildHandler(lookups)(request), unavailable),
  );
}

function filterRoute({ sources, withLookups, server }: RouteContext): Route {
  const isReady = () => sources.informer('nodes').hasSynced();
  return async (body) => {
    // Most pods fit on any node, known or not, so the first try looks no node up.
    const withoutNodes = await extenderRoute(server, undefined, isReady)(body);
    const { FailedAndUnresolvableNodes: unfit = {} } =
      withoutNodes.body as Partial<ExtenderFilterResult>;
    if (Object.keys(unfit).length === 0) return withoutNodes;
    const filter = (lookups: Lookups) => extenderRoute(server, lookups<Node>('nodes'))(body);
    return withLookups(filter, filterError);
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

const findParentProfile = ({ spec }: NamespacedCloudProfile, lookups: Lookups) =>
  lookups<CloudProfile>('cloudprofiles').get(spec?.parent?.name ?? '');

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
const filterError = (reason: string): Answer => ({
  code: 200,
  body: { Error: `node declared features: ${reason}` },
});
