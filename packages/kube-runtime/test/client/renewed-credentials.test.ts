import { rm } from 'node:fs/promises';
import { describe, expect, it } from '@jest/globals';
import {
  base64,
  kubeconfig,
  open,
  plugin,
  readNode,
  startServer,
  write,
} from '../support/access.js';
import { certificates } from '../support/certificates.js';
import { failureOf } from '../support/failure-of.js';

describe('a kubeconfig that changes on disk', () => {
  it('gives the next request its new credentials', async () => {
    const { tlsUrl, callers } = await startServer();
    const client = await open({
      kubeconfig: await write('renewed', kubeconfig(tlsUrl, { token: 'first' })),
    });
    await readNode(client);
    await write('renewed', kubeconfig(tlsUrl, { token: 'the second' }));
    await readNode(client);
    expect(callers).toEqual(['Bearer first', 'Bearer the second']);
  });

  const otherContext = (url: string) =>
    JSON.stringify({
      'current-context': 'other',
      contexts: ['spec', 'other'].map((name) => ({
        name,
        context: { cluster: 'spec', user: name },
      })),
      clusters: [
        {
          name: 'spec',
          cluster: { server: url, 'certificate-authority-data': base64(certificates.authority) },
        },
      ],
      users: [
        { name: 'spec', user: { token: 'first' } },
        { name: 'other', user: { token: 'other' } },
      ],
    });

  it.each<[string, (url: string) => string | undefined]>([
    ['is removed', () => undefined],
    ['is empty', () => ''],
    ['is half written', (url) => kubeconfig(url, { token: 'other' }).slice(0, -20)],
    ['has another current context', otherContext],
    ['names another server', (url) => kubeconfig(`${url}/other`, { token: 'other' })],
  ])('changes nothing while it %s', async (_, contentOf) => {
    const { tlsUrl, callers } = await startServer();
    const path = await write('changed', kubeconfig(tlsUrl, { token: 'first' }));
    const client = await open({ kubeconfig: path });
    const content = contentOf(tlsUrl);
    await (content === undefined ? rm(path) : write('changed', content));
    await readNode(client);
    await write('changed', kubeconfig(tlsUrl, { token: 'the second' }));
    await readNode(client);
    expect(callers).toEqual(['Bearer first', 'Bearer the second']);
  });

  it('does not run an unchanged login plugin again', async () => {
    const { tlsUrl } = await startServer();
    const { script, runs } = await plugin('unchanged', '{"token":"NUMBER"}');
    const content = kubeconfig(tlsUrl, { exec: { command: script } });
    const client = await open({ kubeconfig: await write('touched', content) });
    await readNode(client);
    await write('touched', `${content}\n`);
    await readNode(client);
    expect(await runs()).toBe(1);
  });
});

describe('a login plugin that has worked before', () => {
  /** Its credential is always about to expire, so every request runs it. */
  const failingAt = async (name: string, runs: string) => {
    const { tlsUrl, callers } = await startServer();
    const { script } = await plugin(
      name,
      '{"token":"NUMBER","expirationTimestamp":"2000-01-01T00:00:00Z"}',
    );
    const exec = { command: 'sh', args: ['-c', `${script} | grep -v '"token":"[${runs}]"'`] };
    const client = await open({ kubeconfig: kubeconfig(tlsUrl, { exec }) });
    await readNode(client);
    return { client, callers };
  };

  it('may fail once without failing a request', async () => {
    const { client, callers } = await failingAt('once', '2');
    await readNode(client);
    expect(callers).toEqual(['Bearer 1', 'Bearer 3']);
  });

  it('fails the request if it fails twice, and serves the next one', async () => {
    const { client, callers } = await failingAt('twice', '23');
    expect(await failureOf(readNode(client))).toMatchObject({ reason: 'ClientCredentials' });
    await readNode(client);
    expect(callers).toEqual(['Bearer 1', 'Bearer 4']);
  });
});
