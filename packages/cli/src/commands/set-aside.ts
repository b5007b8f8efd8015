import { isKubeError } from '@gardener-inplace/kube-runtime';
import type { SetAside, Write } from '@gardener-inplace/rollout';
import { type Cluster, withCluster } from '../cluster/cluster.js';
import { ifVisible } from '../cluster/visible.js';
import { readVisiblePools } from '../cluster/read-pools.js';
import type { Call } from '../command-line/command.js';
import { isPoolName } from '../conductor/access.js';
import { readLease } from '../conductor/start.js';
import { commandsFor } from '../output/advised-commands.js';
import { reportPools } from '../output/pool-report.js';
import { writeLine } from '../output/sanitize.js';
import { warnIfIgnored } from '../pools/automatic-pools.js';
import { findSelectingPools, knownPools, type LoadedPools, onlyPool } from '../pools/find-pool.js';
import { emptyPool, buildPoolFromNodes } from '../pools/kinds/nodes-alone.js';
import type { Pool } from '../pools/pool.js';
import { Problem } from '../problem/problem.js';
import { suggesting } from '../problem/suggestions.js';
import { parseDryRunMode, dryRunSuffix } from '../steering/dry-run.js';
import { nodeNames } from '../steering/node-names.js';
import { exitCodeFor } from '../steering/unchanged.js';

const setAsideKinds: readonly SetAside['as'][] = ['gone', 'repair', 'accepted'];
const maxSetAsideReasonLength = 200;
/** A rollout writes to the same object. */
const maxAttempts = 10;

const usage = (detail: string, help: string): Problem =>
  new Problem('USAGE', { where: 'kubectl inplace set-aside', detail, help });

const isWorkload = (name: string): boolean => name.includes('/');
const formatSubject = (name: string): string =>
  isWorkload(name) ? `workload ${name}` : `node/${name}`;

/** Sets one node or failed workload aside, or takes that back. */
export async function execute(call: Call): Promise<number> {
  const [name = ''] = nodeNames(call);
  const decision = parseDecision(call);
  const dryRun = parseDryRunMode(call);
  const where = formatSubject(name);
  return withCluster(call, async (cluster) => {
    let isChanged = false;
    let first: Step | undefined;
    // A manual pool with machines may need two writes: one for its conductor, and one for its
    // controller.
    for (let attempt = 1; ; attempt += 1) {
      const step = await decide(call, cluster, name, decision, isChanged);
      first ??= step;
      const write = step?.write;
      if (write === undefined) break;
      if (attempt > maxAttempts) {
        throw new Problem('Conflict', {
          where,
          detail: 'its pool keeps changing',
          help: 'try again',
        });
      }
      try {
        if (dryRun !== 'client') await send(cluster, write, dryRun === 'server');
        isChanged = true;
      } catch (error) {
        if (!isKubeError(error) || error.code !== 409) throw error;
      }
      if (isChanged && dryRun !== 'none') break;
    }
    const result = decision === undefined ? 'counts again' : `set aside as ${decision.as}`;
    writeLine(call.stdout, `${where} ${isChanged ? result + dryRunSuffix(dryRun) : 'unchanged'}`);
    if (decision !== undefined && first !== undefined) warnOfWhoSeesIt(call, name, first);
    return exitCodeFor(call, isChanged);
  });
}

/** The next write for a decision, and the pool that it is for. */
interface Step {
  readonly pool: Pool;
  /** Whether `roll` has a Lease for the pool. */
  readonly hasLease: boolean;
  /** Undefined if the pool already has the decision. */
  readonly write: Write | undefined;
}

function warnOfWhoSeesIt(call: Call, name: string, { pool, hasLease }: Step): void {
  if (!hasLease && pool.isAuto === undefined) writeLine(call.stderr, forRollOnly);
  // A user who accepts a workload wants the rollout to go on.
  if (!isWorkload(name)) warnIfIgnored(call, [pool], 'this decision');
}

function parseDecision({ flags: { because: given, reason, undo } }: Call): SetAside | undefined {
  if (undo && (given ?? reason) !== undefined) {
    throw usage('--undo cannot be combined with --because or --reason', 'leave them out');
  }
  if (undo) return undefined;
  const as = setAsideKinds.find((kind) => kind === given);
  const help = 'pass --because gone (for good), --because repair, or --because accepted (as it is)';
  if (as === undefined) {
    throw usage(
      given === undefined
        ? '--because is required'
        : `${JSON.stringify(given)} is not a valid value for --because`,
      help,
    );
  }
  if (reason !== undefined && reason.length > maxSetAsideReasonLength) {
    throw usage(
      `the reason has ${reason.length} characters`,
      `use at most ${maxSetAsideReasonLength}`,
    );
  }
  return { as, reason };
}

const setAsideHelps: Readonly<Record<string, string>> = {
  NOT_IN_SERVICE: 'use --because repair or --because gone',
  NOT_A_NODE: 'use --because accepted',
  UPDATE_RUNNING:
    'try again when it has ended or failed; explain says what a drain waits for, and hold with --cancel-drain gives back a node that is not half updated',
  TOO_MANY_SET_ASIDE: 'take the decision back with --undo for nodes that are gone',
};

const forRollOnly =
  'warning: no machines are visible, so only kubectl inplace roll will see this; for a pool of gardener-inplace-controller, pass the namespace of its machines with -n';

async function decide(
  call: Call,
  cluster: Cluster,
  name: string,
  decision: SetAside | undefined,
  isChanged: boolean,
): Promise<Step | undefined> {
  const loaded = await readVisiblePools(cluster, 'none');
  const visible = loaded.pools;
  const { name: wanted, kind = 'pool' } = call.pool ?? {};
  // A pool that has lost its last node is known by its Lease alone.
  const isEmpty =
    wanted !== undefined &&
    kind === 'pool' &&
    isPoolName(wanted) &&
    !visible.some((pool) => pool.name === wanted);
  const results = await Promise.all(
    (isEmpty
      ? [buildPoolFromNodes(emptyPool(wanted), loaded.objects)]
      : onlyPool(visible, call.pool)
    ).map(async (pool) => {
      const lease = pool.mayBeConducted
        ? await ifVisible(readLease(cluster, pool.name))
        : undefined;
      return {
        pool,
        lease,
        result: pool.setAside(name, decision, { lease, now: cluster.now() }),
      };
    }),
  );
  const known = results.filter(({ result }) => result.ok || result.error.code !== 'NODE_UNKNOWN');
  // A node counts in each of its InPlacePools, so each gets the decision in turn.
  const overlappingPools = findSelectingPools(loaded, name);
  const where = formatSubject(name);
  const open = [
    ...known.filter(({ result }) => !result.ok),
    ...known.filter(({ result }) => result.ok && result.value),
    ...known,
  ];
  const [chosen, other] = known.every(({ pool }) => overlappingPools.includes(pool.name))
    ? open.slice(0, 1)
    : known;
  // A node that is gone is unknown once it counts again.
  if (chosen === undefined && isChanged) return undefined;
  if (chosen === undefined) refuseShortWorkload(call, loaded, name, cluster.now());
  if (chosen === undefined && isWorkload(name)) {
    const detail = `${wanted === undefined ? 'no pool knows a' : `pool ${wanted} knows no`} failed workload of this name`;
    const help = `${knownPools(visible)}; for the command that fits each verdict, run ${commandsFor(call).status()}`;
    throw new Problem('NODE_UNKNOWN', { where, detail, help });
  }
  if (chosen === undefined) {
    const hint =
      wanted === undefined
        ? '; if it was the last node of its pool, name the pool with --pool'
        : '';
    const help = `${knownPools(visible)}${hint}; name a workload as NAMESPACE/NAME`;
    const names = loaded.objects.nodes.map(({ metadata }) => metadata?.name ?? '');
    throw new Problem('NODE_UNKNOWN', {
      where,
      detail: 'the node is in no pool, and no rollout has lost it',
      help: suggesting(name, names, help),
    });
  }
  if (other !== undefined) {
    throw usage(`several pools know ${where}`, 'name one with --pool, and its namespace with -n');
  }
  const { pool, lease, result } = chosen;
  // A Lease that the user may not read must not pass for one that does not exist.
  if (lease === undefined && pool.mayBeConducted) await readLease(cluster, pool.name);
  if (!result.ok) {
    throw new Problem(result.error.code, {
      where,
      detail: result.error.detail,
      help: setAsideHelps[result.error.code] ?? '',
    });
  }
  return { pool, hasLease: lease !== undefined, write: result.value };
}

/** Users often give only the name of a workload, or put its kind before it as kubectl does. */
function refuseShortWorkload(call: Call, loaded: LoadedPools, name: string, now: string): void {
  const ending = `/${name.split('/').at(-1)}`;
  for (const { pool, report, advice } of reportPools(call, loaded, {}, now)) {
    const blockers = [
      report.poolStatus.needsPerson,
      report.poolStatus.blocker,
      ...report.nodes.map(({ blocker }) => blocker),
    ];
    const workload = blockers
      .map((blocker) => blocker?.action?.workload)
      .find((each) => each !== name && each?.endsWith(ending));
    if (workload === undefined || call.flags.undo) continue;
    throw new Problem('NODE_UNKNOWN', {
      where: formatSubject(name),
      detail: `nothing has this name, but the workload ${workload} has failed in pool ${pool}`,
      help: `to accept the version anyway, run ${advice.commands.setAside(workload, 'accepted', pool)}`,
    });
  }
}

async function send(
  { control, target, options }: Cluster,
  write: Write,
  dryRun: boolean,
): Promise<void> {
  const client = write.store === 'control' ? control : target;
  if (write.verb === 'create') {
    await client.create(write.resource, write.body, { ...options, dryRun });
  }
  if (write.verb === 'patch') {
    await client.patch(
      write.resource,
      write.object,
      { type: write.type, body: write.body },
      { ...options, dryRun },
    );
  }
}
