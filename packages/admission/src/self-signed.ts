// A certificate without an issuer: each pod makes its own, and adds it to the registration's
// `caBundle`. No key ever leaves its pod.
import { KeyObject, X509Certificate } from 'node:crypto';
import { resources } from '@gardener-inplace/api';
import {
  type Clock,
  type KubeClient,
  type KubeObject,
  type Logger,
  type Manifest,
  systemClock,
} from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';
import type { CertificatePair } from './certificate.js';

/**
 * The registration for a certificate that the user provides has a different name, and Helm owns its
 * `caBundle`. If both had one name, a Helm rollback to that one would conflict with the pods'
 * writes to `caBundle`.
 */
export const selfSignedName = 'gardener-inplace-pools-self-signed';

interface Registration extends KubeObject {
  readonly webhooks?: readonly {
    readonly clientConfig: {
      readonly caBundle?: string;
      readonly service?: { readonly name: string; readonly namespace: string };
    };
  }[];
}

/** The oldest drop out of the `caBundle`. A pod that still runs adds its certificate again. */
const maximumCertificates = 20;
const retryMilliseconds = 2000;
const repeatMilliseconds = 30_000;
const dayMilliseconds = 86_400_000;
const certificatePattern = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----\n/g;

async function createCertificate(host: string): Promise<CertificatePair> {
  // The x509 library needs this polyfill while it loads.
  await import('reflect-metadata');
  const x509 = await import('@peculiar/x509');
  const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
  const keys = await crypto.subtle.generateKey(algorithm, true, ['sign', 'verify']);
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    name: [{ CN: [crypto.randomUUID()] }],
    keys,
    signingAlgorithm: algorithm,
    notBefore: new Date(Date.now() - dayMilliseconds),
    notAfter: new Date(Date.now() + 3650 * dayMilliseconds),
    extensions: [new x509.SubjectAlternativeNameExtension([{ type: 'dns', value: host }])],
  });
  return {
    cert: new X509Certificate(certificate.toString('pem')).toString(),
    key: String(KeyObject.from(keys.privateKey).export({ type: 'pkcs8', format: 'pem' })),
  };
}

/**
 * Resolves once the API server trusts the certificate, or with undefined if the signal aborts
 * first. Until the signal, it adds the certificate again whenever the registration has lost it.
 */
export function registerSelfSigned(
  client: KubeClient,
  log: Logger,
  signal: AbortSignal,
  clock = systemClock,
): Promise<CertificatePair | undefined> {
  const registrar = new CertificateRegistrar(client, log, clock);
  return new Promise((resolve) => {
    void registrar.run(signal, resolve).then(() => resolve(undefined));
  });
}

class CertificateRegistrar {
  /** Made after the first read of the registration, which names the Service. */
  private pair: CertificatePair | undefined;

  constructor(
    private readonly client: KubeClient,
    private readonly log: Logger,
    private readonly clock: Clock,
  ) {}

  async run(signal: AbortSignal, onTrusted: (pair: CertificatePair) => void): Promise<void> {
    let lastFailure: string | undefined;
    while (!signal.aborted) {
      const err: unknown = await this.register(signal).then(onTrusted, (error: unknown) => error);
      const failure = err instanceof Error ? err.message : undefined;
      if (failure !== undefined && failure !== lastFailure && !signal.aborted) {
        this.log.warn({ err }, 'Webhook certificate is not registered yet');
      }
      lastFailure = failure;
      const pause = failure === undefined ? repeatMilliseconds : retryMilliseconds;
      await sleep(this.clock, pause, signal).catch(() => undefined);
    }
  }

  private async register(signal: AbortSignal): Promise<CertificatePair> {
    const kind = resources.validatingWebhookConfigurations;
    const key = { name: selfSignedName };
    const { metadata, webhooks = [] } = await this.client.get<Registration>(kind, key, { signal });
    const { service, caBundle = '' } = webhooks[0]?.clientConfig ?? {};
    if (service === undefined) throw new Error(`${selfSignedName} names no Service`);
    this.pair ??= await createCertificate(`${service.name}.${service.namespace}.svc`);
    const trusted: readonly string[] = atob(caBundle).match(certificatePattern) ?? [];
    if (trusted.includes(this.pair.cert)) return this.pair;

    const bundle = [...trusted, this.pair.cert].slice(-maximumCertificates).join('');
    const body = [
      { op: 'replace', path: '/metadata/resourceVersion', value: metadata?.resourceVersion },
      { op: 'add', path: '/webhooks/0/clientConfig/caBundle', value: btoa(bundle) },
    ] as const;
    await this.client.patch(kind, key, { type: 'json', body }, { signal });
    this.log.info({ registration: selfSignedName }, 'Webhook certificate registered');
    return this.pair;
  }
}

export const selfSignedAccess = {
  apiGroups: [resources.validatingWebhookConfigurations.group],
  resources: [resources.validatingWebhookConfigurations.plural],
  resourceNames: [selfSignedName],
  verbs: ['get', 'patch'],
};

const fixedFields = [
  'name',
  'rules',
  'clientConfig.?service',
  'clientConfig.?url',
  'failurePolicy',
];

/**
 * An admission policy that keeps the webhook from redirecting its own registration. With RBAC alone
 * it could rewrite its rules, and so receive every Secret that is written.
 */
export function selfSignedGuard(user: string): readonly Manifest[] {
  const apiVersion = 'admissionregistration.k8s.io/v1';
  const metadata = { name: selfSignedName };
  const { apiGroups, resources: plurals } = selfSignedAccess;
  const unchanged = fixedFields.map(
    (field) => `object.webhooks[0].${field} == oldObject.webhooks[0].${field}`,
  );
  const spec = {
    failurePolicy: 'Fail',
    matchConstraints: {
      resourceRules: [
        { apiGroups, apiVersions: ['*'], operations: ['UPDATE'], resources: plurals },
      ],
    },
    matchConditions: [
      { name: 'webhook', expression: `request.userInfo.?username.orValue("") == "${user}"` },
    ],
    validations: [
      {
        expression: ['size(object.webhooks) == 1', ...unchanged].join(' && '),
        message: 'the webhook may only add its certificate',
      },
    ],
  };
  return [
    { apiVersion, kind: 'ValidatingAdmissionPolicy', metadata, spec },
    {
      apiVersion,
      kind: 'ValidatingAdmissionPolicyBinding',
      metadata,
      spec: { policyName: selfSignedName, validationActions: ['Deny'] },
    },
  ];
}
