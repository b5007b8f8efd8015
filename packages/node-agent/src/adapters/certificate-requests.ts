// Gets the agent a new client certificate through a CertificateSigningRequest.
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

const pollMilliseconds = 2_000;
const deadlineMilliseconds = 15 * 60_000;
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
    const { request, key } = await generateKeyAndRequest(subject);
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
    return { certificate: await waitForCertificate(client, clock, name, signal), key };
  },
});

/**
 * Polls until the request is signed, and returns the certificate. It keeps waiting while the API
 * server is unavailable, and gives up if the request is refused or the deadline passes.
 */
async function waitForCertificate(
  client: KubeClient,
  clock: Clock,
  name: string,
  signal: AbortSignal,
): Promise<string> {
  const end = monotonic(clock) + deadlineMilliseconds;
  for (;;) {
    const request = await client
      .get<SigningRequest>(resources.certificateSigningRequests, { name }, { signal })
      .catch(ignoreTemporaryFailure);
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
        `CertificateSigningRequest ${name} was not signed within ${deadlineMilliseconds / 1000} s; "kubectl certificate approve ${name}" does it by hand`,
      );
    }
    await clock.sleep(pollMilliseconds, signal);
  }
}

/**
 * Ignores a failure that may pass: no response (code 0), throttling, or a server error. Any other
 * error is about the request itself, or means that the caller has aborted.
 */
function ignoreTemporaryFailure(error: unknown): undefined {
  if (!isKubeError(error) || error.reason === 'ClientAborted') throw error;

  const isTemporary = error.code === 0 || error.code === 429 || error.code >= 500;
  if (!isTemporary) throw error;
  return undefined;
}

/**
 * Generates a private key and a signing request, both as PEM. The X.509 library is large, so it is
 * loaded only here, when credentials are rotated.
 */
async function generateKeyAndRequest({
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
