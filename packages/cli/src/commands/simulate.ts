import type { Call } from '../command-line/command.js';
import { readPolicy } from '../files/read-policy.js';
import { type Block, table } from '../output/block.js';
import { formatOf, print } from '../output/print.js';
import { counted, grouped, someOf } from '../output/summarize.js';
import { riskBlocks } from '../pools/drain-risks.js';
import { narrowPools } from '../pools/find-pool.js';
import { forecastPools, type SimulatedPool } from '../pools/forecasts.js';
import { loadPools, tellUnknowns } from '../pools/pool-objects.js';
import { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';
import { forecastPage } from '../timeline/pools.js';

const shownReasons = 10;

/** Forecasts rollouts: which nodes go when, when the last is back, and which pods are affected. Writes nothing. */
export async function execute(call: Call): Promise<void> {
  formatOf(call);
  const assumptions = { now: nowOf(call), ...statedPace(call) };
  const policy = await readPolicy(call);
  const loaded = narrowPools(await loadPools(call, { withVolumes: true }), call.positionals[0]);
  tellUnknowns(call, loaded);
  const pools = forecastPools(call, loaded, policy, assumptions);
  print(call, {
    data: { pools },
    blocks: ({ isWide }) => blocksOf(pools, isWide),
    html: () => forecastPage(pools, loaded, blocksOf(pools, true)),
    names: pools.flatMap(({ rollout }) => rollout.waves.flatMap(({ nodes }) => nodes.map((node) => `node/${node}`))),
  });
}

const blocksOf = (pools: readonly SimulatedPool[], isWide: boolean): readonly Block[] => [
  waveTable(pools),
  ...pools.map((pool) => summaryOf(pool, isWide)).filter((lines) => lines.length > 0),
  ...riskBlocks(
    pools.flatMap(({ risks }) => risks),
    isWide,
  ),
];

function statedPace({ flags: { 'minutes-per-node': text } }: Call): { readonly minutesPerNode?: number } {
  if (text === undefined) return {};
  const minutesPerNode = Number(text);
  if (minutesPerNode > 0 && minutesPerNode <= 100_000) return { minutesPerNode };
  throw new Problem('USAGE', {
    where: 'kubectl inplace simulate --minutes-per-node',
    detail: `${JSON.stringify(text)} is not a number of minutes`,
    help: 'pass a positive number up to 100000, for example 10',
  });
}

function waveTable(pools: readonly SimulatedPool[]): Block {
  const rows = pools.flatMap(({ pool, rollout }) =>
    rollout.waves.map(({ afterMinutes, nodes }, index) => [pool, index + 1, minutesText(afterMinutes), nodes.length, nodes.join(',')]),
  );
  if (rows.length > 0) return table(['POOL', 'WAVE', 'AFTER', 'COUNT', 'NODES'], rows);
  return [pools.some(({ rollout }) => rollout.endsAt !== undefined) ? 'No further node would start.' : 'No node would be updated.'];
}

function summaryOf({ pool, isConducted, rollout }: SimulatedPool, isWide: boolean): readonly string[] {
  const { now, endsAt, nodes, minutesPerNode, limit } = rollout;
  const left = grouped(
    nodes.filter(({ reason }) => reason !== undefined),
    ({ reason = '' }) => reason,
  );
  const reasons = (isWide ? left : left.slice(0, shownReasons)).map(
    (group) =>
      `  Not updated: ${someOf(
        group.map(({ name }) => name),
        isWide ? Infinity : 5,
      )}: ${group[0].reason ?? ''}`,
  );
  if (reasons.length < left.length) reasons.push(`  and ${left.slice(shownReasons).flat().length} more; -o wide lists them all`);
  if (endsAt === undefined) return left.length === 0 ? [] : [`Pool ${pool}: no node starts.`, ...reasons];
  const remaining = minutesText((Date.parse(endsAt) - Date.parse(now)) / 60_000);
  const canaries = nodes.filter(({ isCanary }) => isCanary).map(({ name }) => name);
  const roll = isConducted ? `, and that kubectl inplace roll updates up to ${counted(limit, 'node')} at a time` : '';
  return [
    `Pool ${pool}: the last node is back at ${endsAt.replace(/\.\d+/, '')}, in ${remaining}.`,
    `  Assumes ${minutesText(minutesPerNode)} per node${roll}.`,
    ...(canaries.length > 0 ? [`  Canary: ${someOf(canaries)}`] : []),
    ...reasons,
  ];
}

/** Like the ages that kubectl prints: minutes up to three hours, then two units. */
function minutesText(exact: number): string {
  const minutes = Math.round(exact);
  const hours = Math.floor(minutes / 60);
  if (exact > 0 && exact < 1) return `${Math.ceil(exact * 60)}s`;
  if (hours < 3) return `${minutes}m`;
  return hours < 48 ? `${hours}h${minutes % 60}m` : `${Math.floor(hours / 24)}d${hours % 24}h`;
}
