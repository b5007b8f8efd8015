import { inPlaceSpecOf, type OperatingSystemConfig, osUpdateOf, writeInPlaceSpec, writeOsUpdate } from '@gardener-inplace/api';
import { paths } from '../paths.js';
import { type BadConfig, isBadConfig, readConfig } from '../plan/read-config.js';
import type { FileSystem } from '../ports.js';

/**
 * Both agents keep the last applied config in gardener-node-agent's file. That agent drops this comment when it writes the file, which
 * shows who wrote last without trusting a clock.
 */
export const sharedHeader = '# Written by gardener-inplace-node-agent.\n';

/** The last applied config. The agent's own copy comes first, because Garden Linux deletes the shared file when it resets /etc. */
export async function readApplied(files: FileSystem): Promise<OperatingSystemConfig | BadConfig | undefined> {
  const own = await readConfigFile(files, paths.lastApplied);
  return usable(own) ?? (await readConfigFile(files, paths.foreignLastApplied)) ?? own;
}

export async function readConfigFile(files: FileSystem, path: string): Promise<OperatingSystemConfig | BadConfig | undefined> {
  const bytes = await files.read(path);
  return bytes && readConfig(bytes);
}

export const usable = (config: OperatingSystemConfig | BadConfig | undefined): OperatingSystemConfig | undefined =>
  config === undefined || isBadConfig(config) ? undefined : config;

/** Writes the config as gardener-node-agent reads it: YAML 1.1, with its kind and the shipped field names. */
export async function shareApplied(files: FileSystem, config: OperatingSystemConfig): Promise<void> {
  const { stringify } = await import('yaml');
  const shipped = writeOsUpdate(writeInPlaceSpec(config, inPlaceSpecOf(config).value, 'shipped'), osUpdateOf(config).value, 'shipped');
  const text = stringify(
    { ...shipped, apiVersion: 'extensions.gardener.cloud/v1alpha1', kind: 'OperatingSystemConfig' },
    // Parsers disagree about unquoted and block scalars.
    {
      compat: 'yaml-1.1',
      blockQuote: false,
      doubleQuotedAsJSON: true,
      defaultStringType: 'QUOTE_DOUBLE',
      defaultKeyType: 'PLAIN',
      sortMapEntries: true,
    },
  );
  await files.write(paths.foreignLastApplied, sharedHeader + text.replaceAll(unprintable, escaped), 0o600);
}

/** JSON allows these in a string. YAML 1.1 refuses them or reads them as line breaks. */
const unprintable = /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g;
const escaped = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
