import type { Pod } from '@gardener-inplace/api';
import { requiredForScheduling } from '@gardener-inplace/declared-features';
import { type Effort, timeAgainst } from '../measure.js';
import type { Comparison } from '../row.js';

export const requiredFeaturesRow = 'features that a pod requires, against parsing';

const pod: Pod = {
  metadata: { name: 'web-0', namespace: 'shop', labels: { app: 'web' } },
  spec: {
    containers: ['web', 'proxy', 'log-shipper'].map((name) => ({
      name,
      image: `example.org/shop/${name}:1.0.0`,
      resources: {
        requests: { cpu: '100m', memory: '128Mi' },
        limits: { cpu: '1', memory: '256Mi' },
      },
      restartPolicyRules: [
        { action: 'RestartAllContainers', exitCodes: { operator: 'In', values: [42] } },
      ],
    })),
  },
};

/** The features that a pod needs, against the least that anybody does with a pod: parsing it. */
export const requiredFeatures = (effort: Effort): Comparison => {
  const json = JSON.stringify(pod);
  const ours = () => requiredForScheduling(pod, '1.37.0');
  return {
    name: requiredFeaturesRow,
    input: `a pod of 3 containers, ${json.length} bytes of JSON`,
    ...timeAgainst(ours, { name: 'parsing the pod', work: () => JSON.parse(json) }, effort),
    limit: 1,
  };
};
