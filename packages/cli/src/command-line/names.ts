// The one place that reads a name as a command or kubectl prints it: `node/a`, `Node/a`,
// `inplacepool.inplace.gardener.cloud/os`.
import { Problem } from '../problem/problem.js';
import type { Call, Command, Name } from './command.js';

/**
 * For each kind that is printed before a name, the placeholder of a usage line that it can stand
 * for.
 */
const placeholders = {
  node: 'NODE',
  machine: 'NODE',
  pool: 'POOL',
  inplacepool: 'POOL',
  lease: 'POOL',
  machinedeployment: 'POOL',
  machineset: 'POOL',
  shoot: 'SHOOT',
  cloudprofile: 'PROFILE',
  namespacedcloudprofile: 'PROFILE',
} as const satisfies Record<NonNullable<Name['kind']>, string>;

const nameKinds = Object.keys(placeholders) as readonly (keyof typeof placeholders)[];

function split(word: string) {
  const [, prefix, name = word] = /^([^/]+)\/([^/]*)$/.exec(word) ?? [];
  const singular = prefix?.toLowerCase().replace(/s?(\..*)?$/, '');
  return { prefix, name, kind: nameKinds.find((each) => each === singular) };
}

function readName(word: string, command: Command): Name {
  const takes: readonly string[] = command.positionals?.match(/[A-Z]+/g) ?? [];
  const { prefix, name, kind } = split(word);
  if (prefix === undefined) return { name: word };
  const mayBeNamespace = /^[a-z\d-]+$/.test(prefix);
  // A workload is `NAMESPACE/NAME`, and its namespace may be called like a kind.
  if (command.name === 'set-aside' && mayBeNamespace && kind !== 'node') return { name: word };
  if (kind !== undefined && takes.includes(placeholders[kind])) return { kind, name };
  // `roll` finds its pool by a label of nodes, so it could not keep to a namespace.
  const takesNamespace = takes.includes('POOL') && command.name !== 'roll';
  if (kind === undefined) {
    return takesNamespace && mayBeNamespace ? { namespace: prefix, name } : { name: word };
  }
  const wanted = takes.filter((each) => each === 'NODE' || each === 'POOL');
  // The other commands also take the path of a file.
  if (wanted.length === 0) return { name: word };
  throw new Problem('USAGE', {
    where: `kubectl inplace ${command.name}`,
    detail: `${word} is not a ${wanted.join(' or ').toLowerCase()}`,
    help: `see kubectl inplace ${command.name} --help`,
  });
}

function parsePoolFlag({ flags: { pool } }: Call): readonly Name[] {
  if (pool === undefined) return [];
  const { kind, name } = split(pool);
  return [kind !== undefined && placeholders[kind] === 'POOL' ? { kind, name } : { name: pool }];
}

/** A command reads one namespace, so a name that has one sets it for all the others. */
function findCommonNamespace(names: readonly Name[], { flags, command }: Call): string | undefined {
  const typed = names.flatMap(({ namespace }) => namespace ?? []);
  const all = new Set(flags.namespace ? [...typed, flags.namespace] : typed);
  if (all.size <= 1) return typed[0];
  throw new Problem('USAGE', {
    where: `kubectl inplace ${command}`,
    detail: `the arguments name several namespaces: ${[...all].join(', ')}`,
    help: 'run the command once for each namespace, and leave out -n or give it the same one',
  });
}

const needsLookUp = ({ kind }: Name): boolean =>
  kind === 'machine' || kind === 'machineset' || kind === 'machinedeployment';

/**
 * The call with plain names as its positionals and its `--pool`. A Machine stands for its node, and
 * a MachineSet or MachineDeployment for its pool.
 *
 * @throws Problem for a name of a kind that the command does not take, of a machine object that
 *   does not exist, or of several namespaces.
 */
export async function withPlainNames(given: Call, command: Command): Promise<Call> {
  const positionals = given.positionals.map((word) => readName(word, command));
  const typed = [...positionals, ...parsePoolFlag(given)];
  const namespace = findCommonNamespace(positionals, given);
  const located =
    namespace === undefined ? given : { ...given, flags: { ...given.flags, namespace } };
  const lookedUp = typed.some(needsLookUp)
    ? await (await import('../pools/machine-names.js')).lookUpMachines(located, typed)
    : undefined;
  const { call, names: all } = lookedUp ?? { call: located, names: typed };
  const names = all.slice(0, positionals.length);
  const pool = all[positionals.length];
  return {
    ...call,
    names,
    pool,
    positionals: names.map(({ name }) => name),
    flags: { ...call.flags, ...(pool && { pool: pool.name }) },
  };
}
