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
  const output = { write: (part: string) => (text += part) };
  return { code: await run(args, { stdout: output, stderr: output, env: {} }), text };
}

it.each<[Partial<InPlacePoolSpec>, number, string]>([
  [{}, 0, 'inplacepool/workers valid'],
  [{ nodeSelector: { matchLabels: { gpu: 'yes' } } }, 0, 'any kubelet can set these labels'],
  [{ kubernetesVersion: '1.35.0' }, 1, 'would skip a minor version'],
  [{ policy: { canary: 0, soak: '1h' } }, 1, 'spec.policy.soak: needs a canary'],
  [{ reboot: 'Never' }, 1, 'spec.apply: '],
])('validate judges a pool with %j', async (spec, code, text) => {
  const [pool, file] = [plainPool('workers', spec), join(folder, 'objects.json')];
  writeFileSync(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [pool, plainNode('w1', pool)] }));
  expect(await inplace('validate', '-f', file)).toEqual({ code, text: expect.stringContaining(text) });
});

it.each(['reboot', 'kubeadm'])('the example %s is valid', async (name) => {
  const { code, text } = await inplace('validate', '-f', join(import.meta.dirname, `../../../../examples/pools/${name}.yaml`));
  expect([code, text.includes('warning')]).toEqual([0, false]);
});
