// Matches a pod to two nodes, and asks what a resize needs, as in KEP-5328.
import { feasibleNodes, requiredForUpdate } from '@gardener-inplace/declared-features';

const rule = { action: 'RestartAllContainers', exitCodes: { operator: 'In', values: [42] } };
const pod = {
  spec: { containers: [{ name: 'main', restartPolicy: 'Never', restartPolicyRules: [rule] }] },
};
const nodes = [
  { metadata: { name: 'old-node' }, status: {} },
  {
    metadata: { name: 'example-node' },
    status: { declaredFeatures: ['RestartAllContainersOnContainerExits'] },
  },
];

const fitting = feasibleNodes(pod, nodes, { version: '1.37.2' }); // the control plane's version
console.log(fitting.map(({ metadata }) => metadata.name));

const withCpu = (cpu) => ({
  spec: { initContainers: [{ name: 'init', resources: { requests: { cpu } } }] },
});
console.log(requiredForUpdate(withCpu('1'), withCpu('2'), '1.37.2').value);
