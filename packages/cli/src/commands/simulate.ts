// `kubectl inplace simulate` forecasts rollouts: when each node starts, when the last one is back,
// and which pods are affected. It writes nothing.
import { readDuration } from '@gardener-inplace/api/helpers';
import { durationText, listed } from '@gardener-inplace/api/internal';
import type { RolloutDelay } from '@gardener-inplace/rollout';
import { timeText } from '@gardener-inplace/rollout/internal';
import type { Call } from '../command-line/command.js';
import { readPolicy } from '../files/read-policy.js';
import { shortSentence } from '../output/advice.js';
import { type Block, table } from '../output/block.js';
import { print, requireOutputFormat } from '../output/print.js';
import { writeLine } from '../output/sanitize.js';
import { counted, grouped } from '../output/summarize.js';
import { formatDrainRisks } from '../pools/drain-risks.js';
import { narrowPools } from '../pools/find-pool.js';
import { forecastPools, type SimulatedPool } from '../pools/forecasts.js';
import { loadPools, printVisibilityNotes } from '../pools/load-pools.js';
import { requirePools } from '../pools/missing-objects.js';
import { formatRoom } from '../pools/room.js';
import { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';
import { contextName, forecastPage } from '../timeline/pools.js';

const millisecondsPerMinute = 60_000;
const maxMinutesPerNode = 100_000;

/** Limits for the notes on nodes that are left out, unless the output is wide. */
const maxListedReasons = 10;
const maxNodesPerReason = 20;

type MinutesFormat = (minutes: number) => string;

export async function execute(call: Call): Promise<void> {
  const format = requireOutputFormat(call);
  const now = nowOf(call);
  const minutesPerNode = parseMinutesPerNode(call);
  const policy = await readPolicy(call);
  const loaded = narrowPools(await loadPools(call, 'all', { withVolumes: true }), call.names?.[0]);
  printVisibilityNotes(call, loaded);
  requirePools(call, loaded);

  const assumptions = { now, ...(minutesPerNode !== undefined && { minutesPerNode }) };
  const pools = forecastPools(call, loaded, policy, assumptions);

  const notes = pools.flatMap((pool) => describeLeftOutNodes(pool, { isWide: format === 'wide' }));
  for (const note of notes) writeLine(call.stderr, note);

  // Scripts read the column AFTER as minutes.
  const formatAfter = call.stdout.isTTY ? formatAsDuration : formatAsMinutes;
  const context = await contextName(call);
  print(call, {
    data: { pools },
    blocks: ({ isWide }) => simulationBlocks(pools, { isWide, formatAfter }),
    html() {
      const blocks = simulationBlocks(pools, { isWide: true, formatAfter: formatAsDuration });
      return forecastPage(pools, loaded, blocks, context);
    },
    names: pools
      .flatMap(({ rollout }) => rollout.waves)
      .flatMap(({ nodes }) => nodes)
      .map((node) => `node/${node}`),
  });
}

/** Reads `--minutes-per-node`, which is a number or a duration such as `90s`. */
function parseMinutesPerNode({ flags: { 'minutes-per-node': text } }: Call): number | undefined {
  if (text === undefined) return undefined;

  const milliseconds = readDuration(text);
  const minutes = milliseconds === undefined ? Number(text) : milliseconds / millisecondsPerMinute;
  if (minutes > 0 && minutes <= maxMinutesPerNode) return minutes;
  throw new Problem('USAGE', {
    where: 'kubectl inplace simulate --minutes-per-node',
    detail: `${JSON.stringify(text)} is not a number of minutes`,
    help: 'pass a positive number up to 100000, for example 10',
  });
}

/** Returns one note for each reason why nodes of the pool would not be updated. */
function describeLeftOutNodes(
  { pool, rollout }: SimulatedPool,
  { isWide }: { readonly isWide: boolean },
): readonly string[] {
  const leftOut = rollout.nodes.filter(({ reason }) => reason !== undefined);
  const groups = grouped(leftOut, ({ reason = '' }) => reason);
  const listedGroups = isWide ? groups : groups.slice(0, maxListedReasons);

  const notes = listedGroups.map((group) => {
    const names = group.map(({ name }) => name);
    const { reason = '', blocker } = group[0];
    return `${listed(names, isWide ? Infinity : maxNodesPerReason)}; ${shortSentence(reason, blocker)}`;
  });
  const unlistedNodes = groups.slice(listedGroups.length).flat();
  if (unlistedNodes.length > 0) notes.push(`${unlistedNodes.length} more; -o wide lists them all`);

  return notes.map((note) => `note: pool ${pool}: not updated: ${note}`);
}

function simulationBlocks(
  pools: readonly SimulatedPool[],
  { isWide, formatAfter }: { readonly isWide: boolean; readonly formatAfter: MinutesFormat },
): readonly Block[] {
  const summaries = pools.map(summarizeRollout).filter((lines) => lines.length > 0);
  const risks = pools.flatMap((pool) => pool.risks);
  const rooms = pools.flatMap(({ pool, room }) =>
    room ? [formatRoom(pool, room, { isWide })] : [],
  );
  return [
    waveTable(pools, formatAfter),
    ...summaries,
    ...rooms,
    ...formatDrainRisks(risks, { isWide }),
  ];
}

function waveTable(pools: readonly SimulatedPool[], formatAfter: MinutesFormat): Block {
  const rows = pools.flatMap(({ pool, rollout }) =>
    rollout.waves.map(({ afterMinutes, nodes }, index) => [
      pool,
      index + 1,
      formatAfter(afterMinutes),
      nodes.length,
      nodes.join(','),
    ]),
  );
  if (rows.length > 0) return table(['POOL', 'WAVE', 'AFTER', 'COUNT', 'NODES'], rows);

  // A rollout without waves has an end only if some of its nodes have already started.
  const hasStarted = pools.some(({ rollout }) => rollout.endsAt !== undefined);
  return [hasStarted ? 'No further node would start.' : 'No node would be updated.'];
}

/** Says when the rollout ends and what that assumes. Returns no lines if it has no end. */
function summarizeRollout(simulated: SimulatedPool): readonly string[] {
  const { pool, isConducted, policy, rollout } = simulated;
  const { now, endsAt, nodes, left, minutesPerNode, limit } = rollout;
  if (endsAt === undefined) return [];

  const endInWholeSeconds = endsAt.replace(/\.\d+/, '');
  const remaining = durationText(Date.parse(endsAt) - Date.parse(now));
  const pace = formatAsDuration(minutesPerNode);
  const lines = [
    `Pool ${pool}: the last node is back at ${timeText(endInWholeSeconds, policy.timeZone)}, in ${remaining}.`,
    isConducted
      ? `  Assumes ${pace} per node, and that kubectl inplace roll updates up to ${counted(limit, 'node')} at a time.`
      : `  Assumes ${pace} per node.`,
  ];

  const canaries = nodes.filter(({ isCanary }) => isCanary).map(({ name }) => name);
  if (canaries.length > 0) lines.push(`  Canary: ${listed(canaries)}`);
  if (left.length > 0) lines.push(`  Leaves out ${counted(left.length, 'node')}.`);
  if (rollout.delay !== undefined) lines.push(`  ${describeDelay(rollout.delay)}`);
  return lines;
}

function describeDelay({ minutes, costliest }: RolloutDelay): string {
  const total = `All budgets and waits for pods together add ${formatAsDuration(minutes)}.`;
  if (costliest === undefined) return total;

  const { kind, name } = costliest;
  const subject = kind === 'Pod' ? `the wait for pod ${name}` : `${kind} ${name}`;
  const sentence = `Costs most time: ${subject}, which by itself adds ${formatAsDuration(costliest.minutes)}.`;
  return costliest.minutes < minutes ? `${sentence} ${total}` : sentence;
}

const formatAsDuration: MinutesFormat = (minutes) => durationText(minutes * millisecondsPerMinute);

/** Prints at most two decimals, and no trailing zeros. */
const formatAsMinutes: MinutesFormat = (minutes) => `${Number(minutes.toFixed(2))}m`;
