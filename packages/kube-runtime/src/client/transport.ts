import type { WireAnswer } from './answer.js';
import { clientError, type KubeError } from './error.js';

export interface WireRequest {
  readonly method: string;
  /** Path and query. */
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | undefined;
  readonly signal: AbortSignal;
  /** Pauses the request's timeout while a user logs in; see `TimeLimit`. */
  readonly hold: () => () => void;
  /** Watches live long, so they have their own connections and never wait for other calls. */
  readonly isWatch?: boolean;
}

export interface Transport {
  /** For metrics. */
  readonly host: string;
  /** Host and port of the proxy, for messages. */
  readonly proxy?: string | undefined;
  /** Sends, and resolves with the answer's head. Rejects with the socket's error. */
  open(request: WireRequest): Promise<WireAnswer>;
  /** Closes every connection; what is sent later, or again, rejects. */
  close(): void;
}

export const closedError = (): KubeError => clientError('ClientClosed', 'the client is closed');

export const isConnectionLost = (failure: unknown): boolean =>
  ['ECONNRESET', 'EPIPE'].includes((failure as { code?: string } | undefined)?.code ?? '');
