import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { type MemoryNode, type MemoryNodeOptions, type Ports } from '../../src/index.js';
import { annotationsOf, config, labelsOf, makeReady, secretOf } from '../fixture.js';
import {
  accessOf,
  agentKubeconfig,
  base64,
  clusterCA,
  kubeconfigOf,
  kubelet,
  nodeWith,
  readKubeconfig,
  restarted,
} from './world.js';

const files = {
  [agentKubeconfig]: kubeconfigOf(
    { token: 'old' },
    { 'certificate-authority-data': base64('old authority'), 'tls-server-name': 'api' },
  ),
  '/var/lib/gardener-node-agent/machine-name': 'machine-1\n',
  [clusterCA]: 'both authorities',
  [kubelet.kubeconfig]: kubeconfigOf({
    'client-certificate': kubelet.certificate,
    'client-key': kubelet.certificate,
  }),
  [kubelet.certificate]: 'old certificate',
};
const { [kubelet.certificate]: _, ...withoutCertificate } = files;

const rotate = async (
  memory: MemoryNode,
  ports: Partial<Ports> = {},
  since?: string,
): Promise<void> => {
  memory.setSecret(secretOf(config({ caRotation: '2026-01-01T00:00:00Z' })));
  makeReady(memory, since);
  await restarted(memory, ports);
};

const resultOf = (memory: MemoryNode): string | undefined =>
  annotationsOf(memory)[marks.updateFailedReason] ?? labelsOf(memory)[marks.updateResult];

/** What a file held each time the kubelet was restarted. */
function atRestarts(
  memory: MemoryNode,
  path: string,
): { readonly seen: (string | undefined)[]; readonly services: Ports['services'] } {
  const contents: (string | undefined)[] = [];
  const services = {
    ...memory.ports.services,
    restart: async (unit: string) => {
      contents.push(memory.files.get(path)?.content);
      await memory.ports.services.restart(unit);
    },
  };
  return { seen: contents, services };
}

describe('after a rotation of certificate authorities', () => {
  it('the agent has a new certificate and the new authorities, and reaches its server as before', async () => {
    const memory = await nodeWith(files);
    await rotate(memory);
    expect(resultOf(memory)).toBe('successful');
    expect(readKubeconfig(memory, agentKubeconfig)).toEqual({
      server: 'https://api',
      'tls-server-name': 'api',
      'certificate-authority-data': 'both authorities',
      'client-certificate-data': 'certificate of gardener.cloud:node-agent:machine:machine-1',
      'client-key-data': 'key',
    });
    expect(memory.files.get(agentKubeconfig)?.mode).toBe(0o600);
  });

  it('the kubelet has a new certificate, asked for with its old one, and nothing is left of that', async () => {
    const memory = await nodeWith(files);
    const { seen: contents, services } = atRestarts(memory, kubelet.bootstrap);
    await rotate(memory, { services });
    expect(resultOf(memory)).toBe('successful');
    expect(JSON.parse(contents[0] ?? '')).toEqual({
      apiVersion: 'v1',
      kind: 'Config',
      clusters: [
        {
          name: 'default-cluster',
          cluster: { server: 'https://api', 'certificate-authority': clusterCA },
        },
      ],
      users: [
        {
          name: 'default-auth',
          user: {
            'client-certificate-data': base64('old certificate'),
            'client-key-data': base64('old certificate'),
          },
        },
      ],
      contexts: [
        { name: 'default-context', context: { cluster: 'default-cluster', user: 'default-auth' } },
      ],
      'current-context': 'default-context',
    });
    expect(memory.files.get(kubelet.certificate)?.content).toBe('certificate of the kubelet');
    expect(memory.files.has(kubelet.bootstrap)).toBe(false);
  });

  it('a bootstrap kubeconfig that is there is used where the kubelet has no certificate', async () => {
    const memory = await nodeWith(withoutCertificate);
    await memory.ports.files.write(kubelet.bootstrap, 'good', 0o600);
    const { seen: contents, services } = atRestarts(memory, kubelet.bootstrap);
    await rotate(memory, { services });
    expect([contents, resultOf(memory)]).toEqual([['good'], 'successful']);
  });
});

describe('a kubelet whose certificate is signed late', () => {
  const unsigned: MemoryNodeOptions = { signsKubelet: false };
  const start = (memory: MemoryNode): Promise<void> =>
    memory.ports.files.write(kubelet.kubeconfig, files[kubelet.kubeconfig], 0o600);
  /** As a real kubelet: its kubeconfig is there at once, the certificate when somebody signs it. */
  const signedAfter = (memory: MemoryNode, milliseconds: number): Partial<Ports> => {
    let started: number | undefined;
    const services = {
      ...memory.ports.services,
      restart: async () => {
        started ??= memory.now();
        await start(memory);
      },
    };
    const check = async () => {
      if (started !== undefined && memory.now() - started >= milliseconds) {
        await memory.ports.files.write(kubelet.certificate, 'new', 0o600);
      }
      return { healthy: true, detail: 'ok' };
    };
    const sleep: Ports['clock']['sleep'] = async (...pause) => {
      await check();
      await memory.ports.clock.sleep(...pause);
    };
    return { services, kubelet: { check }, clock: { ...memory.ports.clock, sleep } };
  };

  it('is waited for, and keeps its way in until then', async () => {
    const memory = await nodeWith(files, unsigned);
    await rotate(memory, signedAfter(memory, 9 * 60_000));
    expect(resultOf(memory)).toBe('successful');
    expect(memory.files.get(kubelet.certificate)?.content).toBe('new');
    expect(memory.files.has(kubelet.bootstrap)).toBe(false);
  });

  it('fails the attempt in the end, loses nothing, and succeeds with another one', async () => {
    const memory = await nodeWith(files, unsigned);
    await rotate(memory, signedAfter(memory, Infinity));
    expect(resultOf(memory)).toBe(
      'KUBELET_WITHOUT_CERTIFICATE: /var/lib/kubelet/pki/kubelet-client-current.pem is not there after 600 s: ' +
        "approve the kubelet's CertificateSigningRequest. It keeps retrying with /var/lib/kubelet/kubeconfig-bootstrap",
    );
    expect(readKubeconfig(memory, kubelet.bootstrap)['client-certificate-data']).toBe(
      'old certificate',
    );
    await rotate(memory, signedAfter(memory, 60_000), '2026-01-02T00:00:00Z');
    expect(resultOf(memory)).toBe('successful');
    expect(memory.files.has(kubelet.bootstrap)).toBe(false);
  });
});

describe('a rotation that cannot succeed leaves what is there:', () => {
  const isNew = (kubeconfig: string): boolean =>
    kubeconfig.includes(base64('certificate of gardener.cloud'.slice(0, 27)));

  it.each<[string, Readonly<Record<string, string>>, Partial<Ports>, string]>([
    [
      'the API server refuses the new certificate of the agent',
      files,
      { access: accessOf((kubeconfig) => !isNew(kubeconfig)) },
      'BAD_KUBECONFIG: the API server refuses the new certificate: 401 Unauthorized',
    ],
    [
      "the API server refuses the kubelet's present certificate",
      files,
      { access: accessOf(isNew) },
      'BAD_KUBECONFIG: the kubelet keeps its certificate, because the API server refuses requests made with it: 401 Unauthorized',
    ],
    [
      'the kubelet has no way in',
      withoutCertificate,
      {},
      'NO_BOOTSTRAP_KUBECONFIG: neither /var/lib/kubelet/kubeconfig-bootstrap nor the credentials to create it exist: the kubelet cannot be ' +
        'bootstrapped again; put a new bootstrap token into /var/lib/gardener-node-agent/credentials/bootstrap-token',
    ],
  ])('%s', async (_, present, ports, problem) => {
    const memory = await nodeWith(present);
    const jobs = memory.jobs.length;
    await rotate(memory, ports);
    expect(resultOf(memory)).toBe(problem);
    expect(memory.jobs.slice(jobs)).not.toContain('restart kubelet.service');
    for (const path of [kubelet.kubeconfig, kubelet.certificate]) {
      expect(memory.files.get(path)?.content).toBe(present[path]);
    }
    const isKept = memory.files.get(agentKubeconfig)?.content === present[agentKubeconfig];
    expect(isKept).toBe(problem.includes('the new certificate'));
  });
});

describe('rotated service account keys', () => {
  it('are followed by new tokens on disk before the run goes on', async () => {
    const memory = await nodeWith({});
    const before = memory.tokenSyncs();
    const base = config();
    const credentialsRotation = {
      certificateAuthorities: { lastInitiationTime: null },
      serviceAccountKey: { lastInitiationTime: '2026-01-01T00:00:00Z' },
    };
    const inPlaceUpdates = {
      operatingSystemVersion: '1.0.0',
      kubelet: '1.31.1',
      credentialsRotation,
    };
    memory.setSecret(secretOf({ ...base, spec: { ...base.spec, inPlaceUpdates } }));
    makeReady(memory);
    await restarted(memory);
    expect(memory.tokenSyncs()).toBe(before + 1);
    expect(resultOf(memory)).toBe('successful');
  });
});
