import { inPlaceSpecOf, type OperatingSystemConfig } from '@gardener-inplace/api';
import { collectFiles, mergeUnits } from '@gardener-inplace/worker-pool/internal';
import { hostsPath } from '../containerd/settings.js';
import type { Plan } from './plan.js';

// Every config that gardenlet makes installs gardener-node-agent: its unit, its binary and its
// settings.
const unit = 'gardener-node-agent.service';
const binary = '/opt/bin/gardener-node-agent';
const settingsFile = /^\/var\/lib\/gardener-node-agent\/config[^/]*\.yaml$/;

const apiServerManifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';

export interface Unmanaged {
  readonly ownUnit: string;
  /**
   * Units that are never written, restarted or removed, in addition to
   * `gardener-node-agent.service`.
   */
  readonly unmanagedUnits?: readonly string[] | undefined;
  /** Files that are never written or removed, in addition to `/opt/bin/gardener-node-agent`. */
  readonly unmanagedFiles?: readonly string[] | undefined;
}

const unitContent = (config: OperatingSystemConfig): string | undefined =>
  mergeUnits(config).find(({ name }) => name === unit)?.content;

const startsGardenerAgent = (config: OperatingSystemConfig): boolean =>
  /bin\/gardener-node-agent(?![\w.-])/.test(unitContent(config) ?? '');

/**
 * A config whose unit of that name starts another program deploys this agent, so by default the
 * unit is applied.
 */
export function listUnmanagedUnits(
  config: OperatingSystemConfig,
  { ownUnit, unmanagedUnits }: Unmanaged,
): readonly string[] {
  const deploysThisAgent =
    ownUnit === unit && unitContent(config) !== undefined && !startsGardenerAgent(config);
  return [...(unmanagedUnits ?? []), ...(deploysThisAgent ? [] : [unit])];
}

export function withoutUnmanaged(
  plan: Plan,
  config: OperatingSystemConfig,
  settings: Unmanaged,
): Plan {
  const names = listUnmanagedUnits(config, settings);
  const isManaged = (path: string): boolean =>
    path !== binary && !settings.unmanagedFiles?.includes(path);
  const { files, units, containerd } = plan;
  return {
    ...plan,
    ...(containerd && {
      containerd: {
        registries: containerd.registries.filter((upstream) => isManaged(hostsPath(upstream))),
      },
    }),
    files: { changed: files.changed.filter(isManaged), removed: files.removed.filter(isManaged) },
    units: {
      changed: units.changed.filter(({ name }) => !names.includes(name)),
      removed: units.removed.filter(
        ({ name }) => !names.includes(name) && name !== settings.ownUnit,
      ),
      removedDropIns: units.removedDropIns.filter((dropIn) => !names.includes(dropIn.unit)),
      commands: units.commands.filter(
        (command) => !names.includes(command.unit) && command.unit !== settings.ownUnit,
      ),
    },
  };
}

/** The text of the last inline file with a matching path; empty if there is none. */
export function inlineText(
  config: OperatingSystemConfig,
  matches: (path: string) => boolean,
): string {
  const { data = '', encoding } =
    collectFiles(config).findLast(({ path }) => matches(path))?.content.inline ?? {};
  return encoding === 'b64' ? Buffer.from(data, 'base64').toString() : data;
}

export const gardenerSettingsText = (config: OperatingSystemConfig): string =>
  inlineText(config, (path) => settingsFile.test(path));

/**
 * Pools that are rolled have no in-place section. Their version is only in gardener-node-agent's
 * settings.
 */
export const findKubernetesVersion = (config: OperatingSystemConfig): string | undefined =>
  inPlaceSpecOf(config).value?.kubelet ||
  /\bkubernetesVersion"?: *["']?v?(\d[\w.-]{0,61}\w)/.exec(gardenerSettingsText(config))?.[1];

/**
 * Only on Gardener's nodes: elsewhere the agent may use the kubelet's identity, which is not
 * allowed to set a role.
 */
export const buildRoleLabels = (config: OperatingSystemConfig): Readonly<Record<string, string>> =>
  startsGardenerAgent(config) ? { 'node-role.kubernetes.io/worker': '' } : {};

/**
 * Whether gardenlet made the config for the control plane of a self-hosted Shoot. Gardener gives a
 * node that role if its config has the API server as a static pod.
 *
 * @source gardener-node-agent, `Reconcile`
 */
export function isForControlPlane(config: OperatingSystemConfig | undefined): boolean {
  if (config === undefined || !startsGardenerAgent(config)) return false;
  return config.spec.files?.some(({ path }) => path === apiServerManifest) ?? false;
}
