// Says why the nodes of a pool wait. Each cause is printed once with its nodes, and each piece of
// advice is printed once after its causes.
import { listed } from '@gardener-inplace/api/internal';
import { holdsSlot } from '@gardener-inplace/node-state/internal';
import type { Blocker, BlockerAction, NodeReport } from '@gardener-inplace/rollout';
import { isSimplyDone } from '@gardener-inplace/rollout/internal';
import type { ReportedPool } from '../pools/pool.js';
import { formatHelp, sentenceKey } from './advice.js';
import { remedyList, ShownCauses } from './causes.js';
import { nodeNameOf, reasonCodeOf } from './node-report.js';
import { adviceForManualAction, manualActionLinesWithName, waitLines } from './pool-lines.js';
import { shorten } from './sanitize.js';
import { counted, grouped, withoutNodeName } from './summarize.js';
import { textWidth } from './wrap.js';

/** A cause that some nodes share, and what to do about it. */
interface Reason {
  readonly names: readonly string[];
  readonly cause: string;
  readonly help: string;
}

/** The output for the nodes that have one code. */
interface Section {
  readonly heading: string;
  readonly reasons: readonly Reason[];
  /** The number of nodes whose causes were left out. */
  readonly omittedNodes: number;
}

type NodeGroup = readonly [NodeReport, ...NodeReport[]];

/**
 * Formats what the pool needs, and then its nodes by their code, the most urgent first.
 *
 * @param maxCauses the limit for each code, which keeps the length independent of the number of
 *   nodes. It must be at least 2.
 * @example
 * pool gpu needs manual action (FAILED)
 * FAILED: gpu-2
 *   disk full; fix the cause, then run kubectl inplace retry gpu-2
 */
export function poolReasonLines(pool: ReportedPool, maxCauses: number): readonly string[] {
  const nodes = pool.report.nodes.filter(needsExplanation);
  const sections = groupByCode(nodes).map((group) => buildSection(group, pool, maxCauses));

  const shownReasons: Reason[] = [];
  const nodeLines: string[] = [];
  for (const group of grouped(sections, sectionKey)) {
    const [{ reasons, omittedNodes }] = group;
    nodeLines.push(...group.map(({ heading }) => heading), ...causeLines(reasons, shownReasons));
    if (omittedNodes > 0) {
      nodeLines.push(`  for the causes of ${counted(omittedNodes, 'more node')}, use -o wide`);
    }
    shownReasons.push(...reasons);
  }

  return [
    ...manualActionLines(pool, shownReasons),
    ...waitLines(pool).map((line) => `pool ${pool.pool} ${line}`),
    ...nodeLines,
  ];
}

/** Whether the node's cause says more than its code. An updated node may be held, for example. */
function needsExplanation({ waitsFor, blocker }: NodeReport): boolean {
  if (waitsFor === 'DONE') return !isSimplyDone(blocker);
  return waitsFor !== 'IDLE';
}

/** Groups nodes by their code. The groups are sorted by urgency, and then smallest first. */
const groupByCode = (nodes: readonly NodeReport[]): readonly NodeGroup[] =>
  grouped(nodes, reasonCodeOf).toSorted(
    (a, b) => rankUrgency(b[0]) - rankUrgency(a[0]) || a.length - b.length,
  );

/** Ranks failed nodes highest, followed by the nodes that are being updated. */
function rankUrgency({ phase, waitsFor }: NodeReport): number {
  if (phase === 'Failed' || waitsFor === 'OVERDUE') return 2;
  return phase === 'Selected' || holdsSlot(phase) ? 1 : 0;
}

function buildSection(nodes: NodeGroup, pool: ReportedPool, maxCauses: number): Section {
  const groups = groupByCause(nodes);
  const reasons = groups.slice(0, maxCauses).map((group) => buildReason(group, pool));
  return {
    heading: formatHeading(nodes),
    reasons: joinEqualReasons(reasons),
    omittedNodes: groups.slice(maxCauses).flat().length,
  };
}

/**
 * Returns a key that is equal for sections with the same single reason. They print that reason
 * once, as a lost node does with the nodes that wait for it.
 */
function sectionKey({ heading, reasons }: Section): string {
  const [reason] = reasons;
  return reason !== undefined && reasons.length === 1 ? reasonKey(reason) : heading;
}

const reasonKey = ({ cause, help }: Reason): string => `${cause}; ${help}`;

/** Groups nodes by their cause. The largest group comes first. */
function groupByCause(nodes: NodeGroup): readonly NodeGroup[] {
  const sameSentence = grouped(nodes, sentenceKey);
  const sameCause = grouped(sameSentence, ([node]) => causeKey(node));
  return sameCause
    .map(([first, ...others]): NodeGroup => [...first, ...others.flat()])
    .toSorted((a, b) => b.length - a.length);
}

/**
 * Returns a key that is equal for causes that differ only in the name of their own node. Such
 * causes stay apart if they have an action, because each then has its own command.
 */
function causeKey(node: NodeReport): string {
  const { action, cause, help } = node.blocker;
  if (action !== undefined) return sentenceKey(node);
  return `${withoutNodeName(cause, nodeNameOf(node))}; ${help}`;
}

function buildReason(nodes: NodeGroup, pool: ReportedPool): Reason {
  const [first] = nodes;
  const { blocker } = first;
  const isSameForAll = nodes.every((node) => node.blocker.cause === blocker.cause);
  return {
    names: nodeOrMachineNames(nodes),
    cause: isSameForAll ? blocker.cause : withoutNodeName(blocker.cause, nodeNameOf(first)),
    help: formatSharedHelp(blocker, nodes, pool),
  };
}

/** Joins equal reasons. An unhealthy node can have the same one as the nodes that wait for it. */
const joinEqualReasons = (reasons: readonly Reason[]): readonly Reason[] =>
  grouped(reasons, reasonKey).map((group) => ({
    ...group[0],
    names: group.flatMap(({ names }) => names),
  }));

/** Formats the help for nodes that share a blocker. */
function formatSharedHelp(
  blocker: Blocker,
  nodes: readonly NodeReport[],
  { report, advice }: ReportedPool,
): string {
  const { action, cause } = blocker;

  // Failed nodes get one command that retries them all, even if their causes differ.
  if (action?.type === 'retry' && action.node !== undefined) {
    const retriable = report.nodes.filter((node) => asksForSameAction(node, action));
    return formatHelp(blocker, advice, retriable.map(nodeNameOf));
  }

  const needsManualAction = cause === report.poolStatus.needsPerson?.cause;
  const fittingAdvice = needsManualAction ? adviceForManualAction(advice) : advice;
  return formatHelp(blocker, fittingAdvice, nodes.map(nodeNameOf));
}

/** Whether the node's blocker asks for the same action on that node itself, in the same words. */
function asksForSameAction(node: NodeReport, { type, intro }: BlockerAction): boolean {
  const { action } = node.blocker;
  if (action?.node !== nodeNameOf(node)) return false;
  return action.type === type && action.intro === intro;
}

const narrowTerminalWidth = 80;

/**
 * Formats a code with as many of its nodes as fit on a narrow terminal, but at least one.
 *
 * @example 'SELECTION: gpu-2500, gpu-2501, gpu-2502, gpu-2503, gpu-2504 and 2494 more'
 */
function formatHeading(nodes: NodeGroup): string {
  const code = reasonCodeOf(nodes[0]);
  const names = nodeOrMachineNames(nodes);
  for (const maxNames of [8, 5, 3, 2]) {
    const heading = `${code}: ${listed(names, maxNames)}`;
    if (heading.length <= narrowTerminalWidth) return heading;
  }
  return `${code}: ${listed(names, 1)}`;
}

/** Formats the reasons under one heading. Causes with the same help are followed by it once. */
function causeLines(
  reasons: readonly Reason[],
  shownReasons: readonly Reason[],
): readonly string[] {
  // The heading already names the nodes of a single reason.
  const formatCause = ({ names, cause }: Reason): string =>
    reasons.length > 1 ? `  ${listed(names)}: ${shorten(cause)}` : `  ${shorten(cause)}`;

  return grouped(reasons, ({ help }) => help).flatMap((group) => {
    const [{ help }] = group;
    const causes = group.map(formatCause);

    // A command names its nodes, so it is printed once. Help such as "check its kubelet" is about
    // other nodes under each code, so it is repeated.
    const isRepeatedCommand =
      help.includes('kubectl ') && shownReasons.some((reason) => reason.help === help);
    return isRepeatedCommand ? causes : appendHelp(causes, help);
  });
}

/** Puts the help on the line of a single cause if it fits there, and otherwise below the causes. */
function appendHelp(causes: readonly string[], help: string): readonly string[] {
  const remedies = remedyList(help);
  if (remedies !== undefined) return [...causes, ...remedies.map((remedy) => `  ${remedy}`)];

  const sentence = `${causes[0]}; ${help}`;
  const fitsOnOneLine = causes.length === 1 && sentence.length <= textWidth;
  return fitsOnOneLine ? [sentence] : [...causes, `  ${help}`];
}

/** Says that the pool needs manual action, without repeating what the lines of its nodes say. */
function manualActionLines(pool: ReportedPool, shownReasons: readonly Reason[]): readonly string[] {
  const need = pool.report.poolStatus.needsPerson;
  if (need === undefined) return [];

  const title = `pool ${pool.pool} needs manual action (${need.code})`;
  const fullLines = manualActionLinesWithName(pool, pool.report.nodes);
  const isShownByFailedNode = fullLines.length === 0;
  if (isShownByFailedNode) return [title];

  const help = formatSharedHelp(need, [], pool);
  const isHelpShown = shownReasons.some((reason) => reason.help === help);
  if (!isHelpShown) return fullLines;

  const shownCauses = new ShownCauses();
  for (const { cause } of shownReasons) shownCauses.add('', cause);
  const newCause = shownCauses.findNewPart(need);
  return [newCause === '' ? title : `${title}: ${newCause}`];
}

const nodeOrMachineNames = (nodes: readonly NodeReport[]): readonly string[] =>
  nodes.map((node) => nodeNameOf(node) || node.machine);
