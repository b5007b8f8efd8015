// Turns any thrown error into a `Problem` with advice. The errors of kube-runtime are recognized by
// their shape, because `instanceof` would load that package at startup.
import { Problem } from './problem.js';

/** A `KubeError`: the API server refused a request, or could not be reached. */
interface FailedRequest {
  readonly name: 'KubeError';
  /** The HTTP status, or `noHttpStatus` if the request failed in the client. */
  readonly code: number;
  readonly reason: string;
  readonly message: string;
  /** The kubeconfig file, if the fault is in it. */
  readonly kubeconfig?: string;
  readonly involvesProxy?: boolean;
}

/** A command checked its RBAC permissions before it started, and some are missing. */
interface MissingAccess extends Error {
  readonly code: string;
  readonly help: string;
}

const noHttpStatus = 0;

const helpByReason: Readonly<Record<string, string>> = {
  Unauthorized: 'log in again, or use another kubeconfig or context',
  Conflict: 'the object changed in the meantime; check it and try again',
  NotFound: 'check the name, the namespace (-n) and the context (--context)',
  TooManyRequests: 'the API server is overloaded or limits your requests; try again later',
  ClientCredentials: 'check the credentials in the kubeconfig, or log in again',
  ClientTimeout: 'the server did not answer in time; see --request-timeout',
  ClientNetwork: 'check that the server in the kubeconfig is reachable',
  ClientConfiguration: 'fix the kubeconfig, or pass another with --kubeconfig',
};

const askAdministrator =
  'if the error does not say what to change, ask your administrator why the request is refused';

/** Converts an error to a problem. An unexpected error is reported as a bug, without its stack. */
export function explainFailure(error: unknown): Problem {
  if (error instanceof Problem) return error;
  if (isMissingAccess(error)) {
    return new Problem(error.code, {
      where: 'API server',
      detail: error.message,
      help: error.help,
    });
  }
  if (isFailedRequest(error)) {
    return new Problem(error.reason, {
      where: error.kubeconfig ?? 'API server',
      detail: error.message,
      help: refusalHelp(error),
    });
  }
  return new Problem('UNEXPECTED', {
    where: 'kubectl inplace',
    detail: error instanceof Error ? (error.message.split('\n')[0] ?? '') : String(error),
    help: 'this is a bug; please report it with the command you ran',
  });
}

export const isFailedRequest = (error: unknown): error is FailedRequest =>
  error instanceof Error && error.name === 'KubeError' && 'reason' in error;

const isMissingAccess = (error: unknown): error is MissingAccess =>
  error instanceof Error && error.name === 'MissingAccessError' && 'help' in error;

function refusalHelp({ code, reason, message, involvesProxy }: FailedRequest): string {
  if (involvesProxy) {
    const otherCause = reason === 'ClientTimeout' ? '--request-timeout' : 'the server';
    return `check the proxy (HTTPS_PROXY, NO_PROXY, or proxy-url in the kubeconfig) and ${otherCause}`;
  }

  const help = helpByReason[reason];
  if (help !== undefined) return help;

  if (code === noHttpStatus) {
    return 'check the server in the kubeconfig, and any proxy in front of it';
  }
  if (code >= 500) {
    return "try again later; if the error lasts, check the API server's health and its admission webhooks";
  }
  return code === 403 ? forbiddenHelp(message) : askAdministrator;
}

/** Names the RBAC rule that would allow the request, if the server's message says what it was. */
function forbiddenHelp(message: string): string {
  const match = /cannot (\S+) resource "([^"]+)" in API group "([^"]*)"/.exec(message);
  if (match === null) return askAdministrator;

  const [, verb, resource, group] = match;
  return `ask for the RBAC rule {apiGroups: ["${group}"], resources: ["${resource}"], verbs: ["${verb}"]}`;
}
