import { spawnSync } from 'node:child_process';
import { expect, it } from '@jest/globals';
import { inRoot } from '../stages/root.mjs';

function runOn(platform: string, script: string, argument: string) {
  const pretend = `data:text/javascript,Object.defineProperty(process,"platform",{value:"${platform}"})`;
  return spawnSync(process.execPath, ['--import', pretend, inRoot('scripts', script), argument], {
    encoding: 'utf8',
  });
}

it.each([
  ['stages.mjs', 'start'],
  ['stages.mjs', 'test'],
  ['install.mjs', 'api'],
])('on Windows, %s %s says to use WSL before it does anything', (script, argument) => {
  expect(runOn('win32', script, argument)).toMatchObject({
    status: 1,
    stdout: '',
    stderr: expect.stringContaining('use WSL'),
  });
});

it('on macOS, a command goes on', () => {
  expect(runOn('darwin', 'install.mjs', '--help')).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('Usage'),
  });
});
