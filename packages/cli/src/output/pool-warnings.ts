// The warnings and update requests of pools. What several nodes or pools share is printed once.
import { listed } from '@gardener-inplace/api/helpers';
import type { PoolWarning } from '@gardener-inplace/rollout';
import type { ReportedPool } from '../pools/pool.js';
import { atMost, grouped, withoutNodeName } from './summarize.js';

export const isRequest = ({ code }: PoolWarning): boolean => code === 'UPDATE_REQUESTED';

/** A warning about one node, reworded for other nodes. */
function about(warning: PoolWarning, subject: string): PoolWarning {
  const [node, other] = warning.nodes ?? [];
  if (node === undefined || other !== undefined) return warning;
  const at = warning.detail.indexOf(` ${node} `);
  if (at < 0) return warning;
  const rest = withoutNodeName(warning.detail.slice(at + node.length + 1), node);
  return {
    ...warning,
    detail: `${warning.detail.slice(0, at)} ${subject}${rest}`,
    help: withoutNodeName(warning.help, node),
  };
}

/** Joins the warnings that differ only in their node. */
export const joinedWarnings = (
  warnings: readonly PoolWarning[],
  mostNames?: number,
): readonly PoolWarning[] =>
  grouped(warnings, (warning) => formatWarning(about(warning, ''))).map((same) => {
    const nodes = same.flatMap((warning) => warning.nodes ?? []);
    return same.length === 1 ? same[0] : { ...about(same[0], listed(nodes, mostNames)), nodes };
  });

const formatWarning = ({ detail, help }: PoolWarning): string =>
  help === '' ? detail : `${detail}; ${help}`;

/** Says what a request waits for only if the reason of its node does not. */
export function requestLines({ pool, report }: ReportedPool, most: number): readonly string[] {
  const causes = new Map(report.nodes.map(({ node, blocker }) => [node, blocker.cause]));
  const requests = report.warnings.filter(isRequest).map((request) => {
    const cause = causes.get(request.nodes?.[0] ?? '');
    return cause !== undefined && request.help.endsWith(`: ${cause}`)
      ? { ...request, help: '' }
      : request;
  });
  const lines = joinedWarnings(requests).map(
    (request) => `pool ${pool}: ${formatWarning(request)}`,
  );
  return atMost(lines, most);
}

/** @param said the lines above the warnings, whose commands are not advised again */
export function warningLines(
  pools: readonly ReportedPool[],
  said: readonly string[],
  mostOfOneCode: number,
): readonly string[] {
  function isAdvised({ help }: PoolWarning): boolean {
    const [command] = /kubectl .*/.exec(help) ?? [];
    return command !== undefined && said.some((line) => line.endsWith(command));
  }
  const all = pools.flatMap(({ pool, report }) =>
    joinedWarnings(report.warnings.filter((warning) => !isRequest(warning))).map((warning) => ({
      ...warning,
      pool,
    })),
  );
  return grouped(all, ({ code }) => code).flatMap((sameCode) => {
    const lines = grouped(sameCode, formatWarning).map((same) => {
      const subject = `${same.length === 1 ? 'pool' : 'pools'} ${listed(same.map(({ pool }) => pool))}`;
      return `warning: ${subject}: ${isAdvised(same[0]) ? same[0].detail : formatWarning(same[0])}`;
    });
    return atMost(lines, mostOfOneCode);
  });
}
