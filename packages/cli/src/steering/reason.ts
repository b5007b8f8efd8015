import type { Call } from '../command-line/command.js';
import { Problem } from '../problem/problem.js';

const maxAnnotationReasonLength = 500;

/** The value of `--reason`, which goes into an annotation of the node. */
export function readReasonFlag({ command, flags: { reason } }: Call): string | undefined {
  if (reason === undefined || reason.length <= maxAnnotationReasonLength) return reason;
  throw new Problem('USAGE', {
    where: `kubectl inplace ${command} --reason`,
    detail: `the reason has ${reason.length} characters`,
    help: `use at most ${maxAnnotationReasonLength}`,
  });
}
