import type { CloudProfile, Shoot } from '@gardener-inplace/api';
import type { FieldError } from '../field-error.js';
import { settingsOf, type ValidationOptions } from '../options.js';
import { readShoot } from '../shoot/shoot-view.js';
import { isMembers, memberAt } from '../unknown-value.js';
import { completeMachines, type Sources } from './default-machine-images.js';
import { withApiDefaults } from './default-shoot.js';
import { gathered, mapPools, withDefaults, withValueAt, type Completion } from './edits.js';
import { completeKubernetesVersions } from './kubernetes-versions.js';
import { deletionPath, prepareForStorage, withProfileReference } from './prepare-for-storage.js';
import { isFromServer, reserveResources } from './reserved-resources.js';

/** A Shoot as Gardener's validation would see it. */
export interface CompletedShoot {
  readonly shoot: Shoot;
  /** Why the server would refuse the Shoot before it validates it: no image or version fits. */
  readonly errors: readonly FieldError[];
  /**
   * Paths of fields that the server fills in from a CloudProfile that was not given. Errors at or under them are not certain.
   * A version whose beginning differs from the stored version is not listed: the rules can judge that step as it is.
   */
  readonly unresolved: readonly string[];
}

/** The server reads a maximum that is left out as 0. */
const withMaximum = (shoot: Shoot): Shoot =>
  mapPools(shoot, (pool) => (memberAt(pool, 'minimum') ? withDefaults(pool, { maximum: 0 }) : pool)) as Shoot;

/** Gardener's mutating admission plugins, in their order. */
function mutate(shoot: unknown, sources: Sources): Required<Completion> {
  // A value of the wrong type reads as absent. Filling it in would hide it from the rules.
  if (sources.sent.defects.length > 0) return gathered(shoot, []);
  const versions = completeKubernetesVersions(shoot, sources);
  const machines = completeMachines(versions.value, sources);
  const reserved = reserveResources(machines.value, sources);
  return gathered(reserved.value, [versions, machines, reserved]);
}

/**
 * Fills in what Gardener's API server fills in before it validates, as far as nodes are concerned: the API's defaults, Kubernetes
 * versions, architectures, images and reserved resources.
 *
 * Of `old` it keeps the status, the server's own metadata and images that the Shoot leaves out. Anything else that is left out is a change.
 * Pass an `old` that may be a manifest through {@link completeStoredShoot} first.
 */
export function completeShoot(
  request: { readonly shoot: Shoot; readonly old?: Shoot | undefined; readonly cloudProfile?: CloudProfile | undefined },
  options: ValidationOptions = {},
): CompletedShoot {
  const settings = settingsOf(options);
  if (!isMembers(memberAt(request.shoot, 'spec'))) return { shoot: request.shoot, errors: [], unresolved: [] };
  const old = request.old ? readShoot(request.old, settings.vocabulary) : undefined;
  const defaulted = withApiDefaults(withMaximum(request.shoot), old?.object);
  const shoot = old ? defaulted : withValueAt(defaulted, deletionPath, undefined);
  const sent = readShoot(shoot, settings.vocabulary);
  const { value, errors, unresolved } = mutate(shoot, { sent, old, cloudProfile: request.cloudProfile ?? undefined, settings });
  return { shoot: prepareForStorage(value, old?.object) as Shoot, errors, unresolved };
}

/**
 * What a garden would hold for an old Shoot that may itself be a manifest, such as the previous commit of a file. Complete versions and
 * the status stay as they are. What the manifest leaves open is completed as if it had been applied just now.
 */
export function completeStoredShoot(old: Shoot, cloudProfile?: CloudProfile, options: ValidationOptions = {}): Shoot {
  const settings = settingsOf(options);
  if (!isMembers(memberAt(old, 'spec'))) return old;
  const shoot = withApiDefaults(old);
  const sent = readShoot(shoot, settings.vocabulary);
  // An image version such as 15.4 is complete if a server stored it, even when the profile no longer lists it.
  const { value } = mutate(shoot, { sent, old: isFromServer(sent) ? sent : undefined, cloudProfile: cloudProfile ?? undefined, settings });
  return withProfileReference(value, undefined) as Shoot;
}
