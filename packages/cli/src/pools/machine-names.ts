// Translates the names of Machines, MachineSets and MachineDeployments into those of nodes and
// pools. `plan`, `pause` and `explain` print such names, but commands work on nodes and pools.
import { type MachineDeployment, marks, type ObjectMeta } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { listed } from '@gardener-inplace/api/internal';
import { poolNameOf } from '@gardener-inplace/rollout/internal';
import type { Call, Name } from '../command-line/command.js';
import { readPoolObjects } from '../files/read-pool-objects.js';
import { Problem } from '../problem/problem.js';
import type { Input } from '../run-options.js';
import type { MachineObjects } from './cluster-objects.js';

type KubeObject = { readonly metadata?: ObjectMeta };

/**
 * Replaces each such name with that of its node or pool. Run the command with the returned call,
 * whose stdin can be read again.
 */
export async function lookUpMachines(
  originalCall: Call,
  names: readonly Name[],
): Promise<{ readonly call: Call; readonly names: readonly Name[] }> {
  const { flags, stdin } = originalCall;
  const call =
    flags.filename && stdin ? { ...originalCall, stdin: replayable(stdin) } : originalCall;
  const objects = await loadMachines(call);
  return { call, names: names.map((name) => translateName(name, objects)) };
}

async function loadMachines(call: Call): Promise<MachineObjects> {
  const { filename } = call.flags;
  if (filename) {
    // Warnings are dropped here, because the command reads the files again and prints them then.
    return readPoolObjects({ ...call, stderr: { write: () => undefined } }, filename);
  }
  const { readMachinesFromCluster } = await import('../cluster/from-cluster.js');
  return readMachinesFromCluster(call);
}

function translateName(name: Name, { deployments, machineSets, machines }: MachineObjects): Name {
  switch (name.kind) {
    case 'machine':
      return toNodeName(name, findByName(machines, name));
    case 'machineset':
      return toPoolName(name, findOwningDeployment(findByName(machineSets, name), deployments));
    case 'machinedeployment':
      return toPoolName(name, findByName(deployments, name));
    default:
      return name;
  }
}

function toNodeName(name: Name, machine: KubeObject | undefined): Name {
  const node = machine?.metadata?.labels?.[marks.machineNode];
  if (!node) throw notFound('NODE_UNKNOWN', name, 'no Machine with a node has this name');
  return { kind: 'node', name: node };
}

function toPoolName(name: Name, deployment: MachineDeployment | undefined): Name {
  if (deployment === undefined) {
    throw notFound('POOL_UNKNOWN', name, 'no pool has an object of this name');
  }
  return {
    kind: 'machinedeployment',
    name: poolNameOf(deployment),
    namespace: storedNamespaceOf(deployment),
  };
}

const storedNamespaceOf = ({ metadata }: KubeObject): string => metadata?.namespace ?? '';

/**
 * Finds the object of that name. It throws if several namespaces have one, which can happen with
 * `-A` or in files.
 */
function findByName<T extends KubeObject>(
  objects: readonly T[],
  { kind, name }: Name,
): T | undefined {
  const matches = objects.filter((object) => nameOf(object) === name);
  const namespaces = [...new Set(matches.map(storedNamespaceOf))];
  if (namespaces.length <= 1) return matches[0];
  throw new Problem('USAGE', {
    where: `${kind}/${name}`,
    detail: `several namespaces have an object of this name: ${listed(namespaces)}`,
    help: 'use -n instead of -A, or pass the files of one namespace',
  });
}

function findOwningDeployment(
  machineSet: KubeObject | undefined,
  deployments: readonly MachineDeployment[],
): MachineDeployment | undefined {
  if (machineSet === undefined) return undefined;
  const namespace = storedNamespaceOf(machineSet);
  const ownerName = machineSet.metadata?.ownerReferences?.[0]?.name;
  return deployments.find(
    (deployment) => storedNamespaceOf(deployment) === namespace && nameOf(deployment) === ownerName,
  );
}

const notFound = (code: string, { kind, name }: Name, detail: string): Problem =>
  new Problem(code, {
    where: `${kind}/${name}`,
    detail,
    help: 'check the name, the namespace (-n) and the context (--context)',
  });

/** Buffers an input when it is first read, so that it can be read again. */
function replayable(input: Input): Input {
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
