// Checks an OperatingSystemConfig from a file as a node agent would read it, and prints warnings
// with their lines.
import type { OperatingSystemConfig } from '@gardener-inplace/api';
import { parseYaml } from '@gardener-inplace/kube-runtime/yaml';
import type { FieldError } from '@gardener-inplace/validation';
import {
  type NodeConfigFindings,
  type NodeConfigProblem,
  reviewNodeConfig,
} from '@gardener-inplace/worker-pool';
import { findLostOctals } from '@gardener-inplace/worker-pool/internal';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import { writeLine } from '../output/sanitize.js';

/** Returns the errors and warnings of a node config, each in the order of their lines. */
export function reviewConfigFile({ value, line }: FileObject): NodeConfigFindings {
  const { errors, warnings } = reviewNodeConfig(value, parseYaml);
  const byLine = (a: NodeConfigProblem, b: NodeConfigProblem): number =>
    line(a.field) - line(b.field);
  return { errors: errors.toSorted(byLine), warnings: warnings.toSorted(byLine) };
}

/** Refuses the file modes that were probably meant as octal, which Gardener would accept. */
export function checkFileModes(config: OperatingSystemConfig): readonly FieldError[] {
  return findLostOctals(config).map(({ code, field, detail, help }) => ({
    rule: code,
    type: 'Invalid',
    field,
    detail: `${detail}; ${help}`,
    params: {},
  }));
}

/** Prints each problem as a warning, with its file and line. */
export function printConfigWarnings(
  { stderr }: Call,
  { where }: FileObject,
  problems: readonly NodeConfigProblem[],
): void {
  for (const { code, field, detail, help } of problems) {
    writeLine(stderr, `warning: ${where(field)}: ${field}: ${detail}; ${help} (${code})`);
  }
}
