// Why the nodes of a pool wait: each cause once with its nodes, and each piece of advice once,
// after its causes.
import { listed } from '@gardener-inplace/api/helpers';
import { holdsSlot } from '@gardener-inplace/node-state';
import type { Blocker, NodeReport } from '@gardener-inplace/rollout';
import type { ReportedPool } from '../pools/pool.js';
import { formatHelp, sentenceKey } from './advice.js';
import { remedyList, ShownCauses } from './causes.js';
import { adviceForNeed, needLinesWithName, reasonCodeOf, waitLines } from './pool-report.js';
import { shorten } from './sanitize.js';
import { counted, grouped, withoutNodeName } from './summarize.js';
import { textWidth } from './wrap.js';

interface Reason {
  readonly names: readonly string[];
  readonly cause: string;
  readonly help: string;
}

type Nodes = readonly [NodeReport, ...NodeReport[]];

export const displayName = ({ node, machine }: NodeReport): string => node || machine;

const reportedNodeName = ({ node, missingNode = node }: NodeReport): string => missingNode;
const nodeOrMachineNames = (nodes: readonly NodeReport[]): readonly string[] =>
  nodes.map((node) => reportedNodeName(node) || node.machine);

const rankNode = ({ phase, waitsFor }: NodeReport): number =>
  phase === 'Failed' || waitsFor === 'OVERDUE'
    ? 2
    : Number(phase === 'Selected' || holdsSlot(phase));

/** A node that is up to date may have more to say, such as that it is held. */
const isSaidByCode = ({ waitsFor, blocker }: NodeReport): boolean =>
  waitsFor === 'IDLE' || (waitsFor === 'DONE' && ['up to date', 'updated'].includes(blocker.cause));

/**
 * What the pool needs, then its nodes by their code, the most urgent first.
 *
 * @param mostCauses for each code and at least 2, so that the length does not depend on the number
 *   of nodes
 */
export function poolReasonLines(pool: ReportedPool, mostCauses: number): readonly string[] {
  const open = pool.report.nodes.filter((node) => !isSaidByCode(node));
  const byCode = grouped(open, reasonCodeOf).toSorted(
    (a, b) => rankNode(b[0]) - rankNode(a[0]) || a.length - b.length,
  );
  const sections = byCode.map((nodes) => {
    const groups = byCause(nodes);
    const reasons = joinEqual(groups.slice(0, mostCauses).map((same) => reasonFor(same, pool)));
    return { heading: formatHeading(nodes), reasons, left: groups.slice(mostCauses).flat().length };
  });
  // Codes with the same single reason share it, as a lost node does with the nodes that wait for
  // it.
  const joined = grouped(sections, ({ heading, reasons: [first, second] }) =>
    second ? heading : `${first?.cause}; ${first?.help}`,
  );
  const shown: Reason[] = [];
  const lines: string[] = [];
  for (const same of joined) {
    const [{ reasons, left }] = same;
    lines.push(...same.map(({ heading }) => heading), ...causeLines(reasons, shown));
    if (left > 0) lines.push(`  for the causes of ${counted(left, 'more node')}, use -o wide`);
    shown.push(...reasons);
  }
  return [
    ...describeManualAction(pool, shown),
    ...waitLines(pool).map((line) => `pool ${pool.pool} ${line}`),
    ...lines,
  ];
}

/**
 * The largest group comes first. Causes that differ only in the name of their own node count as
 * one, unless each has a command.
 */
function byCause(nodes: Nodes): readonly Nodes[] {
  function causeKey([node]: Nodes): string {
    const { action, cause, help } = node.blocker;
    return action === undefined
      ? `${withoutNodeName(cause, reportedNodeName(node))}; ${help}`
      : sentenceKey(node);
  }
  const joined = grouped(grouped(nodes, sentenceKey), causeKey).map(([first, ...others]): Nodes => [
    ...first,
    ...others.flat(),
  ]);
  return joined.toSorted((a, b) => b.length - a.length);
}

/** An unhealthy node can have the same reason as the nodes that wait for it. */
const joinEqual = (reasons: readonly Reason[]): readonly Reason[] =>
  grouped(reasons, ({ cause, help }) => `${cause}; ${help}`).map((same) => ({
    ...same[0],
    names: same.flatMap(({ names }) => names),
  }));

const narrowTerminal = 80;

function formatHeading(nodes: Nodes): string {
  const names = nodeOrMachineNames(nodes);
  const headings = [8, 5, 3, 2, 1].map(
    (count) => `${reasonCodeOf(nodes[0])}: ${listed(names, count)}`,
  );
  return headings.find(({ length }) => length <= narrowTerminal) ?? headings.at(-1)!;
}

function reasonFor(nodes: Nodes, pool: ReportedPool): Reason {
  const [{ blocker }] = nodes;
  const isSame = nodes.every((node) => node.blocker.cause === blocker.cause);
  const cause = isSame ? blocker.cause : withoutNodeName(blocker.cause, reportedNodeName(nodes[0]));
  return { names: nodeOrMachineNames(nodes), cause, help: sharedHelp(blocker, nodes, pool) };
}

/** Failed nodes get one command to retry them, even if their causes differ. */
function sharedHelp(
  blocker: Blocker,
  nodes: readonly NodeReport[],
  { report, advice }: ReportedPool,
): string {
  const { action, cause } = blocker;
  const isNeed = cause === report.poolStatus.needsPerson?.cause;
  if (action?.node === undefined || action.type !== 'retry') {
    return formatHelp(
      blocker,
      isNeed ? adviceForNeed(advice) : advice,
      nodes.map(reportedNodeName),
    );
  }
  const alike = report.nodes.filter((node) => {
    const own = node.blocker.action;
    return (
      own?.node === reportedNodeName(node) && own.type === action.type && own.intro === action.intro
    );
  });
  return formatHelp(blocker, advice, alike.map(reportedNodeName));
}

function causeLines(reasons: readonly Reason[], earlier: readonly Reason[]): readonly string[] {
  return grouped(reasons, ({ help }) => help).flatMap((same) => {
    const [{ help }] = same;
    const causes = same.map(
      ({ names, cause }) => `  ${reasons.length > 1 ? `${listed(names)}: ` : ''}${shorten(cause)}`,
    );
    // A command names its subject. Advice such as "check its kubelet" means other nodes under each
    // code.
    if (help.includes('kubectl ') && earlier.some((reason) => reason.help === help)) return causes;
    const list = remedyList(help);
    if (list !== undefined) return [...causes, ...list.map((item) => `  ${item}`)];
    const sentence = `${causes[0]}; ${help}`;
    return causes.length === 1 && sentence.length <= textWidth
      ? [sentence]
      : [...causes, `  ${help}`];
  });
}

/** Leaves out what the lines of the nodes say. */
function describeManualAction(pool: ReportedPool, shown: readonly Reason[]): readonly string[] {
  const need = pool.report.poolStatus.needsPerson;
  if (need === undefined) return [];
  const title = `pool ${pool.pool} needs manual action (${need.code})`;
  const whole = needLinesWithName(pool, pool.report.nodes);
  if (whole.length === 0) return [title];
  const help = sharedHelp(need, [], pool);
  if (!shown.some((reason) => reason.help === help)) return whole;
  const shownCauses = new ShownCauses();
  for (const { cause } of shown) shownCauses.add('', cause);
  const rest = shownCauses.findNews(need);
  return [rest === '' ? title : `${title}: ${rest}`];
}
