import type { ControlPlane } from '@gardener-inplace-tests/cluster/control-plane';
import type { AccessRule, KubeClient } from '@gardener-inplace/kube-runtime';
import { compiled } from '../../compiled.js';
import type { Check } from '../../checks/check.js';
import { grant } from '../rights.js';
import { unless } from '../../checks/eventually.js';
import { accountKubeconfig } from './conductor.js';
import { exampleFile, type Roller, rollWith, rollWithExample } from './custom-controller.js';
import type { Installer } from './install.js';

const namespace = 'node-rollout';

// The rights that docs/libraries/controller.md names for `runNodeRollout`, without those for forced
// drains and volumes.
const clusterRules: readonly AccessRule[] = [
  { apiGroups: [''], resources: ['nodes'], verbs: ['get', 'list', 'watch', 'patch'] },
  { apiGroups: [''], resources: ['nodes/status'], verbs: ['patch'] },
  { apiGroups: [''], resources: ['pods'], verbs: ['list', 'watch'] },
  { apiGroups: [''], resources: ['pods/eviction'], verbs: ['create'] },
  { apiGroups: ['policy'], resources: ['poddisruptionbudgets'], verbs: ['list', 'watch'] },
];
const leaseRule = {
  apiGroups: ['coordination.k8s.io'],
  resources: ['leases'],
  verbs: ['get', 'create', 'patch'],
};
const eventRule = {
  apiGroups: ['events.k8s.io'],
  resources: ['events'],
  verbs: ['create', 'patch'],
};

async function grantRights(client: KubeClient): Promise<void> {
  const subject = { kind: 'User', name: `system:serviceaccount:${namespace}:loop` } as const;
  await grant(client, subject, clusterRules);
  await grant(client, subject, [leaseRule, eventRule], namespace);
  await grant(client, subject, [eventRule], 'default');
}

const loop: Roller = {
  name: 'runNodeRollout',
  file: compiled('e2e/manifests/node-rollout-program'),
  target: 'v3',
  prepare: grantRights,
  status: async (_, output) => output.trim().split('\n').at(-1),
};

/**
 * Rolls nodes without Machines with the custom controller, and then again with `runNodeRollout`,
 * each under its own rights.
 */
export async function* nodeRolloutChecks(
  controlPlane: ControlPlane,
  installer: Installer,
): AsyncIterable<Check> {
  const { kubectl } = installer;
  const kubeconfigOf = (name: string): Promise<string> =>
    accountKubeconfig(controlPlane, installer, { name, namespace });
  await kubectl(`apply -f ${exampleFile('manifests.yaml')}`);
  yield await rollWithExample(controlPlane.kubeconfig(), await kubeconfigOf('controller'));

  await kubectl(`create serviceaccount loop -n ${namespace}`);
  yield await rollWith(loop, controlPlane.kubeconfig(), await kubeconfigOf('loop'));
  const events = await kubectl(
    'get events -A --no-headers -o custom-columns=ON:.involvedObject.name,REASON:.reason',
  );
  const wanted = [
    'metal +RolloutStarted',
    'metal-2 +NodeReleased',
    'metal-3 +NodeReleased',
    'metal +RolloutCompleted',
  ];
  const problems = wanted.flatMap((line) =>
    unless(new RegExp(`^${line}`, 'm').test(events), `no Event matches ${line}`),
  );
  yield { title: 'runNodeRollout records Events about nodes and about the rollout', problems };
}
