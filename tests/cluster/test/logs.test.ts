import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from '@jest/globals';
import { copyLogs } from '../src/landscape/logs.js';

const home = mkdtempSync(join(tmpdir(), 'logs-'));
afterAll(() => rmSync(home, { recursive: true }));

it('copies the logs of a directory, but no credentials and nothing behind a link', () => {
  mkdirSync(join(home, 'machine/var/log'), { recursive: true });
  for (const file of ['machine/var/log/agent.log', 'machine/kubeconfig', 'outside.log']) {
    writeFileSync(join(home, file), file);
  }
  symlinkSync(home, join(home, 'machine/link'));
  copyLogs(join(home, 'machine'), join(home, 'kept'));
  expect(readdirSync(join(home, 'kept/machine'))).toEqual(['var-log-agent.log']);
});
