import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { InPlacePoolSpec } from '@gardener-inplace/api';
import { afterAll, expect, it } from '@jest/globals';
import { run } from '../../src/index.js';
import { plainNode, plainPool } from './plain-cluster.js';

const folder = mkdtempSync(join(tmpdir(), 'validate-pools-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function inplace(...args: string[]) {
  let text = '';
  const output = {
    write: (part: string) => {
      text += part;
    },
  };
  return { code: await run(args, { stdout: output, stderr: output, env: {} }), text };
}

it.each<[Partial<InPlacePoolSpec>, number, string]>([
  [{}, 0, 'inplacepool/workers valid'],
  [{ nodeSelector: { matchLabels: { gpu: 'yes' } } }, 0, 'any kubelet can set these labels'],
  [{ kubernetesVersion: '1.35.0' }, 1, 'would skip a minor version'],
  [{ policy: { canary: 0, soak: '1h' } }, 1, 'spec.policy.soak: needs a canary'],
  [{ orchestrationType: 'Manual', policy: { canary: 2 } }, 0, 'spec.policy: canary has no effect'],
  [{ policy: { drainDespiteImpossibleBudgets: true } }, 0, 'set onDrainTimeout to give-back'],
  [
    { policy: { drainPodSelector: 'app: web' } },
    1,
    'spec.policy.drainPodSelector: must be a label selector',
  ],
  [{ policy: { drainPodSelector: 'etcd' } }, 0, 'only pods that have a label named etcd'],
  [{ policy: { podHoldSelector: 'app: ci' } }, 1, 'spec.policy.podHoldSelector: must be a label'],
  [{ policy: { podHoldSelector: 'runner' } }, 0, 'only pods that have a label named runner'],
  [{ reboot: 'Never' }, 1, 'spec.apply: '],
  [{ reboot: true as never }, 1, 'write Always, IfRequired or Never'],
  [{ kubernetesVersion: 1.34 as never }, 1, 'write all three numbers'],
  [
    { apply: ['sh', '-c', 'test', '-f', 'x'] },
    0,
    'spec.apply: the shell runs only the first word after -c',
  ],
  [{ apply: ['VAR=x', 'apt-get'] }, 0, 'spec.apply: a variable is no program'],
  [{ apply: ['apt-get update'] }, 0, 'spec.apply: no shell reads this'],
  [
    { apply: ['flash', '$TARGET'] },
    0,
    'spec.apply: has $TARGET, which is not replaced; write $(TARGET)',
  ],
  [
    { apply: ['flash', '$(KUBERNETES_VERSION)'] },
    0,
    'spec.apply: $(KUBERNETES_VERSION) is empty in this pool',
  ],
  [
    { policy: { checks: [{ name: 'a', url: 'http://a', query: 'up{node="$NODE_NAME"}' }] } },
    1,
    'checks[0].query: has $NODE_NAME',
  ],
  [
    { policy: { checks: [{ name: 'a', url: 'http://a', query: 'up{node="$NODE_ID"}' }] } },
    1,
    'checks[0].query: has $NODE_ID',
  ],
  [
    { policy: { hooks: [{ name: 'a', url: 'http://a/$NODE_ID', notification: true }] } },
    0,
    'hooks[0].url: has $NODE_ID',
  ],
  [
    { target: '1; reboot', apply: ['ssh', 'bmc', 'flash', '$(TARGET)'] },
    1,
    'may run $(TARGET) as code',
  ],
  [
    { apply: ['curl', 'https://bob:hunter2@files.example/a'] },
    0,
    'spec.apply: every node can read this token',
  ],
  [
    { policy: { hooks: [{ name: 'a', url: 'https://chat.example/a?key=1&token=2' }] } },
    0,
    'hooks[0].url: every node can read this token',
  ],
])('validate judges a pool with %j', async (spec, code, text) => {
  const pool = plainPool('workers', spec);
  const file = join(folder, 'objects.json');
  writeFileSync(
    file,
    JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [plainNode('w1', pool), pool] }),
  );
  expect(await inplace('validate', '-f', file)).toEqual({
    code,
    text: expect.stringContaining(text),
  });
});

it.each(['reboot', 'kubeadm', 'apt', 'dnf', 'zypper', 'bootc', 'k3s'])(
  'the example %s is valid',
  async (name) => {
    const { code, text } = await inplace(
      'validate',
      '-f',
      join(import.meta.dirname, `../../../../examples/pools/${name}.yaml`),
    );
    expect([code, text.includes('warning')]).toEqual([0, false]);
  },
);

it.each(['validate', 'plan', 'simulate'])(
  '%s names a refused version, and the pods that would lose a feature',
  async (command) => {
    const pool = plainPool('workers', { kubernetesVersion: '1.34.3' });
    const file = join(folder, 'objects.json');
    const node = plainNode('w1', pool);
    const status = {
      ...node.status,
      nodeInfo: { kubeletVersion: 'v1.35.2' },
      declaredFeatures: ['RestartAllContainersOnContainerExits'],
    };
    const restartPolicyRules = [
      { action: 'RestartAllContainers', exitCodes: { operator: 'In', values: [42] } },
    ];
    const spec = {
      nodeName: 'w1',
      containers: [{ name: 'app', image: 'app', restartPolicy: 'Never', restartPolicyRules }],
    };
    const pod = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'train', namespace: 'ml' },
      spec,
    };
    writeFileSync(
      file,
      JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [pool, { ...node, status }, pod] }),
    );
    const { text } = await inplace(command, '-f', file);
    expect(text).toContain('kubelet 1.34.3 lacks declared features that ml/train would need');
    expect(text).toContain('would downgrade the kubelet from v1.35.2 on node w1');
  },
);
