import { allQuestions, type WebhookQuestion } from './questions.js';
import { type WebhookConfigurationOptions, webhookOptionsFormat, type WebhookPlace } from './webhook-options.js';

interface Rule {
  readonly apiGroups: readonly string[];
  readonly apiVersions: readonly string[];
  readonly resources: readonly string[];
  readonly operations: readonly ('CREATE' | 'UPDATE')[];
}

interface Policy {
  /** What the API server does while the webhook is down: `Fail` refuses writes, `Ignore` allows them. */
  readonly failurePolicy: 'Fail' | 'Ignore';
  readonly rules: readonly Rule[];
  /** Whether the rule can match the webhook's own pods. */
  readonly asksAboutPods?: true;
}

const written = ['CREATE', 'UPDATE'] as const;
const core = (resource: string): Policy => ({
  // Gardener acts on a stored Shoot, and an in-place update cannot be undone.
  failurePolicy: 'Fail',
  rules: [{ apiGroups: ['core.gardener.cloud'], apiVersions: ['v1beta1'], resources: [resource], operations: written }],
});

const policies: Readonly<Record<WebhookQuestion, Policy>> = {
  shoots: core('shoots'),
  cloudprofiles: core('cloudprofiles'),
  namespacedcloudprofiles: core('namespacedcloudprofiles'),
  machinedeployments: {
    // An invalid budget could take down a whole pool.
    failurePolicy: 'Fail',
    rules: [{ apiGroups: ['machine.sapcloud.io'], apiVersions: ['v1alpha1'], resources: ['machinedeployments'], operations: written }],
  },
  'declared-features': {
    // Like upstream's plugin, which runs inside the API server.
    failurePolicy: 'Fail',
    asksAboutPods: true,
    rules: [
      { apiGroups: [''], apiVersions: ['v1'], resources: ['pods', 'pods/resize'], operations: ['UPDATE'] },
      { apiGroups: ['resource.k8s.io'], apiVersions: ['*'], resources: ['resourceslices'], operations: written },
    ],
  },
};

/**
 * The ValidatingWebhookConfiguration for `gardener-inplace-admission`. Every webhook fails closed. Pods in `kube-system` and in the
 * program's own namespace are exempt, so that an outage cannot block its own repair. Shoots and MachineDeployments are checked in every
 * namespace, because many of Gardener's own Shoots are in `garden`.
 *
 * @throws ConfigError with every invalid option.
 * @example webhookConfiguration({ at: { service: { namespace: 'garden', name: 'gardener-inplace-admission' } }, authority });
 */
export function webhookConfiguration(options: WebhookConfigurationOptions): object {
  webhookOptionsFormat.check(options, 'webhookConfiguration');
  const { name = 'gardener-inplace', at, authority, questions = allQuestions } = options;
  const otherNamespaces = { matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator: 'NotIn', values: unasked(at) }] };
  return {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name },
    webhooks: questions.map((question) => {
      const { asksAboutPods, ...policy } = policies[question];
      return {
        name: `${question}.inplace.gardener.cloud`,
        clientConfig: { ...target(at, `/validate/${question}`), caBundle: Buffer.from(authority).toString('base64') },
        ...policy,
        ...(asksAboutPods && { namespaceSelector: otherNamespaces }),
        matchPolicy: 'Equivalent',
        sideEffects: 'None',
        admissionReviewVersions: ['v1'],
        timeoutSeconds: 5,
      };
    }),
  };
}

const target = (at: WebhookPlace, path: string): object =>
  at.service === undefined ? { url: `${at.url.replace(/\/$/, '')}${path}` } : { service: { ...at.service, path } };

const unasked = (at: WebhookPlace): readonly string[] =>
  at.service === undefined || at.service.namespace === 'kube-system' ? ['kube-system'] : ['kube-system', at.service.namespace];
