// Refuses mistakes in a caller's settings. An ignored typo would change an answer unnoticed: a
// misspelt gate stays as it is, and a change that only sets that gate would look safe.
import {
  isRecord,
  kindProblem,
  nearMisses,
  requireKnownKeys,
} from '@gardener-inplace/api/internal';
import { minors } from './registry/minors.generated.js';
import type { Registry } from './registry/registry.js';

/** Throws a TypeError unless the value is an object that has only these keys. @internal */
export function requireSettings(settings: unknown, keys: readonly string[], noun: string): void {
  if (!isRecord(settings) || kindProblem(settings, noun) !== undefined) {
    throw new TypeError(`expected the ${noun} as an object with keys from: ${keys.join(', ')}`);
  }
  // A scheduler passes its settings for every node, and this loop allocates nothing.
  for (const key in settings) {
    if (!keys.includes(key)) requireKnownKeys(settings, keys, 'option');
  }
}

/** Checks a set of switches by name, such as feature gates. Other components have more of them. */
class SwitchCheck {
  /** The names that are known or far from all known ones. Comparing names is slow. */
  private readonly accepted = new Set<string>();
  private readonly known: readonly string[];
  private readonly noun: string;

  constructor(known: readonly string[], noun: string) {
    this.known = known;
    this.noun = noun;
  }

  require(switches: unknown): void {
    if (switches === undefined || switches === null) return;
    if (!isRecord(switches) || Symbol.iterator in switches || 'then' in switches) {
      throw new TypeError(`expected the ${this.noun}s as an object, such as { Name: true }`);
    }
    for (const name in switches) {
      const value = switches[name];
      if (value !== undefined && typeof value !== 'boolean') {
        throw new TypeError(`the ${this.noun} "${name}" must be true or false`);
      }
      if (!this.accepted.has(name)) this.accept(name);
    }
  }

  private accept(name: string): void {
    const [typo] = nearMisses({ [name]: true }, this.known, this.noun);
    if (typo !== undefined) throw new TypeError(typo);
    if (this.accepted.size >= maxAcceptedNames) this.accepted.clear();
    this.accepted.add(name);
  }
}

/** Kubernetes has a few hundred gates. */
const maxAcceptedNames = 1024;

/** The gates that we read, but that belong to no feature. */
const otherGates = ['NodeDeclaredFeatures', 'InPlacePodVerticalScalingSchedulerPreemption'];

interface Checks {
  readonly gates: SwitchCheck;
  readonly runtimeFlags: SwitchCheck;
}

const checksByRegistry = new WeakMap<Registry, Checks>();

/** Returns the checks that know the names of every release, and those of the registry. */
function findChecks(registry: Registry): Checks {
  const cached = checksByRegistry.get(registry);
  if (cached !== undefined) return cached;

  const builtIn = Object.values(minors).flatMap(({ features }) => features);
  const gates = [
    ...otherGates,
    ...builtIn.flatMap((feature) => feature.gates),
    ...registry.features.flatMap(({ requirements }) => requirements?.featureGates ?? []),
  ];
  const runtimeFlags = [
    ...builtIn.flatMap((feature) => feature.runtimeFlags),
    ...registry.features.flatMap(({ requirements }) =>
      Object.keys(requirements?.runtimeFeatures ?? {}),
    ),
  ];
  const checks = {
    gates: new SwitchCheck(gates, 'feature gate'),
    runtimeFlags: new SwitchCheck(runtimeFlags, 'runtime feature'),
  };
  checksByRegistry.set(registry, checks);
  return checks;
}

interface Switches {
  readonly featureGates?: unknown;
  readonly runtimeFeatures?: unknown;
}

/**
 * Throws a TypeError for a gate or a runtime flag that is not a boolean, or whose name nearly
 * matches a known one.
 *
 * @internal
 */
export function requireSwitches(
  { featureGates, runtimeFeatures }: Switches,
  registry: Registry,
): void {
  if (featureGates === undefined && runtimeFeatures === undefined) return;
  const { gates, runtimeFlags } = findChecks(registry);
  gates.require(featureGates);
  runtimeFlags.require(runtimeFeatures);
}

/** Throws a TypeError unless the value is an array. @internal */
export function requireNames(names: unknown, what: string): void {
  if (!Array.isArray(names)) throw new TypeError(`expected ${what} as an array of names`);
}
