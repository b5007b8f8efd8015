import type { IncomingMessage, ServerResponse } from 'node:http';
import { setTimeout as delay } from 'node:timers/promises';
import { identifyRequester } from '../admission/requester.js';
import { discover } from '../discovery/discovery.js';
import { hasNoSchemas, noSchemas, openApi } from '../discovery/open-api.js';
import {
  ApiError,
  internalError,
  noSuchPath,
  staleObject,
  tooLargeResourceVersion,
} from '../errors/api-error.js';
import { failure } from '../errors/status.js';
import type { FaultEngine } from '../faults/faults.js';
import type { FaultEffect, RequestFacts } from '../faults/fault.js';
import type { ServerContext } from '../server-context.js';
import { createTableView } from '../tables/table.js';
import { answerObject, answerStatus } from '../verbs/answers.js';
import { dispatch } from '../verbs/dispatch.js';
import { openWatch } from '../watch/open-watch.js';
import { lagging } from '../watch/watch-stream.js';
import type { WatchHub } from '../watch/watch-hub.js';
import type { Answer, ApiRequest } from './api-request.js';
import { coreEventsView, storedEventsUrl } from './core-events.js';
import { withMetadataOnly } from './metadata-only.js';
import { readBody } from './read-body.js';
import { dripAnswer, resetConnection, sendAnswer, watchSink } from './respond.js';
import { isServedVersion, parseResourcePath, resolveVerb } from './route.js';
import { answerThrough, sinkThrough, type View } from './view.js';

export interface HandlerParts {
  readonly context: ServerContext;
  readonly faults: FaultEngine;
  readonly hub: WatchHub;
  readonly onRequest: (request: RequestFacts) => void;
  /** Aborted when the server stops, so that no delayed request outlives it. */
  readonly stopped: AbortSignal;
}

/** Handles one request, including injected faults and errors. Never rejects. */
export async function handle(
  parts: HandlerParts,
  message: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  let answer: Answer | undefined;
  try {
    response.setHeader('Date', parts.context.now().toUTCString());
    answer = await answerTo(parts, message, response);
  } catch (error) {
    if (parts.stopped.aborted) return;
    answer = answerStatus(
      error instanceof ApiError ? error.status : internalError(String(error)).status,
    );
  }
  if (!answer || response.writableEnded) return;
  try {
    sendAnswer(response, withMetadataOnly(answer, message.headers.accept));
  } catch (error) {
    // A webhook can ask for a code or a header that HTTP cannot carry.
    sendAnswer(
      response,
      answerStatus(internalError(`the answer cannot be sent: ${(error as Error).message}`).status),
    );
  }
}

/** Undefined when the answer was given another way: a stream, a reset, silence. */
async function answerTo(
  parts: HandlerParts,
  message: IncomingMessage,
  response: ServerResponse,
): Promise<Answer | undefined> {
  const asked = new URL(`http://localhost${message.url ?? '/'}`);
  const eventsUrl = storedEventsUrl(message.method, asked);
  const url = eventsUrl ?? asked;
  const userAgent = message.headers['user-agent'] ?? '';
  const body = await readBody(message);
  const target = parseResourcePath(parts.context.served, url.pathname);
  const facts: RequestFacts = target
    ? {
        verb: resolveVerb(message.method ?? 'GET', target, url.searchParams),
        ...target,
        resource: target.resource.plural,
        userAgent,
      }
    : { verb: 'discovery', userAgent };
  parts.onRequest(facts);
  const effects = parts.faults.take(facts);
  for (const effect of effects) {
    if (effect.type === 'latency') {
      await delay(effect.milliseconds, undefined, { signal: parts.stopped });
    }
  }
  const fault = effects.find(({ type }) => type !== 'latency');
  const request = target && {
    ...target,
    ...facts,
    resource: target.resource,
    query: url.searchParams,
    requester: identifyRequester(message.headers),
    contentType: mediaType(message),
    body,
  };
  return underFault(fault, parts, request, response, async () => {
    if (!request) return discoveryAnswer(parts.context, url.pathname, message);
    const view = eventsUrl
      ? coreEventsView
      : createTableView(parts.context, request, message.headers.accept ?? '');
    return resourceAnswer(parts, request, response, fault, view);
  });
}

const mediaType = (message: IncomingMessage): string =>
  (message.headers['content-type'] ?? '').split(';')[0]?.trim() ?? '';

async function underFault(
  fault: FaultEffect | undefined,
  { context, stopped }: HandlerParts,
  request: ApiRequest | undefined,
  response: ServerResponse,
  carryOut: () => Promise<Answer | undefined>,
): Promise<Answer | undefined> {
  switch (fault?.type) {
    case 'hang':
      return undefined;
    case 'reset':
      if (fault.afterWrite) await carryOut();
      resetConnection(response);
      return undefined;
    case 'error':
      if (fault.afterWrite) await carryOut();
      return answerStatus(faultStatus(fault));
    case 'conflict':
      throw request ? staleObject(request.resource, request.name ?? '') : noSuchPath();
    case 'behind':
      throw tooLargeResourceVersion(
        request?.query.get('resourceVersion') ?? '0',
        context.store.revision,
      );
    case 'drip': {
      const answer = await carryOut();
      if (answer) await dripAnswer(response, answer, fault, stopped);
      return undefined;
    }
    default:
      return carryOut();
  }
}

const reasons: Readonly<Record<number, string>> = {
  401: 'Unauthorized',
  403: 'Forbidden',
  409: 'Conflict',
  410: 'Expired',
  429: 'TooManyRequests',
  500: 'InternalError',
  503: 'ServiceUnavailable',
  504: 'Timeout',
};

function faultStatus({
  code,
  reason = reasons[code],
  message,
  retryAfterSeconds,
}: Extract<FaultEffect, { type: 'error' }>) {
  return failure(
    code,
    reason,
    message ?? `injected fault with status ${code}`,
    retryAfterSeconds === undefined ? undefined : { retryAfterSeconds },
  );
}

/** A version of a group that nobody serves is no part of the API: its answer is no Status. */
const pageNotFound: Answer = {
  code: 404,
  body: '404 page not found\n',
  headers: { 'Content-Type': 'text/plain; charset=utf-8' },
};

function discoveryAnswer(
  context: ServerContext,
  path: string,
  { headers }: IncomingMessage,
): Answer {
  if (['/healthz', '/livez', '/readyz'].includes(path)) {
    return { code: 200, body: 'ok', headers: { 'Content-Type': 'text/plain' } };
  }
  if (headers['kubectl-command'] === 'kubectl explain' && hasNoSchemas(context, path)) {
    return noSchemas;
  }
  const document = discover(context.served, path) ?? openApi(context, path);
  if (!document && path.startsWith('/apis/') && !isServedVersion(context.served, path)) {
    return pageNotFound;
  }
  if (!document) throw noSuchPath();
  return answerObject(200, document);
}

async function resourceAnswer(
  { context, hub }: HandlerParts,
  request: ApiRequest,
  response: ServerResponse,
  fault: FaultEffect | undefined,
  view: View | undefined,
): Promise<Answer | undefined> {
  if (request.verb === 'watch') {
    const begin = () => {
      const sink =
        fault?.type === 'lag'
          ? lagging(watchSink(response), fault.milliseconds)
          : watchSink(response);
      return view ? sinkThrough(view, sink) : sink;
    };
    openWatch(context, request, { hub, begin, fault: fault?.type === 'watch' ? fault : undefined });
    return undefined;
  }
  const answer = await dispatch(
    context,
    request,
    fault?.type === 'stale' ? Number(fault.resourceVersion) : undefined,
  );
  return view ? answerThrough(view, request, answer) : answer;
}
