import { brandError } from '../brand.js';

/**
 * Details of a failed request. For client-side and network failures, `reason` starts with `Client`.
 */
export interface KubeErrorFacts {
  /** HTTP status; 0 when no answer came. */
  readonly code: number;
  /**
   * `NotFound`, `Conflict`, `TooManyRequests`, `Invalid`, `Expired`, …; without a usable answer
   * `ClientTimeout`, `ClientNetwork`, `ClientAborted`, `ClientClosed`, `ClientResponse` (no JSON,
   * or too large), `ClientRequest` (cannot be sent), `ClientCredentials` or `ClientConfiguration`.
   */
  readonly reason: string;
  readonly message: string;
  readonly causes: readonly {
    readonly reason?: string;
    readonly message?: string;
    readonly field?: string;
  }[];
  /** From the Retry-After header or the status details, at most 300. */
  readonly retryAfterSeconds: number | undefined;
  /**
   * Of a list whose continue token has expired: a token that reads the remaining objects in their
   * current state.
   */
  readonly continue?: string | undefined;
  /** The kubeconfig file that has the fault. Merged files are listed as in `KUBECONFIG`. */
  readonly kubeconfig?: string | undefined;
  /** No answer came through the configured proxy, or its address is invalid. */
  readonly involvesProxy?: boolean | undefined;
}

/**
 * The error that a `KubeClient` rejects with. Its message never contains headers, tokens or whole
 * bodies.
 *
 * In a retry loop of your own:
 * - After 408, 429 or 5xx, wait and retry. `retryAfterSeconds` has the server's delay.
 * - After `ClientNetwork`, `ClientTimeout` or `ClientResponse`, read the object first, because a
 *   write may have been stored.
 * - After 409, read the object again and compute a new write. After 410, list again.
 * - After 401, 403 or `ClientCredentials`, retry. If it persists, check the credentials and RBAC.
 * - Do not retry any other 4xx, `ClientRequest`, `ClientConfiguration`, `ClientAborted` or
 *   `ClientClosed`.
 */
export class KubeError extends Error implements KubeErrorFacts {
  static {
    brandError(this, 'KubeError');
  }

  override readonly name = 'KubeError';
  readonly code: number;
  readonly reason: string;
  readonly causes: KubeErrorFacts['causes'];
  readonly retryAfterSeconds: number | undefined;
  declare readonly continue?: string | undefined;
  declare readonly kubeconfig?: string | undefined;
  declare readonly involvesProxy?: boolean | undefined;

  constructor(
    facts: Omit<KubeErrorFacts, 'causes' | 'retryAfterSeconds'> & Partial<KubeErrorFacts>,
  ) {
    super(facts.message);
    this.code = facts.code;
    this.reason = facts.reason;
    this.causes = facts.causes ?? [];
    this.retryAfterSeconds = facts.retryAfterSeconds;
    if (facts.continue !== undefined) this.continue = facts.continue;
    if (facts.kubeconfig !== undefined) this.kubeconfig = facts.kubeconfig;
    if (facts.involvesProxy !== undefined) this.involvesProxy = facts.involvesProxy;
  }
}

/**
 * Whether an error is a `KubeError` and, if `reason` is given, has that reason.
 *
 * @example
 * try {
 *   await client.get(resources.nodes, { name: 'worker-1' });
 * } catch (error) {
 *   if (!isKubeError(error, 'NotFound')) throw error;
 * }
 */
export const isKubeError = (error: unknown, reason?: string): error is KubeError =>
  error instanceof KubeError && (reason === undefined || error.reason === reason);

type ClientReason =
  | 'ClientTimeout'
  | 'ClientNetwork'
  | 'ClientAborted'
  | 'ClientClosed'
  | 'ClientResponse'
  | 'ClientRequest'
  | 'ClientCredentials'
  | 'ClientConfiguration';

/** An error for which the server sent no usable answer, so that it has no HTTP status. */
export const clientError = (
  reason: ClientReason,
  message: string,
  kubeconfig?: string,
): KubeError => new KubeError({ code: 0, reason, message, kubeconfig });

export const unusableConfig = (message: string, kubeconfig?: string): KubeError =>
  clientError('ClientConfiguration', message, kubeconfig);

/** Marks an error from `clientError` as one for which a proxy may be to blame. */
export const blameProxy = ({ code, reason, message }: KubeError): KubeError =>
  new KubeError({ code, reason, message, involvesProxy: true });
