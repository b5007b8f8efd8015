// Tells which pools are equal for a profile, so that they can share an answer. Of hundreds of
// machine types and dozens of Kubernetes versions, most make no difference to any image.
import {
  findRuntimes,
  isOfferedFor,
  runsKubelet,
  runtimeTypesOf,
  type ImageVersion,
} from '../model/cloud-profile.js';
import type { IndexedProfile } from '../model/indexed-profile.js';
import { memberAt } from '../model/input.js';
import { defaultArchitecture, type MachineTypes } from '../model/machine-types.js';
import { remember } from '../model/remember.js';
import type { Pool } from '../model/shoot.js';

/** Whether an image version runs on a pool's machines. `machineKeyOf` has all that this reads. */
export const fitsMachine = (offer: ImageVersion, pool: Pool, machineTypes: MachineTypes): boolean =>
  fitsArchitecture(offer, pool) && fitsType(offer, pool, machineTypes) && fitsRuntimes(offer, pool);

export const fitsArchitecture = (offer: ImageVersion, pool: Pool): boolean =>
  isOfferedFor(offer, pool.architecture ?? defaultArchitecture);

export const fitsType = (offer: ImageVersion, pool: Pool, machineTypes: MachineTypes): boolean =>
  machineTypes.find(pool.machineType)?.canRun(offer) !== false;

export function fitsRuntimes(offer: ImageVersion, pool: Pool): boolean {
  const offered = findRuntimes(offer, pool.cri ?? 'containerd');
  const required = runtimeTypesOf(memberAt(pool.worker, 'cri'));
  return offered !== undefined && required.every((runtime) => offered.includes(runtime));
}

export class PoolKeys {
  /** One image version for each distinct `kubeletVersionConstraint`. */
  private readonly constrained: readonly ImageVersion[];
  private readonly kubeletKeys = new Map<string, string>();
  private readonly machineTypeKeys = new Map<string, string>();

  constructor(private readonly profile: IndexedProfile) {
    const { versions } = profile.catalog;
    const byConstraint = new Map(versions.map((offer) => [offer.kubeletVersionConstraint, offer]));
    this.constrained = [...byConstraint.values()];
  }

  /** The same image versions run on the machines of all pools with this key. */
  machineKeyOf({ machineType, architecture, cri, worker, image }: Pool): string {
    const typeKey = remember(this.machineTypeKeys, machineType, () => {
      const type = this.profile.machineTypes.find(machineType);
      return JSON.stringify([type?.architecture, memberAt(type?.entry, 'capabilities')]);
    });
    const runtimes = runtimeTypesOf(memberAt(worker, 'cri'));
    return `${typeKey} ${architecture} ${cri} ${runtimes.join()} ${image?.name}`;
  }

  /** The same image versions also run the kubelets of all pools with this key. */
  nodeKeyOf(pool: Pool): string {
    const kubeletKey = remember(this.kubeletKeys, pool.version, () =>
      this.constrained.map((offer) => Number(runsKubelet(offer, pool.version))).join(''),
    );
    return `${this.machineKeyOf(pool)} ${kubeletKey}`;
  }
}
