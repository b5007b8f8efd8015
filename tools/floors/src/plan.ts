/** One of our packages, by its folder name. */
export type Name = string;

export interface Room {
  /** Floors 0 and 1a are pure; `beside` helps tests and simulations. */
  readonly floor: '0' | '1a' | '1b' | '2' | '3' | 'beside';
  /** Our packages that its published code may use. */
  readonly mayUse: readonly Name[];
  /** Its bundle contains what its code uses, so the manifest lists that under `devDependencies`. */
  readonly inlines?: true;
}

/** Without `state-machine`, which only passes on the names of two others. */
const floorsZeroAndOne = [
  'api',
  'validation',
  'worker-pool',
  'node-state',
  'rollout',
  'declared-features',
  'admission-handlers',
  'kube-runtime',
];

/** Which package may use which. docs/architecture.md explains it; this is what is enforced. */
export const plan: Readonly<Record<Name, Room>> = {
  api: { floor: '0', mayUse: [] },
  validation: { floor: '1a', mayUse: ['api'] },
  'worker-pool': { floor: '1a', mayUse: ['validation', 'api'] },
  'node-state': { floor: '1a', mayUse: ['api'] },
  rollout: { floor: '1a', mayUse: ['node-state', 'api'] },
  'state-machine': { floor: '1a', mayUse: ['rollout', 'node-state'] },
  'declared-features': { floor: '1a', mayUse: ['api'] },
  'admission-handlers': { floor: '1a', mayUse: ['validation', 'declared-features', 'api'] },
  'kube-runtime': { floor: '1b', mayUse: [] },
  controller: { floor: '2', mayUse: floorsZeroAndOne },
  'node-agent': { floor: '2', mayUse: floorsZeroAndOne },
  admission: { floor: '2', mayUse: floorsZeroAndOne },
  cli: { floor: '3', mayUse: [...floorsZeroAndOne, 'controller', 'node-agent', 'admission'], inlines: true },
  'test-cluster': { floor: 'beside', mayUse: ['api'] },
  simulation: { floor: 'beside', mayUse: floorsZeroAndOne },
};

export const isPure = (name: Name): boolean => ['0', '1a'].includes(plan[name]?.floor ?? '');

/** What any package's tests may use besides what its code may: the stand-ins, and the objects that those speak of. */
export const inAnyTest: readonly Name[] = ['api', 'test-cluster', 'simulation'];

/** Packages that only these folders may list or import. */
export const onlyIn: Readonly<Record<string, readonly string[]>> = {
  // The last two use our packages as a user of the real client would.
  '@kubernetes/client-node': ['packages/kube-runtime', 'tests/conformance', 'examples/custom-controller'],
  // An example is read, not built upon.
  '@gardener-inplace-examples/quickstart': ['examples/quickstart'],
};

export const scope = '@gardener-inplace/';

/** Our packages among some dependency names, by folder name. */
export const ours = (names: readonly string[]): readonly Name[] =>
  names.filter((name) => name.startsWith(scope)).map((name) => name.slice(scope.length));
