// Formats the warnings and update requests of pools. A warning that several nodes or pools share is
// printed once.
import { listed } from '@gardener-inplace/api/internal';
import type { PoolWarning } from '@gardener-inplace/rollout';
import type { ReportedPool } from '../pools/pool.js';
import { grouped, truncateLines, withoutNodeName } from './summarize.js';

interface NamedWarning extends PoolWarning {
  readonly pool: string;
}

/**
 * Formats the warnings of pools, except their update requests.
 *
 * @param linesAbove the output before the warnings, whose commands are not advised again
 * @example 'warning: pools cpu, gpu: DETAIL; HELP'
 */
export function warningLines(
  pools: readonly ReportedPool[],
  linesAbove: readonly string[],
  maxLinesPerCode: number,
): readonly string[] {
  const warnings = pools.flatMap(listWarnings);
  return grouped(warnings, ({ code }) => code).flatMap((sameCode) => {
    const lines = grouped(sameCode, formatWarning).map((sameText) => {
      const [warning] = sameText;
      const noun = sameText.length === 1 ? 'pool' : 'pools';
      const names = listed(sameText.map(({ pool }) => pool));
      const text = isAdvisedIn(linesAbove, warning) ? warning.detail : formatWarning(warning);
      return `warning: ${noun} ${names}: ${text}`;
    });
    return truncateLines(lines, maxLinesPerCode);
  });
}

function listWarnings({ pool, report }: ReportedPool): readonly NamedWarning[] {
  const warnings = report.warnings.filter((warning) => !isUpdateRequest(warning));
  return joinSimilarWarnings(warnings).map((warning) => ({ ...warning, pool }));
}

/** Matches from the first command in a warning's help to the end of the help. */
const trailingCommand = /kubectl .*/;

/** Whether one of the lines ends with the command that the warning advises. */
function isAdvisedIn(lines: readonly string[], { help }: PoolWarning): boolean {
  const command = trailingCommand.exec(help)?.[0];
  return command !== undefined && lines.some((line) => line.endsWith(command));
}

/** Whether the warning only reports that the update of a node was requested. */
export const isUpdateRequest = ({ code }: PoolWarning): boolean => code === 'UPDATE_REQUESTED';

/**
 * Formats the update requests of a pool. A line says what its request waits for only if the node's
 * own reason does not.
 *
 * @example 'pool os: an update of os-1, os-2 is requested (reboot)'
 */
export function requestLines({ pool, report }: ReportedPool, maxLines: number): readonly string[] {
  const causesByNode = new Map(report.nodes.map(({ node, blocker }) => [node, blocker.cause]));
  const requests = report.warnings.filter(isUpdateRequest).map((request) => {
    const cause = causesByNode.get(request.nodes?.[0] ?? '');
    const repeatsCause = cause !== undefined && request.help.endsWith(`: ${cause}`);
    return repeatsCause ? { ...request, help: '' } : request;
  });

  const lines = joinSimilarWarnings(requests).map(
    (request) => `pool ${pool}: ${formatWarning(request)}`,
  );
  return truncateLines(lines, maxLines);
}

/** Joins the warnings that differ only in their node. */
export function joinSimilarWarnings(
  warnings: readonly PoolWarning[],
  maxNames?: number,
): readonly PoolWarning[] {
  const groups = grouped(warnings, (warning) => formatWarning(replaceNodeName(warning, '')));
  return groups.map((group) => {
    const [first] = group;
    if (group.length === 1) return first;

    const nodes = group.flatMap((warning) => warning.nodes ?? []);
    return { ...replaceNodeName(first, listed(nodes, maxNames)), nodes };
  });
}

/**
 * Rewords a warning about a single node. The first mention of the node becomes `replacement`, and
 * later mentions become "the node". Any other warning is returned unchanged.
 */
function replaceNodeName(warning: PoolWarning, replacement: string): PoolWarning {
  const [node, secondNode] = warning.nodes ?? [];
  if (node === undefined || secondNode !== undefined) return warning;

  const index = warning.detail.indexOf(` ${node} `);
  if (index < 0) return warning;

  const before = warning.detail.slice(0, index);
  const after = warning.detail.slice(index + ` ${node}`.length);
  return {
    ...warning,
    detail: `${before} ${replacement}${withoutNodeName(after, node)}`,
    help: withoutNodeName(warning.help, node),
  };
}

const formatWarning = ({ detail, help }: PoolWarning): string =>
  help === '' ? detail : `${detail}; ${help}`;
