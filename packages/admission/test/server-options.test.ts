import { expect, it } from '@jest/globals';
import { silentLogger } from '@gardener-inplace/kube-runtime';
import { startAdmissionServer } from '../src/index.js';

it('does not start without routes', async () => {
  const starting = startAdmissionServer({ port: 0, log: silentLogger } as never);
  await expect(starting.then((server) => server.stop())).rejects.toThrow(/routes.*required/);
});
