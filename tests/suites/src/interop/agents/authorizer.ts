import { randomBytes } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts, retryTakenPorts } from '@gardener-inplace-tests/cluster/control-plane';
import type { Check } from '../../checks/check.js';
import { eventually, unless } from '../../checks/eventually.js';
import { readAuditLog } from '../../checks/audit-log.js';
import { definitionsCheck } from '../../checks/definitions.js';
import { marks, resources } from '@gardener-inplace/api';
import { createKubeClient } from '@gardener-inplace/kube-runtime';
import { stringify } from 'yaml';
import { untilListening } from '../programs/listening.js';
import type { SceneContext } from '../scenes/stage.js';
import { grant, secretWith, startNodeCluster } from '../test-node/cluster.js';
import { nodePaths } from '../test-node/disk.js';
import { clientCertificateOf } from '../test-node/kubeconfig.js';
import { playStep } from '../test-node/steps.js';
import {
  agentIdentity,
  createTestNode,
  nodeName,
  poolSecret,
  type TestNode,
} from '../test-node/test-node.js';
import { caRotation, type Edit, first, keyRotation, stepsOf } from './config-sequence.js';

const namespace = 'default';

const edits: readonly Edit[] = [
  first,
  {
    name: 'os-and-kubelet',
    change: () => ({ image: '1592.4.0', kubernetes: '1.36.2' }),
    needsDrain: true,
  },
  keyRotation,
  caRotation,
  { name: 'kubelet-patch-version', change: () => ({ kubernetes: '1.36.3' }) },
];

const webhookConfig = (server: string): string =>
  stringify({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'authorizer',
    contexts: [{ name: 'authorizer', context: { cluster: 'authorizer' } }],
    clusters: [{ name: 'authorizer', cluster: { server } }],
  });

/**
 * As in a Shoot, the webhook comes after the Node and RBAC authorizers, and its answers are not
 * cached.
 */
async function startUnderAuthorizer(context: SceneContext): Promise<TestNode> {
  const folder = await mkdtemp(join(tmpdir(), 'interop-webhook-'));
  await context.undo.add(() => rm(folder, { recursive: true, force: true }));
  const [port = 0] = await freePorts(1);
  await writeFile(join(folder, 'webhook.yaml'), webhookConfig(`http://127.0.0.1:${port}`));
  const cluster = await startNodeCluster(context, {
    audit: [
      { level: 'Metadata', users: [agentIdentity.user] },
      { level: 'Metadata', verbs: ['create'] },
      { level: 'None' },
    ],
    apiServerFlags: [
      '--enable-bootstrap-token-auth',
      '--authorization-mode=Webhook',
      `--authorization-webhook-config-file=${join(folder, 'webhook.yaml')}`,
      '--authorization-webhook-version=v1',
      '--authorization-webhook-cache-authorized-ttl=1ns',
      '--authorization-webhook-cache-unauthorized-ttl=1ns',
    ],
  });
  const node = await createTestNode(context, cluster, 'authorizer');
  const kubeconfig = join(cluster.controlPlane.folder ?? '', 'admin.kubeconfig');
  const flags = [`--kubeconfig=${kubeconfig}`, `--namespace=${namespace}`, `--port=${port}`];
  const log = join(node.disk.root, 'authorizer.log');
  await untilListening(
    node.programs.start(context.originals('node-agent-authorizer'), flags, log),
    port,
    log,
  );
  return node;
}

/**
 * Creates what the machine controller creates for a new machine: its Machine object and a bootstrap
 * token.
 */
async function provision({ cluster, disk }: TestNode): Promise<void> {
  await cluster.client.create(resources.machines, {
    metadata: { name: nodeName, namespace, labels: { node: nodeName } },
    spec: {
      class: { kind: 'MachineClass', name: 'large' },
      nodeTemplate: { metadata: { labels: { [marks.nodeAgentSecretName]: poolSecret } } },
    },
  });
  const id = randomBytes(3).toString('hex');
  const secret = randomBytes(8).toString('hex');
  const data = { 'token-id': id, 'token-secret': secret, 'usage-bootstrap-authentication': 'true' };
  await cluster.putSecret({
    ...secretWith(`bootstrap-token-${id}`, data),
    type: 'bootstrap.kubernetes.io/token',
  });
  await grant(cluster, 'system:node-bootstrapper', ['system:bootstrappers']);
  disk.write(nodePaths.bootstrapToken, `${id}.${secret}`);
}

/** Without this check, the scene would also pass on a server that allows everything. */
async function enforcedCheck({ cluster }: TestNode): Promise<Check> {
  const client = await createKubeClient({
    kubeconfig: await cluster.controlPlane.kubeconfigFor(agentIdentity),
    userAgent: 'interop/1',
  });
  const ask = async () => {
    const answer = await client
      .get(resources.secrets, { namespace: 'kube-system', name: 'other-pool' })
      .then(() => 'allowed', String);
    return { problems: unless(answer.includes('can only access secrets'), answer) };
  };
  try {
    return await eventually("the authorizer denies an agent another pool's Secret", ask, 60);
  } finally {
    await client.close();
  }
}

async function periodicTaskProblems(node: TestNode, token: string): Promise<readonly string[]> {
  const { cluster, disk } = node;
  const { metadata, status } = (await node.get()) ?? {};
  await cluster.client.get(resources.leases, {
    namespace: 'kube-system',
    name: `gardener-node-agent-${nodeName}`,
  });
  const reported = metadata?.annotations?.[marks.agentProblems];
  return [
    ...unless(
      status?.conditions?.find(({ type }) => type === 'SystemdUnitsReady')?.status === 'True',
      'SystemdUnitsReady is not True',
    ),
    ...unless(reported === undefined, `the Node reports ${reported}`),
    ...unless(disk.read(nodePaths.token) === token, `${nodePaths.token} is out of date`),
    ...unless(
      (await cluster.client.list(resources.pods)).items.length === 0,
      'a pod was not restarted',
    ),
    ...[nodePaths.bootstrapToken, nodePaths.kubeletBootstrap]
      .filter((path) => disk.has(path))
      .map((path) => `${path} still exists`),
  ];
}

/** The authorizer denies requests about a Node that does not exist yet, so those do not count. */
async function deniedCheck({ cluster }: TestNode): Promise<Check> {
  const calls = await readAuditLog(join(cluster.controlPlane.folder ?? '', 'audit.log'));
  const registered = calls.findIndex(({ verb, plural }) => verb === 'create' && plural === 'nodes');
  const requests = calls.slice(registered).filter(({ user }) => user === agentIdentity.user);
  return {
    title: 'no request of the agent was denied after its Node was registered',
    figures: `${requests.length} requests`,
    problems: [
      ...unless(registered >= 0 && requests.length > 0, 'the audit log has no such requests'),
      ...requests
        .filter(({ code }) => code === 403 || code >= 500)
        .map(({ verb, plural, name, code }) => `${verb} ${plural} ${name}: ${code}`),
    ],
  };
}

/**
 * Our agent has no RBAC role here. It starts with a bootstrap token, and has only the rights that
 * Gardener's authorizer grants.
 */
export async function* liveUnderAuthorizer(context: SceneContext): AsyncIterable<Check> {
  const node = await retryTakenPorts(() => startUnderAuthorizer(context));
  const { cluster, disk } = node;
  yield await definitionsCheck(cluster.client);
  await provision(node);
  yield await enforcedCheck(node);
  await node.run('ours');
  const certificates = () => [
    clientCertificateOf(disk.read(nodePaths.agentKubeconfig)),
    disk.read(nodePaths.kubeletCertificate),
  ];
  let token = 'token-1';
  for (const step of stepsOf(edits)) {
    const before = certificates();
    for await (const checkpoint of playStep(node, step)) {
      yield checkpoint;
      if (checkpoint.problems.length > 0) return;
    }
    if (step.name === keyRotation.name) token = 'token-2';
    if (step.name === caRotation.name) {
      const areNew = certificates().every(
        (certificate) => certificate !== '' && !before.includes(certificate),
      );
      yield {
        title: 'the agent and the kubelet have new certificates',
        problems: unless(areNew, 'one of them was not renewed'),
      };
    }
    const expected = token;
    yield await eventually(
      'the heartbeat, unit health and token are in place',
      async () => ({ problems: await periodicTaskProblems(node, expected) }),
      60,
    );
  }
  yield await deniedCheck(node);
}
