import { X509Certificate } from 'node:crypto';
import type { ConfigProblem, ConfigSchema } from '@gardener-inplace/kube-runtime';
import { configTypes, defineConfig } from '@gardener-inplace/kube-runtime/internal';
import { admissionFields, versionProblems } from './config.js';
import { allQuestions, type WebhookQuestion } from './questions.js';

/** Where the API server reaches the webhook. */
export type WebhookPlace =
  /** `https://HOST:PORT`, for a webhook outside the cluster. */
  | { readonly url: string; readonly service?: undefined }
  /** The default port is 443. */
  | {
      readonly service: {
        readonly namespace: string;
        readonly name: string;
        readonly port?: number;
      };
      readonly url?: undefined;
    };

/** Options of `webhookConfiguration`. */
export interface WebhookConfigurationOptions {
  /** Name of the object. Default: `gardener-inplace`. */
  readonly name?: string;
  /** Where the API server reaches the webhook: a URL or a Service. */
  readonly at: WebhookPlace;
  /** PEM of the CA that signed the serving certificate. Concatenate both CAs during a rotation. */
  readonly authority: string;
  /** What to check. Default: everything. */
  readonly questions?: readonly WebhookQuestion[];
  /**
   * Version and gates of the API server, as the webhook has them. Checks that they turn off are
   * left out. Default: none is left out.
   */
  readonly server?: {
    readonly version: string;
    readonly featureGates?: Readonly<Record<string, boolean>>;
  };
}

const { name, fixedPort, object } = configTypes;

const authorityProblem = {
  detail: 'must be certificates in PEM, and nothing else',
  help: "pass the CA's certificate, usually from ca.crt",
};

/**
 * This accepts any value, because an error of the schema would show it, and a user may pass a
 * private key by mistake. `authorityProblems` checks it instead.
 */
export const authoritySchema: ConfigSchema = { description: authorityProblem.help };

export const authorityProblems = (authority: unknown): readonly ConfigProblem[] =>
  isAuthority(authority) ? [] : [{ path: 'authority', ...authorityProblem }];

export const questionsSchema: ConfigSchema = {
  type: 'array',
  title: 'a non-empty list without duplicates',
  minItems: 1,
  uniqueItems: true,
  items: { enum: allQuestions },
  description: `What to check: ${allQuestions.join(', ')}.`,
};

const webhookOptionFields: Readonly<Record<keyof WebhookConfigurationOptions, ConfigSchema>> = {
  name: name('Name of the ValidatingWebhookConfiguration.'),
  at: object('Where the API server reaches the webhook.', {
    url: {
      type: 'string',
      pattern: '^https://[^@?#\\s]+$',
      title: 'an https URL without user, query or fragment',
      writeOnly: true,
    },
    service: object(
      'The Service of the webhook.',
      {
        namespace: name('Namespace of the Service.'),
        name: name('Name of the Service.'),
        port: fixedPort('Port of the Service.'),
      },
      ['namespace', 'name'],
    ),
  }),
  authority: authoritySchema,
  questions: questionsSchema,
  server: object(
    'The API server that calls the webhook.',
    { version: admissionFields.kubernetesVersion, featureGates: admissionFields.featureGates },
    ['version'],
  ),
};

export const webhookOptionsFormat = defineConfig<WebhookConfigurationOptions>(
  object('Options of webhookConfiguration.', webhookOptionFields, ['at', 'authority']),
  ({ at, authority, server }) => [
    ...placeProblems((at ?? {}) as Record<string, unknown>),
    ...authorityProblems(authority),
    ...versionProblems('server.version', (server as { version?: unknown } | undefined)?.version),
  ],
);

function placeProblems({ url, service }: Record<string, unknown>): readonly ConfigProblem[] {
  if ((url === undefined) === (service === undefined)) {
    return [{ path: 'at', detail: 'must be either url or service', help: 'set exactly one' }];
  }
  return typeof url !== 'string' || URL.canParse(url)
    ? []
    : [{ path: 'at.url', detail: 'is not a URL', help: 'write https://HOST:PORT' }];
}

const pemHeader = /-----BEGIN /g;
const pemCertificate = /-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g;

const isAuthority = (value: unknown): boolean => {
  if (typeof value !== 'string') return false;
  const pemBlocks = value.match(pemHeader) ?? [];
  const certificates = value.match(pemCertificate) ?? [];
  return (
    certificates.length > 0 &&
    certificates.length === pemBlocks.length &&
    certificates.every(isCertificate)
  );
};

const isCertificate = (pem: string): boolean => {
  try {
    return new X509Certificate(pem) instanceof X509Certificate;
  } catch {
    return false;
  }
};
