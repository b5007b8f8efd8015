import { afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { marks, type Node, resources } from '@gardener-inplace/api';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import {
  checksumOf,
  config,
  plainNode,
  readied,
  secretOf,
  textFile,
} from '../../../node-update/test/fixture.js';
import { bundleProgram, exitOf, type MachineOptions, startMachine, until } from './machine.js';

beforeAll(bundleProgram);

let cleanUp: (() => Promise<void> | void)[] = [];
afterEach(async () => {
  for (const clean of cleanUp) await clean();
  cleanUp = [];
});

const folder = '/var/lib/gardener-node-agent';
const agentKubeconfig = `${folder}/credentials/kubeconfig`;
const signed = Buffer.from('signed').toString('base64');

const nodeIn = (cluster: TestCluster): Node =>
  cluster.store.get(resources.nodes, { name: 'node-1' }) as Node;

/** A cluster that signs every certificate, and a machine in it. */
async function start(optionsFor: (url: string) => MachineOptions) {
  const cluster = await startTestCluster();
  cleanUp.push(() => cluster.stop());
  cluster.onWrite(({ verb, resource, after }) => {
    if (verb === 'create' && resource.plural === 'certificatesigningrequests') {
      cluster.store.put(resources.certificateSigningRequests, {
        ...after,
        status: { certificate: signed },
      } as never);
    }
  });
  cluster.store.put(resources.nodes, plainNode);
  cluster.store.put(resources.secrets, secretOf(config()));
  const machine = await startMachine(cluster.url, optionsFor(cluster.url));
  cleanUp.push(machine.stop);
  /** As systemd does. */
  const superviseUntil = async (isSo: () => boolean): Promise<void> => {
    // One poll for all agents: a second one could miss the state before the machine is removed, and
    // never end.
    const reached = until(isSo).then(() => true);
    for (let isOver = false; !isOver;) {
      const agent = machine.startAgent();
      const exit = exitOf(agent);
      isOver = await Promise.race([reached, exit.then(() => false)]);
      agent.kill('SIGKILL');
      await exit;
    }
  };
  const isApplied = () =>
    nodeIn(cluster).metadata?.annotations?.[marks.appliedChecksum] === checksumOf(config());
  return { cluster, machine, superviseUntil, isApplied };
}

const kubeconfigOf = (server: string, cluster: object = {}): string =>
  JSON.stringify({
    clusters: [{ name: 'c', cluster: { server, ...cluster } }],
    users: [{ name: 'u', user: { token: 'old' } }],
    contexts: [{ name: 'x', context: { cluster: 'c', user: 'u' } }],
    'current-context': 'x',
  });

describe('an agent that sees its node below another root than /', () => {
  it('ends a rotation of certificate authorities with credentials that it can use', async () => {
    const { cluster, machine, superviseUntil, isApplied } = await start((url) => ({
      access: { kubeconfig: agentKubeconfig },
      files: {
        // A path on the node.
        [agentKubeconfig]: kubeconfigOf(url, {
          'certificate-authority': `${folder}/cluster-ca.crt`,
        }),
        [`${folder}/cluster-ca.crt`]: 'authority',
        '/var/lib/kubelet/kubeconfig-real': kubeconfigOf(url),
        '/var/lib/kubelet/pki/kubelet-client-current.pem': 'old certificate',
      },
    }));
    await superviseUntil(isApplied);
    cluster.store.put(resources.secrets, secretOf(config({ caRotation: '2026-01-01T00:00:00Z' })));
    cluster.store.put(resources.nodes, readied(nodeIn(cluster)));
    await superviseUntil(
      () => nodeIn(cluster).metadata?.labels?.[marks.updateResult] !== undefined,
    );
    expect(nodeIn(cluster).metadata?.labels?.[marks.updateResult]).toBe('successful');
    expect(machine.read(agentKubeconfig)).toContain(
      `"certificate-authority-data": "${Buffer.from('authority').toString('base64')}"`,
    );
    expect(machine.read('/var/lib/kubelet/pki/kubelet-client-current.pem')).toBe(
      'new certificate\n',
    );
    await superviseUntil(() => machine.read('/var/lib/kubelet/kubeconfig-bootstrap') === undefined);
  });
});

it("CAs that come only as caBundle in Gardener's config are followed from the bootstrap to the end of a rotation", async () => {
  const path = `${folder}/config.yaml`;
  const gardeners = (server: string, bundle: string): string =>
    JSON.stringify({ apiServer: { server, caBundle: btoa(bundle) } });
  const { cluster, machine, superviseUntil, isApplied } = await start((server) => ({
    access: { kubeconfig: agentKubeconfig },
    files: {
      [path]: gardeners(server, 'old'),
      [`${folder}/credentials/bootstrap-token`]: 'abcdef.0123456789abcdef',
    },
  }));
  const trusted = () =>
    [agentKubeconfig, '/var/lib/kubelet/kubeconfig-real'].map((file) =>
      atob(/authority-data": "(.*)"/u.exec(machine.read(file) ?? '')?.[1] ?? ''),
    );
  const deliver = (bundle: string) =>
    cluster.store.put(
      resources.secrets,
      secretOf(
        config({
          caRotation: '2026-01-01T00:00:00Z',
          files: [textFile(path, gardeners(cluster.url, bundle))],
        }),
      ),
    );
  await superviseUntil(isApplied);
  expect(trusted()).toEqual(['old', 'old']);
  deliver('both');
  cluster.store.put(resources.nodes, readied(nodeIn(cluster)));
  await superviseUntil(() => nodeIn(cluster).metadata?.labels?.[marks.updateResult] !== undefined);
  expect(trusted()).toEqual(['both', 'both']);
  deliver('new');
  await superviseUntil(() => trusted()[0] === 'new');
});

describe('the agent of a new machine', () => {
  it.each([
    ['that has no kubeconfig', {}],
    ['whose kubeconfig was written half', { [agentKubeconfig]: '{"clusters": [' }],
  ])(
    '%s turns the bootstrap token into credentials for itself and for the kubelet',
    async (_, files) => {
      const { machine, superviseUntil, isApplied } = await start((apiServer) => ({
        access: { kubeconfig: agentKubeconfig, apiServer },
        files: { ...files, [`${folder}/credentials/bootstrap-token`]: 'abcdef.0123456789abcdef\n' },
      }));
      await superviseUntil(
        () => isApplied() && machine.read(`${folder}/credentials/bootstrap-token`) === undefined,
      );
      expect(machine.read(agentKubeconfig)).toContain(`"client-certificate-data": "${signed}"`);
      expect(machine.read('/var/lib/kubelet/kubeconfig-real')).toContain(
        '"token": "abcdef.0123456789abcdef"',
      );
    },
  );

  it("finds the API server and its CAs in Gardener's config file", async () => {
    const { machine, superviseUntil, isApplied } = await start((server) => ({
      access: { kubeconfig: agentKubeconfig },
      files: {
        [`${folder}/config-v1.155.2.yaml`]: `apiServer:\n  server: ${server}\n  caFile: /ca.crt\n`,
        [`${folder}/credentials/bootstrap-token`]: 'abcdef.0123456789abcdef\n',
        '/ca.crt': 'authority',
      },
    }));
    await superviseUntil(isApplied);
    expect(machine.read(agentKubeconfig)).toContain(
      `"certificate-authority-data": "${btoa('authority')}"`,
    );
    expect(machine.read('/var/lib/kubelet/kubeconfig-real')).toContain(
      '"certificate-authority": "/ca.crt"',
    );
  });

  it('says what it needs where there is no token', async () => {
    const { machine } = await start((apiServer) => ({
      access: { kubeconfig: agentKubeconfig, apiServer },
    }));
    expect(await exitOf(machine.startAgent())).toBe(1);
    expect(machine.read('agent.log')).toContain(
      `help: put a kubeconfig there, or set apiServer and put a bootstrap token into ${folder}/credentials/bootstrap-token`,
    );
  });
});
