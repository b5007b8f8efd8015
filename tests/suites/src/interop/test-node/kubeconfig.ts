import { parse, stringify } from 'yaml';
import { base64, fromBase64 } from './cluster.js';
import type { Disk } from './disk.js';

type Fields = Readonly<Record<string, string | undefined>>;

/** Agents and kubelets have one cluster and one user. */
interface Kubeconfig {
  readonly clusters?: readonly [{ readonly cluster: Fields }];
  readonly users?: readonly [{ readonly user: Fields }];
}

const read = (text: string): Kubeconfig => (parse(text) as Kubeconfig | null) ?? {};

export const serverOf = (kubeconfig: string): string | undefined =>
  read(kubeconfig).clusters?.[0].cluster['server'];

/** In PEM; empty if there is none. */
export const clientCertificateOf = (kubeconfig: string): string =>
  fromBase64(read(kubeconfig).users?.[0].user['client-certificate-data']);

/** Makes a kubeconfig of the node usable outside it, by embedding the CA file that it names. */
export function withEmbeddedAuthority(disk: Disk, text: string): string {
  const kubeconfig = read(text);
  const entry = kubeconfig.clusters?.[0];
  const { 'certificate-authority': path, ...fields } = entry?.cluster ?? {};
  if (path === undefined) return text;
  const cluster = { ...fields, 'certificate-authority-data': base64(disk.read(path)) };
  return stringify({ ...kubeconfig, clusters: [{ ...entry, cluster }] });
}
