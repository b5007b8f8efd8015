// Reads the NodeAgentConfiguration that gardenlet puts on every node for gardener-node-agent. Our
// agent takes the API server, the name of its Secret and the tokens to sync from that file.
import { readdir, readFile, stat } from 'node:fs/promises';
import { durationMilliseconds } from '@gardener-inplace/api';
import type { ConfigSchema } from '@gardener-inplace/kube-runtime';
import {
  configTypes,
  decodeText,
  defineConfig,
  TextError,
} from '@gardener-inplace/kube-runtime/internal';
import type { TokenFile } from '@gardener-inplace/node-update';
import {
  type GardenerTokens,
  parseText,
  ProblemError,
} from '@gardener-inplace/node-update/internal';
import { belowRoot } from '../adapters/below-root.js';

/** The settings that this agent takes from the NodeAgentConfiguration. */
export interface GardenerConfig extends GardenerTokens {
  /** The URL of the Shoot's API server. */
  readonly apiServer?: string | undefined;
  /** The path of the file with the API server's CA certificates. */
  readonly clusterCA?: string | undefined;
  /** Older Gardener versions put the CA certificates here instead of into a file. */
  readonly caBundle?: Uint8Array | undefined;
  /** The name of the Secret that holds the OperatingSystemConfig. */
  readonly secretName?: string | undefined;
  /** The path of the file, if it is that of a control plane node of a self-hosted Shoot. */
  readonly controlPlaneShownBy?: string | undefined;
}

/** The fields of Gardener's file that this agent reads. */
interface NodeAgentConfiguration {
  readonly apiServer?: {
    readonly server?: string;
    readonly caFile?: string;
    readonly caBundle?: string | null;
  };
  readonly bootstrap?: {
    /** gardenlet enables this for control plane pools only, in `ComponentConfig`. */
    readonly controlPlaneNodesEndpoints?: { readonly enabled?: boolean | string };
  };
  readonly controllers?: {
    readonly operatingSystemConfig?: { readonly secretName?: string };
    readonly token?: { readonly syncConfigs?: readonly TokenFile[]; readonly syncPeriod?: string };
  };
}

interface ConfigFile {
  /** The path as the node sees it. Errors name this one. */
  readonly nodePath: string;
  /** The path under which this process opens the file, below the agent's root. */
  readonly localPath: string;
  readonly sizeBytes: number;
  /** In milliseconds since 1970. */
  readonly modifiedAt: number;
}

const configDirectory = '/var/lib/gardener-node-agent';

/** Matches `config.yaml`, and `config-VERSION.yaml` with Gardener's version. */
const configFileName = /^config(?:-.+)?\.yaml$/u;

const maximumBytes = 1024 * 1024;

/**
 * Builds the schema of an object that may have unknown fields, because Gardener adds fields to its
 * file from version to version. If the file has something other than an object there, `writeOnly`
 * keeps that value out of the error message.
 */
const openObject = (
  properties: Readonly<Record<string, ConfigSchema>>,
  required: readonly string[] = [],
): ConfigSchema => ({ type: 'object', properties, required, writeOnly: true });

const tokenFileSchema = openObject(
  { secretName: configTypes.name('Secret.'), path: configTypes.string('File.') },
  ['secretName', 'path'],
);

const configFormat = defineConfig<NodeAgentConfiguration>(
  openObject({
    apiServer: openObject({
      server: { type: 'string' },
      caFile: { type: 'string' },
      caBundle: { type: ['string', 'null'] },
    }),
    bootstrap: openObject({
      controlPlaneNodesEndpoints: openObject({ enabled: { type: ['boolean', 'string'] } }),
    }),
    controllers: openObject({
      operatingSystemConfig: openObject({ secretName: { type: 'string' } }),
      token: openObject({
        syncConfigs: { type: 'array', items: tokenFileSchema },
        syncPeriod: { type: 'string' },
      }),
    }),
  }),
);

/**
 * Reads the settings from the newest NodeAgentConfiguration below `root`. The result is empty on a
 * node without such a file. Rejects with `CONFIG_INVALID` if the file is invalid.
 */
export async function readGardenerConfig(root: string): Promise<GardenerConfig> {
  const file = await findNewestConfigFile(root);
  if (file === undefined) return {};

  const { apiServer = {}, bootstrap = {}, controllers = {} } = await parseConfigFile(file);
  // `parseText` leaves a boolean in YAML as a string.
  const isControlPlane = String(bootstrap.controlPlaneNodesEndpoints?.enabled) === 'true';
  const tokenPeriod = parseSyncPeriod(controllers.token?.syncPeriod, file);

  // An empty string counts as not set.
  return {
    apiServer: apiServer.server || undefined,
    clusterCA: apiServer.caFile || undefined,
    caBundle: apiServer.caBundle ? Buffer.from(apiServer.caBundle, 'base64') : undefined,
    secretName: controllers.operatingSystemConfig?.secretName || undefined,
    tokens: controllers.token?.syncConfigs,
    tokenPeriod,
    controlPlaneShownBy: isControlPlane ? file.nodePath : undefined,
  };
}

/** Returns a function that reads the current `caBundle` from the file each time it is called. */
export function gardenerAuthorities(root: string): () => Promise<Uint8Array | undefined> {
  return async () => (await readGardenerConfig(root)).caBundle;
}

/**
 * Finds the config file that was written last. There are two files during an upgrade or a rollback
 * of Gardener, and after a rollback the one with the higher version is the outdated one.
 */
async function findNewestConfigFile(root: string): Promise<ConfigFile | undefined> {
  const directory = await belowRoot(root, configDirectory, 'followed');
  const names = (await readdir(directory).catch(ignoreMissingPath)) ?? [];

  const files: ConfigFile[] = [];
  for (const name of names) {
    if (!configFileName.test(name)) continue;

    const nodePath = `${configDirectory}/${name}`;
    const localPath = await belowRoot(root, nodePath, 'followed');
    const stats = await stat(localPath).catch(ignoreMissingPath);
    if (stats?.isFile()) {
      files.push({ nodePath, localPath, sizeBytes: stats.size, modifiedAt: stats.mtimeMs });
    }
  }
  return files.toSorted((a, b) => a.modifiedAt - b.modifiedAt).at(-1);
}

function ignoreMissingPath(error: NodeJS.ErrnoException): undefined {
  if (error.code === 'ENOENT' || error.code === 'ENOTDIR') return undefined;
  throw error;
}

/** Reads the file, and checks its content against the schema. */
async function parseConfigFile(file: ConfigFile): Promise<NodeAgentConfiguration> {
  if (file.sizeBytes > maximumBytes) throw invalidConfig(file, 'is larger than 1 MiB');

  const text = await readConfigText(file);
  const content = await parseText(text).catch(() => {
    throw invalidConfig(file, 'is not valid YAML');
  });

  const [problem] = configFormat.problems(content);
  if (problem !== undefined) {
    throw invalidConfig(file, `${problem.path ?? 'the content'} ${problem.detail}`);
  }
  return content as NodeAgentConfiguration;
}

async function readConfigText(file: ConfigFile): Promise<string> {
  try {
    return decodeText(await readFile(file.localPath));
  } catch (error) {
    throw error instanceof TextError ? invalidConfig(file, error.message) : error;
  }
}

/** Converts a duration such as `12h` to milliseconds. */
function parseSyncPeriod(syncPeriod: string | undefined, file: ConfigFile): number | undefined {
  if (syncPeriod === undefined) return undefined;

  const period = durationMilliseconds(syncPeriod);
  if (period.ok && period.value > 0) return period.value;
  throw invalidConfig(file, 'controllers.token.syncPeriod must be a positive duration');
}

function invalidConfig({ nodePath }: ConfigFile, reason: string): ProblemError {
  return new ProblemError({
    code: 'CONFIG_INVALID',
    place: nodePath,
    detail: `${nodePath}: ${reason}`,
    help: "restore the file from the pool's OperatingSystemConfig",
  });
}
