import { timeLibrary } from '@gardener-inplace-tests/oracle/measured-library';
import type { Pod } from '@gardener-inplace/api';
import { requiredForScheduling } from '@gardener-inplace/declared-features';
import { type Effort, timeAgainst } from '../measure.js';
import type { Comparison } from '../row.js';

export const inferenceRow = 'features that a pod requires';

/** Pods of which some use what not every node has. */
const pods: readonly Pod[] = Array.from({ length: 1_000 }, (_, index) => ({
  metadata: { name: `web-${index}`, namespace: 'shop' },
  spec: {
    hostNetwork: index % 7 === 0,
    hostUsers: index % 3 !== 0,
    initContainers: [{ name: 'prepare', image: 'example.org/prepare:1.0.0' }],
    containers: ['web', 'proxy', 'log-shipper'].map((name) => ({
      name,
      image: `example.org/shop/${name}:1.0.0`,
      volumeMounts: [{ name: 'data', mountPath: '/data' }],
      ...(index % 5 === 0
        ? {
            restartPolicyRules: [
              { action: 'RestartAllContainers', exitCodes: { operator: 'In', values: [42] } },
            ],
          }
        : {}),
    })),
  },
}));

/** What a pod requires, against upstream's library. */
export const featureInference = (effort: Effort): Comparison => {
  const library = {
    name: "Kubernetes' Go library",
    timeRound: (roundMs: number) =>
      timeLibrary({ names: [], nodes: [], required: [], pods, roundMs }).inference,
  };
  let turn = 0;
  const ours = () => {
    turn = turn + 1 === pods.length ? 0 : turn + 1;
    return requiredForScheduling(pods[turn] ?? {}, '1.38.0');
  };
  return {
    name: inferenceRow,
    input: `${pods.length} pods of 3 containers in turn`,
    ...timeAgainst(ours, library, effort),
    limit: 5,
  };
};
