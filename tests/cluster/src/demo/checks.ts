import { basename, relative } from 'node:path';
import { marks, type Node } from '@gardener-inplace/api';
import type { KubeError } from '@gardener-inplace/kube-runtime';
import { decodeNode } from '@gardener-inplace/node-state';
import type { Landscape } from '../landscape/landscape.js';
import type { Crash } from '../landscape/programs.js';
import type { Versions } from '../manifests/versions.js';
import { ClusterProblem } from '../problem.js';

export const keepLogs = '`npm start -- --keep` keeps the logs';

/** @throws ClusterProblem NOT_OBSERVED unless the condition holds */
export function check(holds: boolean, where: string, detail: string): asserts holds {
  if (!holds) throw new ClusterProblem('NOT_OBSERVED', { where, detail, help: keepLogs });
}

/** No step of the quickstart retries a node, so one that has failed would be waited for in vain. */
export function checkNoFailure(nodes: readonly Node[]): void {
  for (const node of nodes) {
    const { phase, marks: nodeMarks } = decodeNode(node);
    if (phase !== 'Failed') continue;
    const name = node.metadata?.name ?? '';
    const detail = `the update of ${name} failed: ${nodeMarks.failureMessage ?? 'it gave no reason'}`;
    throw new ClusterProblem('NODE_FAILED', { where: `Node/${name}`, detail, help: keepLogs });
  }
}

/** Enough for an error with its stack. */
const quotedLines = 15;

/** An agent that crashes cannot report a failure, and its node never comes back. */
export function checkNoCrash(crash: Crash | undefined, directory: string): void {
  if (crash === undefined) return;
  const { log, end, output } = crash;
  const lastLines = output.split('\n').slice(-quotedLines);
  const detail = [`${basename(log, '.log')} ended with ${end}`, ...lastLines].join('\n    ');
  throw new ClusterProblem('PROCESS_FAILED', {
    where: relative(directory, log),
    detail,
    help: keepLogs,
  });
}

/** A program must have exited with 0. */
export function checkExit(
  { code, output }: { readonly code: number | null; readonly output: string },
  command: string,
  { directory }: Pick<Landscape, 'directory'>,
): void {
  if (code !== 0) {
    throw new ClusterProblem('PROCESS_FAILED', {
      where: command,
      detail: output,
      help: `see the logs in ${directory}`,
    });
  }
}

/** The rule that the webhook names at the end of a cause. */
const ruleOf = ({ message = '' }: KubeError['causes'][number]): string | undefined =>
  / \(rule (V-[A-Z]+-\d+)\)$/.exec(message)?.[1];

/** Every cause of a refusal must name a rule, and one of them this field with this rule. */
export function checkRules(causes: KubeError['causes'], field: string, rule: string): void {
  const withoutRule = causes
    .filter((cause) => ruleOf(cause) === undefined)
    .map((cause) => cause.field ?? '');
  check(
    withoutRule.length === 0,
    'Shoot/demo',
    `the refusal names no rule for ${withoutRule.join(', ')}`,
  );
  const isNamed = causes.some((cause) => cause.field === field && ruleOf(cause) === rule);
  check(isNamed, 'Shoot/demo', `the refusal does not name ${field} with rule ${rule}`);
}

/** The nodes must run these versions, with nothing left of the update. */
export function checkUpdated(nodes: readonly Node[], { kubernetes, image }: Versions): void {
  const isClean = ({ metadata, spec }: Node): boolean =>
    spec?.unschedulable !== true &&
    metadata?.labels?.[marks.candidate] === undefined &&
    metadata?.labels?.[marks.selected] === undefined;
  const isCurrent = ({ status }: Node) =>
    status?.nodeInfo?.kubeletVersion === `v${kubernetes}` &&
    status.nodeInfo.osImage?.includes(image);
  check(nodes.every(isClean), 'nodes', 'marks or cordons are left on nodes');
  check(nodes.every(isCurrent), 'nodes', 'a node does not run the requested versions');
}
