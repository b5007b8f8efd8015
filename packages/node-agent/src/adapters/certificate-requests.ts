import { resources } from '@gardener-inplace/api';
import { isKubeError, type KubeClient, type KubeObject } from '@gardener-inplace/kube-runtime';
import type {
  CertificateRequester,
  CertificateSubject,
  Clock,
} from '@gardener-inplace/node-update';
import { monotonic } from '@gardener-inplace/node-update/internal';

interface SigningRequest extends KubeObject {
  readonly spec?: object;
  readonly status?: {
    /** Base64 of PEM. */
    readonly certificate?: string;
    readonly conditions?: readonly { readonly type: string; readonly message?: string }[];
  };
}

const poll = 2_000;
const deadline = 15 * 60_000;
const lifetimeSeconds = 720 * 3600;

/**
 * Requests client certificates with CertificateSigningRequests. Another component must approve
 * them.
 *
 * @source gardener-node-agent, `RequestAndStoreKubeconfig`
 */
export const createCertificateRequester = (
  client: KubeClient,
  clock: Clock,
): CertificateRequester => ({
  request: async (subject, signal) => {
    const { request, key } = await newRequest(subject);
    const { metadata } = await client.create<SigningRequest>(
      resources.certificateSigningRequests,
      {
        metadata: { generateName: 'node-agent-csr-' },
        spec: {
          request: Buffer.from(request).toString('base64'),
          signerName: 'kubernetes.io/kube-apiserver-client',
          usages: ['digital signature', 'client auth'],
          expirationSeconds: lifetimeSeconds,
        },
      },
      { signal },
    );
    const name = metadata?.name ?? '';
    return { certificate: await signedCertificate(client, clock, name, signal), key };
  },
});

/**
 * The certificate may be signed late, and the API server may be unavailable meanwhile. Only a
 * refusal or the deadline ends the wait.
 */
async function signedCertificate(
  client: KubeClient,
  clock: Clock,
  name: string,
  signal: AbortSignal,
): Promise<string> {
  const end = monotonic(clock) + deadline;
  for (;;) {
    const request = await client
      .get<SigningRequest>(resources.certificateSigningRequests, { name }, { signal })
      .catch(unlessGone);
    const { certificate, conditions } = request?.status ?? {};
    if (certificate !== undefined) return Buffer.from(certificate, 'base64').toString('utf8');
    const refusal = conditions?.find(({ type }) => type === 'Denied' || type === 'Failed');
    if (refusal !== undefined) {
      throw new Error(
        `CertificateSigningRequest ${name} was ${refusal.type.toLowerCase()}: ${refusal.message ?? 'no message'}`,
      );
    }
    if (monotonic(clock) >= end) {
      throw new Error(
        `CertificateSigningRequest ${name} was not signed within ${deadline / 1000} s; "kubectl certificate approve ${name}" does it by hand`,
      );
    }
    await clock.sleep(poll, signal);
  }
}

/**
 * An answer about the request itself is final; no answer, or one about the server's health, is
 * none.
 */
function unlessGone(error: unknown): undefined {
  if (
    isKubeError(error) &&
    (error.code === 0 || error.code === 429 || error.code >= 500) &&
    error.reason !== 'ClientAborted'
  ) {
    return undefined;
  }
  throw error;
}

/** Loaded only when credentials are rotated: the library is large. */
async function newRequest({
  commonName,
  organization,
}: CertificateSubject): Promise<{ readonly request: string; readonly key: string }> {
  await import('reflect-metadata');
  const { PemConverter, Pkcs10CertificateRequestGenerator } = await import('@peculiar/x509');
  const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' } as const;
  const keys = await crypto.subtle.generateKey(algorithm, true, ['sign', 'verify']);
  const request = await Pkcs10CertificateRequestGenerator.create({
    name: [{ O: [organization] }, { CN: [commonName] }],
    keys,
    signingAlgorithm: algorithm,
  });
  return {
    request: request.toString('pem'),
    key: PemConverter.encode(
      await crypto.subtle.exportKey('pkcs8', keys.privateKey),
      'PRIVATE KEY',
    ),
  };
}
