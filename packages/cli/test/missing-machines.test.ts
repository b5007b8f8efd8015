import { KubeError } from '@gardener-inplace/kube-runtime';
import { expect, it } from '@jest/globals';
import { explainMissingMachines } from '../src/cluster/missing-machines.js';

const forbidden = new KubeError({ code: 403, reason: 'Forbidden', message: 'forbidden' });
const notFound = new KubeError({ code: 404, reason: 'NotFound', message: 'not found' });

it('passes on a 403 from a cluster that is not a Shoot', () => {
  expect(explainMissingMachines(forbidden, { command: 'plan', isShoot: false })).toBe(forbidden);
});

it.each([
  {
    title: 'says that the cluster has no MachineDeployments after a 404',
    refusal: notFound,
    situation: { command: 'pause', isShoot: false },
    code: 'NO_MACHINES',
    detail: 'this command needs MachineDeployments, which this cluster does not have',
  },
  {
    title: "keeps the server's reason after a 403 in a Shoot",
    refusal: forbidden,
    situation: { command: 'plan', isShoot: true },
    code: 'Forbidden',
    detail: 'forbidden',
  },
  {
    title: 'warns that a pause in a Shoot had no effect',
    refusal: forbidden,
    situation: { command: 'pause', isShoot: true },
    code: 'Forbidden',
    detail: 'forbidden; nothing was paused, and Gardener keeps updating an automatic pool',
  },
])('$title', ({ refusal, situation, code, detail }) => {
  expect(explainMissingMachines(refusal, situation)).toMatchObject({
    code,
    facts: { detail, help: "use the seed's kubeconfig, or else:" },
  });
});
