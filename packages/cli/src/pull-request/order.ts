// Finds an order in which Gardener accepts the changes of a pull request. It applies every Shoot
// that the profiles accept, then the NamespacedCloudProfiles, then the CloudProfiles, and repeats
// that until nothing is left or nothing moves.
import type { FieldError, JudgeShootOptions } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import { Problem } from '../problem/problem.js';
import { assessFromFiles } from '../shoots/assess-change.js';
import { isNamespaced, type Profiles } from '../shoots/profiles.js';
import { type Changes, profilesWhile } from './landscape.js';
import { currentOf, type Pair } from './pairs.js';
import { isNamedBy, listRefusals } from './profile-refusals.js';

export interface Order {
  /** What to apply together, one step after another. Empty if every order works, or none. */
  readonly steps: readonly (readonly Pair[])[];
  /** The profiles that are still waiting when a Shoot is applied. */
  readonly waitingFor: ReadonlyMap<Pair, ReadonlySet<Pair>>;
  /** The profiles that can never be applied, and why. Gardener accepts all others. */
  readonly stuck: ReadonlyMap<Pair, readonly FieldError[]>;
}

export function findOrder(call: Call, changes: Changes, options: JudgeShootOptions): Order {
  if (changes.profiles.length === 0) return { steps: [], waitingFor: new Map(), stuck: new Map() };
  const silentCall = { ...call, stderr: { write: () => undefined } };
  return new Rehearsal(silentCall, changes, options).run();
}

const isChild = ({ object }: Pair): boolean => isNamespaced(object);

/** A garden in which the changes are applied one step after another. */
class Rehearsal {
  /** Each Shoot that changes, as it is stored by now. Undefined if it does not exist. */
  private readonly stored = new Map<Pair, unknown>();
  private readonly waitingFor = new Map<Pair, ReadonlySet<Pair>>();
  private readonly before: Profiles;
  private waitingShoots: readonly Pair[];
  private waitingProfiles: ReadonlySet<Pair>;

  constructor(
    private readonly call: Call,
    private readonly changes: Changes,
    private readonly options: JudgeShootOptions,
  ) {
    this.waitingShoots = changes.shoots;
    this.waitingProfiles = new Set(changes.profiles);
    this.before = profilesWhile(call, changes, this.waitingProfiles);
    for (const pair of changes.shoots) this.stored.set(pair, currentOf(pair)?.value);
  }

  run(): Order {
    const { profiles } = this.changes;
    // A child may also be refused only once its parent has changed.
    const refusalsAtStart = [
      ...this.listRefusalsFor([...this.stored.values()]),
      ...profiles.filter(isChild).flatMap((pair) => this.tryProfile(pair, new Set([pair]))),
    ];
    const isInTheWay = isNamedBy(refusalsAtStart);
    const final = profilesWhile(this.call, this.changes, new Set());
    const cannotGoLast = (pair: Pair): boolean =>
      isInTheWay(currentOf(pair)?.value) ||
      (!pair.isRemoved && this.tryShoot(pair, final) === undefined);

    const steps: (readonly Pair[])[] = [this.applyShoots().filter(cannotGoLast)];
    for (let next = this.applyProfiles(); next.length > 0; next = this.applyProfiles()) {
      steps.push(next, this.applyShoots());
    }
    const stuck = new Map([...this.waitingProfiles].map((pair) => [pair, this.tryProfile(pair)]));

    const sequence = steps.flat();
    const firstParent = sequence.findIndex((pair) => !isChild(pair));
    const matters =
      sequence.length > profiles.length ||
      refusalsAtStart.length > 0 ||
      sequence.findLastIndex(isChild) > firstParent;
    const filled = steps.filter((step) => step.length > 0);
    const isNeeded = stuck.size === 0 && filled.length > 1 && matters;
    return { steps: isNeeded ? filled : [], waitingFor: this.waitingFor, stuck };
  }

  /** A Shoot also waits if its new form would be in the way of a profile. */
  private applyShoots(): readonly Pair[] {
    const profiles = profilesWhile(this.call, this.changes, this.waitingProfiles);
    const accepted = new Map<Pair, unknown>();
    for (const pair of this.waitingShoots) {
      const shoot = pair.isRemoved ? undefined : this.tryShoot(pair, profiles);
      if (pair.isRemoved || shoot !== undefined) accepted.set(pair, shoot);
    }
    if (accepted.size === 0) return [];

    const isInTheWay = isNamedBy(this.listRefusalsFor([...accepted.values()]));
    const applied = [...accepted].filter(([, shoot]) => !isInTheWay(shoot));
    for (const [pair, shoot] of applied) {
      this.stored.set(pair, shoot);
      this.waitingFor.set(pair, this.waitingProfiles);
    }
    this.waitingShoots = this.waitingShoots.filter((pair) => !this.waitingFor.has(pair));
    return applied.map(([pair]) => pair);
  }

  /** A CloudProfile goes only if no NamespacedCloudProfile can. */
  private applyProfiles(): readonly Pair[] {
    const waiting = [...this.waitingProfiles];
    const isAccepted = (pair: Pair): boolean => this.tryProfile(pair).length === 0;
    const children = waiting.filter(isChild).filter(isAccepted);

    // A child also waits if its new form would be in the way of its parent.
    const rest = new Set(waiting.filter((pair) => !children.includes(pair)));
    const parents = waiting.filter((pair) => !isChild(pair));
    const isInTheWay = isNamedBy(parents.flatMap((pair) => this.tryProfile(pair, rest, [])));
    const free = children.filter((pair) => pair.isRemoved || !isInTheWay(pair.object.value));

    const unhindered = free.length > 0 ? free : parents.filter(isAccepted);
    // If nothing else moves, such a child goes all the same, and its parent gets the blame.
    const applied = unhindered.length > 0 ? unhindered : children;
    this.waitingProfiles = new Set(waiting.filter((pair) => !applied.includes(pair)));
    return applied;
  }

  /** Returns the Shoot as it would be stored, or undefined unless it is surely accepted. */
  private tryShoot(pair: Pair, profiles: Profiles): unknown {
    if (pair.problem !== undefined) return undefined;
    try {
      const sources = { before: this.before, after: profiles };
      const { change, shoot } = assessFromFiles(this.call, pair, sources, this.options);
      return change.allowed && change.unresolved === undefined ? shoot : undefined;
    } catch (error) {
      if (error instanceof Problem) return undefined;
      throw error;
    }
  }

  private tryProfile(
    pair: Pair,
    waiting = this.waitingProfiles,
    shoots = [...this.stored.values(), ...this.changes.otherShoots.map(({ value }) => value)],
  ): readonly FieldError[] {
    const { call, changes, options } = this;
    return listRefusals(call, pair, { changes, waiting, shoots }, options);
  }

  /** Why the waiting profiles would be refused in a garden with only these Shoots. */
  private listRefusalsFor(shoots: unknown[]): readonly FieldError[] {
    const waiting = this.waitingProfiles;
    return [...waiting].flatMap((pair) => this.tryProfile(pair, waiting, shoots));
  }
}
