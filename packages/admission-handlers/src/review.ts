import { nestingProblem } from './nesting.js';

/** The part of a request of `admission.k8s.io/v1` that is read here. */
export interface AdmissionRequest {
  readonly uid: string;
  readonly operation: 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT';
  readonly resource: {
    readonly group: string;
    readonly version: string;
    readonly resource: string;
  };
  readonly subResource?: string;
  readonly name?: string;
  readonly namespace?: string;
  readonly object?: unknown;
  readonly oldObject?: unknown;
  readonly dryRun?: boolean;
  /** Who sent the write, as the API server authenticated it. */
  readonly userInfo?: { readonly username?: string; readonly groups?: readonly string[] };
}

/** A handler's decision on a request. */
export type Verdict =
  | { readonly allowed: true; readonly warnings?: readonly string[] }
  | {
      readonly allowed: false;
      readonly status: VerdictStatus;
      readonly warnings?: readonly string[];
    };

/** The Status that the API server returns to its client. */
export interface VerdictStatus {
  readonly code: number;
  readonly reason: string;
  readonly message: string;
  readonly details?: object;
}

/**
 * An AdmissionReview request or response.
 *
 * @example app.post<{ Body: AdmissionReview }>(path, ({ body }) => answerReview(body, handler));
 */
export interface AdmissionReview {
  readonly apiVersion: 'admission.k8s.io/v1';
  readonly kind: 'AdmissionReview';
  /** What the API server asks: the operation, and the new and the stored object. */
  readonly request?: AdmissionRequest;
  /** The verdict. Send the whole review back as JSON with HTTP status 200, also for a denial. */
  readonly response?: {
    readonly uid: string;
    readonly allowed: boolean;
    readonly status?: VerdictStatus;
    readonly warnings?: readonly string[];
  };
}

/** Called when a handler throws. */
export type FailureListener = (error: unknown, uid: string) => void;

/** Decides one admission request. */
export type Handler = (request: AdmissionRequest) => Promise<Verdict> | Verdict;

/** If a response has many warnings, an API server cuts each to this length, even inside a name. */
const maxWarningLength = 256;
const ellipsis = ' ...';

/** Cuts a long warning between two words, because a part of a name may be another name. */
function shortenWarning(warning: string): string {
  if (warning.length <= maxWarningLength) return warning;
  const room = maxWarningLength - ellipsis.length;
  const lastSpace = warning.lastIndexOf(' ', room);
  return warning.slice(0, lastSpace > 0 ? lastSpace : room) + ellipsis;
}

/** Returns why a body is not a valid AdmissionReview, or undefined if it is valid. */
export function reviewProblem(body: unknown): string | undefined {
  if (typeof body !== 'object' || body === null) return 'the body is not a JSON object';
  const { apiVersion, kind, request } = body as Readonly<Record<string, unknown>>;
  if (kind !== 'AdmissionReview' || apiVersion !== 'admission.k8s.io/v1') {
    return 'the body is not an AdmissionReview of admission.k8s.io/v1';
  }
  if (typeof request !== 'object' || request === null) return 'the review has no request';
  const { uid, resource } = request as Readonly<Record<string, unknown>>;
  if (typeof uid !== 'string' || uid === '') return 'the request has no uid';
  return typeof resource === 'object' && resource !== null
    ? undefined
    : 'the request names no resource';
}

/**
 * Answers an AdmissionReview with a handler's verdict. If the handler throws, the review has no
 * request, or an object is nested more than 500 levels deep, the answer is a denial. Warnings are
 * shortened to 256 characters.
 *
 * @param onFailure receives what the handler threw; pass your logger
 * @example const answer = await answerReview(JSON.parse(body), shootHandler({ cloudProfileOf }));
 */
export async function answerReview(
  review: AdmissionReview,
  handler: Handler,
  onFailure?: FailureListener,
): Promise<AdmissionReview> {
  const request = review?.request ?? undefined;
  const uid = request?.uid ?? '';
  if (request === undefined) {
    onFailure?.(new TypeError('answerReview needs a parsed AdmissionReview with a request'), uid);
  }
  const verdict = request === undefined ? internalError : await judge(request, handler, onFailure);
  const warnings = verdict.warnings?.map(shortenWarning);
  return {
    apiVersion: 'admission.k8s.io/v1',
    kind: 'AdmissionReview',
    response: {
      uid,
      allowed: verdict.allowed,
      ...(verdict.allowed ? {} : { status: verdict.status }),
      ...(warnings === undefined || warnings.length === 0 ? {} : { warnings }),
    },
  };
}

async function judge(
  request: AdmissionRequest,
  handler: Handler,
  onFailure?: FailureListener,
): Promise<Verdict> {
  const message = findNestingProblem(request);
  if (message !== undefined) {
    return { allowed: false, status: { code: 400, reason: 'BadRequest', message } };
  }
  try {
    return await handler(request);
  } catch (error) {
    onFailure?.(error, request.uid);
    return internalError;
  }
}

/** An object that is too deep can still be deleted, and lose its finalizers. */
function findNestingProblem({
  operation,
  object,
  oldObject,
}: AdmissionRequest): string | undefined {
  const stored = oldObject as {
    readonly metadata?: { readonly deletionTimestamp?: unknown };
  } | null;
  if (operation === 'DELETE' || stored?.metadata?.deletionTimestamp) return undefined;
  return nestingProblem(object, 'the object') ?? nestingProblem(oldObject, 'the stored object');
}

/** The cause is only logged. The client learns just that nothing was stored. */
const internalError: Verdict = {
  allowed: false,
  status: { code: 500, reason: 'InternalError', message: 'the request could not be checked' },
};

/** The verdict that admits a request, for handlers of your own. */
export const allowed: Verdict = { allowed: true };

export const withWarnings = (verdict: Verdict, warnings: readonly string[] = []): Verdict =>
  warnings.length === 0 ? verdict : { ...verdict, warnings };
