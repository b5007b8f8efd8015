import { Problem } from './problem.js';

/**
 * What an API server or the way to it answered; recognised by its shape, so that nothing is loaded
 * for it.
 */
interface Refusal {
  readonly name: 'KubeError';
  readonly code: number;
  readonly reason: string;
  readonly message: string;
}

export const isRefusal = (error: unknown): error is Refusal =>
  error instanceof Error && error.name === 'KubeError' && 'reason' in error;

/** Rights that were looked for before the work, and not found; recognised by its shape as well. */
const isLackOfRights = (
  error: unknown,
): error is Error & { readonly code: string; readonly help: string } =>
  error instanceof Error && error.name === 'MissingAccessError' && 'help' in error;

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

/** Any failure as a problem; what we did not foresee is told without a stack. */
export function explainFailure(error: unknown): Problem {
  if (error instanceof Problem) return error;
  if (isLackOfRights(error)) {
    return new Problem(error.code, {
      where: 'API server',
      detail: error.message,
      help: error.help,
    });
  }
  if (isRefusal(error)) {
    return new Problem(error.reason, {
      where: 'API server',
      detail: error.message,
      help: helpFor(error),
    });
  }
  return new Problem('UNEXPECTED', {
    where: 'kubectl inplace',
    detail: error instanceof Error ? (error.message.split('\n')[0] ?? '') : String(error),
    help: 'this is a bug; please report it with the command you ran',
  });
}

function helpFor({ code, reason, message }: Refusal): string {
  if (code === 0 && /through the proxy|^HTTPS?_PROXY/.test(message)) {
    return `check the proxy (HTTPS_PROXY, NO_PROXY, or proxy-url in the kubeconfig) and ${reason === 'ClientTimeout' ? '--request-timeout' : 'the server'}`;
  }
  const known = helpByReason[reason];
  if (known !== undefined) return known;
  if (code === 0) return 'check the server in the kubeconfig, and any proxy in front of it';
  if (code >= 500) {
    return "try again later; if the error lasts, check the API server's health and its admission webhooks";
  }
  return code === 403 ? forbiddenHelp(message) : askAdministrator;
}

/** The rule that would grant it, read from the server's sentence. */
function forbiddenHelp(message: string): string {
  const [, verb, resource, group] =
    /cannot (\S+) resource "([^"]+)" in API group "([^"]*)"/.exec(message) ?? [];
  if (verb === undefined) return askAdministrator;
  return `ask for the RBAC rule {apiGroups: ["${group}"], resources: ["${resource}"], verbs: ["${verb}"]}`;
}
