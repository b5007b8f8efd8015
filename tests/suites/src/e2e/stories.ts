import type { Story } from '../checks/check.js';
import { chartChecks } from './chart/suite.js';
import { declaredFeatures } from './declared-features/suite.js';
import { drain } from './drain/suite.js';
import { drainCheck } from './drain-check/suite.js';
import { helmWait } from './helm-wait.js';
import { image } from './image/suite.js';
import { kubeadm } from './kubeadm/suite.js';
import { manifests } from './manifests/suite.js';
import { webhookDown } from './manifests/webhook-down.js';
import { monitoring } from './prometheus/monitoring.js';
import { prometheusChecks } from './prometheus/suite.js';
import { realNode } from './real-node/suite.js';
import { shellAgent } from './shell-agent.js';
import { lifeChecks } from './simulation/life/life.js';
import { rolloutChecks } from './simulation/rollout/rollout.js';
import { virtualMachines } from './vm/suite.js';
import { wayBack } from './way-back/suite.js';

/** One test each. `image` and `real-node` build kubelets and a machine's disk the first time. */
export const stories: readonly {
  readonly name: string;
  readonly story: Story;
  readonly minutes: number;
}[] = [
  { name: 'declared-features', story: declaredFeatures, minutes: 20 },
  { name: 'manifests', story: manifests, minutes: 20 },
  { name: 'webhook-down', story: webhookDown, minutes: 20 },
  { name: 'drain', story: drain, minutes: 20 },
  { name: 'drain-check', story: drainCheck, minutes: 40 },
  { name: 'way-back', story: wayBack, minutes: 20 },
  { name: 'shell-agent', story: shellAgent, minutes: 20 },
  { name: 'prometheus', story: prometheusChecks, minutes: 20 },
  { name: 'monitoring', story: monitoring, minutes: 20 },
  { name: 'chart', story: chartChecks, minutes: 20 },
  { name: 'helm-wait', story: helmWait, minutes: 20 },
  { name: 'image', story: image, minutes: 60 },
  { name: 'real-node', story: realNode, minutes: 60 },
  { name: 'kubeadm', story: kubeadm, minutes: 60 },
  { name: 'vm', story: virtualMachines, minutes: 60 },
  { name: 'life', story: lifeChecks, minutes: 20 },
  { name: 'rollout', story: rolloutChecks, minutes: 20 },
];
