// A certificate without an issuer: each pod makes its own, and adds it to the registration's
// `caBundle`. No key ever leaves its pod.
import { KeyObject, X509Certificate } from 'node:crypto';
import { resources } from '@gardener-inplace/api';
import {
  type KubeClient,
  type KubeObject,
  type Logger,
  type Manifest,
  systemClock,
} from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';
import type { CertificatePair } from './certificate.js';

/**
 * Not the name for a given certificate, whose `caBundle` Helm owns: a rollback to that would end in
 * a conflict.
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

/** Those of pods that have ended drop out in time. A running pod adds its own again. */
const mostCertificates = 20;
const retryMilliseconds = 2000;
const repeatMilliseconds = 30_000;
const day = 86_400_000;

async function createCertificate(host: string): Promise<CertificatePair> {
  // The library needs it before its own first line.
  await import('reflect-metadata');
  const x509 = await import('@peculiar/x509');
  const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
  const keys = await crypto.subtle.generateKey(algorithm, true, ['sign', 'verify']);
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    name: [{ CN: [crypto.randomUUID()] }],
    keys,
    signingAlgorithm: algorithm,
    notBefore: new Date(Date.now() - day),
    notAfter: new Date(Date.now() + 3650 * day),
    extensions: [new x509.SubjectAlternativeNameExtension([{ type: 'dns', value: host }])],
  });
  return {
    cert: new X509Certificate(certificate.toString('pem')).toString(),
    key: String(KeyObject.from(keys.privateKey).export({ type: 'pkcs8', format: 'pem' })),
  };
}

/**
 * Resolves once the API server trusts the certificate, or with undefined after the signal. Until
 * the signal, it restores that trust.
 */
export function selfSigned(
  client: KubeClient,
  log: Logger,
  signal: AbortSignal,
  clock = systemClock,
): Promise<CertificatePair | undefined> {
  const kind = resources.validatingWebhookConfigurations;
  const key = { name: selfSignedName };
  let pair: CertificatePair | undefined;

  async function register(): Promise<void> {
    const { metadata, webhooks: [webhook] = [] } = await client.get<Registration>(kind, key, {
      signal,
    });
    const { service, caBundle = '' } = webhook?.clientConfig ?? {};
    if (service === undefined) throw new Error(`${selfSignedName} names no Service`);
    pair ??= await createCertificate(`${service.name}.${service.namespace}.svc`);
    const trusted: readonly string[] =
      atob(caBundle).match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----\n/g) ?? [];
    if (trusted.includes(pair.cert)) return;
    const body = [
      { op: 'replace', path: '/metadata/resourceVersion', value: metadata?.resourceVersion },
      {
        op: 'add',
        path: '/webhooks/0/clientConfig/caBundle',
        value: btoa([...trusted, pair.cert].slice(-mostCertificates).join('')),
      },
    ] as const;
    await client.patch(kind, key, { type: 'json', body }, { signal });
    log.info({ registration: selfSignedName }, 'Webhook certificate registered');
  }

  async function keepRegistered(onTrusted: () => void): Promise<void> {
    let logged: string | undefined;
    while (!signal.aborted) {
      const err: unknown = await register().then(onTrusted, (error: unknown) => error);
      const failure = err instanceof Error ? err.message : undefined;
      if (failure !== undefined && failure !== logged && !signal.aborted) {
        log.warn({ err }, 'Webhook certificate is not registered yet');
      }
      logged = failure;
      await sleep(
        clock,
        failure === undefined ? repeatMilliseconds : retryMilliseconds,
        signal,
      ).catch(() => undefined);
    }
  }
  return new Promise((resolve) => {
    void keepRegistered(() => resolve(pair)).then(() => resolve(undefined));
  });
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
 * RBAC would also let the webhook rewrite its rules, and so have every Secret that is written sent
 * to it.
 */
export function selfSignedAdmission(user: string): readonly Manifest[] {
  const apiVersion = 'admissionregistration.k8s.io/v1';
  const metadata = { name: selfSignedName };
  const { apiGroups, resources: plurals } = selfSignedAccess;
  const same = fixedFields.map(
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
        expression: ['size(object.webhooks) == 1', ...same].join(' && '),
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
