import { parseVersion } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import { podsToDrain } from '@gardener-inplace/rollout/drain';
import type { Call } from '../command-line/command.js';
import { readPolicy } from '../files/read-policy.js';
import { writeLine } from '../output/sanitize.js';
import { requireOutputFormat, print } from '../output/print.js';
import { counted, grouped } from '../output/summarize.js';
import { drainRisks, riskBlocks } from '../pools/drain-risks.js';
import {
  hasPlacedPods,
  ifGiven,
  knownPools,
  type LoadedPools,
  meansNode,
  withoutSameNamedPools,
} from '../pools/find-pool.js';
import { loadObjects, noteMissingVolumes } from '../pools/pool-objects.js';
import { Problem } from '../problem/problem.js';
import { suggesting } from '../problem/suggestions.js';

interface Target {
  /** Undefined for a node that is in no in-place pool. */
  readonly pool: string | undefined;
  readonly node: string;
  readonly needsUpdate: boolean;
  /** Undefined if it is unknown how its drain ends. */
  readonly policy: PoolPolicy | undefined;
}

const howToSave = 'save them with kubectl get nodes,pods,pdb,pv -A -o json';

/** From the most serious effect to the mildest. */
const levels = ['none', 'blocks', 'disrupts', 'delays'];

/** Lists the pods that a drain would disrupt or wait for. */
export async function execute(call: Call): Promise<number> {
  requireOutputFormat(call);
  const failOn = checkArguments(call);
  const policy = await readPolicy(call);
  const [subject] = call.positionals;
  const loaded = withoutSameNamedPools(
    await loadObjects(call, { about: 'drains', subject }),
    call.names?.[0],
  );
  const targets = selectTargets(call, loaded, policy, subject);
  noteMissingVolumes(call, loaded);
  requirePods(call, loaded);
  if (targets.some((target) => target.policy === undefined)) {
    writeLine(
      call.stderr,
      'note: nodes do not show the drain timeout; set drainTimeout with --policy to check grace periods against it',
    );
  }
  const notes = new Set<string>();
  const allRisks = grouped(targets, (target) => JSON.stringify([target.policy])).flatMap((group) =>
    drainRisks(call, loaded.objects, targetNames(group), group[0].policy, (note) =>
      notes.add(note),
    ),
  );
  // A job can span nodes with different timeouts.
  const risks = grouped(
    allRisks,
    ({ pod, job, detail }) => `${job ? pod.split('/')[0] : pod} ${detail}`,
  ).map(([first]) => first);
  const checked = new Set(targetNames(targets));
  const nodes = new Set(
    risks.flatMap(({ node, job }) => job?.nodes.filter((name) => checked.has(name)) ?? node),
  );
  const counts = {
    pod: new Set(risks.flatMap(({ pod, job }) => (job ? [] : pod))).size,
    job: risks.filter(({ job }) => job).length,
  };
  const affected = Object.entries(counts).flatMap(([noun, count]) =>
    count === 0 ? [] : counted(count, noun),
  );
  const result =
    risks.length === 0
      ? noProblems(call, loaded, [...notes])
      : `${affected.join(' and ')} on ${counted(nodes.size, 'node')} affected.`;
  print(call, {
    data: { nodes: targetNames(targets), risks, notes: [...notes] },
    blocks: ({ isWide }) => [
      ...riskBlocks(risks, isWide),
      [
        ...[...notes].map((note) => `note: ${note}`),
        `Checked ${counted(targets.length, 'node')}. ${result}${stayingPods(targets, loaded)}`,
      ],
    ],
    names: [...nodes].map((node) => `node/${node}`),
  });
  return risks.some(({ effect }) => levels.indexOf(effect) <= levels.indexOf(failOn)) ? 1 : 0;
}

/** A selector with a typo leaves every pod in place, and only the numbers show that. */
function stayingPods(targets: readonly Target[], { objects: { pods = [] } }: LoadedPools): string {
  const selectors = new Map(targets.map(({ node, policy }) => [node, policy?.drainPodSelector]));
  const all = podsToDrain(
    pods.filter(({ spec }) => selectors.get(spec?.nodeName ?? '') !== undefined),
  );
  const staying = all.filter(
    (pod) => podsToDrain([pod], undefined, selectors.get(pod.spec!.nodeName!)).length === 0,
  ).length;
  return staying === 0
    ? ''
    : ` drainPodSelector leaves ${staying} of ${counted(all.length, 'pod')} in place, unchecked; a reboot stops them.`;
}

/**
 * The notes on stderr are easy to miss, and "No problems found" alone would look like a complete
 * check.
 */
function noProblems(
  { flags }: Call,
  { objects: { budgets = [], gaps = [] } }: LoadedPools,
  notes: readonly string[],
): string {
  const all = [...gaps];
  if (flags.filename !== undefined && budgets.length === 0) {
    all.push('the files contain no PodDisruptionBudget');
  }
  if (notes.some((note) => note.startsWith('not checked:'))) all.push('some pods were not checked');
  return all.length === 0
    ? 'No problems found.'
    : `No problems found, but the check may be incomplete: ${all.join('; ')}.`;
}

const targetNames = (items: readonly { readonly node: string }[]): readonly string[] =>
  items.map(({ node }) => node);

const usage = (detail: string, help: string): Problem =>
  new Problem('USAGE', { where: 'kubectl inplace drain-check', detail, help });

/** Returns the value of `--fail-on`. */
function checkArguments({ flags }: Call): string {
  const { 'fail-on': failOn = 'blocks', 'kubernetes-version': version } = flags;
  if (!levels.includes(failOn)) {
    throw usage(
      `${JSON.stringify(failOn)} is not a valid value for --fail-on`,
      `one of ${levels.join(', ')}`,
    );
  }
  if (version !== undefined && !parseVersion(version).ok) {
    throw usage(
      `${JSON.stringify(version)} is not a version`,
      'for example --kubernetes-version 1.36.2',
    );
  }
  return failOn;
}

/** "No problems found" would be a false all-clear if the pods were never seen. */
function requirePods({ flags, stderr }: Call, { objects }: LoadedPools): void {
  const { pods, budgets } = objects;
  if (pods === undefined || budgets === undefined) {
    throw new Problem('ACCESS_MISSING', {
      where: 'API server',
      detail: `you may not list ${pods === undefined ? 'pods' : 'poddisruptionbudgets'} in all namespaces`,
      help: 'ask for a ClusterRole that can list pods and poddisruptionbudgets',
    });
  }
  if (flags.filename === undefined) return;
  if (objects.workloadKinds?.length) {
    writeLine(
      stderr,
      `note: skipping every ${objects.workloadKinds.join(' and ')}; only Pods are checked, not their templates`,
    );
  }
  if (!hasPlacedPods(objects)) {
    throw new Problem('NO_PODS', {
      where: flags.filename.join(', '),
      detail:
        pods.length === 0
          ? 'the files contain no Pod'
          : 'no Pod in the files has one of these nodes as its spec.nodeName',
      help: howToSave,
    });
  }
  const unplaced = pods.filter(({ spec }) => !spec?.nodeName).length;
  if (unplaced > 0) {
    writeLine(stderr, `note: skipping ${counted(unplaced, 'pod')} without spec.nodeName`);
  }
  if (budgets.length === 0) {
    writeLine(stderr, 'note: the files contain no PodDisruptionBudget, so none was checked');
  }
}

/** A pool, or else a node. Without a name: all pools, or all nodes if there are no pools. */
function selectTargets(
  call: Call,
  loaded: LoadedPools,
  policy: PoolPolicy,
  subject: string | undefined,
): readonly Target[] {
  const { pools, objects } = loaded;
  const byPool = pools.map((pool) =>
    pool.members().map((member): Target => {
      const { name, phase, isUpdated = phase === 'Idle' } = member;
      return {
        pool: pool.name,
        node: name,
        needsUpdate: !isUpdated,
        policy: member.drainPolicy(policy),
      };
    }),
  );
  const inPools = new Set(targetNames(byPool.flat()));
  const others = [...new Set(objects.nodes.flatMap((node) => nameOf(node) || []))]
    .filter((node) => !inPools.has(node))
    .map((node): Target => ({
      pool: undefined,
      node,
      needsUpdate: false,
      policy: ifGiven(policy),
    }));
  // Before a rollout no node needs the update yet, and all of them will.
  const pending = byPool.flatMap((all) =>
    all.some(({ needsUpdate }) => needsUpdate) ? all.filter(({ needsUpdate }) => needsUpdate) : all,
  );
  const ofPool = meansNode(call) ? [] : pending.filter(({ pool }) => pool === (subject ?? pool));
  const targets =
    ofPool.length > 0
      ? ofPool
      : [...byPool.flat(), ...others].filter(({ node }) => node === (subject ?? node));
  if (subject === undefined && ofPool.length > 0 && others.length > 0) {
    writeLine(
      call.stderr,
      `note: skipping ${counted(others.length, 'node')} in no in-place pool; name a node to check it`,
    );
  }
  if (targets.length > 0) return targets;
  const names = [...byPool.flat(), ...others].flatMap(({ pool, node }) => [pool ?? node, node]);
  throw new Problem('POOL_UNKNOWN', {
    where: subject ?? 'kubectl inplace drain-check',
    detail: `found no nodes to check${subject === undefined ? '' : ' under this name'}`,
    help: suggesting(
      subject ?? '',
      names,
      byPool.length > 0 ? knownPools(pools) : noNodesHelp(call),
    ),
  });
}

const noNodesHelp = ({ flags }: Call): string =>
  flags.filename === undefined
    ? 'kubectl get nodes lists the nodes; check the context (--context)'
    : `the files must contain the Node; ${howToSave}`;
