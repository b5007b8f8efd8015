import type { AccessRule } from '@gardener-inplace/kube-runtime';
import { expect, it } from '@jest/globals';
import { runCommand } from '../run-command.js';

interface Printed {
  readonly items: readonly { readonly rules?: readonly AccessRule[]; readonly data?: object }[];
}

const manifests = (flags: string) => runCommand(`manifests conductor -o json ${flags}`.split(' '));

it('grants one Lease and one ConfigMap by name, and no write but patches', async () => {
  const { items } = JSON.parse((await manifests('--image inplace:1 -n tools --pools gpu --window shoot')).stdout) as Printed;
  const rules = items.flatMap((item) => item.rules ?? []);
  expect(rules.map(({ verbs, resources, resourceNames = [] }) => [...verbs, ...resources, ...resourceNames].join(' '))).toEqual([
    'list watch patch nodes',
    'list watch pods',
    'list watch poddisruptionbudgets',
    'list watch persistentvolumes',
    'get patch leases inplace-conductor-gpu',
    'get configmaps shoot-info',
  ]);
  expect(items.flatMap(({ data }) => data ?? [])).toEqual([{ 'config.yaml': 'maxUnavailable: 1\nwindow: shoot\n' }]);
});

it.each([
  ['-n tools --pools gpu', '--image'],
  ['--image inplace:1 -n tools', '--pools'],
  ['--image inplace:1 -n tools --pools gpu,GPU', '--pools'],
  ['--image inplace:1 -n tools --pools gpu --soak long', '--soak'],
])('refuses %s, naming %s', async (flags, flag) => {
  expect(await manifests(flags)).toEqual({ code: 1, stdout: '', stderr: expect.stringContaining(flag) });
});

it('probes the port that the command opens', async () => {
  const { stdout } = await manifests('--image inplace:1 -n tools --pools gpu');
  expect(stdout).toMatch(/"--probe-port=8081".*"containerPort": 8081.*livenessProbe.*readinessProbe/s);
});
