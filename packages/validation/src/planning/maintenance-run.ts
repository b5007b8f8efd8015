// Simulates one run of Gardener's maintenance on a Shoot. The run chooses new versions for the
// control plane and the pools, and then asks whether the API server would accept that change.
import type { CloudProfile } from '@gardener-inplace/api';
import { withValueAt } from '../defaulting/edits.js';
import {
  findRuntimes,
  isOfferedFor,
  isReachableFrom,
  isUsableInPlace,
  runsKubelet,
  runtimeTypesOf,
  type ImageCatalog,
  type ImageVersion,
} from '../model/cloud-profile.js';
import { memberAt, membersOf, textOf, type Members } from '../model/input.js';
import {
  indexEntriesByName,
  defaultArchitecture,
  machineTypesIn,
  type MachineTypes,
} from '../model/machine-types.js';
import { maintenanceOperations } from '../model/operations.js';
import { isUnmanaged, readShoot, type Pool, type ShootView } from '../model/shoot.js';
import type { FieldError } from '../rule.js';
import { judgeShoot } from '../verdict.js';
import { chooseVersion, isHigherVersion, type Choice } from './maintenance-choice.js';
import {
  advanceToLaterWindow,
  refusesOperation,
  withMaintenanceOperations,
} from './maintenance-operations.js';

/** A Shoot and its CloudProfile at some point in time. */
export interface MaintenanceInput {
  readonly shoot: ShootView;
  readonly cloudProfile: CloudProfile;
  /** The Kubernetes and image versions that the CloudProfile offers. */
  readonly catalog: ImageCatalog;
  /** In milliseconds since 1970. */
  readonly time: number;
}

/** What one run of maintenance does. */
export interface MaintenanceResult {
  /** What happens to the Shoot's versions. `unchanged` means that no new version was chosen. */
  readonly outcome: 'unchanged' | 'updated' | 'blocked';
  /**
   * The choice for the control plane, followed by the choices for Kubernetes and for the image of
   * each pool. An entry is undefined if that version stays.
   */
  readonly choices: readonly (Choice | undefined)[];
  /** Why the API server refuses the new versions. Empty unless the outcome is `blocked`. */
  readonly blockedBy: readonly FieldError[];
  /** The Shoot as the next run finds it. */
  readonly nextShoot: ShootView;
}

/** The new versions that maintenance has chosen. */
interface MaintenancePlan {
  readonly choices: MaintenanceResult['choices'];
  /** The Shoot's object with those versions. */
  readonly updated: unknown;
}

/** Runs one maintenance. The new versions and the scheduled operations are a single change. */
export function runMaintenance(input: MaintenanceInput): MaintenanceResult {
  const { shoot } = input;
  const { choices, updated } = planMaintenance(input);
  const hasNewVersions = choices.some((choice) => choice?.to !== undefined);

  let errors: readonly FieldError[] = [];
  if (hasNewVersions || maintenanceOperations(shoot).length > 0) {
    const change = withMaintenanceOperations(shoot, updated, { changesSpec: hasNewVersions });
    errors = findRefusals(change, input).filter(
      (error) => isAboutSpec(error) || refusesOperation(shoot, error),
    );
  }

  const isRefused = errors.length > 0;
  const stored = hasNewVersions && !isRefused ? updated : shoot.object;
  const nextShoot = readShoot(advanceToLaterWindow(shoot, stored, { isRefused }), 'shipped');

  if (!hasNewVersions) return { outcome: 'unchanged', choices, blockedBy: [], nextShoot };
  return { outcome: isRefused ? 'blocked' : 'updated', choices, blockedBy: errors, nextShoot };
}

function planMaintenance(input: MaintenanceInput): MaintenancePlan {
  const { shoot, cloudProfile } = input;
  const machineTypes = machineTypesIn(cloudProfile);
  const maintainsImages = !isUnmanaged(shoot);

  const controlPlane = chooseKubernetesVersion(shoot.version, input);
  const controlPlaneVersion = controlPlane?.to ?? shoot.version;
  const choices = [controlPlane];
  const workers: unknown[] = [];

  for (const pool of shoot.pools) {
    let worker: unknown = pool.worker;

    // A pool without a Kubernetes version of its own follows the control plane.
    let kubernetes = controlPlane;
    if (pool.pinnedVersion !== undefined) {
      kubernetes = choosePinnedVersion(pool.version, controlPlaneVersion, input);
      worker = withChoice(worker, ['kubernetes', 'version'], kubernetes);
    }

    const image = maintainsImages ? chooseImageVersion(pool, machineTypes, input) : undefined;
    workers.push(withChoice(worker, ['machine', 'image', 'version'], image));
    choices.push(kubernetes, image);
  }

  const withWorkers = withValueAt(shoot.object, ['spec', 'provider', 'workers'], workers);
  const updated = withChoice(withWorkers, ['spec', 'kubernetes', 'version'], controlPlane);
  return { choices, updated };
}

function chooseKubernetesVersion(
  version: string,
  { shoot, catalog, time }: MaintenanceInput,
): Choice | undefined {
  if (catalog.kubernetes.length === 0) return undefined;

  // If the section `autoUpdate` omits `kubernetesVersion`, the setting is off.
  const autoUpdate = autoUpdateOf(shoot)['kubernetesVersion'] === true;
  return chooseVersion(version, catalog.kubernetes, { strategy: 'kubernetes', autoUpdate, time });
}

/** Chooses a pool's own Kubernetes version, which must not exceed that of the control plane. */
function choosePinnedVersion(
  version: string,
  controlPlaneVersion: string,
  input: MaintenanceInput,
): Choice | undefined {
  const choice = chooseKubernetesVersion(version, input);
  if (choice?.to === undefined || !isHigherVersion(choice.to, controlPlaneVersion)) return choice;
  return version === controlPlaneVersion ? undefined : { ...choice, to: controlPlaneVersion };
}

function chooseImageVersion(
  pool: Pool,
  machineTypes: MachineTypes,
  { shoot, cloudProfile, catalog, time }: MaintenanceInput,
): Choice | undefined {
  const { name = '', version = '' } = pool.image ?? {};
  const offers = catalog.versions.filter(
    (offer) => offer.image === name && fitsPool(offer, pool, machineTypes),
  );
  const image = indexEntriesByName(memberAt(cloudProfile, 'spec', 'machineImages')).get(name);
  const strategy = textOf(memberAt(image, 'updateStrategy')) ?? 'major';

  // If the section `autoUpdate` omits `machineImageVersion`, the setting is on.
  const autoUpdate = autoUpdateOf(shoot)['machineImageVersion'] !== false;
  return chooseVersion(version, offers, { strategy, autoUpdate, time });
}

const autoUpdateOf = (shoot: ShootView): Members =>
  membersOf(memberAt(shoot.spec, 'maintenance', 'autoUpdate'));

/** Returns a copy with the chosen version at a path, or the same object if none was chosen. */
function withChoice(object: unknown, path: readonly string[], choice: Choice | undefined): unknown {
  return choice?.to === undefined ? object : withValueAt(object, path, choice.to);
}

/**
 * Whether maintenance considers an image version for a pool. Gardener:
 * `FilterMachineImageVersions`.
 */
export function fitsPool(offer: ImageVersion, pool: Pool, machineTypes: MachineTypes): boolean {
  if (!isOfferedFor(offer, pool.architecture ?? defaultArchitecture)) return false;
  if (!runsOnMachineType(offer, pool, machineTypes)) return false;
  if (!hasContainerRuntimes(offer, pool)) return false;
  if (!runsKubelet(offer, pool.version)) return false;
  if (!pool.isInPlace) return true;

  const current = pool.image?.version ?? '';
  return offer.version === current ? isUsableInPlace(offer) : isReachableFrom(offer, current);
}

function runsOnMachineType(offer: ImageVersion, pool: Pool, machineTypes: MachineTypes): boolean {
  const machineType = machineTypes.find(pool.machineType);
  // An excerpt of a profile may list no machine types, and then rules out no image.
  if (machineType === undefined) return !machineTypes.areListed;
  return machineType.canRun(offer);
}

function hasContainerRuntimes(offer: ImageVersion, pool: Pool): boolean {
  const offered = findRuntimes(offer, pool.cri ?? 'containerd');
  const required = runtimeTypesOf(memberAt(pool.worker, 'cri'));
  return offered !== undefined && required.every((runtime) => offered.includes(runtime));
}

/**
 * Matches the fields that maintenance itself removes or migrates when a new minor no longer accepts
 * them. An error in such a field does not block the update.
 */
const migratedFields =
  /featureGates|admissionPlugins|secretBindingName|cloudProfileName|addons|secretName|Anonymous|watchCacheSizes|kubeMaxPDVols/;

/** Lists the reasons why the API server would refuse to replace the Shoot with a changed one. */
export function findRefusals(
  changed: unknown,
  { shoot, cloudProfile, time }: MaintenanceInput,
): readonly FieldError[] {
  const { errors } = judgeShoot(
    { old: shoot.object, shoot: changed, cloudProfile },
    { now: new Date(time), unknownFields: 'ignore', defaults: false },
  );
  return errors.filter(({ field }) => !migratedFields.test(field));
}

/** Whether an error is about anything but the Shoot's metadata. */
export const isAboutSpec = ({ field }: FieldError): boolean => !field.startsWith('metadata');
