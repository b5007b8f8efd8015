import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { paths } from '@gardener-inplace/node-update/internal';
import { config, textFile } from '../../node-update/test/fixture.js';
import { runInstaller } from '../src/install/command-line.js';
import { gardenletUnit, shootNode } from './install/machine.js';
import { bundleProgram, exitOf } from './program/machine.js';
import { startScene } from './program/scene.js';

beforeAll(bundleProgram);

const settingsPath = '/var/lib/gardener-node-agent/config-v1.yaml';
const withEndpoints = (enabled: boolean) => ({
  [settingsPath]: `bootstrap:\n  controlPlaneNodesEndpoints:\n    enabled: ${enabled}\n`,
});
const withStaticPod = (name: string) => ({
  [paths.foreignLastApplied]: JSON.stringify(
    config({
      units: [{ name: 'gardener-node-agent.service', content: gardenletUnit('v1') }],
      files: [textFile(`/etc/kubernetes/manifests/${name}.yaml`, 'kind: Pod')],
    }),
  ),
});

const modes: [string, object][] = [
  ['a Shoot', {}],
  ['InPlacePools', { inPlacePools: true }],
];

async function startHost(files: Record<string, string>) {
  const scene = await startScene({ files: { ...shootNode('v1'), ...files } });
  const { root, write } = scene.machine;
  const executable = join(root, 'new-agent');
  writeFileSync(executable, '#!/bin/sh\n', { mode: 0o755 });
  for (const [name, mode] of modes) {
    write(`${name}.yaml`, JSON.stringify({ nodeName: 'node-1', kubeconfig: '/k', ...mode }));
  }
  return {
    ...scene,
    entries: () => readdirSync(root, { recursive: true }).filter((name) => name !== 'agent.log'),
    install: (mode: string) =>
      runInstaller('install', ['--root', root, '--config', join(root, `${mode}.yaml`)], executable),
    uninstall: () => runInstaller('uninstall', ['--root', root], executable),
  };
}

describe.each([
  ["Gardener's settings", withEndpoints(true), settingsPath],
  ['the last applied config', withStaticPod('kube-apiserver'), paths.foreignLastApplied],
])('a control plane node of a self-hosted Shoot, as shown by %s', (_, files, place) => {
  it.each(modes)('gets no agent for %s', async (mode) => {
    const { install, entries } = await startHost(files);
    const before = entries();
    await expect(install(mode)).rejects.toMatchObject({
      code: 'SELF_HOSTED_CONTROL_PLANE',
      facts: { where: place },
    });
    expect(entries()).toEqual(before);
  });

  it('ends an agent that was installed earlier, before it writes anything', async () => {
    const { machine, entries } = await startHost(files);
    const before = entries();
    expect(await exitOf(machine.startAgent())).toBe(1);
    expect(machine.read('agent.log')).toContain('SELF_HOSTED_CONTROL_PLANE');
    expect(entries()).toEqual(before);
  });

  it('can be handed back to gardener-node-agent', async () => {
    const { machine, install, uninstall } = await startHost({});
    await install('a Shoot');
    for (const [path, text] of Object.entries(files)) machine.write(path, text);
    expect(await uninstall()).toContain('Handed the node back');
  });
});

describe('a worker with a static pod', () => {
  const files = { ...withEndpoints(false), ...withStaticPod('etcd') };

  it.each(modes)('gets the agent for %s', async (mode) => {
    const { install } = await startHost(files);
    expect(await install(mode)).toContain('Installed');
  });

  it('runs the agent', async () => {
    const { machine, applied } = await startHost(files);
    machine.startAgent();
    await expect(applied()).resolves.toBeUndefined();
  });
});
