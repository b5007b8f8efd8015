// `kubectl inplace explain` explains the state of a node or pool, and what to do about it.
import { possibleTransitions } from '@gardener-inplace/node-state';
import type { NodeReport } from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import { readPolicy } from '../files/read-policy.js';
import { commandsFor } from '../output/advised-commands.js';
import { describeNode, describePool, type NodeInPool } from '../output/explanations.js';
import { nodeNameOf } from '../output/node-report.js';
import { withPodProblems } from '../output/pod-problems.js';
import { buildPoolData, isAboutMissingLeader, reportPools } from '../output/pool-report.js';
import { type Answer, print, requireOutputFormat } from '../output/print.js';
import { cancelDrainBlocks } from '../output/stuck-drains.js';
import { wayBackBlocks, withWayBackBelow } from '../output/way-back.js';
import type { LoadedPools } from '../pools/cluster-objects.js';
import { isNodeArgument, refuseStranded, unknownNodeHelp } from '../pools/find-node.js';
import { withoutSameNamedPools } from '../pools/find-pool.js';
import { loadPools, printVisibilityNotes } from '../pools/load-pools.js';
import type { ReportedPool } from '../pools/pool.js';
import { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';

/** The most entries of a list about a pool, unless the output is wide. */
const maxListEntries = 20;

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

  // If a pool and a node have the same name, the pool is meant unless the user wrote `node/`.
  const pool = isNodeArgument(call) ? undefined : pools.find((each) => each.pool === subject);
  const answer = pool === undefined ? explainNode(subject, pools) : explainPool(pool);
  if (answer === undefined) {
    if (!call.flags.filename) refuseStranded(call, loaded, subject);
    throw unknownSubjectProblem(call, loaded, pools, subject);
  }

  printVisibilityNotes(call, loaded);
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

function explainPool(pool: ReportedPool): Answer {
  return {
    data: buildPoolData(pool),
    blocks: ({ isWide }) => [
      describePool(pool, isWide ? Infinity : maxListEntries),
      ...cancelDrainBlocks(pool),
      ...wayBackBlocks(pool),
    ],
    names: [`pool/${pool.pool}`],
  };
}

/** Explains a node as its first pool sees it. Returns undefined if no pool has the node. */
function explainNode(name: string, pools: readonly ReportedPool[]): Answer | undefined {
  const [node, ...otherPools] = findInPools(name, pools);
  if (node === undefined) return undefined;

  const { pool, report } = node;
  const transitions = possibleTransitions(report.phase);
  const warnings = pool.report.warnings.filter(
    (warning) => warning.nodes?.includes(name) || isAboutMissingLeader(warning),
  );
  return {
    data: {
      namespace: pool.namespace,
      pool: pool.pool,
      ...pool.moreData?.(name),
      report,
      next: transitions,
      ...(warnings.length > 0 && { warnings }),
    },
    blocks: ({ isWide }) => [
      describeNode(node, { otherPools, warnings, transitions: isWide ? transitions : [] }),
      ...cancelDrainBlocks(pool, report),
      ...wayBackBlocks(pool),
    ],
    names: [`node/${name}`],
  };
}

/** Finds a node in each pool that has it. Several InPlacePools may select the same node. */
function findInPools(name: string, pools: readonly ReportedPool[]): readonly NodeInPool[] {
  return pools
    .flatMap((pool) => {
      const reports = pool.report.nodes.filter((report) => nodeNameOf(report) === name);
      return reports.map((report) => ({ pool, report }));
    })
    .sort((a, b) => rank(a.report) - rank(b.report));
}

/** Ranks a pool that is updating the node first, and a pool that has finished with it last. */
function rank({ phase, isUpdated }: NodeReport): number {
  if (phase === 'Candidate') return 1;
  if (phase === 'Idle') return isUpdated ? 3 : 2;
  return 0;
}

function unknownSubjectProblem(
  call: Call,
  loaded: LoadedPools,
  pools: readonly ReportedPool[],
  subject: string,
): Problem {
  const knownNames = pools.flatMap(({ pool, report }) => [pool, ...report.nodes.map(nodeNameOf)]);
  const nodeExists = loaded.objects.nodes.some(({ metadata }) => metadata?.name === subject);
  const isInNoPool = nodeExists && pools.length > 0;
  const subjectKind = isNodeArgument(call) ? 'node' : 'in-place pool or node';
  return new Problem('NODE_UNKNOWN', {
    where: subject,
    detail: isInNoPool ? 'no in-place pool has this node' : `no ${subjectKind} has this name`,
    help: unknownNodeHelp(loaded, subject, knownNames),
  });
}
