// Turns the `ConfigError` of kube-runtime into the problems that the plugin prints.
import type { ConfigError } from '@gardener-inplace/kube-runtime';
import { Problem } from './problem.js';

/** Returns all problems of an invalid configuration, or undefined for any other error. */
export function configProblems(error: unknown): readonly Problem[] | undefined {
  if (!isConfigError(error)) return undefined;

  return error.problems.map(
    ({ object, path, detail, help }) =>
      new Problem(error.code, {
        where: object,
        detail: path === undefined ? detail : `${path} ${detail}`,
        help,
      }),
  );
}

/** Recognizes the error by its shape, because `instanceof` would load kube-runtime at startup. */
const isConfigError = (error: unknown): error is ConfigError =>
  error instanceof Error && error.name === 'ConfigError' && 'problems' in error;
