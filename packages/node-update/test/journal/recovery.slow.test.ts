import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import type { MemoryNode } from '../../src/index.js';
import { paths } from '../../src/paths.js';
import { classifyError } from '../../src/problems/problem.js';
import { annotationsOf, config, makeReady, secretOf, settledNode, textFile } from '../fixture.js';
import {
  apply,
  bootWithFreshEtc,
  killSwitch,
  resultOf,
  settle,
  textOf,
  updateCommand,
  withContainerd,
  withPorts,
} from '../shoot/shoot-node.js';

/**
 * Runs the agent through its retries. Returns the codes that it reported, and those that it did not
 * take back.
 */
async function recover(
  memory: MemoryNode,
): Promise<{ readonly seen: readonly unknown[]; readonly left: readonly unknown[] }> {
  const reported = new Set<unknown>();
  const left = new Map<string, unknown>();
  const report = (source: string, error: unknown): void => {
    left.set(source, classifyError(error, source)?.code);
    reported.add(left.get(source));
  };
  await settle(
    withPorts(memory, {
      problems: {
        report,
        clear: (source) => {
          left.delete(source);
        },
      },
    }),
    {},
    40,
  );
  return { seen: [...reported], left: [...left.values()] };
}

async function killedDuring(parts: Parameters<typeof config>[0]): Promise<MemoryNode> {
  const { arm, beforeEffect } = killSwitch();
  const memory = await settledNode(config(), { beforeEffect, command: updateCommand });
  makeReady(memory);
  arm('restart kubelet.service');
  await apply(memory, config({ kubelet: '1.32.0', ...parts }));
  return memory;
}

describe('a damaged journal', () => {
  it.each([
    '',
    '{"format":1,"ru',
    '\0\0\0',
    '[]',
    '{"format":1,"run":{}}',
    '{"format":1,"run":null}',
  ])('%j is reported, saved and rebuilt without restarting anything', async (text) => {
    const memory = await settledNode();
    const jobs = [...memory.jobs];
    await memory.ports.files.write(paths.journal, text, 0o600);
    expect(await recover(memory)).toEqual({ seen: ['JOURNAL_UNREADABLE'], left: [] });
    expect([textOf(memory, paths.damagedJournal), memory.jobs]).toEqual([text, jobs]);
  });

  it('is not confused with that of a newer release', async () => {
    const memory = await settledNode();
    await memory.ports.files.write(paths.journal, '{"format":2}', 0o600);
    expect((await recover(memory)).left).toEqual(['JOURNAL_UNREADABLE']);
    expect(textOf(memory, paths.journal)).toBe('{"format":2}');
  });

  it.each([paths.journal, paths.inProgress])(
    '(%s) makes a kubelet update start over',
    async (path) => {
      const memory = await killedDuring({});
      await memory.ports.files.write(path, '{"', 0o600);
      await recover(memory);
      expect([resultOf(memory), memory.jobs.at(-1)]).toEqual([
        'successful',
        'restart kubelet.service',
      ]);
    },
  );

  it.each([paths.journal, paths.inProgress])(
    '(%s) fails an OS update, and a retry finishes it',
    async (path) => {
      const memory = await killedDuring({ os: '2.0.0' });
      await memory.ports.files.write(path, '{"', 0o600);
      await recover(memory);
      expect(annotationsOf(memory)[marks.updateFailedReason]).toContain('the journal was damaged');
      expect(memory.commands).toEqual([]);
      makeReady(memory, '2026-01-02T00:00:00Z');
      await settle(memory);
      expect([resultOf(memory), memory.commands.length]).toEqual(['successful', 1]);
    },
  );
});

describe('a step of an update', () => {
  it.each([
    ['ENOSPC', 'DISK_FULL'],
    ['EROFS', 'DISK_READ_ONLY'],
  ])('reports %s while it is retried', async (code, expected) => {
    let failures = 2;
    const beforeEffect = (effect: string): void => {
      if (effect === 'write /etc/x' && failures > 0) {
        failures -= 1;
        throw Object.assign(new Error(code), { code });
      }
    };
    const memory = await settledNode(config(), { beforeEffect });
    memory.setSecret(secretOf(config({ kubelet: '1.32.0', files: [textFile('/etc/x', 'x')] })));
    makeReady(memory);
    expect(await recover(memory)).toEqual({ seen: [expected], left: [] });
    expect(resultOf(memory)).toBe('successful');
  });

  it('keeps the signed URL of a failed pull off the Node and out of the log', async () => {
    const memory = await settledNode();
    memory.setSecret(secretOf(config({ kubelet: '1.32.0' })));
    makeReady(memory);
    const extract = () =>
      Promise.reject(
        new Error('GET https://me:hunter2@images.example/blob?signature=hunter2 failed'),
      );
    await recover(withPorts(memory, { images: { extract } }));
    expect(annotationsOf(memory)[marks.updateFailedReason]).toBe(
      'STEP_FAILED: write-files: GET https://images.example failed',
    );
    expect(memory.log.join()).not.toContain('hunter2');
  });

  it("keeps a signed URL in the OS update command's output off the Node and out of the log", async () => {
    const output = `GET https://me:hunter2@os.example/image?signature=${'hunter2'.repeat(400)} failed`;
    const memory = await settledNode(config(), { command: () => ({ exitCode: 1, output }) });
    memory.setSecret(secretOf(config({ os: '2.0.0' })));
    makeReady(memory);
    await recover(memory);
    expect(annotationsOf(memory)[marks.updateFailedReason]).toMatch(
      /output: GET https:\/\/os\.example failed$/u,
    );
    expect(memory.log.join()).not.toContain('hunter2');
  });

  it('reports a missing Secret', async () => {
    const memory = await settledNode();
    memory.setSecret(
      secretOf(
        config({
          kubelet: '1.32.0',
          files: [{ path: '/x', content: { secretRef: { name: 'a', dataKey: 'b' } } }],
        }),
      ),
    );
    makeReady(memory);
    expect((await recover(memory)).seen).toEqual(['SECRET_MISSING']);
  });

  it.each(['1.0.0', '2.0.0'])(
    'to OS %s finds its units again after a power cut that reset /etc',
    async (os) => {
      const memory = await killedDuring({ os });
      await bootWithFreshEtc(memory, '1.0.0');
      const check = async () => ({
        healthy: memory.files.has(`${paths.units}/kubelet.service`),
        detail: '',
      });
      await settle(withPorts(memory, { kubelet: { check } }));
      expect(resultOf(memory)).toBe('successful');
    },
  );
});

it('the journal and the disk do not grow with configs that do not get through', async () => {
  const memory = await settledNode(withContainerd(), { failingUnits: ['failing.service'] });
  const before = [...memory.files.keys()].toSorted();
  const sizes: unknown[] = [];
  for (const name of 'abcdef') {
    const units = [
      { name: `${name}.service`, content: '#' },
      { name: 'failing.service', content: '#', dropIns: [{ name: `${name}.conf`, content: '#' }] },
    ];
    await apply(
      memory,
      withContainerd(
        { registries: [{ upstream: name }] },
        { units, files: [textFile(`/etc/${name}`, name)] },
      ),
    );
    sizes.push([textOf(memory, paths.journal)?.length, memory.files.size]);
  }
  expect(sizes.at(-1)).toEqual(sizes[2]);
  await apply(memory, withContainerd());
  expect([...memory.files.keys()].toSorted()).toEqual(before);
});

it('the journal does not grow with updates that fail', async () => {
  const memory = await settledNode(config(), { command: () => ({ exitCode: 1, output: '' }) });
  const sizes: unknown[] = [];
  for (const day of '12345') {
    memory.setSecret(secretOf(config({ os: '2.0.0', files: [textFile(`/etc/${day}`, day)] })));
    makeReady(memory, `2026-02-0${day}T00:00:00Z`);
    await settle(memory, {}, 5);
    sizes.push(textOf(memory, paths.journal)?.length);
  }
  expect([memory.commands.length, sizes.at(-1)]).toEqual([5, sizes[2]]);
});
