import { durationText, listed, readDuration } from '@gardener-inplace/api/helpers';
import { timeText } from '@gardener-inplace/rollout/policy';
import type { Call } from '../command-line/command.js';
import { readPolicy } from '../files/read-policy.js';
import { type Block, table } from '../output/block.js';
import { shortSentence } from '../output/advice.js';
import { writeLine } from '../output/sanitize.js';
import { requireOutputFormat, print } from '../output/print.js';
import { counted, grouped } from '../output/summarize.js';
import { riskBlocks } from '../pools/drain-risks.js';
import { narrowPools } from '../pools/find-pool.js';
import { forecastPools, type SimulatedPool } from '../pools/forecasts.js';
import { loadPools, tellUnknowns } from '../pools/pool-objects.js';
import { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';
import { contextName, forecastPage } from '../timeline/pools.js';

const shownReasons = 10;

const minutesText = (minutes: number): string => durationText(minutes * 60_000);

/**
 * Forecasts rollouts: which nodes go when, when the last is back, and which pods are affected.
 * Writes nothing.
 */
export async function execute(call: Call): Promise<void> {
  requireOutputFormat(call);
  const assumptions = { now: nowOf(call), ...parsePace(call) };
  const policy = await readPolicy(call);
  const loaded = narrowPools(await loadPools(call, 'all', { withVolumes: true }), call.names?.[0]);
  tellUnknowns(call, loaded);
  const pools = forecastPools(call, loaded, policy, assumptions);
  for (const line of pools.flatMap((pool) =>
    leftOutNotes(pool, requireOutputFormat(call) === 'wide'),
  )) {
    writeLine(call.stderr, line);
  }
  // Scripts read the column AFTER as minutes.
  const afterText = call.stdout.isTTY
    ? minutesText
    : (minutes: number) => `${Number(minutes.toFixed(2))}m`;
  const context = await contextName(call);
  print(call, {
    data: { pools },
    blocks: ({ isWide }) => simulationBlocks(pools, isWide, afterText),
    html: () => forecastPage(pools, loaded, simulationBlocks(pools, true), context),
    names: pools.flatMap(({ rollout }) =>
      rollout.waves.flatMap(({ nodes }) => nodes.map((node) => `node/${node}`)),
    ),
  });
}

const simulationBlocks = (
  pools: readonly SimulatedPool[],
  isWide: boolean,
  afterText = minutesText,
): readonly Block[] => [
  waveTable(pools, afterText),
  ...pools.map(summarizeRollout).filter((lines) => lines.length > 0),
  ...riskBlocks(
    pools.flatMap(({ risks }) => risks),
    isWide,
  ),
];

function parsePace({ flags: { 'minutes-per-node': text } }: Call): {
  readonly minutesPerNode?: number;
} {
  if (text === undefined) return {};
  const minutesPerNode = Number(text) || (readDuration(text) ?? 0) / 60_000;
  if (minutesPerNode > 0 && minutesPerNode <= 100_000) return { minutesPerNode };
  throw new Problem('USAGE', {
    where: 'kubectl inplace simulate --minutes-per-node',
    detail: `${JSON.stringify(text)} is not a number of minutes`,
    help: 'pass a positive number up to 100000, for example 10',
  });
}

function waveTable(pools: readonly SimulatedPool[], afterText: typeof minutesText): Block {
  const rows = pools.flatMap(({ pool, rollout }) =>
    rollout.waves.map(({ afterMinutes, nodes }, index) => [
      pool,
      index + 1,
      afterText(afterMinutes),
      nodes.length,
      nodes.join(','),
    ]),
  );
  if (rows.length > 0) return table(['POOL', 'WAVE', 'AFTER', 'COUNT', 'NODES'], rows);
  return [
    pools.some(({ rollout }) => rollout.endsAt !== undefined)
      ? 'No further node would start.'
      : 'No node would be updated.',
  ];
}

function leftOutNotes({ pool, rollout }: SimulatedPool, isWide: boolean): readonly string[] {
  const left = rollout.nodes.filter(({ reason }) => reason !== undefined);
  const groups = grouped(left, ({ reason = '' }) => reason);
  const notes = (isWide ? groups : groups.slice(0, shownReasons)).map((group) => {
    const names = group.map(({ name }) => name);
    return `${listed(names, isWide ? Infinity : 20)}; ${shortSentence(group[0].reason ?? '', group[0].blocker)}`;
  });
  if (notes.length < groups.length) {
    notes.push(`${groups.slice(shownReasons).flat().length} more; -o wide lists them all`);
  }
  return notes.map((note) => `note: pool ${pool}: not updated: ${note}`);
}

function summarizeRollout({
  pool,
  isConducted,
  policy,
  rollout,
}: SimulatedPool): readonly string[] {
  const { now, endsAt, nodes, left, minutesPerNode, limit } = rollout;
  if (endsAt === undefined) return [];
  const remaining = durationText(Date.parse(endsAt) - Date.parse(now));
  const canaries = nodes.filter(({ isCanary }) => isCanary).map(({ name }) => name);
  const roll = isConducted
    ? `, and that kubectl inplace roll updates up to ${counted(limit, 'node')} at a time`
    : '';
  return [
    `Pool ${pool}: the last node is back at ${timeText(endsAt.replace(/\.\d+/, ''), policy.timeZone)}, in ${remaining}.`,
    `  Assumes ${minutesText(minutesPerNode)} per node${roll}.`,
    ...(canaries.length > 0 ? [`  Canary: ${listed(canaries)}`] : []),
    ...(left.length > 0 ? [`  Leaves out ${counted(left.length, 'node')}.`] : []),
  ];
}
