import type { ConfigError } from '@gardener-inplace/kube-runtime';
import { Problem } from './problem.js';

/** Recognized by its shape, so that kube-runtime need not be loaded. */
const isConfigError = (error: unknown): error is ConfigError =>
  error instanceof Error && error.name === 'ConfigError' && 'problems' in error;

/** All problems of an invalid configuration, or undefined for any other error. */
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
