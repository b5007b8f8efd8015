// The flag `--reason` of `hold` and `request`, whose value goes into an annotation of the node.
import type { Call } from '../command-line/command.js';
import { Problem } from '../problem/problem.js';

const maxAnnotationReasonLength = 500;

/**
 * Returns the value of `--reason`, if there is one.
 *
 * @throws Problem if it is too long.
 */
export function readReasonFlag({ command, flags: { reason } }: Call): string | undefined {
  if (reason === undefined || reason.length <= maxAnnotationReasonLength) return reason;

  throw new Problem('USAGE', {
    where: `kubectl inplace ${command} --reason`,
    detail: `the reason has ${reason.length} characters`,
    help: `use at most ${maxAnnotationReasonLength}`,
  });
}
