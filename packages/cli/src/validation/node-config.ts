import { parseYaml } from '@gardener-inplace/kube-runtime/yaml';
import {
  type NodeConfigFindings,
  type NodeConfigProblem,
  reviewNodeConfig,
} from '@gardener-inplace/worker-pool';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/read-objects.js';
import { writeLine } from '../output/sanitize.js';

/** What is wrong with a node config, in the order of lines. */
export function reviewConfigFile({ value, line }: FileObject): NodeConfigFindings {
  const { errors, warnings } = reviewNodeConfig(value, parseYaml);
  const byLine = (a: NodeConfigProblem, b: NodeConfigProblem): number =>
    line(a.field) - line(b.field);
  return { errors: errors.toSorted(byLine), warnings: warnings.toSorted(byLine) };
}

export function warnAbout(
  { stderr }: Call,
  { where }: FileObject,
  problems: readonly NodeConfigProblem[],
): void {
  for (const { code, field, detail, help } of problems) {
    writeLine(stderr, `warning: ${where(field)}: ${field}: ${detail}; ${help} (${code})`);
  }
}
