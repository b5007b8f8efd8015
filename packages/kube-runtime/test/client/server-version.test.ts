import { expect, it } from '@jest/globals';
import { type KubeClient, KubeError } from '../../src/index.js';
import { readServerVersion } from '../../src/client/server-version.js';

const read = (answer: object) =>
  readServerVersion({
    version: () => (answer instanceof Error ? Promise.reject(answer) : Promise.resolve(answer)),
  } as KubeClient);

it.each([
  [{ gitVersion: 'v1.34.3+k3s1' }, 'v1.34.3+k3s1'],
  [{ gitVersion: '' }, undefined],
  [{ gitVersion: 134 }, undefined],
  [new KubeError({ code: 403, reason: 'Forbidden', message: 'no' }), undefined],
])('the answer %j gives the version %s', async (answer, version) => {
  expect(await read(answer)).toBe(version);
});

it('a client that cannot ask gives no version', async () => {
  expect(await readServerVersion({})).toBeUndefined();
});
