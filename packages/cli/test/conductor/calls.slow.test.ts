import { spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { marks, resources } from '@gardener-inplace/api';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { runCommand } from '../run-command.js';
import {
  candidate,
  interruptAt,
  type ShootCluster,
  startShootCluster,
  withoutStrategyNote,
} from './shoot-cluster.js';

const program = fileURLToPath(new URL('../../dist/bin.js', import.meta.url));

let shoot: ShootCluster;
let server: Server;
let url: string;
/** The path of each request, or the text of a hook. */
let received: string[];
let respond: (response: ServerResponse) => unknown;

beforeEach(async () => {
  shoot = await startShootCluster(['a', 'b']);
  received = [];
  respond = (response) =>
    response.end('{"status":"success","data":{"resultType":"vector","result":[]}}');
  async function receive(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const body = await text(request);
    received.push(
      body === '' ? (request.url ?? '') : (JSON.parse(body) as { readonly text: string }).text,
    );
    respond(response);
  }
  server = createServer((request, response) => {
    void receive(request, response);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});

afterEach(async () => {
  server.close().closeAllConnections();
  await shoot.stop();
});

async function policyFile(policy: PoolPolicy): Promise<string> {
  await writeFile(`${shoot.kubeconfig}.policy`, JSON.stringify(policy));
  return `${shoot.kubeconfig}.policy`;
}

const startRoll = (...words: readonly string[]) =>
  spawn(process.execPath, [
    program,
    'roll',
    'gpu',
    '--yes',
    '--kubeconfig',
    shoot.kubeconfig,
    ...words,
  ]);

/** Holds the answer to the next request back. */
async function nextRequest(): Promise<ServerResponse> {
  const usual = respond;
  const arrivals = new EventEmitter();
  respond = (response) => arrivals.emit('request', response);
  const [response] = (await once(arrivals, 'request')) as [ServerResponse];
  respond = usual;
  return response;
}

it('makes up the hook of a run that was killed, and reveals no address, query or credential', async () => {
  const data = { token: btoa('hidden-token'), url: btoa(`${url}/hidden-hook`) };
  shoot.cluster.store.put(resources.secrets, {
    metadata: { namespace: 'ops', name: 'calls' },
    data,
  } as never);
  const shown: unknown[] = [];
  shoot.cluster.onWrite(({ after }) => {
    shown.push(after);
  });
  const file = await policyFile({
    checks: [
      {
        name: 'alerts',
        when: 'after',
        url: `${url}/hidden-base`,
        query: 'hidden_query',
        secret: 'ops/calls',
      },
      {
        name: 'script',
        when: 'after',
        command: [process.execPath, '-e', 'console.log("hidden-output")'],
      },
    ],
    hooks: [{ name: 'chat', secret: 'ops/calls', timeout: '5m' }],
  });
  const killed = startRoll('--policy', file);
  const printed = Promise.all([text(killed.stdout), text(killed.stderr)]);
  await nextRequest();
  killed.kill('SIGKILL');
  shown.push(await printed, await shoot.run('explain a'), await shoot.run('status gpu -o json'));
  expect([received.length, shoot.selections]).toEqual([1, []]);

  const next = await shoot.run(['roll', 'gpu', '--yes', '--policy', file], {
    now: () => new Date(),
  });
  expect([
    next.code,
    withoutStrategyNote(next.stderr),
    next.stdout.match(/hook .* called.*/g)?.slice(0, 2),
  ]).toEqual([
    0,
    '',
    ['hook chat before node/a called: answered 200', 'hook chat after node/a called: answered 200'],
  ]);
  expect(received.filter((line) => !line.startsWith('/'))).toEqual([
    'The update of node a in pool gpu is about to start. No other node is out of service.',
    'The update of node a in pool gpu is about to start. No other node is out of service.',
    'The update of node a in pool gpu has finished. No other node is out of service.',
    'The update of node b in pool gpu is about to start. No other node is out of service.',
    'The update of node b in pool gpu has finished. No other node is out of service.',
  ]);
  expect(JSON.stringify([shown, next])).not.toMatch(new RegExp(`hidden|${url}|console|ops/calls`));
});

it.each([
  ['SIGINT', 'a file'],
  ['SIGHUP', 'a file'],
  ['SIGTERM', 'stdin'],
] as const)('ends a running command at %s, with the policy from %s', async (signal, source) => {
  const policy = {
    hooks: [
      { name: 'slow', command: [process.execPath, '-e', `http.get('${url}')`], timeout: '5m' },
    ],
  };
  const roll = startRoll('--policy', source === 'stdin' ? '-' : await policyFile(policy));
  roll.stdin.end(JSON.stringify(policy));
  const response = await nextRequest();
  roll.kill(signal);
  const [exit] = await Promise.all([once(roll, 'exit'), once(response, 'close')]);
  expect([exit, shoot.selections]).toEqual([[130, null], []]);
});

it('waits for a check that only the record names, until a policy replaces it', async () => {
  const script = 'for (const line of "1234567") console.error("\\x1b" + line); process.exit(2)';
  const file = await policyFile({
    checks: [{ name: 'ceph', command: [process.execPath, '-e', script] }],
  });
  const first = await shoot.run(
    ['roll', 'gpu', '--yes', '--policy', file],
    interruptAt('waiting: check ceph fails before a'),
  );
  expect(withoutStrategyNote(first.stderr)).toMatch(
    /^check ceph: \\x1b3\n(.*\n){3}check ceph: \\x1b7\nInterrupted/,
  );
  expect((await shoot.run('explain a')).stdout).toContain('exited with 2');

  const second = await shoot.run('roll gpu --yes', interruptAt('to roll with --policy'));
  expect([second.code, shoot.selections]).toEqual([130, []]);
  expect(second.stderr).toContain('(check ceph); run this command again with --policy');

  const third = await shoot.run(['roll', 'gpu', '--yes', '--policy', await policyFile({})]);
  expect(third).toMatchObject({ code: 0, stdout: expect.not.stringContaining('ceph') });
  expect(withoutStrategyNote(third.stderr)).toMatch(
    /^warning: --policy drops checks or hooks of the running rollout \(check ceph\);.*\n$/,
  );
});

it('begins no rollout without the checks of the last one, unless a policy drops them', async () => {
  const file = await policyFile({ checks: [{ name: 'ceph', url }] });
  expect((await shoot.run(['roll', 'gpu', '--yes', '--policy', file])).code).toBe(0);
  expect((await shoot.run('roll gpu --yes')).stdout).toContain('No node of pool gpu is waiting');

  shoot.put('a', candidate);
  for (const flags of ['--yes', '--yes --max-unavailable 2', '--dry-run=client']) {
    expect(await shoot.run(`roll gpu ${flags}`)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('the last rollout had checks or hooks (check ceph)'),
    });
  }
  expect(shoot.selections).toEqual(['a', 'b']);

  await shoot.run(['roll', 'gpu', '--yes', '--policy', await policyFile({})]);
  shoot.put('b', candidate);
  expect((await shoot.run('roll gpu --yes')).code).toBe(0);
  expect(shoot.selections).toEqual(['a', 'b', 'a', 'b']);
});

it.each([
  'roll gpu --dry-run=client',
  'roll gpu --dry-run=server',
  'simulate gpu -o json',
  'simulate gpu -o html',
  'explain a -o json',
  'status gpu',
])('%s calls nothing', async (line) => {
  const file = await policyFile({
    checks: [{ name: 'ceph', url }],
    hooks: [{ name: 'chat', url }],
  });
  const { code, stdout, stderr } = await shoot.run([...line.split(' '), '--policy', file]);
  expect([code, received, shoot.selections, (stdout + stderr).includes(url)]).toEqual([
    0,
    [],
    [],
    false,
  ]);
  if (line.startsWith('roll')) {
    expect(withoutStrategyNote(stderr) + stdout).toMatch(
      /leaves out check ceph.*hook chat\n.*node\/a selected/,
    );
  }
});

it('prints the hooks of a node, and nothing about checks that pass', async () => {
  const file = await policyFile({
    checks: [{ name: 'ceph', url }],
    hooks: [{ name: 'chat', url }],
  });
  const { stdout } = await shoot.run(['roll', 'gpu', '--yes', '--policy', file]);
  expect(stdout.match(/(?<=Z )(?!pool).*\ba\b.*/g)).toEqual([
    'waiting: waiting for hook chat before a',
    'hook chat before node/a called: answered 200',
    'node/a cordoned',
    'node/a selected',
    'waiting: waiting for hook chat after a',
    'hook chat after node/a called: answered 200',
    'node/a updated in 0s',
  ]);
});

it('says at Ctrl-C that the hooks after a running update are left to the next run', async () => {
  shoot.onSelected = () => undefined;
  const file = await policyFile({ hooks: [{ name: 'noout', url }] });
  const { stderr } = await shoot.run(
    ['roll', 'gpu', '--yes', '--policy', file],
    interruptAt('node/a selected'),
  );
  expect(stderr).toContain(
    'will still finish: a. Run the same command again to continue. Until then, no hook is called (noout).',
  );
});

it("tells a hook the versions in the Secret of the pool's agents", async () => {
  for (const name of ['a', 'b']) {
    shoot.put(name, { ...candidate, [marks.nodeAgentSecretName]: 'agents' });
  }
  const config = {
    kind: 'OperatingSystemConfig',
    spec: { inPlaceUpdates: { kubelet: '1.36.2', operatingSystemVersion: '1592.4.0' } },
  };
  const metadata = {
    namespace: 'kube-system',
    name: 'agents',
    annotations: { [marks.secretChecksum]: 'new' },
  };
  shoot.cluster.store.put(resources.secrets, {
    metadata,
    data: { 'osc.yaml': btoa(JSON.stringify(config)) },
  } as never);
  await shoot.run(
    ['roll', 'gpu', '--yes', '--policy', await policyFile({ hooks: [{ name: 'chat', url }] })],
    interruptAt('called'),
  );
  expect(received[0]).toContain('in pool gpu to kubelet 1.36.2, OS 1592.4.0 is about to start');
});

const manifests = (component: string, policy: PoolPolicy) =>
  runCommand(
    `manifests ${component} --image inplace:1 -n lab --pools gpu -o json --policy -`.split(' '),
    {
      stdin: JSON.stringify(policy),
    },
  );

it.each(['controller', 'conductor'])(
  'manifests %s grant exactly the named Secrets, and mount no directory',
  async (component) => {
    const { stdout, stderr } = await manifests(component, {
      checks: ['ops/b', 'ops/a', 'monitoring/c'].map((secret, at) => ({
        name: `check-${at}`,
        secret,
      })),
      hooks: [
        { name: 'chat', secret: 'ops/a' },
        { name: 'mail', secretDirectory: '/etc/mail' },
      ],
    });
    const { items } = JSON.parse(stdout) as {
      readonly items: readonly { metadata: { name: string; namespace: string }; rules?: object }[];
    };
    const get = (...resourceNames: readonly string[]) => [
      { apiGroups: [''], resources: ['secrets'], resourceNames, verbs: ['get'] },
    ];
    const roles = items.filter(({ metadata, rules }) => rules && metadata.name.endsWith(':calls'));
    expect(roles.map(({ metadata, rules }) => [metadata.namespace, rules])).toEqual([
      ['monitoring', get('c')],
      ['ops', get('a', 'b')],
    ]);
    expect(stderr).toContain(
      'these manifests mount nothing at /etc/mail, so hook mail will fail; use "secret: NAMESPACE/NAME" instead',
    );
  },
);

it('runs no command as a Deployment', async () => {
  const policy = { checks: [{ name: 'ceph', command: ['ceph', 'health'] }] };
  const outcomes = [
    await manifests('controller', policy),
    await manifests('conductor', policy),
    await shoot.run([
      'roll',
      'gpu',
      '--yes',
      '--probe-port=0',
      '--policy',
      await policyFile(policy),
    ]),
  ];
  for (const outcome of outcomes) {
    expect(outcome).toEqual({
      code: 1,
      stdout: '',
      stderr: expect.stringContaining('use a url instead'),
    });
  }
  expect(outcomes[0]?.stderr).toContain('checks[0].command');
});
