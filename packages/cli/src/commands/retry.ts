import { withCluster } from '../cluster/cluster.js';
import { readVisiblePools } from '../cluster/read-pools.js';
import type { Call } from '../command-line/command.js';
import { formatHelp } from '../output/advice.js';
import { writeLine } from '../output/sanitize.js';
import { indexMembers, type LoadedPools, membersOf } from '../pools/find-pool.js';
import { adviceFor } from '../pools/pool-advice.js';
import { tellUnknowns } from '../pools/pool-objects.js';
import type { PoolMember } from '../pools/pool.js';
import { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';
import { confirm } from '../steering/confirm.js';
import { planRetry } from '../steering/decisions.js';
import { parseDryRunMode, dryRunSuffix } from '../steering/dry-run.js';
import { nodeNames } from '../steering/node-names.js';
import { writeNode } from '../steering/node-write.js';
import { requireNodeRights } from '../steering/require-rights.js';

/** Retries failed updates. Everything is checked before the first node is touched. */
export async function execute(call: Call): Promise<void> {
  const dryRun = parseDryRunMode(call);
  const names = nodeNames(call);
  await withCluster(call, async (cluster) => {
    const loaded = await readVisiblePools(cluster, 'none');
    refuseDepartedNodes(call, loaded, names);
    const members = names.map(indexMembers(call, loaded));
    const late = timedOutNodes(members, nowOf(call));
    const timedOut = new Set(members.filter(({ name }) => late.includes(name)).map(stepKey));
    const decide = (member: PoolMember) =>
      planRetry(
        call,
        timedOut.has(stepKey(member)) ? { ...member, phase: 'Failed' } : member,
        nowOf(call),
      );
    const patches = members.map(decide);
    if (dryRun !== 'client') await requireNodeRights(cluster, patches);
    tellUnknowns(call, loaded);
    for (const name of names.filter((each) => late.includes(each))) {
      writeLine(
        call.stderr,
        `warning: node/${name} has only timed out; its agent may still be updating it`,
      );
    }
    if (dryRun === 'none') await confirm(call, `drain and retry ${names.join(', ')}`);
    for (const member of members) {
      if (dryRun !== 'client') await writeNode(call, cluster, member, decide, dryRun === 'server');
      writeLine(call.stdout, `node/${member.name} retried${dryRunSuffix(dryRun)}`);
    }
  });
}

/**
 * Alerts and conditions advise a retry of every failed node, also of one that is gone or was
 * relabelled. Its pool knows what helps.
 */
function refuseDepartedNodes(call: Call, loaded: LoadedPools, names: readonly string[]): void {
  const members = new Set(membersOf(loaded).map(({ name }) => name));
  const node = names.find((name) => !members.has(name));
  if (node === undefined) return;
  for (const pool of loaded.pools) {
    const advice = adviceFor(call, loaded, pool, () => pool.report({}, nowOf(call)).report);
    const action = advice.failures().find((each) => each.node === node);
    if (action === undefined || advice.isMember(node)) continue;
    throw new Problem('NODE_UNKNOWN', {
      where: `node/${node}`,
      detail: `the node has failed in pool ${pool.name}, but is no longer one of its nodes`,
      help: formatHelp(
        { code: 'FAILED', help: `run ${advice.commands.explain(node)}`, action },
        advice,
      ),
    });
  }
}

const timedOutNodes = (members: readonly PoolMember[], now: string): readonly string[] =>
  [...new Set(members.map(({ pool }) => pool))]
    .flatMap((pool) => pool.report({}, now).report.nodes)
    .filter(({ isTimedOut }) => isTimedOut)
    .map(({ node }) => node);

/**
 * A node is read again after a conflict. If it has moved on by then, its timeout no longer applies.
 */
const stepKey = ({ name, phase, marks }: PoolMember): string =>
  [name, phase, marks.reasonSince, marks.readySince].join();
