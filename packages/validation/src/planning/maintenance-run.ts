// Simulates one run of Gardener's maintenance on a Shoot. The run chooses new versions for the
// control plane and the pools, and then asks whether the API server would accept that change.
import { withValueAt } from '../defaulting/edits.js';
import { memberAt } from '../model/input.js';
import { maintenanceOperations } from '../model/operations.js';
import { isUnmanaged, readShoot, type Pool, type ShootView } from '../model/shoot.js';
import type { FieldError } from '../rule.js';
import {
  isSurelyAllowed,
  judgeStoredUpdate,
  type StoredUpdateOptions,
} from '../verdict/stored-update.js';
import { isHigherVersion, type Choice } from './maintenance-choice.js';
import {
  advanceToLaterWindow,
  refusesOperation,
  withMaintenanceOperations,
} from './maintenance-operations.js';
import type { ExplainedChoice, VersionChooser } from './maintenance-versions.js';
import { lackOfMachineType } from './obstacles.js';

/** A Shoot and its CloudProfile at some point in time. */
export interface MaintenanceInput extends Pick<StoredUpdateOptions, 'isSound'> {
  readonly shoot: ShootView;
  readonly chooser: VersionChooser;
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
  readonly choices: readonly (ExplainedChoice | undefined)[];
  /** Why the API server refuses the new versions. Empty unless the outcome is `blocked`. */
  readonly blockedBy: readonly FieldError[];
  /** The Shoot as the next run finds it. */
  readonly nextShoot: ShootView;
}

/** Runs one maintenance. The new versions and the scheduled operations are a single change. */
export function runMaintenance(input: MaintenanceInput): MaintenanceResult {
  const { shoot } = input;
  const choices = chooseVersions(input);
  const hasNewVersions = choices.some((choice) => choice?.to !== undefined);
  const updated = hasNewVersions ? withChoices(shoot, choices) : shoot.object;

  let errors: readonly FieldError[] = [];
  if (hasNewVersions || maintenanceOperations(shoot).length > 0) {
    const change = withMaintenanceOperations(shoot, updated, { changesSpec: hasNewVersions });
    errors = findRefusals(change, input).filter(
      (error) => isAboutSpec(error) || refusesOperation(shoot, error),
    );
  }

  const isRefused = errors.length > 0;
  const stored = advanceToLaterWindow(shoot, isRefused ? shoot.object : updated, { isRefused });
  const nextShoot = stored === shoot.object ? shoot : readShoot(stored, 'shipped');

  if (!hasNewVersions) return { outcome: 'unchanged', choices, blockedBy: [], nextShoot };
  return { outcome: isRefused ? 'blocked' : 'updated', choices, blockedBy: errors, nextShoot };
}

function chooseVersions(input: MaintenanceInput): MaintenanceResult['choices'] {
  const { shoot, chooser, time } = input;
  // A setting that the section `autoUpdate` omits is off for Kubernetes, and on for images.
  const autoUpdate = memberAt(shoot.spec, 'maintenance', 'autoUpdate');
  const updatesKubernetes = memberAt(autoUpdate, 'kubernetesVersion') === true;
  const updatesImages = memberAt(autoUpdate, 'machineImageVersion') !== false;
  const images = chooseImages(input, updatesImages);

  const controlPlane = chooser.chooseKubernetes(shoot.version, updatesKubernetes, time);
  const choices = [controlPlane];
  for (const pool of shoot.pools) {
    // A pool without a Kubernetes version of its own follows the control plane.
    let kubernetes = controlPlane;
    if (pool.pinnedVersion !== undefined) {
      const choice = chooser.chooseKubernetes(pool.version, updatesKubernetes, time);
      kubernetes = limitToControlPlane(pool.version, choice, controlPlane?.to ?? shoot.version);
    }
    choices.push(kubernetes, images[pool.index]);
  }
  return choices;
}

/** Returns a choice for each pool, or none if Gardener does not manage the machines. */
function chooseImages(
  { shoot, chooser, time }: MaintenanceInput,
  autoUpdate: boolean,
): MaintenanceResult['choices'] {
  if (isUnmanaged(shoot)) return [];

  // An excerpt of a profile may list no machine types, and then lacks none.
  const { machineTypes } = chooser.profile;
  const retired = shoot.pools.find(
    ({ machineType }) => machineTypes.areListed && !machineTypes.find(machineType),
  );
  return shoot.pools.map((pool) => {
    if (retired === undefined || pool.index < retired.index) {
      return chooser.chooseImage(pool, autoUpdate, time);
    }
    return { reason: 'notOffered', to: undefined, obstacles: [lackOfMachineType(retired)] };
  });
}

/** A pool's own Kubernetes version must not exceed that of the control plane. */
function limitToControlPlane(
  version: string,
  choice: ExplainedChoice | undefined,
  controlPlaneVersion: string,
): ExplainedChoice | undefined {
  if (choice?.to === undefined || !isHigherVersion(choice.to, controlPlaneVersion)) return choice;
  return version === controlPlaneVersion ? undefined : { ...choice, to: controlPlaneVersion };
}

/** Picks the choices for one pool out of those for its Shoot. */
export const choicesOfPool = <Value>(choices: readonly Value[], { index }: Pool) => ({
  kubernetes: choices[2 * index + 1],
  image: choices[2 * index + 2],
});

function withChoices(shoot: ShootView, choices: MaintenanceResult['choices']): unknown {
  const workers = shoot.pools.map((pool) => {
    const { kubernetes, image } = choicesOfPool(choices, pool);
    const withImage = withChoice(pool.worker, ['machine', 'image', 'version'], image);
    if (pool.pinnedVersion === undefined) return withImage;
    return withChoice(withImage, ['kubernetes', 'version'], kubernetes);
  });
  const withWorkers = withValueAt(shoot.object, ['spec', 'provider', 'workers'], workers);
  return withChoice(withWorkers, ['spec', 'kubernetes', 'version'], choices[0]);
}

/** Returns a copy with the chosen version at a path, or the same object if none was chosen. */
function withChoice(object: unknown, path: readonly string[], choice: Choice | undefined): unknown {
  return choice?.to === undefined ? object : withValueAt(object, path, choice.to);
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
  { shoot, chooser, time, isSound = false }: MaintenanceInput,
): readonly FieldError[] {
  const options = { profile: chooser.profile, time, isSound, unknownFields: 'ignore' } as const;
  if (isSurelyAllowed(shoot, changed, options)) return [];
  const errors = judgeStoredUpdate(shoot, changed, options);
  return errors.filter(({ field }) => !migratedFields.test(field));
}

/** Whether an error is about anything but the Shoot's metadata. */
export const isAboutSpec = ({ field }: FieldError): boolean => !field.startsWith('metadata');
