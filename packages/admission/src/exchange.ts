import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Answer, Route } from '@gardener-inplace/admission-handlers';
import type { Logger, WebhookObserver } from '@gardener-inplace/kube-runtime';
import type { MemoryShare } from './memory.js';
import { defaultBodyBytes, readBody } from './request-body.js';

/** The part of `AdmissionServerOptions` that concerns a single request. */
interface ExchangeOptions {
  readonly routes: Readonly<Record<string, Route>>;
  readonly log: Logger;
  readonly isReady?: (() => boolean) | undefined;
  readonly deadlineMilliseconds?: number | undefined;
  readonly maximumBodyBytes?: number | undefined;
  readonly observer?: WebhookObserver | undefined;
}

export const defaultDeadlineMilliseconds = 4000;
/** Extra time to send a response that was produced just before the deadline. */
export const writingMilliseconds = 1000;
/**
 * A shorter reply is sent even if the memory budget is full, so that probes and errors always
 * arrive. The limit on connections bounds how much memory such replies take.
 */
const shortReplyLength = 4096;
/** A string takes two bytes for each character as soon as one of them is outside Latin-1. */
const bytesPerCharacter = 2;

const jsonContentType = /^application\/json\b/;

/** A timer with a longer delay than 32 bits hold would fire at once. */
export const startTimer = (milliseconds: number, run: () => void): NodeJS.Timeout =>
  setTimeout(run, Math.min(milliseconds, 2 ** 31 - 1));

/** An `Answer` that is ready to be sent. */
interface Reply {
  readonly code: number;
  readonly text: string;
  /** Whether the server has no memory for the request now, so that a retry may succeed. */
  readonly isBusy: boolean;
}

const failure = (code: number, error: string): Answer => ({ code, body: { error } });
const healthy: Answer = { code: 200, body: { status: 'ok' } };
const busy = failure(503, 'too many large requests are in progress');

const toReply = (answer: Answer): Reply => ({
  code: answer.code,
  text: JSON.stringify(answer.body),
  isBusy: answer === busy,
});

/** One HTTP request and its response, within a deadline and a share of the memory. */
export class Exchange {
  private readonly path: string;

  constructor(
    private readonly request: IncomingMessage,
    private readonly response: ServerResponse,
    private readonly share: MemoryShare,
    private readonly options: ExchangeOptions,
  ) {
    this.path = (request.url ?? '').split('?')[0] ?? '';
  }

  async serve(isStopping: () => boolean): Promise<void> {
    const { deadlineMilliseconds = defaultDeadlineMilliseconds, observer } = this.options;
    // Only known routes become label values, so that clients cannot create new time series.
    const routeObserver = this.findRoute() === undefined ? undefined : observer;
    const begunAt = performance.now();
    routeObserver?.begun(this.path);

    // The deadline includes reading the body, so it covers slow clients too.
    let deadline: NodeJS.Timeout | undefined;
    const timedOut = new Promise<Reply>((resolve) => {
      const giveUp = () => resolve(toReply(failure(504, 'the request took too long')));
      deadline = startTimer(deadlineMilliseconds, giveUp);
    });
    // Serializing can fail as well: JSON.parse accepts deeper nesting than JSON.stringify.
    const answered = this.answer()
      .then(toReply)
      .then((reply) => this.reserveMemoryFor(reply))
      .catch((error: unknown) => this.replyToError(error));
    this.releaseShareAtEnd(answered, 2 * deadlineMilliseconds + writingMilliseconds);
    const reply = await Promise.race([answered, timedOut]);
    clearTimeout(deadline);

    const seconds = (performance.now() - begunAt) / 1000;
    routeObserver?.ended({ webhook: this.path, code: reply.code, seconds });
    if (!this.response.destroyed) this.send(reply, isStopping());
  }

  private async answer(): Promise<Answer> {
    const { isReady = () => true, maximumBodyBytes = defaultBodyBytes } = this.options;
    const { method, headers } = this.request;
    if (method === 'GET' && this.path === '/healthz') return healthy;
    if (method === 'GET' && this.path === '/readyz') {
      return isReady() ? healthy : failure(503, 'the caches are not filled yet');
    }
    const route = this.findRoute();
    if (route === undefined) return failure(404, 'no such path');
    if (method !== 'POST') return failure(405, 'only POST is supported');
    if (!jsonContentType.test(headers['content-type'] ?? '')) {
      return failure(415, 'the body must be application/json');
    }

    const read = await readBody(this.request, maximumBodyBytes, this.share);
    if (read === 'busy') return busy;
    if (read === 'tooLarge') {
      return failure(
        413,
        `the body is larger than ${maximumBodyBytes} bytes, or would take too much memory once parsed`,
      );
    }
    let body: unknown;
    try {
      body = JSON.parse(read.text);
    } catch {
      return failure(400, 'the body is not JSON');
    }
    return route(body);
  }

  private findRoute(): Route | undefined {
    const { routes } = this.options;
    return Object.hasOwn(routes, this.path) ? routes[this.path] : undefined;
  }

  /** A reply stays in memory until the client has read it. One that does not fit is replaced. */
  private reserveMemoryFor(reply: Reply): Reply {
    const outcome = this.share.resize(bytesPerCharacter * reply.text.length);
    if (outcome === 'resized' || reply.text.length < shortReplyLength) return reply;
    return toReply(outcome === 'busy' ? busy : failure(500, 'the response would be too large'));
  }

  private replyToError(err: unknown): Reply {
    const { log } = this.options;
    const hasClientLeft = !this.request.complete || this.response.destroyed;
    if (hasClientLeft) log.debug({ err }, 'Webhook client disconnected');
    else log.error({ err }, 'Admission request failed');
    return toReply(failure(500, 'the request could not be answered'));
  }

  /**
   * A route may keep the body after the client has left, and a client may leave the response
   * unread. So the share is held until both have ended, but no longer than the limit.
   */
  private releaseShareAtEnd(answered: Promise<Reply>, limitMilliseconds: number): void {
    const { socket } = this.request;
    const closed = new Promise((resolve) => this.response.once('close', resolve));
    const limit = startTimer(limitMilliseconds, () => {
      if (!this.response.writableFinished) socket.destroy();
      this.share.release();
    }).unref();
    void Promise.all([answered, closed]).then(() => {
      clearTimeout(limit);
      this.share.release();
    });
  }

  private send({ code, text, isBusy }: Reply, isStopping: boolean): void {
    const isBodyUnread = !this.request.complete;
    this.response.writeHead(code, {
      'content-type': 'application/json',
      'cache-control': 'no-store',
      'x-content-type-options': 'nosniff',
      // An API server then tries again, as long as the webhook's timeout allows.
      ...(isBusy && { 'retry-after': '1' }),
      // A keep-alive connection would delay the shutdown.
      ...((isBodyUnread || isStopping) && { connection: 'close' }),
    });
    this.response.end(text, () => {
      if (isBodyUnread) this.request.destroy();
    });
  }
}
