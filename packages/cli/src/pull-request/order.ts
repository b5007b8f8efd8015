// Finds an order in which Gardener accepts the changes of a pull request. It applies every Shoot
// that the profiles accept, then every profile that the Shoots allow, and repeats that until
// nothing is left or nothing moves.
import {
  cloudProfileImpact,
  type FieldError,
  type JudgeShootOptions,
} from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import { Problem } from '../problem/problem.js';
import { isInTheWay } from '../profile-impact/findings.js';
import { nowOf } from '../run-options.js';
import { profileAfterApply } from '../shoots/apply.js';
import { assessFromFiles } from '../shoots/assess-change.js';
import {
  createProfiles,
  isNamespaced,
  parentReference,
  type Profiles,
} from '../shoots/profiles.js';
import { checkObject } from '../validation/check-object.js';
import { findObject, identityOf, stringAt } from '../validation/identity.js';
import { currentOf, type Pair } from './pairs.js';

/** The objects that a pull request changes, and the profiles around them. */
export interface Changes {
  readonly shoots: readonly Pair[];
  /** Those that are added or changed. */
  readonly profiles: readonly Pair[];
  /** All other profiles of the files, including those that are removed. */
  readonly otherProfiles: readonly FileObject[];
  /** The NamespacedCloudProfiles among those that stay. */
  readonly otherChildren: readonly FileObject[];
  readonly fromFlag: readonly FileObject[];
}

export interface Order {
  /** What to apply together, one step after another. Empty if every order works, or none. */
  readonly steps: readonly (readonly Pair[])[];
  /** The profiles that are still waiting when a Shoot is applied. */
  readonly waitingFor: ReadonlyMap<Pair, ReadonlySet<Pair>>;
  /** The profiles that can never be applied, and why. */
  readonly stuck: ReadonlyMap<Pair, readonly FieldError[]>;
}

/** The profiles of a garden in which some changes are still waiting. */
export const profilesWhile = (call: Call, changes: Changes, waiting: ReadonlySet<Pair>): Profiles =>
  createProfiles(call, changes.fromFlag, changes.otherProfiles, formsWhile(changes, waiting));

const formsWhile = ({ profiles }: Changes, waiting: ReadonlySet<Pair>): readonly FileObject[] =>
  profiles.flatMap((pair) => (waiting.has(pair) ? (pair.old ?? []) : pair.object));

export function findOrder(call: Call, changes: Changes, options: JudgeShootOptions): Order {
  if (changes.profiles.length === 0) return { steps: [], waitingFor: new Map(), stuck: new Map() };
  const silentCall = { ...call, stderr: { write: () => undefined } };
  return new Rehearsal(silentCall, changes, options).run();
}

/** A garden that has only the objects that change. Whatever else is in the way always is. */
class Rehearsal {
  /** Each Shoot as it is stored by now. Undefined if it does not exist. */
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
    const inTheWay = this.findInTheWay(this.stored);
    const early = this.applyShoots();
    const final = profilesWhile(this.call, this.changes, new Set());
    const cannotWait = (pair: Pair): boolean =>
      inTheWay.has(pair) || (!pair.isRemoved && this.tryShoot(pair, final) === undefined);

    const steps: (readonly Pair[])[] = [early.filter(cannotWait)];
    for (
      let profiles = this.applyProfiles();
      profiles.length > 0;
      profiles = this.applyProfiles()
    ) {
      steps.push(profiles, this.applyShoots());
    }

    const stuck = new Map([...this.waitingProfiles].map((pair) => [pair, this.tryProfile(pair)]));
    const necessary = steps.filter((step) => step.length > 0);
    const matters = stuck.size === 0 && necessary.length > 1;
    return { steps: matters ? necessary : [], waitingFor: this.waitingFor, stuck };
  }

  /** A Shoot also waits if its new form would be in the way of a profile. */
  private applyShoots(): readonly Pair[] {
    const profiles = profilesWhile(this.call, this.changes, this.waitingProfiles);
    const accepted = new Map<Pair, unknown>();
    for (const pair of this.waitingShoots) {
      const shoot = pair.isRemoved ? undefined : this.tryShoot(pair, profiles);
      if (pair.isRemoved || shoot !== undefined) accepted.set(pair, shoot);
    }
    for (const pair of this.findInTheWay(accepted)) accepted.delete(pair);

    for (const [pair, shoot] of accepted) {
      this.stored.set(pair, shoot);
      this.waitingFor.set(pair, this.waitingProfiles);
    }
    this.waitingShoots = this.waitingShoots.filter((pair) => !accepted.has(pair));
    return [...accepted.keys()];
  }

  private applyProfiles(): readonly Pair[] {
    const waiting = [...this.waitingProfiles];
    const accepted = waiting.filter((pair) => this.tryProfile(pair).length === 0);
    this.waitingProfiles = new Set(waiting.filter((pair) => !accepted.includes(pair)));
    return accepted;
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

  private tryProfile(pair: Pair, shoots = [...this.stored.values()]): readonly FieldError[] {
    const { call, changes, waitingProfiles } = this;
    const { allowMissingProfile: _unused, ...options } = this.options;
    const forms = formsWhile(changes, waitingProfiles);
    const all = [...forms, ...changes.fromFlag, ...changes.otherProfiles];
    const parent = isNamespaced(pair.object)
      ? findObject(all, parentReference(pair.object.value))?.value
      : undefined;
    if (pair.old === undefined) {
      const profiles = profilesWhile(call, changes, waitingProfiles);
      return checkObject(pair.object.value, undefined, profiles, this.options).errors;
    }

    const change = {
      old: pair.old.value,
      cloudProfile: profileAfterApply(pair.old.value, pair.object.value),
      parent,
      namespacedProfiles: [...forms.filter(isNamespaced), ...changes.otherChildren].map(
        ({ value }) => value,
      ),
      shoots: shoots.filter((shoot) => shoot !== undefined),
    };
    return cloudProfileImpact(change, { ...options, now: options.now ?? nowOf(call) }).errors;
  }

  /** Finds those of the Shoots that keep a waiting profile from being applied. */
  private findInTheWay(shoots: ReadonlyMap<Pair, unknown>): ReadonlySet<Pair> {
    if (shoots.size === 0) return new Set();
    const names = new Set(
      [...this.waitingProfiles]
        .flatMap((pair) => this.tryProfile(pair, [...shoots.values()]).filter(isInTheWay))
        .map(({ params }) => `${stringAt(params, 'namespace')}/${stringAt(params, 'shoot')}`),
    );
    const isNamed = (shoot: unknown): boolean => {
      const { namespace, name } = identityOf(shoot);
      return shoot !== undefined && names.has(`${namespace}/${name}`);
    };
    return new Set([...shoots].filter(([, shoot]) => isNamed(shoot)).map(([pair]) => pair));
  }
}
