// `plan`, `pause` and `explain` print the names of Machines, MachineSets and MachineDeployments. Commands work on nodes and pools.
import { marks } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { poolNameOf } from '@gardener-inplace/rollout/machines';
import type { Call, Name } from '../command-line/command.js';
import { readPoolObjects } from '../files/read-pool-objects.js';
import { Problem } from '../problem/problem.js';
import type { Input } from '../run-options.js';
import type { MachineObjects } from './find-pool.js';

/** Replaces such names with those of their node or pool. The call that it returns can read stdin again. */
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
  const { kind, name } = typed;
  const isNamed = (object: Parameters<typeof nameOf>[0]): boolean => nameOf(object) === name;
  if (kind === 'machine') {
    const node = machines.find(isNamed)?.metadata?.labels?.[marks.machineNode];
    if (node) return { kind: 'node', name: node };
    throw notFound('NODE_UNKNOWN', typed, 'no Machine with a node has this name');
  }
  if (kind !== 'machineset' && kind !== 'machinedeployment') return typed;
  const owner = kind === 'machineset' ? machineSets.find(isNamed)?.metadata?.ownerReferences?.[0]?.name : name;
  const deployment = deployments.find((each) => nameOf(each) === owner);
  if (deployment !== undefined) return { kind: 'machinedeployment', name: poolNameOf(deployment) };
  throw notFound('POOL_UNKNOWN', typed, 'no pool has an object of this name');
}

const notFound = (code: string, { kind, name }: Name, detail: string): Problem =>
  new Problem(code, { where: `${kind}/${name}`, detail, help: 'check the name, the namespace (-n) and the context (--context)' });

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
