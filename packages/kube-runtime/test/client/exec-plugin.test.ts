import { ChildProcess } from 'node:child_process';
import { jest } from '@jest/globals';
import { runPlugin } from '../../src/client/access/exec-plugin.js';

afterEach(() => jest.restoreAllMocks());

it('sends no signal for a plugin that is stopped after it has failed to start', async () => {
  // The real method would kill the process group of this test.
  const kill = jest.spyOn(ChildProcess.prototype, 'kill').mockReturnValue(true);
  const stopping = new AbortController();

  const running = runPlugin({ command: '/no/such/plugin' }, undefined, {}, stopping.signal);
  stopping.abort();

  await expect(running).rejects.toThrow('the credential plugin /no/such/plugin was stopped');
  expect(kill).not.toHaveBeenCalled();
});
