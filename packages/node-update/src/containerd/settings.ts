import type {
  ContainerdConfig,
  OperatingSystemConfig,
  RegistryConfig,
  RegistryHost,
} from '@gardener-inplace/api';
import { mergeUnits } from '@gardener-inplace/worker-pool/internal';

export const containerdUnit = 'containerd.service';

export const containerdPaths = {
  config: '/etc/containerd/config.toml',
  imports: '/etc/containerd/conf.d',
  registries: '/etc/containerd/certs.d',
  cniPlugins: '/opt/cni/bin',
  /** Extensions such as gVisor install their runtimes here. */
  runtimes: '/var/bin/containerruntimes',
} as const;

export interface ContainerdSettings extends ContainerdConfig {
  readonly cgroupDriver?: string | undefined;
}

/** Undefined if the config leaves containerd alone. */
export function containerdSettingsOf(
  config: OperatingSystemConfig | undefined,
): ContainerdSettings | undefined {
  const { name, containerd, cgroupDriver } = config?.spec.criConfig ?? {};
  return name === 'containerd' && containerd ? { ...containerd, cgroupDriver } : undefined;
}

export const registriesOf = (
  config: OperatingSystemConfig | undefined,
): readonly RegistryConfig[] => containerdSettingsOf(config)?.registries ?? [];

export const registryFolder = (upstream: string): string =>
  `${containerdPaths.registries}/${upstream}`;
export const hostsPath = (upstream: string): string => `${registryFolder(upstream)}/hosts.toml`;

/**
 * A registry's hosts.toml, in the same bytes as gardener-node-agent's, so that its mirrors are not
 * probed again after a takeover.
 */
export const hostsToml = ({ server, hosts }: RegistryConfig): string =>
  [
    '# managed by gardener-node-agent',
    ...(server ? [`server = ${JSON.stringify(server)}`, ''] : []),
    // TOML allows a table only once.
    ...(hosts ?? [])
      .filter((host, at, all) => all.findIndex(({ url }) => url === host.url) === at)
      .flatMap(hostLines),
    '',
  ].join('\n');

const hostLines = ({
  url,
  capabilities,
  caCerts,
  overridePath,
}: RegistryHost): readonly string[] => [
  `[host.${JSON.stringify(url)}]`,
  `  capabilities = ${JSON.stringify(capabilities?.length ? capabilities : ['pull', 'resolve'])}`,
  ...(caCerts?.length ? [`  ca = ${JSON.stringify(caCerts)}`] : []),
  ...(overridePath === true ? ['  override_path = true'] : []),
  '',
];

const dropInName = '30-env_config.conf';
const systemdSearchPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/**
 * Adds the drop-in that puts extra runtimes on containerd's `PATH`. It becomes part of the config,
 * so it is compared, restored and removed like any other. An applied one is kept: an agent that
 * starts with another `PATH` is no reason to restart containerd.
 *
 * @source gardener-node-agent, `addContainerdEnvironmentDropIn`
 */
export function withContainerdDropIn(
  config: OperatingSystemConfig,
  applied: OperatingSystemConfig | undefined,
  searchPath = systemdSearchPath,
): OperatingSystemConfig {
  if (containerdSettingsOf(config) === undefined || dropInOf(config) !== undefined) return config;
  const content =
    (applied && dropInOf(applied)) ??
    `[Service]\nEnvironment="PATH=${containerdPaths.runtimes}:${searchPath}"\n`;
  const present = config.spec.units ?? [];
  const unit = present.find(({ name }) => name === containerdUnit);
  const extended = {
    ...unit,
    name: containerdUnit,
    dropIns: [...(unit?.dropIns ?? []), { name: dropInName, content }],
  };
  const units =
    unit === undefined
      ? [...present, extended]
      : present.map((other) => (other === unit ? extended : other));
  return { ...config, spec: { ...config.spec, units } };
}

const dropInOf = (config: OperatingSystemConfig): string | undefined =>
  mergeUnits(config)
    .find(({ name }) => name === containerdUnit)
    ?.dropIns?.find(({ name }) => name === dropInName)?.content;
