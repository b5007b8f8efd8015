import { beforeAll, describe, expect, it } from '@jest/globals';
import { KubeError } from '@gardener-inplace/kube-runtime';
import {
  createMemoryNode,
  type KubeconfigAccess,
  type MemoryNode,
  type Ports,
  runNodeAgent,
} from '../../src/index.js';
import { paths } from '../../src/paths.js';
import { config, osRelease, plainNode, runUntilIdle, secretOf } from '../fixture.js';
import {
  accessOf,
  agentKubeconfig,
  base64,
  begin,
  certificateOf,
  clusterCA,
  day,
  kubeconfigOf,
  kubeconfigWith,
  kubelet,
  nodeWith,
  readKubeconfig,
  restarted,
} from './world.js';

let month: string;
let expired: string;
beforeAll(async () => {
  month = await certificateOf(0, 30);
  expired = await certificateOf(-30, -1);
});

const ownKubelet = { [kubelet.kubeconfig]: kubeconfigOf({}), [kubelet.certificate]: 'certificate' };

/** Runs the agent until it ends by itself, or until the day. */
async function runUntil(
  memory: MemoryNode,
  lastDay: number,
  ports: Partial<Ports> = {},
): Promise<string> {
  const stop = new AbortController();
  const sleep: Ports['clock']['sleep'] = async (...pause) => {
    if (memory.now() > begin + lastDay * day) stop.abort();
    await memory.ports.clock.sleep(...pause);
  };
  const all = { ...memory.ports, ...ports, clock: { ...memory.ports.clock, sleep } };
  return runNodeAgent({
    nodeName: 'node-1',
    ports: all,
    signal: stop.signal,
    timeouts: { resync: day / 8 },
  });
}

const unauthorized = () =>
  Promise.reject(new KubeError({ code: 401, reason: 'Unauthorized', message: 'Unauthorized' }));

describe("the agent's certificate", () => {
  it('is renewed at about 80 % of its life, and the agent begins anew with it', async () => {
    const memory = await nodeWith({
      [agentKubeconfig]: kubeconfigWith(month),
      [clusterCA]: 'authority',
    });
    expect(await runUntil(memory, 30)).toBe('restart');
    const age = (memory.now() - begin) / day;
    expect([age >= 0.76 * 30, age <= 0.84 * 30 + 1]).toEqual([true, true]);
    expect(readKubeconfig(memory, agentKubeconfig)).toEqual({
      server: 'https://api',
      'certificate-authority-data': 'authority',
      'client-certificate-data': 'certificate of gardener.cloud:node-agent:machine:node-1',
      'client-key-data': 'key',
    });
  });

  it("is renewed although Gardener's config file is invalid", async () => {
    const memory = await nodeWith({ [agentKubeconfig]: kubeconfigWith(month) });
    expect(
      await runUntil(memory, 30, { authorities: () => Promise.reject(new Error('not YAML')) }),
    ).toBe('restart');
    expect(readKubeconfig(memory, agentKubeconfig)['client-certificate-data']).toContain(
      'machine:node-1',
    );
  });

  it('is renewed at once by an agent that was off until shortly before its end', async () => {
    const memory = createMemoryNode({
      node: plainNode,
      osRelease: osRelease('1.0.0'),
      files: { [agentKubeconfig]: kubeconfigWith(await certificateOf(-29, 1)) },
    });
    expect(await runUntil(memory, 1)).toBe('restart');
    // One look later, because a wait of a node in memory always lasts its whole time.
    expect(memory.now()).toBe(begin + day / 8);
  });

  it.each<[string, Partial<Ports>]>([
    [
      'nobody signs another one',
      { certificates: { request: () => Promise.reject(new Error('not signed')) } },
    ],
    ['the API server refuses the new one', { access: accessOf(() => false) }],
  ])('stays while %s, and the log says what to do', async (_, ports) => {
    const memory = await nodeWith({ [agentKubeconfig]: kubeconfigWith(month) });
    expect(await runUntil(memory, 29, ports)).toBe('stopped');
    expect(readKubeconfig(memory, agentKubeconfig)['client-certificate-data']).toBe(month);
    const [said] = memory.log.filter((line) =>
      line.startsWith('the agent needs another certificate'),
    );
    expect(said).toContain('"code":"CERTIFICATE_NOT_RENEWED"');
    expect(said).toContain('approve its CertificateSigningRequest');
  });

  describe('that has expired while the node was off', () => {
    const asked: KubeconfigAccess['request'] = async (kubeconfig) => {
      const { users } = JSON.parse(kubeconfig) as {
        readonly users: readonly { readonly user: object }[];
      };
      return { certificate: `with ${Object.keys(users[0]?.user ?? {})[0]}`, key: 'key' };
    };

    it.each<[string, Readonly<Record<string, string>>, string]>([
      ['a bootstrap token', { [paths.bootstrapToken]: 'token\n' }, 'with token'],
      ["the kubelet's certificate", ownKubelet, 'with client-certificate-data'],
    ])('is replaced by means of %s', async (_, means, certificate) => {
      const memory = createMemoryNode({
        files: { [agentKubeconfig]: kubeconfigWith(expired), ...means },
      });
      const api = { ...memory.ports.api, getNode: unauthorized };
      const ports = {
        api,
        certificates: { request: unauthorized },
        access: accessOf(() => true, asked),
      };
      expect(await runUntil(memory, 1, ports)).toBe('restart');
      expect(readKubeconfig(memory, agentKubeconfig)['client-certificate-data']).toBe(certificate);
    });

    it('is replaced as soon as a user provides a bootstrap token', async () => {
      const memory = createMemoryNode({ files: { [agentKubeconfig]: kubeconfigWith(expired) } });
      const bringToken = () => {
        void memory.ports.files.write(paths.bootstrapToken, 'token', 0o600);
      };
      const logger = {
        ...memory.ports.logger,
        error: (fields: object) => 'help' in fields && bringToken(),
      };
      const api = { ...memory.ports.api, getNode: unauthorized };
      const ports = {
        api,
        logger,
        certificates: { request: unauthorized },
        access: accessOf(() => true, asked),
      };
      expect(await runUntil(memory, 1, ports)).toBe('restart');
      expect(memory.now() - begin).toBeLessThan(60_000);
    });

    it('is reported as needing manual action, and a new kubeconfig is used at once', async () => {
      const memory = createMemoryNode({ files: { [agentKubeconfig]: kubeconfigWith(expired) } });
      const info = memory.ports.logger;
      let said = '';
      const logger = {
        ...info,
        error: (fields: object, message: string) => {
          if (!('help' in fields)) return;
          said = `${message} ${JSON.stringify(fields)}`;
          void memory.ports.files.write(agentKubeconfig, kubeconfigWith(month), 0o600);
        },
      };
      const api = { ...memory.ports.api, getNode: unauthorized };
      expect(
        await runUntil(memory, 1, { api, logger, certificates: { request: unauthorized } }),
      ).toBe('restart');
      expect(said).toContain('"code":"CERTIFICATE_EXPIRED"');
      expect(said).toContain(
        `put a new bootstrap token into ${paths.bootstrapToken} or a new kubeconfig at ${agentKubeconfig}`,
      );
      expect(readKubeconfig(memory, agentKubeconfig)['client-certificate-data']).toBe(month);
    });
  });
});

describe("the cluster's authorities", () => {
  const renewed = async (): Promise<MemoryNode> => {
    const memory = await nodeWith({
      [agentKubeconfig]: kubeconfigWith(month),
      [clusterCA]: 'old and new',
    });
    await runUntil(memory, 30);
    await restarted(memory);
    return memory;
  };

  it.each<[string, Partial<Ports>, string, number]>([
    ['are followed when they change', {}, 'new', 1],
    [
      'stay while the API server is not known to the new ones',
      { access: accessOf(() => false) },
      'old and new',
      0,
    ],
  ])('%s', async (_title, ports, authorities, restarts) => {
    const memory = await renewed();
    await memory.ports.files.write(clusterCA, 'new', 0o644);
    expect(await restarted(memory, ports)).toBe(restarts);
    expect(readKubeconfig(memory, agentKubeconfig)['certificate-authority-data']).toBe(authorities);
  });

  it('in a kubeconfig that somebody else wrote are theirs', async () => {
    const theirs = kubeconfigOf({ token: 'a' }, { 'certificate-authority-data': base64('theirs') });
    const memory = await nodeWith({ [agentKubeconfig]: theirs, [clusterCA]: 'new' });
    expect(memory.files.get(agentKubeconfig)?.content).toBe(theirs);
  });
});

describe('a kubeconfig that somebody replaces', () => {
  it.each<[string, string, Partial<Ports>, string]>([
    ['is used', kubeconfigOf({ token: 'new' }), {}, 'restart'],
    ['is not used where it is none', 'half of', {}, 'stopped'],
    [
      'is not used while the API server refuses it',
      kubeconfigOf({ token: 'new' }),
      { access: accessOf(() => false) },
      'stopped',
    ],
  ])('%s', async (_title, text, ports, end) => {
    const memory = await nodeWith({ [agentKubeconfig]: kubeconfigOf({ token: 'old' }) });
    const replaceIt = () => {
      void memory.ports.files.write(agentKubeconfig, text, 0o600);
    };
    expect(
      await runUntil(memory, 1, { ...ports, logger: { ...memory.ports.logger, info: replaceIt } }),
    ).toBe(end);
  });
});

describe('bootstrap credentials', () => {
  const bootstrap = {
    [paths.bootstrapToken]: 'token',
    [kubelet.bootstrap]: kubeconfigOf({ token: 'token' }),
  };
  const { [kubelet.certificate]: _, ...onlyKubeconfig } = ownKubelet;

  it.each<[string, () => Readonly<Record<string, string>>, Partial<Ports>, boolean]>([
    ['go once the kubelet has a certificate of its own', () => ownKubelet, {}, false],
    [
      'go once the API server takes it',
      () => ownKubelet,
      { access: accessOf((text) => text.includes(base64('certificate'))) },
      false,
    ],
    ['stay while there is only a kubeconfig', () => onlyKubeconfig, {}, true],
    [
      'stay while the certificate has expired',
      () => ({ ...ownKubelet, [kubelet.certificate]: expired }),
      {},
      true,
    ],
    [
      'stay while the API server refuses the certificate',
      () => ownKubelet,
      { access: accessOf(() => false) },
      true,
    ],
  ])('%s', async (_title, files, ports, isKept) => {
    const node = {
      node: plainNode,
      secrets: [secretOf(config())],
      osRelease: osRelease('1.0.0'),
      signsKubelet: false,
    };
    const memory = createMemoryNode({ ...node, files: { ...bootstrap, ...files() } });
    await restarted(memory, ports);
    expect([memory.files.has(paths.bootstrapToken), memory.files.has(kubelet.bootstrap)]).toEqual([
      isKept,
      isKept,
    ]);
  });

  it('go also when the certificate comes long after the config was applied', async () => {
    const memory = await nodeWith({ ...bootstrap, ...onlyKubeconfig }, { signsKubelet: false });
    expect(memory.files.has(kubelet.bootstrap)).toBe(true);
    await memory.ports.files.write(kubelet.certificate, 'certificate', 0o600);
    await runUntilIdle(memory);
    expect(memory.files.has(kubelet.bootstrap)).toBe(false);
  });

  it('are made into a kubeconfig for the kubelet of a new machine before it starts', async () => {
    const files = {
      [agentKubeconfig]: kubeconfigOf({}, { 'certificate-authority-data': base64('authority') }),
      [paths.bootstrapToken]: 'token\n',
    };
    const memory = createMemoryNode({
      node: plainNode,
      secrets: [secretOf(config())],
      osRelease: osRelease('1.0.0'),
      files,
      signsKubelet: false,
    });
    let kubeconfigAtRestart: object | undefined;
    const restart = async () => {
      kubeconfigAtRestart = readKubeconfig(memory, kubelet.bootstrap);
    };
    await restarted(memory, { services: { ...memory.ports.services, restart } });
    expect(kubeconfigAtRestart).toEqual({
      server: 'https://api',
      'certificate-authority-data': 'authority',
      token: 'token',
    });
  });

  it.each<[string, string, string]>([
    ['replace a bootstrap kubeconfig that the API server refuses', 'stale', 'token'],
    ['leave one that it takes', 'good', 'good'],
  ])('%s', async (_title, present, expected) => {
    const files = {
      ...bootstrap,
      [agentKubeconfig]: kubeconfigOf({}),
      [kubelet.bootstrap]: kubeconfigOf({ token: present }),
    };
    const memory = createMemoryNode({ files, signsKubelet: false });
    await restarted(memory, { access: accessOf((kubeconfig) => !kubeconfig.includes('stale')) });
    expect(readKubeconfig(memory, kubelet.bootstrap)['token']).toBe(expected);
  });
});
