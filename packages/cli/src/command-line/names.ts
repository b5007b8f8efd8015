// Reads names in the forms in which kubectl and this plugin print them, such as `node/a`, `Node/a`
// and `inplacepool.inplace.gardener.cloud/os`. Commands then see only plain names.
import { Problem } from '../problem/problem.js';
import type { Call, Command, Name } from './command.js';

type NameKind = NonNullable<Name['kind']>;

/** For each kind that may precede a name, the placeholder that it fills in a usage line. */
const placeholderByKind = {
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
} as const satisfies Record<NameKind, string>;

const nameKinds = Object.keys(placeholderByKind) as readonly NameKind[];

/** A word of the form `PREFIX/NAME`. */
interface PrefixedName {
  readonly prefix: string;
  readonly name: string;
  /** Undefined if the prefix is not a known kind. */
  readonly kind: NameKind | undefined;
}

interface ResolvedNames {
  readonly call: Call;
  readonly names: readonly Name[];
}

/**
 * Returns the call with plain names as its positionals and its `--pool`. A Machine is replaced by
 * its node, and a MachineSet or MachineDeployment by its pool.
 *
 * @throws Problem if the command does not take the kind of a name, if a machine object does not
 *   exist, or if the names are in several namespaces.
 */
export async function withPlainNames(typedCall: Call, command: Command): Promise<Call> {
  const positionals = typedCall.positionals.map((word) => parsePositional(word, command));
  const poolFlag = typedCall.flags.pool;
  const typedNames = poolFlag === undefined ? positionals : [...positionals, parsePool(poolFlag)];

  const namespacedCall = withCommonNamespace(typedCall, positionals);
  const { call, names: resolved } = await resolveMachineNames(namespacedCall, typedNames);

  const names = resolved.slice(0, positionals.length);
  const pool = resolved[positionals.length];
  return {
    ...call,
    names,
    pool,
    positionals: names.map(({ name }) => name),
    flags: { ...call.flags, ...(pool && { pool: pool.name }) },
  };
}

function parsePositional(word: string, command: Command): Name {
  const prefixed = splitPrefix(word);
  if (prefixed === undefined) return { name: word };

  const { prefix, name, kind } = prefixed;
  const placeholders: readonly string[] = command.positionals?.match(/[A-Z]+/g) ?? [];
  const mayBeNamespace = /^[a-z\d-]+$/.test(prefix);

  // `set-aside` also takes a workload as `NAMESPACE/NAME`. Its namespace may be named like a kind.
  const mayBeWorkload = command.name === 'set-aside' && mayBeNamespace;
  if (mayBeWorkload && kind !== 'node') return { name: word };

  if (kind === undefined) {
    // `roll` finds its pool by a label of the nodes, so it cannot be limited to a namespace.
    const takesNamespace = placeholders.includes('POOL') && command.name !== 'roll';
    return takesNamespace && mayBeNamespace ? { namespace: prefix, name } : { name: word };
  }
  if (placeholders.includes(placeholderByKind[kind])) return { kind, name };

  // If the command takes neither nodes nor pools, the word may be the path of a file.
  const expected = placeholders.filter((each) => each === 'NODE' || each === 'POOL');
  if (expected.length === 0) return { name: word };

  throw new Problem('USAGE', {
    where: `kubectl inplace ${command.name}`,
    detail: `${word} is not a ${expected.join(' or ').toLowerCase()}`,
    help: `see kubectl inplace ${command.name} --help`,
  });
}

/** Parses the value of `--pool`. A prefix is removed only if it is a kind of pool. */
function parsePool(word: string): Name {
  const prefixed = splitPrefix(word);
  if (prefixed?.kind === undefined) return { name: word };

  const { kind, name } = prefixed;
  return placeholderByKind[kind] === 'POOL' ? { kind, name } : { name: word };
}

/** Splits `PREFIX/NAME`. Returns undefined for a word without a prefix or with several slashes. */
function splitPrefix(word: string): PrefixedName | undefined {
  const [, prefix, name = ''] = /^([^/]+)\/([^/]*)$/.exec(word) ?? [];
  if (prefix === undefined) return undefined;

  // A kind may be in the plural and have an API group, as in `shoots.core.gardener.cloud`.
  const singular = prefix.toLowerCase().replace(/s?(\..*)?$/, '');
  return { prefix, name, kind: nameKinds.find((kind) => kind === singular) };
}

/** Sets `-n` from the names. A command reads one namespace, so they must all agree with it. */
function withCommonNamespace(call: Call, names: readonly Name[]): Call {
  const namespaces = new Set(
    names.map(({ namespace }) => namespace).filter((namespace) => namespace !== undefined),
  );
  const [namespace] = namespaces;
  if (namespace === undefined) return call;

  if (call.flags.namespace) namespaces.add(call.flags.namespace);
  if (namespaces.size > 1) {
    throw new Problem('USAGE', {
      where: `kubectl inplace ${call.command}`,
      detail: `the arguments name several namespaces: ${[...namespaces].join(', ')}`,
      help: 'run the command once for each namespace, and leave out -n or give it the same one',
    });
  }
  return { ...call, flags: { ...call.flags, namespace } };
}

/** Looks up machine objects. The code that reads them is loaded only if a name needs it. */
async function resolveMachineNames(call: Call, names: readonly Name[]): Promise<ResolvedNames> {
  if (!names.some(isMachineObject)) return { call, names };

  const { lookUpMachines } = await import('../pools/machine-names.js');
  return lookUpMachines(call, names);
}

const isMachineObject = ({ kind }: Name): boolean =>
  kind === 'machine' || kind === 'machineset' || kind === 'machinedeployment';
