import { holdOf } from '@gardener-inplace/rollout';
import { withCluster } from '../cluster/cluster.js';
import { readVisiblePools } from '../cluster/read-pools.js';
import type { Call } from '../command-line/command.js';
import { shortSentence } from '../output/advice.js';
import { writeLine } from '../output/sanitize.js';
import type { Pool, PoolMember } from '../pools/pool.js';
import { nowOf } from '../run-options.js';
import { reportPools } from '../output/pool-report.js';
import { indexMembers, type LoadedPools, membersOf, narrowPools } from '../pools/find-pool.js';
import { tellUnknowns } from '../pools/pool-objects.js';
import { Problem } from '../problem/problem.js';
import { confirm } from '../steering/confirm.js';
import { planSelection } from '../steering/decisions.js';
import { parseDryRunMode, dryRunSuffix } from '../steering/dry-run.js';
import { nodeNames } from '../steering/node-names.js';
import { writeNode } from '../steering/node-write.js';
import { requireNodeRights } from '../steering/require-rights.js';
import { exitCodeFor } from '../steering/unchanged.js';

/** Selects nodes of manual pools. Everything is checked before the first node is touched. */
export async function execute(call: Call): Promise<number> {
  const dryRun = parseDryRunMode(call);
  return withCluster(call, async (cluster) => {
    const subject = call.positionals.length === 1 ? nodeNames(call)[0] : call.flags.pool;
    const visible = await readVisiblePools(cluster, { about: 'reports', subject }, call.stderr);
    const loaded = narrowPools(visible, call.pool);
    const members = call.flags.all
      ? allCandidates(call, loaded)
      : nodeNames(call).map(indexMembers(call, loaded));
    const contested = contestedNodes(visible);
    const unclear =
      call.flags.pool === undefined ? members.find(({ name }) => contested.has(name)) : undefined;
    if (unclear !== undefined) {
      throw usage(`node/${unclear.name} waits in several manual pools`, 'name one with --pool');
    }
    const decide = (member: PoolMember) =>
      planSelection(call, member, nowOf(call), contested.has(member.name));
    const patches = members.map(decide);
    const open = members.filter((_, index) => patches[index] !== undefined).map(({ name }) => name);
    if (dryRun !== 'client') await requireNodeRights(cluster, patches);
    const concerned =
      members.length === 0
        ? loaded
        : { ...loaded, pools: [...new Set(members.map(({ pool }) => pool))] };
    tellUnknowns(call, concerned);
    tellObstacles(call, concerned, new Set(open));
    if (open.length > 0 && dryRun === 'none') {
      await confirm(call, `drain and update ${open.join(', ')}`);
    }
    let isChanged = false;
    for (const member of members) {
      const isWritten =
        dryRun === 'client'
          ? open.includes(member.name)
          : await writeNode(call, cluster, member, decide, dryRun === 'server');
      writeLine(
        call.stdout,
        `node/${member.name} ${isWritten ? `selected${dryRunSuffix(dryRun)}` : 'unchanged'}`,
      );
      isChanged ||= isWritten;
    }
    return exitCodeFor(call, isChanged);
  });
}

const usage = (detail: string, help: string): Problem =>
  new Problem('USAGE', { where: 'kubectl inplace select', detail, help });

function contestedNodes(loaded: LoadedPools): ReadonlySet<string> {
  const visited = new Set<string>();
  const waiting = membersOf(loaded).filter(
    ({ isAuto, phase }) => isAuto === false && (phase === 'Candidate' || phase === 'Selected'),
  );
  const contested = new Set<string>();
  for (const { name } of waiting) {
    if (visited.has(name)) contested.add(name);
    else visited.add(name);
  }
  return contested;
}

/** Whether it is unknown who selects the pool's nodes. */
const isUnclear = ({ isAuto }: Pool): boolean => isAuto === undefined;

function allCandidates(call: Call, loaded: LoadedPools): readonly PoolMember[] {
  if (call.positionals.length > 0) {
    throw usage('node names cannot be combined with --all', 'use one or the other');
  }
  if (loaded.pools.some(isUnclear) && call.flags.pool === undefined) {
    throw usage(
      '--all needs --pool here, because nodes do not show which pools are manual',
      'add --pool, or use roll',
    );
  }
  const candidates = membersOf(loaded).filter(
    ({ phase, marks, isAuto }) => phase === 'Candidate' && marks.candidate && isAuto !== true,
  );
  const held = candidates.filter(({ node }) => holdOf(node, nowOf(call)) !== undefined);
  for (const { name } of held) writeLine(call.stderr, `note: skipping node/${name}, which is held`);
  return candidates.filter((member) => !held.includes(member));
}

/** A selection cannot be taken back, so its consequences are shown before the confirmation. */
function tellObstacles(call: Call, loaded: LoadedPools, names: ReadonlySet<string>): void {
  const usual = new Set(['MANUAL', 'SLOT', 'NO_FREE_SLOT', 'NOTHING_TO_SELECT']);
  for (const { orchestration, report } of reportPools(call, loaded, {}, nowOf(call))) {
    for (const { node, waitsFor, detail, blocker, notes } of report.nodes.filter((each) =>
      names.has(each.node),
    )) {
      if (orchestration !== 'Unknown' && !usual.has(waitsFor)) {
        writeLine(call.stderr, `note: node/${node}: ${shortSentence(detail, blocker)}`);
      }
      if (orchestration === 'Unknown' && waitsFor !== 'SELECTION') {
        writeLine(
          call.stderr,
          `warning: roll would not select node/${node} now: ${shortSentence(detail, blocker)}`,
        );
      }
      for (const note of notes) writeLine(call.stderr, `warning: node/${node}: ${note}`);
    }
  }
  if (loaded.pools.some(isUnclear) && names.size > 1) {
    writeLine(
      call.stderr,
      `warning: all ${names.size} nodes are drained at the same time; roll keeps to maxUnavailable`,
    );
  }
}
