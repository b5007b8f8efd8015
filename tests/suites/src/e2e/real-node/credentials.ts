import { randomBytes } from 'node:crypto';
import { rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { resources } from '@gardener-inplace/api';
import {
  type Authority,
  type ControlPlaneOptions,
  createAuthority,
  serviceAccountKeys,
} from '@gardener-inplace-tests/cluster/control-plane';
import type { KubeClient, KubeObject } from '@gardener-inplace/kube-runtime';
import { bind } from '../rights.js';

/** One generation of what a rotation replaces. */
export interface Generation {
  readonly authority: Authority;
  readonly accounts: { readonly publicKey: string; readonly key: string };
}

export const createGeneration = async (name: string): Promise<Generation> => ({
  authority: await createAuthority(name),
  accounts: await serviceAccountKeys(),
});

/**
 * The nodes have a certificate authority of their own, so that it can be replaced while the control
 * plane and the suite keep theirs. Nodes reach the API server as `localhost`, and get a certificate
 * from their authority under that name.
 */
export interface Credentials {
  readonly first: Generation;
  readonly options: Required<
    Pick<ControlPlaneOptions, 'authority' | 'apiServerFlags' | 'controllerManagerFlags'>
  >;
  /**
   * Trusts both generations. As in Gardener, the older one serves and the newer one signs. Restart
   * the API server afterwards.
   */
  use(older: Generation, newer?: Generation): Promise<void>;
}

export async function createCredentials(folder: string): Promise<Credentials> {
  const [authority, first] = await Promise.all([createAuthority(), createGeneration('nodes-1')]);
  const file = (name: string): string => join(folder, `${name}.pem`);
  const write = async (name: string, ...blocks: string[]): Promise<void> => {
    await writeFile(file('draft'), blocks.join('\n'), { mode: 0o600 });
    await rename(file('draft'), file(name));
  };
  const use: Credentials['use'] = async (older, newer = older) => {
    const server = await older.authority.server('localhost');
    await write(
      'clients',
      authority.certificate,
      older.authority.certificate,
      newer.authority.certificate,
    );
    await write('server', server.certificate, server.key);
    await write('signer', newer.authority.certificate, newer.authority.key);
    await write('accounts', older.accounts.publicKey, newer.accounts.publicKey);
    await write('account-signer', newer.accounts.key);
  };
  await use(first);
  const apiServerFlags = [
    '--enable-bootstrap-token-auth',
    `--client-ca-file=${file('clients')}`,
    `--tls-sni-cert-key=${file('server')},${file('server')}:localhost`,
    `--service-account-key-file=${file('accounts')}`,
    `--service-account-signing-key-file=${file('account-signer')}`,
  ];
  // kube-controller-manager reloads this file when it changes.
  const controllerManagerFlags = [
    `--cluster-signing-cert-file=${file('signer')}`,
    `--cluster-signing-key-file=${file('signer')}`,
  ];
  return { first, use, options: { authority, apiServerFlags, controllerManagerFlags } };
}

/** A token that may request certificates and nothing else. */
export async function createBootstrapToken(client: KubeClient): Promise<string> {
  const id = randomBytes(3).toString('hex');
  const secret = randomBytes(8).toString('hex');
  await client.create(resources.secrets, {
    metadata: { namespace: 'kube-system', name: `bootstrap-token-${id}` },
    type: 'bootstrap.kubernetes.io/token',
    stringData: {
      'token-id': id,
      'token-secret': secret,
      'usage-bootstrap-authentication': 'true',
    },
  } as KubeObject);
  await bind(
    client,
    { kind: 'Group', name: 'system:bootstrappers' },
    { kind: 'ClusterRole', name: 'system:node-bootstrapper' },
  );
  return `${id}.${secret}`;
}

/** Name of a service account, and of the Secret from which agents copy its token. */
export const tokenSecret = 'log-shipper';

/**
 * Puts a token that is signed with the current key into the Secret, as Gardener's token requestor
 * does.
 */
export async function issueToken(kubectl: (...args: string[]) => Promise<string>): Promise<string> {
  const token = (await kubectl('--namespace=kube-system', 'create', 'token', tokenSecret)).trim();
  await kubectl(
    '--namespace=kube-system',
    'patch',
    'secret',
    tokenSecret,
    '--patch',
    JSON.stringify({ stringData: { token } }),
  );
  return token;
}
