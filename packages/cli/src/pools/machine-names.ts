// `plan`, `pause` and `explain` print the names of Machines, MachineSets and MachineDeployments.
// Commands work on nodes and pools.
import { type MachineDeployment, marks, type ObjectMeta } from '@gardener-inplace/api';
import { listed, nameOf } from '@gardener-inplace/api/helpers';
import { poolNameOf } from '@gardener-inplace/rollout/machines';
import type { Call, Name } from '../command-line/command.js';
import { readPoolObjects } from '../files/read-pool-objects.js';
import { Problem } from '../problem/problem.js';
import type { Input } from '../run-options.js';
import type { MachineObjects } from './find-pool.js';

/**
 * Replaces such names with those of their node or pool. The call that it returns can read stdin
 * again.
 */
export async function lookUpMachines(
  given: Call,
  names: readonly Name[],
): Promise<{ readonly call: Call; readonly names: readonly Name[] }> {
  const { filename } = given.flags;
  const call = filename && given.stdin ? { ...given, stdin: repeatable(given.stdin) } : given;
  // The command reads the files again, and warns of them then.
  const objects = filename
    ? await readPoolObjects({ ...call, stderr: { write: () => undefined } }, filename)
    : await (await import('../cluster/from-cluster.js')).machinesFromCluster(call);
  return { call, names: names.map((name) => plainName(name, objects)) };
}

function plainName(typed: Name, { deployments, machineSets, machines }: MachineObjects): Name {
  const { kind } = typed;
  if (kind === 'machine') {
    const node = onlyNamed(machines, typed)?.metadata?.labels?.[marks.machineNode];
    if (node) return { kind: 'node', name: node };
    throw notFound('NODE_UNKNOWN', typed, 'no Machine with a node has this name');
  }
  if (kind !== 'machineset' && kind !== 'machinedeployment') return typed;
  const deployment =
    kind === 'machineset'
      ? findOwningDeployment(onlyNamed(machineSets, typed), deployments)
      : onlyNamed(deployments, typed);
  if (deployment === undefined) {
    throw notFound('POOL_UNKNOWN', typed, 'no pool has an object of this name');
  }
  return {
    kind: 'machinedeployment',
    name: poolNameOf(deployment),
    namespace: storedNamespaceOf(deployment),
  };
}

type Stored = { readonly metadata?: ObjectMeta };

const storedNamespaceOf = ({ metadata }: Stored): string => metadata?.namespace ?? '';

/** With `-A` or in files, several namespaces may have an object of this name. */
function onlyNamed<T extends Stored>(objects: readonly T[], { kind, name }: Name): T | undefined {
  const matches = objects.filter((object) => nameOf(object) === name);
  const namespaces = [...new Set(matches.map(storedNamespaceOf))];
  if (namespaces.length <= 1) return matches[0];
  throw new Problem('USAGE', {
    where: `${kind}/${name}`,
    detail: `several namespaces have an object of this name: ${listed(namespaces)}`,
    help: 'use -n instead of -A, or pass the files of one namespace',
  });
}

const findOwningDeployment = (
  set: Stored | undefined,
  deployments: readonly MachineDeployment[],
): MachineDeployment | undefined =>
  set &&
  deployments.find(
    (deployment) =>
      storedNamespaceOf(deployment) === storedNamespaceOf(set) &&
      nameOf(deployment) === set.metadata?.ownerReferences?.[0]?.name,
  );

const notFound = (code: string, { kind, name }: Name, detail: string): Problem =>
  new Problem(code, {
    where: `${kind}/${name}`,
    detail,
    help: 'check the name, the namespace (-n) and the context (--context)',
  });

function repeatable(input: Input): Input {
  let chunks: (string | Uint8Array)[] | undefined;
  return {
    isTTY: input.isTTY,
    async *[Symbol.asyncIterator]() {
      if (chunks === undefined) {
        chunks = [];
        for await (const chunk of input) chunks.push(chunk);
      }
      yield* chunks;
    },
  };
}
