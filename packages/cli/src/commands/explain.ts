import { listed } from '@gardener-inplace/api/helpers';
import { possibleTransitions, type Transition } from '@gardener-inplace/node-state';
import type { NodeReport, PoolReport } from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import { readPolicy } from '../files/read-policy.js';
import { type Advice, sentenceKey, formatBlocker, shortSentence } from '../output/advice.js';
import { commandsFor } from '../output/advised-commands.js';
import { agentWarnings, problemText } from '../output/agent-problems.js';
import { ReasonWriter } from '../output/causes.js';
import { isStopped } from '../output/headlines.js';
import { podProblemLines, withPodProblems } from '../output/pod-problems.js';
import {
  checkLines,
  buildPoolData,
  isAboutProgram,
  needLines,
  reasonCodeOf,
  reportPools,
  targetPhrases,
  waitLines,
} from '../output/pool-report.js';
import { joinedWarnings } from '../output/pool-warnings.js';
import { type Answer, requireOutputFormat, print } from '../output/print.js';
import { displayName } from '../output/reasons.js';
import { softTaintLines } from '../output/soft-taints.js';
import { describeNodeStaging, describePoolStaging } from '../output/staging.js';
import { cancelDrainBlocks } from '../output/stuck-drains.js';
import { atMost, counted, grouped, moreLine } from '../output/summarize.js';
import {
  kernelsText,
  nodeVersionText,
  poolVersionText,
  versionPhrases,
} from '../output/versions.js';
import { wayBackBlocks, withWayBackBelow } from '../output/way-back.js';
import {
  meansNode,
  refuseStranded,
  unknownNodeHelp,
  withoutSameNamedPools,
} from '../pools/find-pool.js';
import { loadPools, tellUnknowns } from '../pools/pool-objects.js';
import type { ReportedPool } from '../pools/pool.js';
import { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';

/** Explains the state of a node or pool, and what to do about it. */
export async function execute(call: Call): Promise<void> {
  requireOutputFormat(call);
  const subject = requireSubject(call);
  const policy = await readPolicy(call);
  const loaded = withoutSameNamedPools(
    await loadPools(call, { about: 'reports', subject, policy }),
    call.names?.[0],
  );
  const pools = reportPools(call, loaded, policy, nowOf(call))
    .map(withPodProblems)
    .map(withWayBackBelow);
  const answer = explainSubject(subject, meansNode(call), pools);
  if (answer === undefined) {
    if (!call.flags.filename) refuseStranded(call, loaded, subject);
    const names = pools.flatMap(({ pool, report }) => [
      pool,
      ...report.nodes.map(({ node, missingNode = node }) => missingNode),
    ]);
    const isInNoPool =
      pools.length > 0 && loaded.objects.nodes.some(({ metadata }) => metadata?.name === subject);
    const subjectKind = meansNode(call) ? 'node' : 'in-place pool or node';
    throw new Problem('NODE_UNKNOWN', {
      where: subject,
      detail: isInNoPool ? 'no in-place pool has this node' : `no ${subjectKind} has this name`,
      help: unknownNodeHelp(loaded, subject, names),
    });
  }
  tellUnknowns(call, loaded);
  print(call, answer);
}

function requireSubject(call: Call): string {
  const [subject] = call.positionals;
  if (subject !== undefined) return subject;
  throw new Problem('USAGE', {
    where: 'kubectl inplace explain',
    detail: 'specify exactly one node or pool',
    help: `to list them, run ${commandsFor(call).status()}`,
  });
}

function explainSubject(
  subject: string,
  isNode: boolean,
  pools: readonly ReportedPool[],
): Answer | undefined {
  const named = isNode ? undefined : pools.find(({ pool }) => pool === subject);
  if (named !== undefined) {
    return {
      data: buildPoolData(named),
      blocks: ({ isWide }) => [
        poolText(named, isWide ? Infinity : 20),
        ...cancelDrainBlocks(named),
        ...wayBackBlocks(named),
      ],
      names: [`pool/${subject}`],
    };
  }
  // Of several InPlacePools, the one that has come furthest with the node is first.
  const rankOf = ({ phase, isUpdated }: NodeReport): number => {
    if (phase === 'Idle') return Number(isUpdated);
    return phase === 'Candidate' ? -1 : -2;
  };
  const [first, ...others] = pools
    .flatMap((pool) =>
      pool.report.nodes
        .filter(({ node, missingNode = node }) => missingNode === subject)
        .map((report) => ({ pool, report })),
    )
    .sort((a, b) => rankOf(a.report) - rankOf(b.report));
  if (first !== undefined) {
    const { pool, report } = first;
    const also = others.map(
      (each) => `  also in pool ${each.pool.pool}: ${reasonLine(each.report)}`,
    );
    const next = possibleTransitions(report.phase);
    const warnings = pool.report.warnings.filter(
      (warning) => warning.nodes?.includes(subject) || isAboutProgram(warning),
    );
    return {
      data: {
        namespace: pool.namespace,
        pool: pool.pool,
        ...pool.moreData?.(subject),
        report,
        next,
        ...(warnings.length > 0 && { warnings }),
      },
      blocks: ({ isWide }) => [
        [...nodeText(pool, report, isWide ? next : []), ...also, ...warnings.map(warningLine)],
        ...cancelDrainBlocks(pool, report),
        ...wayBackBlocks(pool),
      ],
      names: [`node/${subject}`],
    };
  }
  return undefined;
}

const reasonLine = (report: NodeReport): string =>
  `${reasonCodeOf(report)}: ${shortSentence(report.detail, report.blocker)}`;

const warningLine = ({ code, detail, help }: PoolReport['warnings'][number]): string =>
  `  warning: ${detail} (${code}); ${help}`;

/** `limit` bounds every list, so that large pools stay readable. */
function poolText(reported: ReportedPool, limit: number): readonly string[] {
  const { pool, orchestration, report, total, advice, remarks = [] } = reported;
  const { updated, failed, isComplete, warnings, nodes } = report;
  const title = orchestration === 'Unknown' ? pool : `${pool} (${orchestration})`;
  const noted = nodes.filter(({ notes }) => notes.length > 0).length;
  const drainCheck = advice.commands.drainCheck(advice.argument());
  const bounded = (lines: readonly string[]): readonly string[] => atMost(lines, limit, '  ');
  const writer = new ReasonWriter();
  const reasons = grouped(nodes, reasonCodeOf).flatMap((sameCode) =>
    reasonParagraphs(sameCode, advice, writer, limit),
  );
  const state = isComplete ? ', complete' : stopNote(reported);
  return [
    `pool ${title}: ${updated} of ${total} nodes updated, ${failed} failed${state}`,
    ...versionLines((part) => poolVersionText(reported, part), reported),
    ...[...needLines(reported, [], writer), ...waitLines(reported), ...reported.limitLines].map(
      (line) => `  ${line}`,
    ),
    ...softTaintLines(nodes).map((line) => `  ${line}`),
    ...checkLines(report),
    ...bounded([
      ...joinedWarnings(warnings, limit).map(warningLine),
      ...remarks.map((warning) => `  warning: ${warning}`),
    ]),
    ...[...describePoolStaging(nodes), ...agentWarnings(nodes, limit)].map((line) => `  ${line}`),
    ...indented(reasons),
    ...(noted === 0
      ? []
      : [`  note: a drain would affect pods on ${counted(noted, 'node')}; see ${drainCheck}`]),
    ...bounded(nextSteps(report)),
  ];
}

const indented = (lines: readonly string[]): readonly string[] => lines.map((line) => `  ${line}`);

const stopNote = (pool: ReportedPool): string => (isStopped(pool) ? ', stopped' : '');

/**
 * A paragraph for each reason of nodes with the same code. An unhealthy node can have the same
 * reason as the nodes that wait for it.
 */
function reasonParagraphs(
  sameCode: readonly NodeReport[],
  advice: Advice,
  writer: ReasonWriter,
  limit: number,
): readonly string[] {
  const reasons = grouped(sameCode, sentenceKey).map((reports) => {
    const names = reports.map(({ node, missingNode = node }) => missingNode);
    return { reports, sentence: formatBlocker(reports[0].blocker, advice, names) };
  });
  const paragraphs = grouped(reasons, ({ sentence }) => sentence);
  const lines = paragraphs.slice(0, limit).flatMap((same) => {
    const [{ reports, sentence }] = same;
    const names = same.flatMap((reason) => reason.reports.map(displayName));
    return writer.lines(
      `${reasonCodeOf(reports[0])}: ${listed(names, limit)}`,
      reports[0].blocker,
      sentence,
    );
  });
  return paragraphs.length <= limit ? lines : [...lines, moreLine(paragraphs.length - limit)];
}

function versionLines(
  textOf: Parameters<typeof versionPhrases>[0],
  pool: ReportedPool,
  nodes = pool.report.nodes,
): readonly string[] {
  const kernels = kernelsText(nodes);
  const phrases = [
    ...targetPhrases(pool),
    ...versionPhrases(textOf),
    ...(kernels === undefined ? [] : [`kernel ${kernels}`]),
  ];
  return phrases.length === 0 ? [] : [`  versions: ${phrases.join('; ')}`];
}

function nextSteps({ next = [], leader }: ReportedPool['report']): readonly string[] {
  if (next.length === 0 || leader === 'machine-controller-manager') return [];
  return ['  next steps:', ...next.map((line) => `    ${line}`)];
}

function nodeText(
  pool: ReportedPool,
  report: NodeReport,
  next: readonly Transition[],
): readonly string[] {
  const { phase, waitsFor, evacuations, findings, notes, agentProblems = [] } = report;
  const { until } = report.blocker;
  const name = report.missingNode ?? report.node;
  const writer = new ReasonWriter();
  return [
    `node/${name} of pool ${pool.pool}: ${phase}`,
    ...indented(
      writer.lines(
        reasonCodeOf(report),
        report.blocker,
        formatBlocker(report.blocker, pool.advice, [name]),
      ),
    ),
    ...(until === undefined ? [] : [`  until: ${until}`]),
    ...indented(podProblemLines(pool, report, writer)),
    ...indented(needLines(pool, [report], writer, 'its pool ')),
    ...agentProblems.map(
      (problem) =>
        `  agent problem${problem.since ? ` since ${problem.since}` : ''}: ${problemText(problem)}`,
    ),
    ...describeNodeStaging(report).map((line) => `  ${line}`),
    ...versionLines((part) => nodeVersionText(report, pool, part), pool, [report]),
    ...(pool.nodeLine ? [`  ${pool.nodeLine(report)}`] : []),
    ...softTaintLines([report], 'it until it is updated').map((line) => `  ${line}`),
    ...(evacuations.length === 0
      ? []
      : [`  still being moved by their own controllers: ${evacuations.join(', ')}`]),
    ...notes.map((note) => `  note: ${note}`),
    ...findings
      .filter(({ code }) => code !== waitsFor)
      .map((found) => `  warning: ${found.detail} (${found.code}); ${found.help}`),
    ...(next.length === 0
      ? []
      : [
          '  possible transitions:',
          ...next.map(({ on, by, to, why }) => `    ${on} by ${by}: ${to}; ${why}`),
        ]),
  ];
}
