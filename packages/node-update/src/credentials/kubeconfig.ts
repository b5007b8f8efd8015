import { parseYamlDocuments } from '@gardener-inplace/kube-runtime/yaml';
import { decodeText, kubeconfigYaml } from '@gardener-inplace/kube-runtime/internal';

export type KubeconfigFields = Readonly<Record<string, unknown>>;

/** What a kubeconfig's current context leads to. */
export interface KubeconfigTarget {
  /** With `server` and whatever else it takes to reach it: `tls-server-name`, `proxy-url`, … */
  readonly cluster: KubeconfigFields;
  readonly user: KubeconfigFields;
}

export type Identity =
  /** Both PEM. */
  | { readonly certificate: string | Uint8Array; readonly key: string | Uint8Array }
  | { readonly token: string };

/** The certificate authorities themselves, or the file in which the reader finds them. */
export type Authorities = { readonly data: Uint8Array } | { readonly file: string };

const clusterName = 'default-cluster';
const userName = 'default-auth';
const contextName = 'default-context';

/**
 * A kubeconfig of one cluster, one user, one context that names both. Its text is JSON, which is
 * YAML.
 *
 * @param authorities in place of those that `cluster` has
 */
export const renderKubeconfig = (
  cluster: KubeconfigFields,
  authorities: Authorities | undefined,
  identity: Identity,
): string =>
  render({
    cluster: authorities === undefined ? cluster : withAuthorities(cluster, authorities),
    user: buildUser(identity),
  });

function render({ cluster, user }: KubeconfigTarget): string {
  const value = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: clusterName, cluster }],
    users: [{ name: userName, user }],
    contexts: [{ name: contextName, context: { cluster: clusterName, user: userName } }],
    'current-context': contextName,
  };
  return `${JSON.stringify(value, undefined, 2)}\n`;
}

/**
 * The same kubeconfig with other authorities; `undefined` where it has them already, or where
 * somebody else wrote it.
 */
export async function withOtherAuthorities(
  kubeconfig: Uint8Array,
  data: Uint8Array,
): Promise<string | undefined> {
  const text = new TextDecoder().decode(kubeconfig);
  const target = await parseKubeconfigTarget(text);
  if (
    target === undefined ||
    render(target) !== text ||
    !('certificate-authority-data' in target.cluster)
  ) {
    return undefined;
  }
  const changed = render({ ...target, cluster: withAuthorities(target.cluster, { data }) });
  return changed === text ? undefined : changed;
}

function withAuthorities(cluster: KubeconfigFields, authorities: Authorities): KubeconfigFields {
  const { 'certificate-authority': _, 'certificate-authority-data': __, ...rest } = cluster;
  // Clients refuse a kubeconfig that has both.
  if (cluster['insecure-skip-tls-verify'] === true) return rest;
  return 'file' in authorities
    ? { ...rest, 'certificate-authority': authorities.file }
    : { ...rest, 'certificate-authority-data': base64(authorities.data) };
}

const buildUser = (identity: Identity): KubeconfigFields =>
  'token' in identity
    ? { token: identity.token }
    : {
        'client-certificate-data': base64(identity.certificate),
        'client-key-data': base64(identity.key),
      };

/** `undefined` if the text is not a kubeconfig or its context names no server. */
export async function parseKubeconfigTarget(
  kubeconfig: Uint8Array | string,
): Promise<KubeconfigTarget | undefined> {
  let value: unknown;
  try {
    value = parseYamlDocuments(
      typeof kubeconfig === 'string' ? kubeconfig : decodeText(kubeconfig),
      kubeconfigYaml,
    )[0]?.value;
  } catch {
    return undefined;
  }
  const context = field(
    findNamedEntry(value, 'contexts', field(value, 'current-context')),
    'context',
  );
  const cluster = asFields(
    field(findNamedEntry(value, 'clusters', field(context, 'cluster')), 'cluster'),
  );
  const user = asFields(field(findNamedEntry(value, 'users', field(context, 'user')), 'user'));
  return typeof cluster['server'] === 'string' && cluster['server'] !== ''
    ? { cluster, user }
    : undefined;
}

/** The entry of that name; the first one where none has it. */
function findNamedEntry(value: unknown, list: string, name: unknown): unknown {
  const entries = field(value, list);
  return Array.isArray(entries)
    ? (entries.find((entry) => field(entry, 'name') === name) ?? entries[0])
    : undefined;
}

const asFields = (value: unknown): KubeconfigFields =>
  typeof value === 'object' && value !== null ? (value as KubeconfigFields) : {};
const field = (value: unknown, key: string): unknown => asFields(value)[key];

const base64 = (bytes: string | Uint8Array): string =>
  Buffer.from(bytes as Uint8Array).toString('base64');
