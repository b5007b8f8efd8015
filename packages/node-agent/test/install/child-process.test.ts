import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, it } from '@jest/globals';
import { findChildName } from '../../src/install/child-process.js';
import { describeOnLinux } from '../linux.js';

describeOnLinux('on Linux', () => {
  it.each([
    ['cat; true', 'cat'],
    ['exec cat', undefined],
  ])('the child of a shell that runs "%s" is %s', async (script, name) => {
    const shell = spawn('sh', ['-c', script]);
    shell.stdin.write('started');
    await once(shell.stdout, 'data');
    const childName = await findChildName(shell.pid!);
    shell.stdin.end();
    await once(shell, 'exit');
    expect(childName).toBe(name);
  });
});
