// The text that `explain` prints for a pool or a node: a heading, and indented lines below it.
import { listed } from '@gardener-inplace/api/internal';
import type { Transition } from '@gardener-inplace/node-state';
import type { NodeReport, PoolReport } from '@gardener-inplace/rollout';
import type { ReportedPool } from '../pools/pool.js';
import { type Advice, formatBlocker, sentenceKey, shortSentence } from './advice.js';
import { agentWarnings, problemText } from './agent-problems.js';
import { ReasonWriter } from './causes.js';
import { isStopped } from './headlines.js';
import { displayName, nodeNameOf, reasonCodeOf } from './node-report.js';
import { podProblemLines } from './pod-problems.js';
import { checkLines, manualActionLines, targetPhrases, waitLines } from './pool-lines.js';
import { joinSimilarWarnings } from './pool-warnings.js';
import { softTaintLines } from './soft-taints.js';
import { describeNodeStaging, describePoolStaging } from './staging.js';
import { counted, grouped, moreLine, truncateLines } from './summarize.js';
import { kernelsText, nodeVersionText, poolVersionText, versionPhrases } from './versions.js';

type Lines = readonly string[];

/** A node as one of its pools reports it. */
export interface NodeInPool {
  readonly pool: ReportedPool;
  readonly report: NodeReport;
}

interface NodeDetails {
  /** The same node in its other pools. */
  readonly otherPools: readonly NodeInPool[];
  /** The warnings of its pool that concern the node. */
  readonly warnings: PoolReport['warnings'];
  /** The transitions to list, if any. */
  readonly transitions: readonly Transition[];
}

/**
 * Explains a pool.
 *
 * @param limit the most entries of any list, so that large pools stay readable
 */
export function describePool(pool: ReportedPool, limit: number): Lines {
  const { report, advice, validationWarnings = [] } = pool;
  const { nodes } = report;
  // The writer remembers what it has written, so the order of its calls matters.
  const writer = new ReasonWriter();
  const reasons = grouped(nodes, reasonCodeOf).flatMap((sameCode) =>
    reasonParagraphs(sameCode, advice, writer, limit),
  );
  const versions = versionPhrases((component) => poolVersionText(pool, component));
  const warnings = [
    ...joinSimilarWarnings(report.warnings, limit).map(formatWarning),
    ...validationWarnings.map((warning) => `warning: ${warning}`),
  ];

  return [
    poolHeading(pool),
    ...indent([
      ...versionLines(pool, nodes, versions),
      ...manualActionLines(pool, [], writer),
      ...waitLines(pool),
      ...pool.limitLines,
      ...softTaintLines(nodes),
    ]),
    // These lines are already indented.
    ...checkLines(report),
    ...indent([
      ...truncateLines(warnings, limit),
      ...describePoolStaging(nodes),
      ...agentWarnings(nodes, limit),
      ...reasons,
      ...drainNoteLines(pool),
      ...truncateLines(nextStepLines(pool), limit),
    ]),
  ];
}

export function describeNode({ pool, report }: NodeInPool, details: NodeDetails): Lines {
  const { phase, blocker, waitsFor, findings, notes } = report;
  const name = nodeNameOf(report);
  const writer = new ReasonWriter();
  const sentence = formatBlocker(blocker, pool.advice, [name]);
  const versions = versionPhrases((component) => nodeVersionText(report, pool, component));
  // A finding that the node waits for is already shown as its reason.
  const otherFindings = findings.filter(({ code }) => code !== waitsFor);

  const lines = [
    ...writer.formatReason(reasonCodeOf(report), blocker, sentence),
    ...(blocker.until === undefined ? [] : [`until: ${blocker.until}`]),
    ...podProblemLines(pool, report, writer),
    ...manualActionLines(pool, [report], writer, 'its pool '),
    ...agentProblemLines(report),
    ...describeNodeStaging(report),
    ...versionLines(pool, [report], versions),
    ...(pool.nodeLine === undefined ? [] : [pool.nodeLine(report)]),
    ...commandLogLines(pool, report),
    ...softTaintLines([report], 'it until it is updated'),
    ...evacuationLines(report),
    ...notes.map((note) => `note: ${note}`),
    ...otherFindings.map(formatWarning),
    ...transitionLines(details.transitions),
    ...details.otherPools.map(formatOtherPool),
    ...details.warnings.map(formatWarning),
  ];
  return [`node/${name} of pool ${pool.pool}: ${phase}`, ...indent(lines)];
}

function poolHeading(reported: ReportedPool): string {
  const { pool, orchestration, report, total } = reported;
  const title = orchestration === 'Unknown' ? pool : `${pool} (${orchestration})`;
  const heading = `pool ${title}: ${report.updated} of ${total} nodes updated, ${report.failed} failed`;

  if (report.isComplete) return `${heading}, complete`;
  if (isStopped(reported)) return `${heading}, stopped`;
  return heading;
}

/**
 * Writes a paragraph for each reason among nodes with the same code. Reasons that give the same
 * sentence share a paragraph. For example, an unhealthy node can have the same sentence as the
 * nodes that wait for it.
 */
function reasonParagraphs(
  sameCode: readonly NodeReport[],
  advice: Advice,
  writer: ReasonWriter,
  limit: number,
): Lines {
  const reasons = grouped(sameCode, sentenceKey).map((reports) => ({
    reports,
    sentence: formatBlocker(reports[0].blocker, advice, reports.map(nodeNameOf)),
  }));
  const paragraphs = grouped(reasons, ({ sentence }) => sentence);

  const lines = paragraphs.slice(0, limit).flatMap((paragraph) => {
    const { reports, sentence } = paragraph[0];
    const names = paragraph.flatMap((reason) => reason.reports.map(displayName));
    const title = `${reasonCodeOf(reports[0])}: ${listed(names, limit)}`;
    return writer.formatReason(title, reports[0].blocker, sentence);
  });
  return paragraphs.length <= limit ? lines : [...lines, moreLine(paragraphs.length - limit)];
}

/** Joins the pool's target, the versions of the components and the kernels into one line. */
function versionLines(pool: ReportedPool, nodes: readonly NodeReport[], versions: Lines): Lines {
  const phrases = [...targetPhrases(pool), ...versions];
  const kernels = kernelsText(nodes);
  if (kernels !== undefined) phrases.push(`kernel ${kernels}`);
  return phrases.length === 0 ? [] : [`versions: ${phrases.join('; ')}`];
}

function drainNoteLines({ report, advice }: ReportedPool): Lines {
  const count = report.nodes.filter(({ notes }) => notes.length > 0).length;
  if (count === 0) return [];
  const drainCheck = advice.commands.drainCheck(advice.argument());
  return [`note: a drain would affect pods on ${counted(count, 'node')}; see ${drainCheck}`];
}

/** The next steps are those of our controller, so they are left out under Gardener's. */
function nextStepLines({ report: { next = [], leader } }: ReportedPool): Lines {
  if (next.length === 0 || leader === 'machine-controller-manager') return [];
  return ['next steps:', ...indent(next)];
}

function agentProblemLines({ agentProblems = [] }: NodeReport): Lines {
  return agentProblems.map((problem) => {
    const title = problem.since ? `agent problem since ${problem.since}` : 'agent problem';
    return `${title}: ${problemText(problem)}`;
  });
}

/** The output of a pool's commands may hold secrets, so no cluster object has it. */
function commandLogLines(pool: ReportedPool, report: NodeReport): Lines {
  const files = pool.commandLogs?.(report) ?? [];
  if (files.length === 0) return [];

  const { readOnHost, readThroughPod } = pool.advice.commands;
  return [
    'to read what its commands have printed, run this on the host:',
    ...indent(readOnHost(files)),
    'or this, and then delete the pod that it creates, whose log has that output:',
    ...indent(readThroughPod(report.node, files)),
  ];
}

function evacuationLines({ evacuations }: NodeReport): Lines {
  if (evacuations.length === 0) return [];
  return [`still being moved by their own controllers: ${evacuations.join(', ')}`];
}

function transitionLines(transitions: readonly Transition[]): Lines {
  if (transitions.length === 0) return [];
  const lines = transitions.map(({ on, by, to, why }) => `${on} by ${by}: ${to}; ${why}`);
  return ['possible transitions:', ...indent(lines)];
}

const formatOtherPool = ({ pool, report }: NodeInPool): string =>
  `also in pool ${pool.pool}: ${reasonCodeOf(report)}: ${shortSentence(report.detail, report.blocker)}`;

/** A warning of a pool, or a finding on a node. */
interface Warning {
  readonly code: string;
  readonly detail: string;
  readonly help: string;
}

const formatWarning = ({ code, detail, help }: Warning): string =>
  `warning: ${detail} (${code}); ${help}`;

const indent = (lines: Lines): Lines => lines.map((line) => `  ${line}`);
