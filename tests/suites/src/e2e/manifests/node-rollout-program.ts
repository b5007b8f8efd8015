import { runNodeRollout } from '@gardener-inplace/controller';
import { createEventRecorder, createKubeClient } from '@gardener-inplace/kube-runtime';

const client = await createKubeClient({ userAgent: 'node-rollout/1' });
const recorder = createEventRecorder({ client, reportingController: 'example.com/node-rollout' });
await runNodeRollout(
  {
    client,
    recorder,
    labels: { pool: 'metal' },
    lease: { namespace: 'node-rollout', name: 'metal' },
    target: 'v3',
    // Only the disruption budget keeps the nodes apart.
    policy: { maxUnavailable: 2, canary: 1 },
    isFinal: ({ isComplete }) => isComplete,
    onWarning: console.warn,
  },
  new AbortController().signal,
);
await recorder.stop();
await client.close();
console.log('v3 is complete');
