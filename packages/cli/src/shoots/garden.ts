import {
  type CloudProfile,
  type NamespacedCloudProfile,
  resources,
  type Shoot,
} from '@gardener-inplace/api';
import { isKubeError } from '@gardener-inplace/kube-runtime';
import { asUpdateOf, type FieldError } from '@gardener-inplace/validation';
import { type Cluster, withAnyCluster } from '../cluster/cluster.js';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { appliedTo } from './apply.js';
import { profileReference } from './profiles.js';
import { parseRefusal } from './refusal.js';

/** What the garden's API server says about a manifest. */
export interface ShootDryRun {
  readonly namespace: string;
  /** Undefined if the Shoot doesn't exist yet. */
  readonly old: Shoot | undefined;
  /**
   * As the server would store it, with the operations that it would consume. After a refusal, as it
   * was sent.
   */
  readonly shoot: Shoot;
  readonly errors: readonly FieldError[];
  /** Read after a refusal, to complete the manifest in the server's place. */
  readonly cloudProfile?: CloudProfile | undefined;
}

/** gardenlet updates the status of a Shoot every few seconds while it reconciles. */
const dryRunAttempts = 5;

const notMergedNote =
  'note: the stored Shoot has no readable last applied configuration, so what the manifest leaves out counts as removed. ' +
  'kubectl apply would keep it.';

/** Lets the server complete and judge a manifest. Nothing is stored. */
export const dryRun = (call: Call, name: string, manifest: Shoot): Promise<ShootDryRun> =>
  withAnyCluster(call, async (cluster) => {
    const namespace = manifest.metadata?.namespace || (cluster.namespace ?? 'default');
    const placed = { ...manifest, metadata: { ...manifest.metadata, namespace } };
    const options = { ...cluster.options, dryRun: true, fieldValidation: 'Strict' } as const;
    for (let attempt = 1; ; attempt += 1) {
      const old = await storedShoot(cluster, namespace, name);
      const applied = old && appliedTo(old, placed);
      if (old !== undefined && applied === undefined && attempt === 1) {
        writeLine(call.stderr, notMergedNote);
      }
      // Sent as an update, because a patch would need one more right.
      const shoot = old === undefined ? placed : (applied ?? asUpdateOf(old, placed));
      try {
        const completed = await (old === undefined
          ? cluster.control.create<Shoot>(resources.shoots, shoot, options)
          : cluster.control.replace(resources.shoots, shoot, options));
        // The server removes operations such as `reconcile` when it accepts them.
        const annotations = {
          ...withSpec(completed).metadata?.annotations,
          ...shoot.metadata?.annotations,
        };
        return {
          namespace,
          old,
          shoot: { ...completed, metadata: { ...completed.metadata, annotations } },
          errors: [],
        };
      } catch (error) {
        if (!isKubeError(error)) throw error;
        if (error.code === 409 && attempt < dryRunAttempts) continue;
        if (error.code === 404) throw notInGarden(namespace, name, error.message);
        const errors = parseRefusal(error);
        if (errors === undefined) throw error;
        return {
          namespace,
          old,
          shoot,
          errors,
          cloudProfile: await fetchProfile(cluster, shoot).catch(() => undefined),
        };
      }
    }
  });

export const shootFromGarden = (call: Call, name: string): Promise<Shoot> =>
  withAnyCluster(call, async (cluster) => {
    const namespace = cluster.namespace ?? 'default';
    const shoot = await storedShoot(cluster, namespace, name);
    if (shoot === undefined) throw notInGarden(namespace, name, 'there is no such Shoot');
    return shoot;
  });

export const profileFromGarden = (call: Call, shoot: Shoot): Promise<CloudProfile> =>
  withAnyCluster(call, (cluster) => fetchProfile(cluster, shoot));

const storedShoot = (
  { control, options }: Cluster,
  namespace: string,
  name: string,
): Promise<Shoot | undefined> =>
  control
    .get<Shoot>(resources.shoots, { namespace, name }, options)
    .then(withSpec)
    .catch((error: unknown) => {
      if (isKubeError(error) && error.code === 404) return undefined;
      throw error;
    });

async function fetchProfile({ control, options }: Cluster, shoot: Shoot): Promise<CloudProfile> {
  const { kind, namespace, name } = profileReference(shoot);
  if (kind !== 'NamespacedCloudProfile') {
    return withSpec(await control.get<CloudProfile>(resources.cloudProfiles, { name }, options));
  }
  const { status } = await control.get<NamespacedCloudProfile>(
    resources.namespacedCloudProfiles,
    { namespace, name },
    options,
  );
  if (status?.cloudProfileSpec) return { spec: status.cloudProfileSpec };
  throw new Problem('PROFILE_UNKNOWN', {
    where: `namespacedcloudprofile ${namespace}/${name}`,
    detail: 'Gardener has not merged the profile with its parent yet',
    help: 'try again in a moment',
  });
}

function withSpec<T extends { readonly spec?: unknown }>(answer: T): T {
  if (answer.spec) return answer;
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
