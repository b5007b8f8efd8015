// `kubectl inplace status` shows the progress of pools and nodes: once, on every change with
// `--watch`, or at the end of the rollout with `--wait`.
import { listed } from '@gardener-inplace/api/internal';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import { readPolicy } from '../files/read-policy.js';
import type { Block } from '../output/block.js';
import { headlineBlocks } from '../output/headlines.js';
import { createLiveView, heightOf } from '../output/live-view.js';
import { buildPoolData, reportPools } from '../output/pool-report.js';
import { summaryBlocks } from '../output/pool-summary.js';
import { type Answer, print, requireOutputFormat } from '../output/print.js';
import { writeLine } from '../output/sanitize.js';
import { statusBlocks, wideStatusBlocks } from '../output/status-tables.js';
import { cancelDrainBlocks } from '../output/stuck-drains.js';
import { formatBlocks } from '../output/text.js';
import { wayBackBlocks, withWayBackBelow } from '../output/way-back.js';
import { wrapWidth } from '../output/wrap.js';
import type { LoadedPools } from '../pools/cluster-objects.js';
import { narrowPools } from '../pools/find-pool.js';
import { loadPools, printVisibilityNotes } from '../pools/load-pools.js';
import { requirePools } from '../pools/missing-objects.js';
import { findOtherPools, otherPoolLines } from '../pools/other-pools.js';
import type { ReportedPool } from '../pools/pool.js';
import { Problem } from '../problem/problem.js';
import { nowOf, type Output } from '../run-options.js';
import { contextName, historyPage } from '../timeline/pools.js';

/** With more nodes than this, a terminal or a watch gets a summary. */
const maxListedNodes = 100;

const noPoolsMessage = 'No in-place pools found.';

/** Moves the cursor to the top left corner, and erases everything after it. */
const clearScreen = '\u001B[H\u001B[J';

/** `roll` has the same code for that. */
const onlySetAsideNodesLeftExitCode = 3;

export async function execute(call: Call): Promise<number | void> {
  const format = requireOutputFormat(call);
  const policy = await readPolicy(call);
  checkFlags(call);
  if (call.flags.watch) return watch(call, policy);

  const { loaded, problem, leftOut = [] } = await loadOrAwaitPools(call, policy);
  const answer = buildStatusAnswer(call, loaded, policy, await contextName(call));

  printVisibilityNotes(call, loaded);
  if (problem === undefined && loaded.pools.length === 0) reportNoPools(call, loaded);

  // A list of names has no place for the pools that are not updated in place.
  if (format === 'name') {
    for (const line of otherPoolLines(findOtherPools(loaded))) writeLine(call.stderr, line);
  }
  print(call, answer);
  if (problem !== undefined) throw problem;
  if (leftOut.length === 0) return 0;

  writeLine(call.stderr, `Only nodes that are set aside are left: ${listed(leftOut)}.`);
  return onlySetAsideNodesLeftExitCode;
}

/** An empty list is a server's whole answer, as for `kubectl get`. Files may be incomplete. */
function reportNoPools(call: Call, loaded: LoadedPools): void {
  const hasOtherPools = findOtherPools(loaded).length > 0;
  if (call.flags.filename !== undefined && !hasOtherPools) requirePools(call, loaded);
  writeLine(call.stderr, noPoolsMessage);
}

function checkFlags({ flags }: Call): void {
  if (flags.filename !== undefined && (flags.watch || flags.wait)) {
    const flag = flags.watch ? '--watch' : '--wait';
    throw usageProblem(flag, `${flag} cannot be used with files`, `leave out -f or ${flag}`);
  }
  if (flags.watch && flags.wait) {
    throw usageProblem('--wait', '--wait cannot be combined with --watch', 'leave out one of them');
  }
  if (flags.timeout !== undefined && !flags.wait) {
    throw usageProblem(
      '--timeout',
      '--timeout needs --wait',
      'add --wait, or use --request-timeout',
    );
  }
}

interface LoadResult {
  readonly loaded: LoadedPools;
  /** Why `--wait` has ended without success. The status is printed all the same. */
  readonly problem?: Problem | undefined;
  /** The nodes that are set aside and not updated, if `--wait` has ended without them. */
  readonly leftOut?: readonly string[] | undefined;
}

async function loadOrAwaitPools(call: Call, policy: PoolPolicy): Promise<LoadResult> {
  const format = requireOutputFormat(call);
  // Only JSON and YAML have the notes on each node's pods.
  const about = format === 'json' || format === 'yaml' ? 'reports' : 'reasons';
  const neededPods = { about, subject: call.positionals[0], policy } as const;
  if (!call.flags.wait) return { loaded: await loadPools(call, neededPods) };

  // This import is dynamic, so that a run on files does not load the Kubernetes client.
  const { awaitPools } = await import('../cluster/await-pools.js');
  return awaitPools(call, neededPods, policy);
}

/**
 * Builds the status in every output format.
 *
 * @param context the name of the kubeconfig's context, for the HTML page
 */
function buildStatusAnswer(
  call: Call,
  all: LoadedPools,
  policy: PoolPolicy,
  context: string | undefined,
): Answer {
  const [name] = call.positionals;
  // The other pools are not updated in place. Naming one of them is not an error.
  const others = findOtherPools(all).filter(({ pool }) => name === undefined || pool === name);
  const isOtherPoolNamed = name !== undefined && others.length > 0;
  const isOnlyOtherPoolNamed = isOtherPoolNamed && !all.pools.some((pool) => pool.name === name);
  const loaded = isOnlyOtherPoolNamed ? { ...all, pools: [] } : narrowPools(all, call.names?.[0]);

  const pools = reportPools(call, loaded, policy, nowOf(call));
  const otherBlocks = others.length === 0 ? [] : [otherPoolLines(others)];

  // A view that is redrawn drops the lines that do not fit the terminal, so it gets no commands
  // below its tables.
  const remedies = isRedrawn(call) ? [] : pools.flatMap(remedyBlocks);
  const tablePools = isRedrawn(call) ? pools : pools.map(withWayBackBelow);

  return {
    data: { pools: pools.map(buildPoolData), ...(others.length > 0 && { otherPools: others }) },
    blocks: ({ isWide }) => [
      ...headlineBlocks(pools),
      ...otherBlocks,
      ...(isWide ? wideStatusBlocks(tablePools) : tablesOrSummary(call, tablePools)),
      ...remedies,
    ],
    html() {
      const blocks = [...otherBlocks, ...wideStatusBlocks(pools)];
      return historyPage(loaded, policy, nowOf(call), pools, blocks, context);
    },
    names: pools.flatMap(({ report }) => report.nodes.map(({ node }) => `node/${node}`)),
  };
}

/** Whether each status replaces the previous one on a terminal. */
const isRedrawn = ({ flags, stdout }: Call): boolean => Boolean(flags.watch && stdout.isTTY);

const remedyBlocks = (pool: ReportedPool): readonly Block[] => [
  ...cancelDrainBlocks(pool),
  ...wayBackBlocks(pool),
];

/**
 * Returns a line for each node, or a summary if that is too much for a terminal or a watch. A
 * script that reads the table once always gets every node.
 */
function tablesOrSummary(call: Call, pools: readonly ReportedPool[]): readonly Block[] {
  const { stdout, flags } = call;
  const nodeCount = pools.reduce((sum, { report }) => sum + report.nodes.length, 0);
  const maySummarize = stdout.isTTY || flags.watch;
  if (maySummarize && nodeCount > maxListedNodes) {
    return [...summaryBlocks(pools), ['Use -o wide to list every node.']];
  }

  const tables = statusBlocks(pools);
  if (isRedrawn(call) && !fitsTerminal(stdout, [...headlineBlocks(pools), ...tables])) {
    return summaryBlocks(pools);
  }
  return tables;
}

function fitsTerminal(stdout: Output, blocks: readonly Block[]): boolean {
  const width = wrapWidth(stdout);
  const lines = formatBlocks(blocks, width).trimEnd().split('\n');
  return lines.length <= heightOf(stdout) && lines.every((line) => line.length <= width);
}

/** Shows the status again whenever it changes, until the user interrupts the command. */
async function watch(call: Call, policy: PoolPolicy): Promise<void> {
  const { watchPools } = await import('../cluster/watch-pools.js');
  // The other formats promise complete output, so they are never cut to the size of the terminal.
  const view = requireOutputFormat(call) === 'table' ? createLiveView(call.stdout) : undefined;
  const context = await contextName(call);
  let previousText: string | undefined;

  await watchPools(call, {
    show(loaded) {
      const text = printToString(call, buildStatusAnswer(call, loaded, policy, context));
      const isFirst = previousText === undefined;
      if (isFirst) {
        printVisibilityNotes(call, loaded);
        if (text === '') writeLine(call.stderr, noPoolsMessage);
      }

      if (view !== undefined) {
        view.update(text);
      } else if (text !== previousText) {
        call.stdout.write(isFirst ? text : chooseSeparator(call) + text);
      }
      previousText = text;
    },
    warn(line) {
      if (view === undefined) writeLine(call.stderr, line);
      else view.log(line, call.stderr);
    },
  });
}

/** Returns the text that `print` would write to stdout. */
function printToString(call: Call, answer: Answer): string {
  const { isTTY, columns } = call.stdout;
  const parts: string[] = [];
  print({ ...call, stdout: { isTTY, columns, write: (part) => parts.push(part) } }, answer);
  return parts.join('');
}

/** Returns what a watch prints between one status and the next. */
function chooseSeparator(call: Call): string {
  if (call.stdout.isTTY) return clearScreen;
  return requireOutputFormat(call) === 'yaml' ? '---\n' : '\n';
}

const usageProblem = (flag: string, detail: string, help: string): Problem =>
  new Problem('USAGE', { where: `kubectl inplace status ${flag}`, detail, help });
