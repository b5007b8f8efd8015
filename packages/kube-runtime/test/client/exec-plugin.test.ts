import { ChildProcess } from 'node:child_process';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { afterEach, expect, it, jest } from '@jest/globals';
import { runPlugin } from '../../src/client/access/exec-plugin.js';
import { kubeconfig, open, startServer, toStop } from '../support/access.js';
import { failureOf } from '../support/failure-of.js';
import { nodes } from '../support/resources.js';

afterEach(() => {
  jest.restoreAllMocks();
});

it('sends no signal for a plugin that is stopped after it has failed to start', async () => {
  // The real method would kill the process group of this test.
  const kill = jest.spyOn(ChildProcess.prototype, 'kill').mockReturnValue(true);
  const stopping = new AbortController();

  const running = runPlugin({ command: '/no/such/plugin' }, undefined, {}, stopping.signal);
  stopping.abort();

  await expect(running).rejects.toThrow('the credential plugin /no/such/plugin was stopped');
  expect(kill).not.toHaveBeenCalled();
});

it('kills a plugin that hangs once the last request that waits for it is given up', async () => {
  const { tlsUrl } = await startServer();
  const exec = { command: 'sleep', args: ['600'] };
  const client = await open({ kubeconfig: kubeconfig(tlsUrl, { exec }) });
  const startRequest = () => {
    const caller = new AbortController();
    const failure = failureOf(client.get(nodes, { name: 'a' }, { signal: caller.signal }));
    return async () => {
      caller.abort();
      expect(await failure).toMatchObject({ reason: 'ClientAborted' });
    };
  };
  const starting = nextChild();
  const giveUpFirst = startRequest();
  const giveUpLast = startRequest();
  const plugin = await starting;

  await giveUpFirst();
  expect(plugin.killed).toBe(false);
  await giveUpLast();
  expect(plugin.killed).toBe(true);
});

/** The next child that this process starts. It is ended after the test. */
const nextChild = (): Promise<ChildProcess> =>
  new Promise((resolve) => {
    const onChild = (message: unknown): void => {
      unsubscribe('child_process', onChild);
      const child = (message as { process: ChildProcess }).process;
      toStop.push(async () => {
        if (child.pid !== undefined) child.kill('SIGKILL');
      });
      resolve(child);
    };
    subscribe('child_process', onChild);
  });
