import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { type Program, programOf } from '@gardener-inplace-tests/cluster';
import type { KubeObject, Manifest, Resource } from '@gardener-inplace/kube-runtime';
import { manual } from '../landscape/example.js';
import type { Landscape } from '../landscape/landscape.js';

/**
 * Two processes with the command, the policy and the rights of
 * `kubectl inplace manifests conductor`.
 */
export interface Conductors {
  /** Ends both with SIGKILL and starts them again. */
  killAndRestart(): Promise<void>;
  /** Everything they have printed. */
  output(): Promise<string>;
  stop(): Promise<void>;
}

interface Deployment extends KubeObject {
  readonly spec: {
    readonly template: {
      readonly spec: { readonly containers: readonly [{ readonly command: readonly string[] }] };
    };
  };
}

const namespace = 'default';
export const conductorUser = `system:serviceaccount:${namespace}:inplace-conductor-${manual}`;

/** Applies the manifests, and returns the arguments with which their Deployment would run. */
export async function installConductor(
  landscape: Landscape,
  policyFlags: readonly string[],
): Promise<readonly string[]> {
  const { programs, directory, clusters } = landscape;
  const flags = [
    '--pools',
    manual,
    '-n',
    namespace,
    '--image',
    'registry.example.com/inplace:1',
    '-o',
    'json',
    ...policyFlags,
  ];
  const printed = await programs.run(programOf('cli'), ['manifests', 'conductor', ...flags]);
  if (printed.code !== 0) throw new Error(printed.output);
  const { items } = JSON.parse(printed.output) as { readonly items: readonly Manifest[] };
  for (const object of items) await create(landscape, object);

  const objectOf = (kind: string): unknown => items.find((object) => object.kind === kind);
  const { data } = objectOf('ConfigMap') as { readonly data: { readonly 'config.yaml': string } };
  const [{ command }] = (objectOf('Deployment') as Deployment).spec.template.spec.containers;
  const kubeconfig = join(directory, 'conductor.kubeconfig');
  await writeFile(join(directory, 'config.yaml'), data['config.yaml']);
  await writeFile(
    kubeconfig,
    await clusters.target.controlPlane.kubeconfigFor({ user: conductorUser, groups: [] }),
    { mode: 0o600 },
  );
  // All run on this host, so they cannot open the same probe port.
  const args = command.slice(1).filter((word) => !word.startsWith('--probe-port'));
  return [
    ...args.map((word) => word.replace('/etc/gardener-inplace', directory)),
    '--kubeconfig',
    kubeconfig,
  ];
}

export async function startConductors(
  landscape: Landscape,
  policyFlags: readonly string[],
): Promise<Conductors> {
  const { programs, directory } = landscape;
  const words = await installConductor(landscape, policyFlags);
  const stopDelaying = await delayNodeWrites(landscape);
  const logs = [1, 2].map((number) => join(directory, `conductor-${number}.log`));
  const start = (): readonly Program[] =>
    logs.map((log) => programs.start(programOf('cli'), words, log));
  let running = start();
  const kill = async (): Promise<void> => {
    for (const program of running) program.kill('SIGKILL');
    await Promise.all(running.map(({ ended }) => ended));
  };
  return {
    killAndRestart: async () => {
      await kill();
      running = start();
    },
    output: async () =>
      (await Promise.all(logs.map((log) => readFile(log, 'utf8').catch(() => '')))).join(''),
    stop: () => kill().then(stopDelaying),
  };
}

function create({ clusters }: Landscape, object: Manifest): Promise<unknown> {
  const { apiVersion = '', kind = '', metadata } = object;
  const [version = '', group = ''] = apiVersion.split('/').reverse();
  const plural = `${kind.toLowerCase().replace(/y$/, 'ie')}s`;
  const resource: Resource = {
    group,
    version,
    kind,
    plural,
    namespaced: metadata?.namespace !== undefined,
  };
  return clusters.target.client.create(resource, object, { fieldValidation: 'Strict' });
}

/**
 * Only milliseconds lie between storing a slot and cordoning its node. A webhook that never answers
 * makes that a second, so that a kill can hit the gap and the two conductors meet in it.
 */
async function delayNodeWrites(landscape: Landscape): Promise<() => void> {
  const server = createServer((socket) => socket.on('error', () => undefined).resume());
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const webhook = {
    name: 'delay.example.com',
    clientConfig: { url: `https://127.0.0.1:${(server.address() as AddressInfo).port}` },
    rules: [{ apiGroups: [''], apiVersions: ['v1'], resources: ['nodes'], operations: ['UPDATE'] }],
    matchConditions: [
      { name: 'conductor', expression: `request.userInfo.username == '${conductorUser}'` },
    ],
    timeoutSeconds: 1,
    failurePolicy: 'Ignore',
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
  };
  const kind = 'ValidatingWebhookConfiguration';
  await create(landscape, {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind,
    metadata: { name: 'delay' },
    webhooks: [webhook],
  });
  return () => {
    server.close();
  };
}
