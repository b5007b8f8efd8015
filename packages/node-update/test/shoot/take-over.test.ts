import { describe, expect, it } from '@jest/globals';
import { marks, type OperatingSystemConfig } from '@gardener-inplace/api';
import { nodeAgentSecretOf } from '@gardener-inplace/worker-pool';
import { parse, stringify } from 'yaml';
import type { MemoryNode } from '../../src/index.js';
import { paths } from '../../src/paths.js';
import {
  annotationsOf,
  checksumOf,
  config,
  labelsOf,
  makeReady,
  osRelease,
  plainNode,
  secretOf,
  settledNode,
  textFile,
} from '../fixture.js';
import {
  annotate,
  apply,
  bootWithFreshEtc,
  killSwitch,
  newNode,
  resultOf,
  settle,
  textOf,
  updateCommand,
  withContainerd,
} from './shoot-node.js';

const shared = (memory: MemoryNode): unknown =>
  parse(textOf(memory, paths.foreignLastApplied) ?? '', { version: '1.1' });

async function originalBegins(memory: MemoryNode, osc: OperatingSystemConfig): Promise<void> {
  memory.setSecret(secretOf(osc));
  await memory.ports.files.write(
    paths.foreignChanges,
    stringify({ files: {}, operatingSystemConfigChecksum: checksumOf(osc) }),
    0o600,
  );
}

async function originalApplies(memory: MemoryNode, osc: OperatingSystemConfig): Promise<void> {
  await originalBegins(memory, osc);
  await memory.ports.files.write(paths.foreignLastApplied, stringify(osc), 0o600);
  annotate(memory, { [marks.appliedChecksum]: checksumOf(osc) });
}

const originalReports = (memory: MemoryNode, result: string): void =>
  memory.setNode((node) => ({
    ...node,
    metadata: { ...node?.metadata, labels: { ...labelsOf(memory), [marks.updateResult]: result } },
  }));

const storeWithoutSharesConfig = (
  memory: MemoryNode,
  applied: OperatingSystemConfig,
): Promise<void> =>
  memory.ports.files.write(
    paths.journal,
    JSON.stringify({ format: 1, applied: checksumOf(applied) }),
    0o600,
  );

const minor = { kubelet: '1.32.0' };
const plainChange = config({ ...minor, files: [textFile('/etc/x', 'x')] });

describe('the shared last applied config', () => {
  it("has gardener-node-agent's form, whatever the Secret's vocabulary", async () => {
    const files = [
      'yes',
      '0644',
      '2026-01-01',
      ' a\n\tb \n\n',
      '\u0085\u007f',
      `${'long '.repeat(40)}\\`,
    ].map((data, at) => textFile(`/etc/${at}`, data));
    const osc = withContainerd({}, { files });
    const memory = await settledNode(osc, {
      secrets: [nodeAgentSecretOf(osc, { vocabulary: 'gep' })],
    });
    const units = [
      ...(osc.spec.units ?? []),
      { name: 'containerd.service', dropIns: [{ name: '30-env_config.conf' }] },
    ];
    expect(shared(memory)).toMatchObject({
      kind: 'OperatingSystemConfig',
      spec: { ...osc.spec, units },
      status: { ...osc.status },
    });
    expect(memory.files.get(paths.foreignLastApplied)).toEqual({
      mode: 0o600,
      content: expect.stringMatching(/^[\n -~]*$/),
    });
  });

  it.each(['with', 'without'])(
    'counts if gardener-node-agent wrote it after a journal %s sharesConfig',
    async (form) => {
      const memory = await settledNode();
      if (form === 'without') await storeWithoutSharesConfig(memory, config());
      await originalApplies(memory, config(minor));
      expect(await apply(memory, plainChange)).toEqual([]);
      expect([textOf(memory, '/etc/x'), textOf(memory, paths.foreignChanges)]).toEqual([
        'x',
        undefined,
      ]);
    },
  );

  it('does not count if a journal without sharesConfig has a later update', async () => {
    const memory = await settledNode(config(minor));
    await originalApplies(memory, config());
    await storeWithoutSharesConfig(memory, config(minor));
    annotate(memory, { [marks.appliedChecksum]: checksumOf(config(minor)) });
    await apply(memory, plainChange);
    expect(textOf(memory, '/etc/x')).toBe('x');
  });

  it('counts once the agent has been idle on the node, even if gardener-node-agent stopped before it annotated the Node', async () => {
    const memory = await settledNode();
    await storeWithoutSharesConfig(memory, config());
    await settle(memory);
    await originalApplies(memory, config(minor));
    annotate(memory, { [marks.appliedChecksum]: checksumOf(config()) });
    await apply(memory, plainChange);
    expect(textOf(memory, '/etc/x')).toBe('x');
  });

  it('is no reason for an idle agent to write its journal again', async () => {
    const memory = await settledNode();
    // The agent indents what it writes, so any write would show.
    const journal = JSON.stringify(JSON.parse(textOf(memory, paths.journal) ?? ''));
    await memory.ports.files.write(paths.journal, journal, 0o600);
    await settle(memory);
    expect(textOf(memory, paths.journal)).toBe(journal);
  });

  it('makes a config that this agent applied long ago a change again', async () => {
    const memory = await settledNode();
    await originalApplies(memory, config({ kubelet: '1.31.2' }));
    expect(await apply(memory, config())).toEqual(['kubelet.service']);
  });

  it.each([undefined, '', 'spec: {"'])('is put back if it is found as %j', async (text) => {
    const memory = await settledNode();
    const { files } = memory.ports;
    await (text === undefined
      ? files.remove(paths.foreignLastApplied)
      : files.write(paths.foreignLastApplied, text, 0o600));
    expect(await settle(memory)).toEqual([]);
    expect(shared(memory)).toMatchObject({ spec: { ...config().spec } });
  });
});

describe('an update during which the agents are exchanged', () => {
  const update = config({ ...minor, os: '2.0.0' });

  it.each([
    ['before', 1],
    ['after', 0],
  ])('is finished by this agent if it arrives %s the reboot', async (moment, commands) => {
    const memory = newNode(config(), {
      command: updateCommand,
      files: { [`${paths.units}/kubelet.service`]: '[Service]' },
    });
    await originalApplies(memory, config());
    await originalBegins(memory, update);
    makeReady(memory);
    annotate(memory, { [marks.updatingOsVersion]: '2.0.0' });
    if (moment === 'after') await bootWithFreshEtc(memory, '2.0.0');
    await settle(memory);
    expect([resultOf(memory), memory.commands.length]).toEqual(['successful', commands]);
    expect(textOf(memory, `${paths.units}/kubelet.service`)).toBe('[Service]');
    expect(annotationsOf(memory)[marks.updatingOsVersion]).toBeUndefined();
  });

  it.each(['successful', 'failed'])(
    'is not resumed once gardener-node-agent has reported it as %s',
    async (result) => {
      const { arm, beforeEffect } = killSwitch();
      const memory = await settledNode(config(), { beforeEffect });
      makeReady(memory);
      arm('restart kubelet.service');
      await apply(memory, update);
      await (result === 'failed' ? originalBegins : originalApplies)(memory, update);
      if (result === 'successful') memory.setOsRelease(osRelease('2.0.0'));
      originalReports(memory, result);
      expect(await settle(memory)).toEqual([]);
      expect([resultOf(memory), memory.commands]).toEqual([result, []]);
    },
  );

  it('is not resumed on a node that was given back meanwhile', async () => {
    const { arm, beforeEffect } = killSwitch();
    const memory = await settledNode(config(), { beforeEffect });
    makeReady(memory);
    arm('restart kubelet.service');
    await apply(memory, update);
    await originalBegins(memory, update);
    memory.setNode(() => plainNode);
    expect(await settle(memory)).toEqual([]);
    expect(annotationsOf(memory)[marks.heldBack]).toBe('operating system, kubelet minor version');
  });

  it('is marked after a failure, so that gardener-node-agent does not run the command again', async () => {
    const memory = await settledNode(config(), { command: () => ({ exitCode: 1, output: '' }) });
    memory.setSecret(secretOf(update));
    makeReady(memory);
    await settle(memory, {}, 5);
    expect([resultOf(memory), annotationsOf(memory)[marks.updatingOsVersion]]).toEqual([
      'failed',
      '2.0.0',
    ]);
  });
});
