import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, expect, it } from '@jest/globals';
import { type ShootCluster, startShootCluster } from './shoot-cluster.js';

let shoot: ShootCluster;
afterEach(() => shoot.stop());

it('roll says to apply the manifests again if they forbid its exclusion label, and selects no node', async () => {
  shoot = await startShootCluster(['a', 'b']);
  const policy = join(dirname(shoot.kubeconfig), 'policy.yaml');
  writeFileSync(policy, 'loadBalancerDelay: 2m');
  const effect = {
    type: 'error',
    code: 403,
    message: 'the conductor may change only the annotations of its release',
  } as const;
  const stopListening = shoot.cluster.onWrite(() => {
    if (shoot.node('a').spec?.unschedulable !== true) return;
    stopListening();
    shoot.cluster.faults.add({ match: { verb: 'patch', resource: 'nodes' }, effect, times: 1 });
  });
  const interrupt = new AbortController();
  let warnings = '';
  const write = (text: string): void => {
    warnings += text;
    if (text.includes(effect.message)) interrupt.abort();
  };
  await shoot.run(['roll', 'gpu', '--yes', '--policy', policy], {
    signal: interrupt.signal,
    stderr: { write },
  });
  expect(warnings).toMatch(/may not label or annotate node a .*apply the manifests again/);
  expect(shoot.selections).toEqual([]);
});
