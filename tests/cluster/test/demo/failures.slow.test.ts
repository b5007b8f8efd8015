import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it } from '@jest/globals';
import type { QuickstartProcess } from './quickstart-process.js';
import { nodeCount, startSmallQuickstart } from './small-quickstart.js';

let quickstart: QuickstartProcess;
afterEach(() => quickstart.dispose());

it.each([
  [
    'an update fails',
    'run/refuse-update',
    /^NODE_FAILED: the update of (\S+) failed: .*the disk is full[^]*where: Node\/\1\n/,
  ],
  [
    'an agent does not start after the reboot',
    'etc/node-agent.yaml',
    /^PROCESS_FAILED: node-agent ended with \d[^]*nonsense[^]*where: machines\/\S+\/node-agent.log\n/,
  ],
])('the quickstart names the node and the cause if %s', async (_, file, message) => {
  quickstart = startSmallQuickstart();
  await quickstart.said(`${nodeCount} nodes are ready`);
  for (const machine of quickstart.machines()) {
    writeFileSync(join(machine, file), 'nonsense: true\n');
  }
  const { code, errors } = await quickstart.ended;
  expect([code, errors]).toEqual([1, expect.stringMatching(message)]);
});

it('the quickstart shows an error that an agent retries', async () => {
  quickstart = startSmallQuickstart();
  await quickstart.said(`${nodeCount} nodes are ready`);
  for (const machine of quickstart.machines()) {
    // The machine's systemctl fails if it cannot write this file.
    const log = join(machine, 'run/systemctl.log');
    rmSync(log);
    mkdirSync(log);
  }
  await quickstart.said('systemctl');
  quickstart.child.kill();
  expect((await quickstart.ended).output).toMatch(
    /error in machines\/\S+\/node-agent.log: .*retr.*systemctl/,
  );
});
