import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { describe, expect, it } from '@jest/globals';
import { type ClosableKubeClient, createManualClock, type ManualClock } from '../../src/index.js';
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
import { nodes } from '../support/resources.js';
import { until } from '../support/until.js';

describe('exec plugins', () => {
  it('run once for requests at the same time, and not again while the credential is good', async () => {
    const { tlsUrl, callers } = await startServer();
    const { script, runs } = await plugin('good', '{"token":"NUMBER"}');
    const client = await open({
      kubeconfig: kubeconfig(tlsUrl, {
        exec: { command: script, apiVersion: 'client.authentication.k8s.io/v1' },
      }),
    });
    await Promise.all([readNode(client), readNode(client), readNode(client)]);
    await readNode(client);
    expect(await runs()).toBe(1);
    expect(new Set(callers)).toEqual(new Set(['Bearer 1']));
  });

  it('run again shortly before the credential expires', async () => {
    const { tlsUrl, callers } = await startServer();
    const soon = new Date(Date.now() + 20_000).toISOString();
    const { script } = await plugin(
      'expiring',
      `{"token":"NUMBER","expirationTimestamp":"${soon}"}`,
    );
    const client = await open({ kubeconfig: kubeconfig(tlsUrl, { exec: { command: script } }) });
    await readNode(client);
    await readNode(client);
    expect(callers).toEqual(['Bearer 1', 'Bearer 2']);
  });

  it('run again after a 401, once', async () => {
    const { tlsUrl, callers } = await startServer((authorization) => authorization !== 'Bearer 1');
    const { script } = await plugin('rejected', '{"token":"NUMBER"}');
    await readNode(await open({ kubeconfig: kubeconfig(tlsUrl, { exec: { command: script } }) }));
    expect(callers).toEqual(['Bearer 1', 'Bearer 2']);
  });

  it('are told what they are run for', async () => {
    const { tlsUrl } = await startServer();
    const { script, info } = await plugin('told', '{"token":"NUMBER"}');
    await readNode(
      await open({
        kubeconfig: kubeconfig(tlsUrl, {
          exec: {
            command: script,
            apiVersion: 'client.authentication.k8s.io/v1',
            provideClusterInfo: true,
          },
        }),
      }),
    );
    expect(await info()).toMatchObject({
      apiVersion: 'client.authentication.k8s.io/v1',
      kind: 'ExecCredential',
      spec: { interactive: false, cluster: { server: tlsUrl } },
    });
  });

  it("learn the cluster's authority and what the kubeconfig keeps for them, as from kubectl", async () => {
    const { tlsUrl } = await startServer();
    const { script, info } = await plugin('informed', '{"token":"NUMBER"}');
    const config = { shootRef: { namespace: 'garden-dev', name: 'gpu' } };
    const cluster = {
      'certificate-authority-data': undefined,
      'certificate-authority': await write('authority', certificates.authority),
      extensions: [
        { name: 'example.org/other', extension: { a: 1 } },
        { name: 'client.authentication.k8s.io/exec', extension: config },
      ],
    };
    await readNode(
      await open({
        kubeconfig: kubeconfig(
          tlsUrl,
          { exec: { command: script, provideClusterInfo: true } },
          cluster,
        ),
      }),
    );
    expect(await info()).toMatchObject({
      spec: {
        cluster: {
          server: tlsUrl,
          config,
          'certificate-authority-data': base64(certificates.authority),
        },
      },
    });
  });

  it('say on standard error what users must read', async () => {
    const { tlsUrl } = await startServer();
    const answer = JSON.stringify({ status: { token: 't' } });
    const exec = {
      command: '/bin/sh',
      args: ['-c', `echo 'open https://login.example' >&2; echo '${answer}'`],
    };
    const script = `
      import { createKubeClient } from ${JSON.stringify(builtClient)};
      const client = await createKubeClient({ userAgent: 'spec/1', kubeconfig: process.argv[1] });
      await client.get(${JSON.stringify(nodes)}, { name: 'worker-1' });
      await client.close();`;
    const program = ['--input-type=module', '--eval', script, kubeconfig(tlsUrl, { exec })];
    expect((await promisify(execFile)(process.execPath, program)).stderr).toBe(
      'open https://login.example\n',
    );
  });

  it('fail the request, and not the program, if no file descriptor is free', async () => {
    const { tlsUrl } = await startServer();
    const script = `
      import { openSync } from 'node:fs';
      import { createKubeClient } from ${JSON.stringify(builtClient)};
      const client = await createKubeClient({ userAgent: 'spec/1', kubeconfig: process.argv[1] });
      const { stdout } = process;
      try { for (;;) openSync('/dev/null'); } catch {}
      await client.get(${JSON.stringify(nodes)}, { name: 'worker-1' }).catch(({ message }) => {
        stdout.write(message);
      });
      await client.close();`;
    const config = kubeconfig(tlsUrl, { exec: { command: '/bin/true' } });
    const program = [process.execPath, '--input-type=module', '--eval', script, config];
    const limited = ['-c', 'ulimit -n 256 && exec "$@"', 'sh', ...program];
    expect((await promisify(execFile)('/bin/sh', limited)).stdout).toBe(
      'the credential plugin /bin/true did not start: EMFILE',
    );
  });

  it('that must ask a user fail at once without a terminal', async () => {
    const { tlsUrl } = await startServer();
    const { script, runs } = await plugin('asking', '{"token":"NUMBER"}');
    const client = await open({
      kubeconfig: kubeconfig(tlsUrl, { exec: { command: script, interactiveMode: 'Always' } }),
    });
    const failure = await withoutTerminal(() => failureOf(readNode(client)));
    expect([failure.reason, failure.message]).toEqual([
      'ClientCredentials',
      expect.stringContaining('run the command in a terminal'),
    ]);
    expect(await runs()).toBe(0);
  });

  it.each([
    ['a value', { name: 'HELLO', value: 'you' }, 'you'],
    ['an empty value', { name: 'HELLO', value: '' }, ''],
    ['no value', { name: 'HELLO' }, ''],
    ['null', { name: 'HELLO', value: null }, ''],
  ])('get a variable with %s; the last of a name counts', async (_, variable, expected) => {
    const { tlsUrl, callers } = await startServer();
    const script = 'printf \'{"status":{"token":"got-%s"}}\' "${HELLO-nothing}"';
    const exec = {
      command: '/bin/sh',
      args: ['-c', script],
      env: [{ name: 'HELLO', value: 'world' }, variable],
    };
    await readNode(await open({ kubeconfig: kubeconfig(tlsUrl, { exec }) }));
    expect(callers).toEqual([`Bearer got-${expected}`]);
  });

  it('may answer with a certificate', async () => {
    const { tlsUrl, callers } = await startServer();
    const { script } = await plugin(
      'certificate',
      JSON.stringify({
        clientCertificateData: certificates.clientTwo,
        clientKeyData: certificates.clientTwoKey,
      }).replaceAll('\\n', '\\\\n'),
    );
    await readNode(await open({ kubeconfig: kubeconfig(tlsUrl, { exec: { command: script } }) }));
    expect(callers).toEqual(['client-two']);
  });

  it.each([
    ['that is missing', '/nowhere/plugin', /did not start: ENOENT$/],
    ['that fails', '/usr/bin/false', /ended with 1$/],
    ['that says nothing of use', '/bin/echo', /no credential$/],
  ])('%s is an error in words', async (_, command, message) => {
    const { tlsUrl } = await startServer();
    const client = await open({
      kubeconfig: kubeconfig(tlsUrl, { exec: { command, args: ['hunter2'] } }),
    });
    const failure = await failureOf(readNode(client));
    expect(failure).toMatchObject({ code: 0, reason: 'ClientCredentials' });
    expect(failure.message).toMatch(message);
    expect(failure.message).not.toContain('hunter2');
  });

  it('that is missing comes with the hint of the kubeconfig on how to get it', async () => {
    const { tlsUrl } = await startServer();
    const exec = {
      command: '/nowhere/plugin',
      installHint: 'Install it with: example install plugin',
    };
    const failure = await failureOf(
      readNode(await open({ kubeconfig: kubeconfig(tlsUrl, { exec }) })),
    );
    expect(failure.message).toMatch(
      /did not start: ENOENT\. Install it with: example install plugin$/,
    );
  });

  it.each<
    [
      string,
      (parts: {
        clock: ManualClock;
        caller: AbortController;
        client: ClosableKubeClient;
      }) => unknown,
      string,
    ]
  >([
    ['times out', ({ clock }) => clock.advance(300), 'ClientTimeout'],
    ['is given up', ({ caller }) => caller.abort(), 'ClientAborted'],
    ['loses its client', ({ client }) => client.close(), 'ClientCredentials'],
  ])('that hang are ended when the request %s', async (_, end, reason) => {
    const { tlsUrl } = await startServer();
    const pidFile = await write(`hanging-${reason}`, '');
    const script = `echo $$ > ${pidFile}; sleep 60; true`;
    const clock = createManualClock();
    const caller = new AbortController();
    const client = await open({
      kubeconfig: kubeconfig(tlsUrl, { exec: { ...hanging, args: ['-c', script] } }),
      clock,
    });
    const failure = failureOf(
      client.get(nodes, { name: 'a' }, { timeoutMilliseconds: 300, signal: caller.signal }),
    );
    const pid = (): number => Number(readFileSync(pidFile, 'utf8'));
    await until(() => pid() > 0);
    await end({ clock, caller, client });
    expect(await failure).toMatchObject({ code: 0, reason });
    await until(() => !isAlive(pid()));
  });
});

/** Nobody is asked, so that the limits count also where the tests are run in a terminal. */
const hanging = { command: '/bin/sh', interactiveMode: 'Never' };

const builtClient = new URL('../../dist/index.js', import.meta.url).href;

const withoutTerminal = async <Result>(work: () => Promise<Result>): Promise<Result> => {
  const before = process.stdin.isTTY;
  process.stdin.isTTY = false;
  try {
    return await work();
  } finally {
    process.stdin.isTTY = before;
  }
};

const isAlive = (pid: number): boolean => {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
};
