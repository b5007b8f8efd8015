import { parseVersion } from '@gardener-inplace/api';
import { buildMatching } from './matching.js';
import { allQuestions } from './questions.js';
import {
  type WebhookConfigurationOptions,
  webhookOptionsFormat,
  type WebhookPlace,
} from './webhook-options.js';

/**
 * The ValidatingWebhookConfiguration for `gardener-inplace-admission`. Every webhook fails closed,
 * and match conditions filter out the writes that it would allow anyway. Pods in `kube-system` and
 * in the program's own namespace are exempt, so that an outage cannot block its own repair. Shoots
 * and MachineDeployments are checked in every namespace, because many of Gardener's own Shoots are
 * in `garden`.
 *
 * @throws ConfigError with every invalid option.
 * @example
 * webhookConfiguration({
 *   at: { service: { namespace: 'garden', name: 'gardener-inplace-admission' } },
 *   authority,
 * });
 */
export function webhookConfiguration(options: WebhookConfigurationOptions): object {
  webhookOptionsFormat.check(options, 'webhookConfiguration');
  const { name = 'gardener-inplace', at, authority, questions = allQuestions, server } = options;
  const otherNamespaces = {
    matchExpressions: [
      { key: 'kubernetes.io/metadata.name', operator: 'NotIn', values: exemptNamespaces(at) },
    ],
  };
  return {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name },
    webhooks: questions.flatMap((question) => {
      const { rules, matchConditions } = buildMatching(question, server);
      if (rules.length === 0) return [];
      return {
        name: `${question}.inplace.gardener.cloud`,
        clientConfig: {
          ...buildClientConfig(at, `/validate/${question}`),
          caBundle: Buffer.from(authority).toString('base64'),
        },
        // A stored change is carried out on the nodes, and an in-place update cannot be undone.
        failurePolicy: 'Fail',
        rules,
        ...(hasMatchConditions(server?.version) && { matchConditions }),
        ...(question === 'declared-features' && { namespaceSelector: otherNamespaces }),
        matchPolicy: 'Equivalent',
        sideEffects: 'None',
        admissionReviewVersions: ['v1'],
        timeoutSeconds: 5,
      };
    }),
  };
}

/** Match conditions are on by default since Kubernetes 1.28. */
function hasMatchConditions(version: string | undefined): boolean {
  const parsed = parseVersion(version ?? '');
  return !parsed.ok || parsed.value.major !== 1 || parsed.value.minor >= 28;
}

export const buildClientConfig = (at: WebhookPlace, path: string): object =>
  at.service === undefined
    ? { url: `${at.url.replace(/\/$/, '')}${path}` }
    : { service: { ...at.service, path } };

const exemptNamespaces = (at: WebhookPlace): readonly string[] =>
  at.service === undefined || at.service.namespace === 'kube-system'
    ? ['kube-system']
    : ['kube-system', at.service.namespace];
