import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { logFolder, logsVariable, withOwnLogs } from '../src/logs.js';
import { startComponents } from '../src/server/start-components.js';

let folder: string;
let logs: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'start-up-'));
  logs = join(folder, 'kept');
  process.env[logsVariable] = logs;
});
afterEach(() => {
  delete process.env[logsVariable];
  rmSync(folder, { recursive: true });
});

describe('a control plane that does not start', () => {
  it.each([
    ['etcd', 'bind: address already in use', 3],
    ['kube-apiserver', 'bind: address already in use', 3],
    ['etcd', 'no space left on device', 1],
  ])(
    'because %s ends with "%s" is tried %i times, and leaves its logs',
    async (broken, words, attempts) => {
      for (const name of ['etcd', 'kube-apiserver']) {
        writeFileSync(
          join(folder, name),
          `#!/bin/sh\n${name === broken ? `echo ${words}; exit 1` : 'exec sleep 600'}\n`,
          { mode: 0o755 },
        );
      }
      await expect(startComponents(folder, {})).rejects.toThrow(
        `${broken}: ended (code 1): ${words}`,
      );
      const kept = readdirSync(logs).map((attempt) =>
        readFileSync(join(logs, attempt, `${broken}.log`), 'utf8'),
      );
      expect(kept).toEqual(Array.from({ length: attempts }, () => `${words}\n`));
    },
  );
});

it('of parts that run side by side, only the failed one keeps its logs', async () => {
  const part = (name: string, passes: boolean) =>
    withOwnLogs(name, async () => {
      await Promise.resolve();
      mkdirSync(logFolder() ?? '', { recursive: true });
      return passes;
    });
  await Promise.all([part('fails', false), part('passes', true)]);
  expect(readdirSync(logs)).toEqual(['fails']);
});
