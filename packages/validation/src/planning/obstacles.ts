// Explains why a profile has no version for a pool to move to, and what to change in the profile.
import { own } from '@gardener-inplace/api/internal';
import {
  isReachableFrom,
  isUsableInPlace,
  runsKubelet,
  runtimeTypesOf,
  type ImageVersion,
} from '../model/cloud-profile.js';
import { memberAt } from '../model/input.js';
import { defaultArchitecture, type MachineTypes } from '../model/machine-types.js';
import type { Pool } from '../model/shoot.js';
import { parseKubernetesMinor } from '../model/versions.js';
import { chooseVersion, type Candidate } from './maintenance-choice.js';
import { fitsArchitecture, fitsRuntimes, fitsType } from './pool-keys.js';

/** Something in a profile that keeps a pool or a control plane from being updated. */
export interface Obstacle {
  /**
   * `machineType`: the profile no longer lists a pool's machine type. `noSuccessor`: it has no
   * newer version that qualifies. `preview`: that version is a preview. The others name the setting
   * of an image or its version that is in the way.
   */
  readonly code:
    | 'machineType'
    | 'noSuccessor'
    | 'preview'
    | 'updateStrategy'
    | 'architecture'
    | 'capabilities'
    | 'cri'
    | 'kubeletVersionConstraint'
    | 'inPlaceUpdates'
    | 'minVersionForUpdate';
  /** The version or machine type that it is about, such as `gardenlinux 1877.2.0`. */
  readonly subject: string;
  /** What is wrong. */
  readonly detail: string;
  /** What to change. The update is possible once all its obstacles are removed. */
  readonly help: string;
}

/** Lists every reason why a pool cannot move to an image version, or stay on it. */
export function findMisfits(
  offer: ImageVersion,
  pool: Pool,
  machineTypes: MachineTypes,
): readonly Obstacle[] {
  const subject = `${offer.image} ${offer.version}`;
  const obstacles: Obstacle[] = [];
  const add = (code: Obstacle['code'], detail: string, help: string): void => {
    obstacles.push({ code, subject, detail: `${subject} ${detail}`, help });
  };

  if (!fitsArchitecture(offer, pool)) {
    const architecture = pool.architecture ?? defaultArchitecture;
    add('architecture', `is not offered for ${architecture}`, `offer it for ${architecture}`);
  } else if (!fitsType(offer, pool, machineTypes)) {
    add('capabilities', 'has no flavor for the machine type', 'add one to its capabilityFlavors');
  }

  if (!fitsRuntimes(offer, pool)) {
    const required = runtimeTypesOf(memberAt(pool.worker, 'cri'));
    const runtimes = [pool.cri ?? 'containerd', ...required].join(' with ');
    add('cri', `does not support ${runtimes}`, `add ${runtimes} to its cri`);
  }

  if (!runsKubelet(offer, pool.version)) {
    const detail = `needs a kubelet ${offer.kubeletVersionConstraint}`;
    add('kubeletVersionConstraint', detail, 'widen its kubeletVersionConstraint');
  }
  if (!pool.isInPlace) return obstacles;

  if (!isUsableInPlace(offer)) {
    add('inPlaceUpdates', 'does not support in-place updates', 'set its inPlaceUpdates.supported');
  }
  const running = pool.image?.version ?? '';
  const minimum = offer.inPlace?.minimum;
  const ifSupported = { ...offer, inPlace: { supported: true, minimum } };
  if (offer.version !== running && !isReachableFrom(ifSupported, running)) {
    const detail = minimum ? `needs ${minimum} or later` : 'has no minVersionForUpdate';
    const verb = minimum ? 'lower' : 'set';
    add('minVersionForUpdate', detail, `${verb} minVersionForUpdate of ${subject} to ${running}`);
  }
  return obstacles;
}

/** A version that must move, although maintenance finds no other. */
interface DeadEnd<Offer extends Candidate['offer']> {
  /** The name of the image, or `Kubernetes`. */
  readonly name: string;
  readonly version: string;
  readonly strategy: string;
  /** All versions of the profile, whether or not they fit. */
  readonly candidates: readonly Candidate<Offer>[];
  readonly misfitsOf: (offer: Offer) => readonly Obstacle[];
}

/** Lifts one restriction after another, until maintenance would find a version. */
export function explainDeadEnd<Offer extends Candidate['offer']>(
  deadEnd: DeadEnd<Offer>,
): readonly Obstacle[] {
  const { name, version, strategy, candidates, misfitsOf } = deadEnd;
  const current = candidates.find((each) => each.version === version);
  const isOnlyUnfit = current !== undefined && current.classification !== 'expired';
  if (isOnlyUnfit) return misfitsOf(current.offer);

  const others = candidates.filter((each) => each !== current);
  const released = others.map((each) =>
    each.classification === 'preview' ? { ...each, classification: 'supported' } : each,
  );
  const choose = (among: typeof candidates, by: string): Candidate<Offer> | undefined => {
    // The version that needs the fewest changes comes first.
    const fewestMisfits = [0, 1, Infinity].map((limit) =>
      among.filter(({ offer }) => misfitsOf(offer).length <= limit),
    );
    const to = fewestMisfits
      .map((some) => chooseVersion(version, some, { strategy: by, autoUpdate: false })?.to)
      .find((each) => each !== undefined);
    return others.find((each) => each.version === to);
  };

  const byStrategy = choose(others, strategy) ?? choose(released, strategy);
  const successor = byStrategy ?? (strategy === 'patch' ? choose(others, 'minor') : undefined);
  if (successor === undefined) return [lackOfSuccessor(deadEnd, current !== undefined)];

  const subject = `${name} ${successor.version}`;
  const obstacles = [...misfitsOf(successor.offer)];
  if (successor.classification === 'preview') {
    const detail = `${subject} is a preview`;
    obstacles.push({ code: 'preview', subject, detail, help: howToRelease(successor, candidates) });
  }
  if (byStrategy === undefined) {
    const detail = `the updateStrategy patch does not lead to ${subject}`;
    const help = `set the updateStrategy of ${name} to minor`;
    obstacles.push({ code: 'updateStrategy', subject, detail, help });
  }
  return obstacles;
}

/** Gardener allows only one supported version in each minor (V-CP-08). */
function howToRelease({ major, minor }: Candidate, candidates: readonly Candidate[]): string {
  const rival = candidates.find(
    (each) =>
      each.major === major && each.minor === minor && each.offer.classification === 'supported',
  );
  return `classify it as supported${rival ? `, and ${rival.version} as deprecated` : ''}`;
}

function lackOfSuccessor(
  { name, version, strategy }: Pick<DeadEnd<never>, 'name' | 'version' | 'strategy'>,
  isListed: boolean,
): Obstacle {
  const subject = `${name} ${version}`;
  const successors: Readonly<Record<string, string>> = {
    kubernetes: `a newer patch or a 1.${parseKubernetesMinor(version) + 1}`,
    patch: 'a newer version of the same major',
  };
  const wanted = own(successors, strategy) ?? 'a newer version';
  const alternative = isListed ? `do not let ${version} expire` : `list ${version}`;
  return {
    code: 'noSuccessor',
    subject,
    detail: `the profile has no successor of ${subject}`,
    help: `offer ${wanted} that has not expired by then, or ${alternative}`,
  };
}

/** Gardener's `maintainMachineImages` gives up at such a pool, and never looks at later ones. */
export const lackOfMachineType = ({ machineType }: Pool): Obstacle => ({
  code: 'machineType',
  subject: machineType,
  detail: `the profile lacks the machine type ${machineType}, so maintenance silently updates no image of a pool with that type, or of the pools listed after it`,
  help: `keep ${machineType} in the profile with usable: false, until no pool has it`,
});
