// `kubectl inplace retry` starts updates again that have failed, or whose process is gone. It
// checks all nodes before it changes the first one.
import type { PatchWrite } from '@gardener-inplace/rollout';
import { type Cluster, withCluster } from '../cluster/cluster.js';
import { readVisiblePools } from '../cluster/read-pools.js';
import type { Call } from '../command-line/command.js';
import { formatHelp } from '../output/advice.js';
import { writeLine } from '../output/sanitize.js';
import type { LoadedPools } from '../pools/cluster-objects.js';
import { indexMembers, membersOf } from '../pools/find-node.js';
import { printVisibilityNotes } from '../pools/load-pools.js';
import { adviceFor } from '../pools/pool-advice.js';
import type { PoolMember } from '../pools/pool.js';
import { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';
import { confirm } from '../steering/confirm.js';
import { planRetry } from '../steering/decisions.js';
import { type DryRunMode, dryRunSuffixes, parseDryRunMode } from '../steering/dry-run.js';
import { nodeNames } from '../steering/node-names.js';
import { patchNode } from '../steering/node-write.js';
import { requireNodeRights } from '../steering/require-rights.js';
import { findWaitingRetries, type RetriedNode } from '../steering/retry-outcome.js';
import { endSilentCall, findSilentCall, requireRightsToEnd } from '../steering/silent-calls.js';

export async function execute(call: Call): Promise<void> {
  const dryRun = parseDryRunMode(call);
  const names = nodeNames(call);

  await withCluster(call, async (cluster) => {
    const loaded = await readVisiblePools(cluster, 'none');
    refuseDepartedNodes(call, loaded, names);
    const members = names.map(indexMembers(call, loaded));
    const timedOut = findTimedOut(members, nowOf(call));
    const timedOutSteps = new Set(timedOut.map(stepKey));
    const found = await Promise.all(members.map((member) => findSilentCall(call, cluster, member)));
    const openCalls = found.filter((open) => open !== undefined);
    const silentCalls = openCalls.filter(({ hasStopped }) => !hasStopped);
    const silentNames = silentCalls.map(({ member }) => member.name);

    function planPatch(member: PoolMember): PatchWrite | undefined {
      // The program repeats an update that has not failed by itself, once its call has ended.
      const hasOpenCall = openCalls.some((open) => open.member.name === member.name);
      if (member.phase !== 'Failed' && hasOpenCall) return undefined;
      return planRetry(call, failIfTimedOut(member, timedOutSteps), nowOf(call));
    }
    const patches = members.map(planPatch);
    if (dryRun !== 'client') {
      await requireNodeRights(cluster, patches);
      await requireRightsToEnd(cluster, silentCalls);
    }

    printVisibilityNotes(call, loaded);
    for (const { name } of timedOut) {
      writeLine(
        call.stderr,
        `warning: node/${name} has only timed out; its agent may still be updating it`,
      );
    }
    for (const name of silentNames) {
      writeLine(
        call.stderr,
        `warning: the process that updates node/${name} is silent; if it is only cut off, a retry updates the node twice at once`,
      );
    }
    if (dryRun === 'none') await confirm(call, describeRetry(names, silentNames));

    const retried: RetriedNode[] = [];
    try {
      for (const member of members) {
        const silent = silentCalls.find((each) => each.member === member);
        if (silent && dryRun !== 'client') await endSilentCall(cluster, silent, dryRun);
        const patched =
          dryRun === 'client'
            ? undefined
            : await patchNode(call, cluster, member, planPatch, dryRun);
        retried.push({ member, node: patched ?? member.node });
      }
    } finally {
      // The nodes before a write that fails are retried all the same.
      if (retried.length > 0) await printOutcomes(call, cluster, retried, dryRun);
    }
  });
}

/** Words the question. For a silent process, the user has to vouch that it is gone. */
function describeRetry(names: readonly string[], silentNames: readonly string[]): string {
  const action = `drain and retry ${names.join(', ')}`;
  if (silentNames.length === 0) return action;
  return `take it as certain that the process which updated ${silentNames.join(', ')} is gone, and ${action}`;
}

async function printOutcomes(
  call: Call,
  cluster: Cluster,
  retried: readonly RetriedNode[],
  dryRun: DryRunMode,
): Promise<void> {
  const waiting = dryRun === 'none' ? await findWaitingRetries(call, cluster, retried) : undefined;
  for (const { member } of retried) {
    const reason = waiting?.get(member.name);
    const outcome = reason === undefined ? 'retried' : `is marked for a retry, but ${reason}`;
    writeLine(call.stdout, `node/${member.name} ${outcome}${dryRunSuffixes[dryRun]}`);
  }
}

/**
 * Throws if the first node that is in no pool has failed in one. Alerts and conditions advise a
 * retry of every failed node, even if it is gone or was relabelled. The error gives the advice of
 * the node's former pool instead.
 */
function refuseDepartedNodes(call: Call, loaded: LoadedPools, names: readonly string[]): void {
  const memberNames = new Set(membersOf(loaded).map(({ name }) => name));
  const node = names.find((name) => !memberNames.has(name));
  if (node === undefined) return;

  for (const pool of loaded.pools) {
    const advice = adviceFor(call, loaded, pool, () => pool.report({}, nowOf(call)).report);
    const action = advice.failures().find((failure) => failure.node === node);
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

/** Returns the members whose update has timed out, according to the reports of their pools. */
function findTimedOut(members: readonly PoolMember[], now: string): readonly PoolMember[] {
  const pools = [...new Set(members.map(({ pool }) => pool))];
  const timedOutNames = pools
    .flatMap((pool) => pool.report({}, now).report.nodes)
    .filter(({ isTimedOut }) => isTimedOut)
    .map(({ node }) => node);
  return members.filter(({ name }) => timedOutNames.includes(name));
}

/**
 * Gives a node that has timed out the phase `Failed`, so that it can be retried. A node is read
 * again after a conflict. If it has moved on by then, its timeout no longer applies.
 */
function failIfTimedOut(member: PoolMember, timedOutSteps: ReadonlySet<string>): PoolMember {
  return timedOutSteps.has(stepKey(member)) ? { ...member, phase: 'Failed' } : member;
}

/** Identifies a node together with the step that its update has reached. */
const stepKey = ({ name, phase, marks }: PoolMember): string =>
  [name, phase, marks.reasonSince, marks.readySince].join();
