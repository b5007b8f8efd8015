import { type NodeConfigFindings, type NodeConfigProblem, reviewNodeConfig } from '@gardener-inplace/worker-pool';
import { parse, YAMLError } from 'yaml';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/read-objects.js';
import { writeLine } from '../output/sanitize.js';

/** What is wrong with a node config, in the order of lines. */
export function reviewConfigFile({ value, line }: FileObject): NodeConfigFindings {
  const { errors, warnings } = reviewNodeConfig(value, parseKubeletConfig);
  const byLine = (a: NodeConfigProblem, b: NodeConfigProblem): number => line(a.field) - line(b.field);
  return { errors: errors.toSorted(byLine), warnings: warnings.toSorted(byLine) };
}

export function warnAbout({ stderr }: Call, { where }: FileObject, problems: readonly NodeConfigProblem[]): void {
  for (const { code, field, detail, help } of problems)
    writeLine(stderr, `warning: ${where(field)}: ${field}: ${detail}; ${help} (${code})`);
}

/** Reads it as the agent does. The library's messages are left out, because they quote the text. */
function parseKubeletConfig(text: string): unknown {
  let mistake = 'not valid YAML';
  try {
    return parse(text, { logLevel: 'error' });
  } catch (error) {
    if (error instanceof YAMLError && error.linePos) mistake += ` in its line ${error.linePos[0].line}`;
  }
  throw new SyntaxError(mistake);
}
