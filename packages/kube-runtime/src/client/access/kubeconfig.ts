import { dirname, isAbsolute, join, resolve } from 'node:path';
import { isRecord } from '../../record.js';
import { describeReadFailure, readTextFile } from '../../text/read-text-file.js';
import { YamlError } from '../../yaml/syntax.js';
import { isKubeError, unusableConfig } from '../error.js';
import { checkTarget } from './check-target.js';
import { firstDocument } from './document.js';
import type { ExecPlugin } from './exec-plugin.js';

export interface KubeconfigCluster {
  readonly server?: string;
  readonly 'certificate-authority'?: string;
  readonly 'certificate-authority-data'?: string;
  readonly 'insecure-skip-tls-verify'?: boolean;
  readonly 'tls-server-name'?: string;
  readonly 'proxy-url'?: string;
  readonly 'disable-compression'?: boolean;
  readonly extensions?: readonly { readonly name?: string; readonly extension?: unknown }[];
}

export interface KubeconfigUser {
  readonly token?: string;
  readonly tokenFile?: string;
  readonly 'client-certificate'?: string;
  readonly 'client-certificate-data'?: string;
  readonly 'client-key'?: string;
  readonly 'client-key-data'?: string;
  readonly username?: string;
  readonly password?: string;
  readonly as?: string;
  readonly 'as-uid'?: string;
  readonly 'as-groups'?: readonly string[];
  readonly 'as-user-extra'?: Readonly<Record<string, readonly string[]>>;
  readonly exec?: ExecPlugin;
  readonly 'auth-provider'?: unknown;
}

interface KubeconfigContext {
  readonly cluster?: string;
  readonly user?: string;
  readonly namespace?: string;
}

export interface Kubeconfig {
  readonly 'current-context'?: string;
  readonly clusters: ReadonlyMap<string, KubeconfigCluster>;
  readonly users: ReadonlyMap<string, KubeconfigUser>;
  readonly contexts: ReadonlyMap<string, KubeconfigContext>;
}

/** What one context points at. */
export interface KubeconfigTarget {
  readonly context: KubeconfigContext;
  readonly cluster: KubeconfigCluster;
  readonly user: KubeconfigUser;
}

type Fields = Readonly<Record<string, unknown>>;

/** Go reads null as an empty value: a field is then absent, and an argument is the empty string. */
const replaceNulls = (value: unknown, field: string): unknown => {
  if (field === 'extensions' && Array.isArray(value)) return value.filter((item) => item !== null);
  if (field === 'args' && Array.isArray(value)) return value.map((item: unknown) => item ?? '');
  return ['exec', 'as-user-extra'].includes(field) && isRecord(value) ? withoutEmpty(value) : value;
};

/** Empty fields count as absent, as in kubectl. */
const withoutEmpty = (fields: Fields): Fields =>
  Object.fromEntries(
    Object.entries(fields).flatMap(([field, value]) =>
      value === null || value === '' ? [] : [[field, replaceNulls(value, field)]],
    ),
  );

/**
 * `[{name, cluster: {…}}]` as a map; of two entries with one name the first counts. A missing name
 * is the empty one.
 */
const indexByName = <T>(list: unknown, key: string): ReadonlyMap<string, T> => {
  const entries = new Map<string, T>();
  for (const entry of Array.isArray(list) ? list.filter(isRecord) : []) {
    const name = entry['name'] ?? '';
    if (typeof name === 'string' && !entries.has(name)) {
      entries.set(name, withoutEmpty(isRecord(entry[key]) ? entry[key] : {}) as T);
    }
  }
  return entries;
};

const withAbsolutePaths = <T extends object>(entry: T, directory: string | undefined): T => {
  if (directory === undefined) return entry;
  const absolute = (name: string, value: unknown) =>
    pathFields.has(name) && typeof value === 'string' && value !== '' && !isAbsolute(value)
      ? join(directory, value)
      : value;
  return Object.fromEntries(
    Object.entries(entry).map(([name, value]) => [name, absolute(name, value)]),
  ) as T;
};
const pathFields = new Set([
  'certificate-authority',
  'client-certificate',
  'client-key',
  'tokenFile',
]);

const mapValues = <T, R>(
  map: ReadonlyMap<string, T>,
  change: (value: T) => R,
): ReadonlyMap<string, R> => new Map([...map].map(([name, value]) => [name, change(value)]));

/**
 * A plugin written with a relative path lies beside the kubeconfig; a bare name is searched for in
 * PATH.
 */
const withPluginPath = (user: KubeconfigUser, directory: string | undefined): KubeconfigUser => {
  const command = user.exec?.command;
  if (directory === undefined || typeof command !== 'string') return user;
  if (!command.includes('/') || isAbsolute(command)) return user;
  return { ...user, exec: { ...user.exec, command: join(directory, command) } };
};

/**
 * Reads a kubeconfig's text, YAML or JSON. Relative paths in it are resolved against `directory`.
 */
export const parseKubeconfig = (text: string, directory?: string): Kubeconfig => {
  const document = parseKubeconfigDocument(text);
  const current = document['current-context'];
  return {
    ...(typeof current === 'string' && current !== '' && { 'current-context': current }),
    clusters: mapValues(
      indexByName<KubeconfigCluster>(document['clusters'], 'cluster'),
      (cluster) => withAbsolutePaths(cluster, directory),
    ),
    users: mapValues(indexByName<KubeconfigUser>(document['users'], 'user'), (user) =>
      withPluginPath(withAbsolutePaths(user, directory), directory),
    ),
    contexts: indexByName<KubeconfigContext>(document['contexts'], 'context'),
  };
};

const parseKubeconfigDocument = (text: string): Fields => {
  let document: unknown;
  try {
    document = firstDocument(text) ?? {};
  } catch (failure) {
    if (!(failure instanceof YamlError)) throw failure;
    if (failure.code === 'TOO_DEEP') throw unusableConfig('the kubeconfig is nested too deeply');
    throw unusableConfig(`the kubeconfig is not a YAML or JSON object: ${failure.message}`);
  }
  if (isRecord(document)) return document;
  throw unusableConfig('the kubeconfig is not a YAML or JSON object');
};

/**
 * Merges kubeconfigs as kubectl does: the first entry with a name wins, and so does the first
 * current context.
 */
const mergeKubeconfigs = (configs: readonly Kubeconfig[]): Kubeconfig => {
  const firstWins = <T>(maps: readonly ReadonlyMap<string, T>[]): ReadonlyMap<string, T> =>
    new Map(maps.toReversed().flatMap((map) => [...map]));
  const current = configs
    .map((config) => config['current-context'])
    .find((context) => context !== undefined);
  return {
    ...(current !== undefined && { 'current-context': current }),
    clusters: firstWins(configs.map(({ clusters }) => clusters)),
    users: firstWins(configs.map(({ users }) => users)),
    contexts: firstWins(configs.map(({ contexts }) => contexts)),
  };
};

/**
 * Reads and joins files; a missing one is ignored, an unreadable one is an error. Undefined when
 * none exists.
 */
export const loadKubeconfigs = async (
  paths: readonly string[],
): Promise<Kubeconfig | undefined> => {
  const loaded = await Promise.all(paths.filter((path) => path !== '').map(loadKubeconfig));
  const configs = loaded.filter((config) => config !== undefined);
  return configs.length === 0 ? undefined : mergeKubeconfigs(configs);
};

const loadKubeconfig = async (path: string): Promise<Kubeconfig | undefined> => {
  try {
    return parseKubeconfig(await readTextFile(path), dirname(resolve(path)));
  } catch (failure) {
    if ((failure as { code?: unknown }).code === 'ENOENT') return undefined;
    const cause = isKubeError(failure) ? failure.message : describeReadFailure(failure);
    throw unusableConfig(`the kubeconfig ${path} cannot be read: ${cause}`, path);
  }
};

/** The cluster and the user that a context (default: the current one) points at. */
export const resolveTarget = (
  config: Kubeconfig,
  name = config['current-context'],
): KubeconfigTarget => {
  // Without a context, kubectl takes the cluster and the user that have no name.
  if (name === undefined && !config.clusters.has('')) {
    throw unusableConfig('the kubeconfig has no current context');
  }
  const context = name === undefined ? {} : config.contexts.get(name);
  if (context === undefined) {
    throw unusableConfig(`the kubeconfig has no context ${JSON.stringify(name)}`);
  }
  const cluster = config.clusters.get(context.cluster ?? '');
  if (cluster === undefined) {
    throw unusableConfig(
      `context ${JSON.stringify(name)} refers to the unknown cluster ${JSON.stringify(context.cluster ?? '')}`,
    );
  }
  const needsNoUser = context.user === undefined || /^http:/i.test(String(cluster.server));
  const user = config.users.get(context.user ?? '') ?? (needsNoUser ? {} : undefined);
  if (user === undefined) {
    throw unusableConfig(
      `context ${JSON.stringify(name)} refers to the unknown user ${JSON.stringify(context.user ?? '')}`,
    );
  }
  checkTarget({ context, cluster, user });
  return { context, cluster, user };
};
