import { brandError } from '../brand.js';
import { MissingAccessError } from '../access-review/missing-access.js';
import { isKubeError, type KubeError } from '../client/error.js';
import { ConfigError, describeConfigProblem } from '../program/config-error.js';

/** A reason why a program cannot start. `runProgram` prints it and exits with 1. */
export class StartError extends Error {
  static {
    brandError(this, 'StartError');
  }

  override readonly name = 'StartError';

  constructor(
    /** Stable, for example `AGENT_RUNNING`. */
    readonly code: string,
    readonly facts: { readonly where: string; readonly detail: string; readonly help: string },
  ) {
    super(`${facts.where}: ${facts.detail}`);
  }
}

/**
 * Formats a startup error for stderr: a line with code, location and cause, then a line of help.
 * Lists every error of an AggregateError.
 *
 * @example
 * PORT_UNUSABLE: port 8081: EADDRINUSE
 *   help: use another port
 */
export function describeStartFailure(error: unknown): string {
  if (error instanceof AggregateError && error.errors.length > 0) {
    return error.errors.map(describeStartFailure).join('\n');
  }
  if (error instanceof ConfigError) {
    return error.problems
      .map((problem) => `${error.code}: ${describeConfigProblem(problem)}\n  help: ${problem.help}`)
      .join('\n');
  }
  const [cause, help] = explain(error);
  return `${cause}\n  help: ${help}`;
}

type Explanation = readonly [cause: string, help: string];

function explain(error: unknown): Explanation {
  if (error instanceof MissingAccessError) {
    return [`${error.code}: API server: ${error.message}`, error.help];
  }
  if (error instanceof StartError) return [`${error.code}: ${error.message}`, error.facts.help];
  if (isKubeError(error)) return explainKubeError(error);
  const {
    message = 'unknown',
    path,
    port,
    ...rest
  } = (error ?? {}) as Partial<NodeJS.ErrnoException> & { readonly port?: number };
  const code = typeof rest.code === 'string' ? rest.code : undefined;
  if (port !== undefined) {
    return [`PORT_UNUSABLE: port ${port}: ${code ?? message}`, 'use another port'];
  }
  if (path !== undefined) {
    return [
      `FILE_UNREADABLE: ${path}: ${code ?? message}`,
      'check that the file exists and is readable',
    ];
  }
  if (code?.startsWith('ERR_OSSL') === true) {
    return [
      `CERTIFICATE_INVALID: certificate, key: ${message}`,
      'use a certificate and its matching key, both in PEM format',
    ];
  }
  if (code?.startsWith('ERR_PARSE_ARGS') === true) {
    return [`ARGUMENTS_INVALID: command line: ${message}`, 'see --help'];
  }
  return [`START_FAILED: program: ${message}`, 'see the log for details'];
}

/** Blames the kubeconfig only if it is unusable, or the server rejects its user. */
function explainKubeError({ code, reason, message }: KubeError): Explanation {
  const blameKubeconfig = (help: string) => [`${reason}: kubeconfig: ${message}`, help] as const;
  if (reason === 'ClientConfiguration') {
    return blameKubeconfig('fix the kubeconfig or use another one');
  }
  if (reason === 'ClientCredentials') {
    return blameKubeconfig(
      'check that the login plugin runs, and that the credential files are readable',
    );
  }
  if (code === 401) return blameKubeconfig('renew the credentials, or use another kubeconfig');
  if (code === 403) {
    return blameKubeconfig(
      'if the API server has just started, try again; otherwise grant this access, or use another kubeconfig',
    );
  }
  return [
    `${reason}: API server: ${message}`,
    'check that the API server is healthy and reachable',
  ];
}
