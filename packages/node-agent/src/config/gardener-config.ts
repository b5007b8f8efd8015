import { readdir, readFile, stat } from 'node:fs/promises';
import { durationMilliseconds } from '@gardener-inplace/api';
import { type ConfigSchema, configTypes, defineConfig } from '@gardener-inplace/kube-runtime';
import type { TokenFile } from '@gardener-inplace/node-update';
import {
  type GardenerTokens,
  parseText,
  ProblemError,
} from '@gardener-inplace/node-update/internal';
import { belowRoot } from '../adapters/below-root.js';

/** What this agent takes from the NodeAgentConfiguration that gardenlet puts on every node. */
export interface GardenerConfig extends GardenerTokens {
  readonly apiServer?: string | undefined;
  readonly clusterCA?: string | undefined;
  /** Older Gardener versions put the CAs here instead of into a file. */
  readonly caBundle?: Uint8Array | undefined;
  readonly secretName?: string | undefined;
}

interface GardenerConfigFile {
  readonly apiServer?: {
    readonly server?: string;
    readonly caFile?: string;
    readonly caBundle?: string | null;
  };
  readonly controllers?: {
    readonly operatingSystemConfig?: { readonly secretName?: string };
    readonly token?: { readonly syncConfigs?: readonly TokenFile[]; readonly syncPeriod?: string };
  };
}

const directory = '/var/lib/gardener-node-agent';
const maximumBytes = 1024 * 1024;

/** Unknown fields are allowed: the file is Gardener's, and grows with its versions. */
const object = (
  properties: Readonly<Record<string, ConfigSchema>>,
  required: readonly string[] = [],
): ConfigSchema => ({
  type: 'object',
  properties,
  required,
  writeOnly: true,
});
const string = { type: 'string' };
const token = object(
  { secretName: configTypes.name('Secret.'), path: configTypes.string('File.') },
  ['secretName', 'path'],
);

const gardenerConfigFormat = defineConfig<GardenerConfigFile>(
  object({
    apiServer: object({ server: string, caFile: string, caBundle: { type: ['string', 'null'] } }),
    controllers: object({
      operatingSystemConfig: object({ secretName: string }),
      token: object({ syncConfigs: { type: 'array', items: token }, syncPeriod: string }),
    }),
  }),
);

/** Empty on a node without such a file. Rejects if the file is invalid. */
export async function readGardenerConfig(root: string): Promise<GardenerConfig> {
  const file = await newestFile(root);
  if (file === undefined) return {};
  const refuse = (why: string): never => {
    const help = "restore the file from the pool's OperatingSystemConfig";
    throw new ProblemError({
      code: 'CONFIG_INVALID',
      place: file.name,
      detail: `${file.name}: ${why}`,
      help,
    });
  };
  if (file.size > maximumBytes) refuse('is larger than 1 MiB');
  const value = await parseText(await readFile(file.path, 'utf8')).catch(() =>
    refuse('is not valid YAML'),
  );
  const [problem] = gardenerConfigFormat.problems(value);
  if (problem !== undefined) refuse(`${problem.path ?? 'the content'} ${problem.detail}`);
  const { apiServer, controllers } = value as GardenerConfigFile;
  const { syncConfigs, syncPeriod } = controllers?.token ?? {};
  const period = syncPeriod === undefined ? undefined : durationMilliseconds(syncPeriod);
  if (period !== undefined && !(period.ok && period.value > 0)) {
    refuse('controllers.token.syncPeriod must be a positive duration');
  }
  return {
    apiServer: apiServer?.server || undefined,
    clusterCA: apiServer?.caFile || undefined,
    caBundle: apiServer?.caBundle ? Buffer.from(apiServer.caBundle, 'base64') : undefined,
    secretName: controllers?.operatingSystemConfig?.secretName || undefined,
    tokens: syncConfigs,
    tokenPeriod: period?.ok ? period.value : undefined,
  };
}

export const gardenerAuthorities = (root: string) => async (): Promise<Uint8Array | undefined> =>
  (await readGardenerConfig(root)).caBundle;

/**
 * The name holds Gardener's version. During an upgrade or a rollback there are two files, and the
 * one written last counts.
 */
async function newestFile(root: string) {
  const names =
    (await readdir(await belowRoot(root, directory, 'followed')).catch(ignoreMissingPath)) ?? [];
  const files = [];
  for (const name of names.filter((each) => /^config(?:-.+)?\.yaml$/u.test(each))) {
    const path = await belowRoot(root, `${directory}/${name}`, 'followed');
    const facts = await stat(path).catch(ignoreMissingPath);
    if (facts?.isFile()) {
      files.push({ name: `${directory}/${name}`, path, size: facts.size, written: facts.mtimeMs });
    }
  }
  return files.toSorted((a, b) => a.written - b.written).at(-1);
}

function ignoreMissingPath(error: NodeJS.ErrnoException): undefined {
  if (error.code === 'ENOENT' || error.code === 'ENOTDIR') return undefined;
  throw error;
}
