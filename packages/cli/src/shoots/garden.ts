// Talks to the garden's API server: reads Shoots and profiles, and dry-runs a manifest.
import {
  type CloudProfile,
  type NamespacedCloudProfile,
  resources,
  type Shoot,
} from '@gardener-inplace/api';
import { isKubeError } from '@gardener-inplace/kube-runtime';
import { asUpdateOf, type FieldError } from '@gardener-inplace/validation';
import { profileNamedBy } from '@gardener-inplace/validation/internal';
import { type Cluster, withAnyCluster } from '../cluster/cluster.js';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { applyManifest } from './apply.js';
import { readMergedProfile } from './profiles.js';
import { parseRefusal } from './refusal.js';

/** What the garden's API server says about a manifest. */
export interface ShootDryRun {
  readonly namespace: string;
  /** The stored Shoot. Undefined if it does not exist yet. */
  readonly old: Shoot | undefined;
  /**
   * The Shoot as the server would store it, with the operations that the server would consume.
   * After a refusal, it is the Shoot that was sent.
   */
  readonly shoot: Shoot;
  readonly errors: readonly FieldError[];
  /**
   * Set only after a refusal, so that the plugin can complete the manifest in the server's place.
   */
  readonly cloudProfile?: CloudProfile | undefined;
}

/**
 * Conflicts are retried, because gardenlet updates the status of a Shoot every few seconds while it
 * reconciles.
 */
export const dryRunAttempts = 5;

/** Says that a manifest replaces the stored object, because it cannot be merged. */
export const notMergedNote = (kind: string): string =>
  `note: the stored ${kind} has no readable last applied configuration, so what the manifest leaves out counts as removed. ` +
  'kubectl apply would keep it.';

/** Lets the server complete and judge a manifest. Nothing is stored. */
export const dryRunShoot = (call: Call, name: string, manifest: Shoot): Promise<ShootDryRun> =>
  withAnyCluster(call, async (cluster) => {
    const namespace = manifest.metadata?.namespace || (cluster.namespace ?? 'default');
    const namespaced = { ...manifest, metadata: { ...manifest.metadata, namespace } };

    for (let attempt = 1; ; attempt += 1) {
      const old = await fetchShoot(cluster, namespace, name);
      const { shoot, dropsOmittedFields } = buildRequest(old, namespaced);
      if (dropsOmittedFields && attempt === 1) writeLine(call.stderr, notMergedNote('Shoot'));

      try {
        return { namespace, old, shoot: await sendDryRun(cluster, old, shoot), errors: [] };
      } catch (error) {
        if (!isKubeError(error)) throw error;
        if (error.code === 409 && attempt < dryRunAttempts) continue;
        if (error.code === 404) throw notInGarden(namespace, name, error.message);

        const errors = parseRefusal(error);
        if (errors === undefined) throw error;
        const cloudProfile = await fetchProfile(cluster, shoot).catch(() => undefined);
        return { namespace, old, shoot, errors, cloudProfile };
      }
    }
  });

interface ShootRequest {
  readonly shoot: Shoot;
  /**
   * Whether stored fields that the manifest leaves out are removed, unlike with `kubectl apply`.
   */
  readonly dropsOmittedFields: boolean;
}

/** Builds the Shoot to send, by merging as `kubectl apply` does if that is possible. */
function buildRequest(old: Shoot | undefined, manifest: Shoot): ShootRequest {
  if (old === undefined) return { shoot: manifest, dropsOmittedFields: false };

  const applied = applyManifest(old, manifest);
  if (applied !== undefined) return { shoot: applied, dropsOmittedFields: false };
  return { shoot: asUpdateOf(old, manifest), dropsOmittedFields: true };
}

/** Creates or updates the Shoot as a dry run, and returns the Shoot that the server completed. */
async function sendDryRun(cluster: Cluster, old: Shoot | undefined, shoot: Shoot): Promise<Shoot> {
  const options = { ...cluster.options, dryRun: true, fieldValidation: 'Strict' } as const;
  // A change is sent as an update, because a patch would need one more permission.
  const response =
    old === undefined
      ? await cluster.control.create<Shoot>(resources.shoots, shoot, options)
      : await cluster.control.replace(resources.shoots, shoot, options);
  const completed = requireSpec(response);

  // The server removes operations such as `reconcile` when it accepts them, so they are put back.
  const annotations = { ...completed.metadata?.annotations, ...shoot.metadata?.annotations };
  return { ...completed, metadata: { ...completed.metadata, annotations } };
}

/**
 * Reads a Shoot from the namespace of the call.
 *
 * @throws Problem `SHOOT_UNKNOWN` if it does not exist.
 */
export const readShootFromGarden = (call: Call, name: string): Promise<Shoot> =>
  withAnyCluster(call, async (cluster) => {
    const namespace = cluster.namespace ?? 'default';
    const shoot = await fetchShoot(cluster, namespace, name);
    if (shoot === undefined) throw notInGarden(namespace, name, 'there is no such Shoot');
    return shoot;
  });

/** Reads the profile that a Shoot refers to. */
export const readProfileFromGarden = (call: Call, shoot: Shoot): Promise<CloudProfile> =>
  withAnyCluster(call, (cluster) => fetchProfile(cluster, shoot));

/** Returns undefined if the Shoot does not exist. */
async function fetchShoot(
  { control, options }: Cluster,
  namespace: string,
  name: string,
): Promise<Shoot | undefined> {
  try {
    return requireSpec(await control.get<Shoot>(resources.shoots, { namespace, name }, options));
  } catch (error) {
    if (isKubeError(error) && error.code === 404) return undefined;
    throw error;
  }
}

async function fetchProfile({ control, options }: Cluster, shoot: Shoot): Promise<CloudProfile> {
  const { kind, namespace, name } = profileNamedBy(shoot);
  if (kind !== 'NamespacedCloudProfile') {
    return requireSpec(await control.get<CloudProfile>(resources.cloudProfiles, { name }, options));
  }

  const namespaced = await control.get<NamespacedCloudProfile>(
    resources.namespacedCloudProfiles,
    { namespace, name },
    options,
  );
  const merged = readMergedProfile(namespaced);
  if (merged !== undefined) return merged;
  throw new Problem('PROFILE_UNKNOWN', {
    where: `namespacedcloudprofile ${namespace}/${name}`,
    detail: 'Gardener has not merged the profile with its parent yet',
    help: 'try again in a moment',
  });
}

/** Refuses a response without a spec, which a proxy or another kind of server may send. */
export function requireSpec<T extends { readonly spec?: unknown }>(response: T): T {
  if (response.spec) return response;
  throw new Problem('STRUCTURE', {
    where: 'API server',
    detail: 'the response is not the requested object',
    help: 'check the server address in the kubeconfig, and any proxy in front of it',
  });
}

const notInGarden = (namespace: string, name: string, detail: string): Problem =>
  new Problem('SHOOT_UNKNOWN', {
    where: `shoot ${namespace}/${name}`,
    detail,
    help: "check the project's namespace (-n), and use the kubeconfig of the garden, not that of the Shoot",
  });
