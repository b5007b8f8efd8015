// Checks whether a registry mirror can be reached.
import { get as getPlain } from 'node:http';
import { get as getSecure } from 'node:https';
import { createHttpAgent } from '@gardener-inplace/kube-runtime/internal';
import type { FileSystem, RegistryProbe } from '@gardener-inplace/node-update';
import { messageOf } from '@gardener-inplace/node-update/internal';

type Environment = Readonly<Record<string, string | undefined>>;

const probeTimeoutMilliseconds = 2000;

/** Where Debian, SUSE and Red Hat keep the host's CAs. */
const trustStores = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/pki/tls/certs/ca-bundle.crt',
];

/**
 * Creates the probe. A mirror without CAs of its own is verified against the host's CAs, as
 * containerd does. Those are read for each probe, because a config may add one.
 */
export const createRegistryProbe = (
  files: Pick<FileSystem, 'read'>,
  env: Environment = process.env,
): RegistryProbe => ({
  probe: async (url, authorities, signal) => {
    const trusted =
      authorities.length > 0
        ? authorities
        : await Promise.all(trustStores.map((path) => files.read(path)));
    return requestOnce(
      url,
      trusted.filter((pem) => pem !== undefined),
      signal,
      env,
    );
  },
});

/**
 * Sends one GET without credentials, through the environment's proxy. Resolves to undefined for any
 * response, or else to the error message. Redirects are not followed, and the body is not read.
 */
const requestOnce = (
  url: string,
  authorities: readonly Uint8Array[],
  signal: AbortSignal,
  env: Environment,
): Promise<string | undefined> =>
  new Promise<undefined>((resolve, reject) => {
    signal.throwIfAborted();
    const get = new URL(url).protocol === 'http:' ? getPlain : getSecure;
    const trust = authorities.length > 0 ? { ca: authorities.map((pem) => Buffer.from(pem)) } : {};
    const agent = createHttpAgent(url, env);
    const request = get(url, { agent, ...trust }, (response) => {
      resolve(undefined);
      response.destroy();
    });

    // The HTTP agent is destroyed, because destroying the request would not end its wait for a
    // proxy.
    const stop = (): void => {
      reject(new Error(`no answer within ${probeTimeoutMilliseconds / 1000} s`));
      agent.destroy();
    };
    const timer = setTimeout(stop, probeTimeoutMilliseconds);
    signal.addEventListener('abort', stop);
    request.on('error', reject).once('close', () => {
      clearTimeout(timer);
      signal.removeEventListener('abort', stop);
    });
  }).catch((error: unknown) => {
    signal.throwIfAborted();
    return messageOf(error);
  });
