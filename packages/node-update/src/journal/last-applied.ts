import { inPlaceSpecOf, type OperatingSystemConfig, osUpdateOf } from '@gardener-inplace/api';
import { writeInPlaceSpec, writeOsUpdate } from '@gardener-inplace/api/internal';
import { stringifyYaml } from '@gardener-inplace/kube-runtime/yaml';
import { paths } from '../paths.js';
import { type BadConfig, isBadConfig, readConfig } from '../plan/read-config.js';
import type { FileSystem } from '../ports.js';

/**
 * Both agents keep the last applied config in gardener-node-agent's file. That agent drops this
 * comment when it writes the file, which shows who wrote last without trusting a clock.
 */
export const sharedHeader = '# Written by gardener-inplace-node-agent.\n';

/**
 * The last applied config. The agent's own copy comes first, because Garden Linux deletes the
 * shared file when it resets /etc.
 */
export async function readApplied(
  files: FileSystem,
): Promise<OperatingSystemConfig | BadConfig | undefined> {
  const own = await readConfigFile(files, paths.lastApplied);
  return usable(own) ?? (await readConfigFile(files, paths.foreignLastApplied)) ?? own;
}

export async function readConfigFile(
  files: FileSystem,
  path: string,
): Promise<OperatingSystemConfig | BadConfig | undefined> {
  const bytes = await files.read(path);
  return bytes && readConfig(bytes);
}

export const usable = (
  config: OperatingSystemConfig | BadConfig | undefined,
): OperatingSystemConfig | undefined =>
  config === undefined || isBadConfig(config) ? undefined : config;

/**
 * Writes the config as gardener-node-agent reads it: YAML 1.1, with its kind and the shipped field
 * names.
 */
export async function shareApplied(
  files: FileSystem,
  config: OperatingSystemConfig,
): Promise<void> {
  const shipped = writeOsUpdate(
    writeInPlaceSpec(config, inPlaceSpecOf(config).value, 'shipped'),
    osUpdateOf(config).value,
    'shipped',
  );
  const text = stringifyYaml({
    ...shipped,
    apiVersion: 'extensions.gardener.cloud/v1alpha1',
    kind: 'OperatingSystemConfig',
  });
  await files.write(paths.foreignLastApplied, sharedHeader + text, 0o600);
}
