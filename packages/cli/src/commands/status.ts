import type { PoolPolicy } from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import { readPolicy } from '../files/read-policy.js';
import type { Block } from '../output/block.js';
import { writeLine } from '../output/sanitize.js';
import { headlineBlocks } from '../output/headlines.js';
import { createLiveView, heightOf } from '../output/live-view.js';
import { buildPoolData, reportPools } from '../output/pool-report.js';
import { summaryBlocks } from '../output/pool-summary.js';
import { type Answer, requireOutputFormat, print } from '../output/print.js';
import { statusBlocks, wideStatusBlocks } from '../output/status-tables.js';
import { cancelDrainBlocks } from '../output/stuck-drains.js';
import { formatBlocks } from '../output/text.js';
import { wayBackBlocks, withWayBackBelow } from '../output/way-back.js';
import { wrapWidth } from '../output/wrap.js';
import { type LoadedPools, narrowPools } from '../pools/find-pool.js';
import { otherPoolLines, otherPools } from '../pools/other-pools.js';
import { loadPools, noPools, tellUnknowns } from '../pools/pool-objects.js';
import type { ReportedPool } from '../pools/pool.js';
import { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';
import { contextName, historyPage } from '../timeline/pools.js';

/** Shows the progress of pools and nodes, once or on every change. */
export async function execute(call: Call): Promise<void> {
  requireOutputFormat(call);
  const policy = await readPolicy(call);
  checkFlags(call);
  if (call.flags.watch) return watch(call, policy);
  // Only JSON and YAML have the notes on each node's pods.
  const about = ['json', 'yaml'].includes(requireOutputFormat(call)) ? 'reports' : 'reasons';
  const needed = { about, subject: call.positionals[0], policy } as const;
  const { loaded, problem } = call.flags.wait
    ? await (await import('../cluster/await-pools.js')).awaitPools(call, needed, policy)
    : { loaded: await loadPools(call, needed), problem: undefined };
  const answer = buildStatusAnswer(call, loaded, policy, await contextName(call));
  tellUnknowns(call, loaded);
  if (requireOutputFormat(call) === 'name') {
    for (const line of otherPoolLines(otherPools(loaded))) writeLine(call.stderr, line);
  }
  print(call, answer);
  if (problem !== undefined) throw problem;
}

function checkFlags({ flags: { watch: isWatch, wait, timeout, filename } }: Call): void {
  const usage = (flag: string, detail: string, help: string) =>
    new Problem('USAGE', { where: `kubectl inplace status ${flag}`, detail, help });
  const flag = isWatch ? '--watch' : wait && '--wait';
  if (flag && filename !== undefined) {
    throw usage(flag, `${flag} cannot be used with files`, `leave out -f or ${flag}`);
  }
  if (isWatch && wait) {
    throw usage('--wait', '--wait cannot be combined with --watch', 'leave out one of them');
  }
  if (timeout !== undefined && !wait) {
    throw usage('--timeout', '--timeout needs --wait', 'add --wait, or use --request-timeout');
  }
}

function buildStatusAnswer(
  call: Call,
  all: LoadedPools,
  policy: PoolPolicy,
  context: string | undefined,
): Answer {
  const [name] = call.positionals;
  const others = otherPools(all).filter(({ pool }) => name === undefined || pool === name);
  const isOnlyOther =
    name !== undefined && others.length > 0 && !all.pools.some((pool) => pool.name === name);
  const loaded = isOnlyOther ? { ...all, pools: [] } : narrowPools(all, call.names?.[0]);
  const pools = reportPools(call, loaded, policy, nowOf(call));
  const withOthers = (blocks: readonly Block[]): readonly Block[] =>
    others.length === 0 ? blocks : [otherPoolLines(others), ...blocks];
  // A view that is redrawn drops the lines that do not fit the terminal.
  const isRedrawn = call.flags.watch && call.stdout.isTTY;
  const remedies = isRedrawn
    ? []
    : pools.flatMap((pool) => [...cancelDrainBlocks(pool), ...wayBackBlocks(pool)]);
  const shown = isRedrawn ? pools : pools.map(withWayBackBelow);
  const tables = (isWide: boolean): readonly Block[] =>
    isWide ? wideStatusBlocks(shown) : fittingBlocks(call, shown);
  return {
    data: { pools: pools.map(buildPoolData), ...(others.length > 0 && { otherPools: others }) },
    blocks: ({ isWide }) => [...headlineBlocks(pools), ...withOthers(tables(isWide)), ...remedies],
    html: () =>
      historyPage(loaded, policy, nowOf(call), pools, withOthers(wideStatusBlocks(pools)), context),
    names: pools.flatMap(({ report }) => report.nodes.map(({ node }) => `node/${node}`)),
  };
}

const maxListedNodes = 100;

/**
 * A terminal or a watch gets a summary if a line per node would be too much. A script that reads
 * the table once always gets every node.
 */
function fittingBlocks({ stdout, flags }: Call, pools: readonly ReportedPool[]): readonly Block[] {
  const isLarge = pools.reduce((sum, { report }) => sum + report.nodes.length, 0) > maxListedNodes;
  if (isLarge && (stdout.isTTY || flags.watch)) {
    return [...summaryBlocks(pools), ['Use -o wide to list every node.']];
  }
  const tables = statusBlocks(pools);
  if (!stdout.isTTY || !flags.watch) return tables;
  const width = wrapWidth(stdout);
  const lines = formatBlocks([...headlineBlocks(pools), ...tables], width)
    .trimEnd()
    .split('\n');
  return lines.length <= heightOf(stdout) && lines.every((line) => line.length <= width)
    ? tables
    : summaryBlocks(pools);
}

async function watch(call: Call, policy: PoolPolicy): Promise<void> {
  const { watchPools } = await import('../cluster/watch-pools.js');
  // The other formats promise complete output, so they are never cut to the size of the terminal.
  const view = requireOutputFormat(call) === 'table' ? createLiveView(call.stdout) : undefined;
  const context = await contextName(call);
  let last: string | undefined;
  await watchPools(call, {
    show(loaded) {
      let text = '';
      const { isTTY, columns } = call.stdout;
      const write = (part: string): void => {
        text += part;
      };
      print(
        { ...call, stdout: { isTTY, columns, write } },
        buildStatusAnswer(call, loaded, policy, context),
      );
      if (last === undefined) tellUnknowns(call, loaded);
      if (last === undefined && text === '') writeLine(call.stderr, noPools);
      if (view !== undefined) {
        view.update(text);
      } else if (text !== last) {
        call.stdout.write(last === undefined ? text : chooseSeparator(call) + text);
      }
      last = text;
    },
    warn: (line) =>
      view === undefined ? writeLine(call.stderr, line) : view.log(line, call.stderr),
  });
}

function chooseSeparator(call: Call): string {
  if (call.stdout.isTTY) return '\u001B[H\u001B[J';
  return requireOutputFormat(call) === 'yaml' ? '---\n' : '\n';
}
