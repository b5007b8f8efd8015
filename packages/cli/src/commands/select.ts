// `kubectl inplace select` starts the update of nodes in manual pools. It checks all nodes before
// it changes the first one.
import { holdOf, type NodeReport, type PatchWrite } from '@gardener-inplace/rollout';
import { withCluster } from '../cluster/cluster.js';
import { readVisiblePools } from '../cluster/read-pools.js';
import type { Call } from '../command-line/command.js';
import { shortSentence } from '../output/advice.js';
import { reportPools } from '../output/pool-report.js';
import { writeLine } from '../output/sanitize.js';
import { grouped } from '../output/summarize.js';
import type { LoadedPools } from '../pools/cluster-objects.js';
import { selectedNodesWait } from '../pools/drain-risks.js';
import { indexMembers, membersOf } from '../pools/find-node.js';
import { narrowPools } from '../pools/find-pool.js';
import { printVisibilityNotes } from '../pools/load-pools.js';
import { requirePools } from '../pools/missing-objects.js';
import type { Pool, PoolMember, ReportedPool } from '../pools/pool.js';
import { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';
import { confirm } from '../steering/confirm.js';
import { planSelection } from '../steering/decisions.js';
import { formatOutcome, parseDryRunMode } from '../steering/dry-run.js';
import { exitCodeFor } from '../steering/exit-code.js';
import { nodeNames } from '../steering/node-names.js';
import { writeNode } from '../steering/node-write.js';
import { checkQuorum } from '../steering/quorum.js';
import { requireNodeRights } from '../steering/require-rights.js';

/** A node of a manual pool normally waits for one of these, so they need no note. */
const usualBlockers = new Set(['MANUAL', 'SLOT', 'NO_FREE_SLOT', 'NOTHING_TO_SELECT']);

/** A pod may land on a selected node until its turn comes, so this is said for every selection. */
const podWaitNote =
  'note: a selected node waits for protected pods, within podHoldTimeout, so it may start much later, at any time of day; ' +
  'to let a pod go, annotate it with cluster-autoscaler.kubernetes.io/safe-to-evict=true';

export async function execute(call: Call): Promise<number> {
  const dryRun = parseDryRunMode(call);

  return withCluster(call, async (cluster) => {
    const subject = call.positionals.length === 1 ? nodeNames(call)[0] : call.flags.pool;
    const visible = await readVisiblePools(cluster, { about: 'reports', subject }, call.stderr);
    const loaded = narrowPools(visible, call.pool);
    const members = call.flags.all
      ? findAllCandidates(call, loaded)
      : nodeNames(call).map(indexMembers(call, loaded));
    const contested = findContestedNodes(visible);
    if (call.flags.pool === undefined) refuseContestedNodes(members, contested);

    const planPatch = (member: PoolMember): PatchWrite | undefined =>
      planSelection(call, member, { now: nowOf(call), isContested: contested.has(member.name) });
    const patches = members.map(planPatch);
    const membersToSelect = members.filter((_, index) => patches[index] !== undefined);
    const namesToSelect = membersToSelect.map(({ name }) => name);
    checkQuorum(call, visible.objects, membersToSelect);
    if (dryRun !== 'client') await requireNodeRights(cluster, patches);

    // A selection cannot be taken back, so its consequences are shown before the confirmation.
    warnOfConsequences(call, narrowToMembers(loaded, members), new Set(namesToSelect));
    if (namesToSelect.length > 0 && dryRun === 'none') {
      await confirm(call, `drain and update ${namesToSelect.join(', ')}`);
    }

    let isAnyChanged = false;
    for (const member of members) {
      const isChanged =
        dryRun === 'client'
          ? namesToSelect.includes(member.name)
          : await writeNode(call, cluster, member, planPatch, dryRun);
      const outcome = formatOutcome('selected', { isChanged, dryRun });
      writeLine(call.stdout, `node/${member.name} ${outcome}`);
      isAnyChanged ||= isChanged;
    }
    return exitCodeFor(call, isAnyChanged);
  });
}

/** Returns the nodes that `--all` selects: the candidates of manual pools, unless they are held. */
function findAllCandidates(call: Call, loaded: LoadedPools): readonly PoolMember[] {
  if (call.positionals.length > 0) {
    throw usageProblem('node names cannot be combined with --all', 'use one or the other');
  }
  requirePools(call, loaded);
  if (loaded.pools.some(hasUnknownStrategy) && call.flags.pool === undefined) {
    throw usageProblem(
      '--all needs --pool here, because nodes do not show which pools are manual',
      'add --pool, or use roll',
    );
  }

  const candidates = membersOf(loaded)
    .filter(({ isAuto }) => isAuto !== true)
    .filter(({ phase, marks }) => phase === 'Candidate' && marks.candidate);
  const held = candidates.filter(({ node }) => holdOf(node, nowOf(call)) !== undefined);
  for (const { name } of held) writeLine(call.stderr, `note: skipping node/${name}, which is held`);
  return candidates.filter((member) => !held.includes(member));
}

/** Returns the names of the nodes that wait for an update in more than one manual pool. */
function findContestedNodes(loaded: LoadedPools): ReadonlySet<string> {
  const waiting = membersOf(loaded)
    .filter(({ isAuto }) => isAuto === false)
    .filter(({ phase }) => phase === 'Candidate' || phase === 'Selected');
  const contested = grouped(waiting, ({ name }) => name).filter((members) => members.length > 1);
  return new Set(contested.map(([{ name }]) => name));
}

function refuseContestedNodes(
  members: readonly PoolMember[],
  contested: ReadonlySet<string>,
): void {
  const member = members.find(({ name }) => contested.has(name));
  if (member === undefined) return;
  throw usageProblem(`node/${member.name} waits in several manual pools`, 'name one with --pool');
}

/** Keeps only the pools of these members. Without any member, it keeps all pools. */
function narrowToMembers(loaded: LoadedPools, members: readonly PoolMember[]): LoadedPools {
  if (members.length === 0) return loaded;
  return { ...loaded, pools: [...new Set(members.map(({ pool }) => pool))] };
}

function warnOfConsequences(call: Call, loaded: LoadedPools, names: ReadonlySet<string>): void {
  printVisibilityNotes(call, loaded);

  for (const pool of reportPools(call, loaded, {}, nowOf(call))) {
    const reports = pool.report.nodes.filter(({ node }) => names.has(node));
    for (const report of reports) warnAboutNode(call, pool, report);
  }

  if (names.size > 0 && loaded.pools.some(selectedNodesWait)) writeLine(call.stderr, podWaitNote);

  if (loaded.pools.some(hasUnknownStrategy) && names.size > 1) {
    writeLine(
      call.stderr,
      `warning: all ${names.size} nodes are drained at the same time; roll keeps to maxUnavailable`,
    );
  }
}

/** Prints what else the node waits for, and what its drain does to pods. */
function warnAboutNode({ stderr }: Call, pool: ReportedPool, report: NodeReport): void {
  const { node, waitsFor, detail, blocker, notes } = report;
  const isStrategyKnown = pool.orchestration !== 'Unknown';
  if (isStrategyKnown && !usualBlockers.has(waitsFor)) {
    writeLine(stderr, `note: node/${node}: ${shortSentence(detail, blocker)}`);
  }
  if (!isStrategyKnown && waitsFor !== 'SELECTION') {
    const reason = shortSentence(detail, blocker);
    writeLine(stderr, `warning: roll would not select node/${node} now: ${reason}`);
  }
  for (const note of notes) writeLine(stderr, `warning: node/${node}: ${note}`);
}

/** Whether the visible objects do not show if the pool is automatic or manual. */
const hasUnknownStrategy = ({ isAuto }: Pool): boolean => isAuto === undefined;

const usageProblem = (detail: string, help: string): Problem =>
  new Problem('USAGE', { where: 'kubectl inplace select', detail, help });
