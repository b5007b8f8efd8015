import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Program, Programs } from '@gardener-inplace-tests/cluster';
import {
  createAuthority,
  freePorts,
  retryTakenPorts,
} from '@gardener-inplace-tests/cluster/control-plane';
import { until } from '@gardener-inplace-tests/cluster/until';
import type { KubeObject, Resource } from '@gardener-inplace/kube-runtime';
import { type Side, startSide } from '../../interop/landscape/clusters.js';
import { untilListening } from '../../interop/programs/listening.js';
import type { SceneContext } from '../../interop/scenes/stage.js';

/** A folder for a garden's files, and its processes. */
export interface Place {
  readonly directory: string;
  readonly programs: Programs;
  /** Writes a file into the folder, as JSON unless it is text, and returns its path. */
  write(name: string, content: unknown): Promise<string>;
}

const services: Resource = {
  group: '',
  version: 'v1',
  plural: 'services',
  kind: 'Service',
  namespaced: true,
};
const apiServices: Resource = {
  group: 'apiregistration.k8s.io',
  version: 'v1',
  plural: 'apiservices',
  kind: 'APIService',
  namespaced: false,
};

interface APIService extends KubeObject {
  readonly spec: object;
  readonly status?: {
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  };
}

/** As under gardener-operator. */
export const controllerManagerUser =
  'system:serviceaccount:kube-system:gardener-controller-manager';

const service = { namespace: 'kube-system', name: 'gardener-apiserver' };

const served = [
  { group: 'core.gardener.cloud', version: 'v1beta1', versionPriority: 20 },
  { group: 'core.gardener.cloud', version: 'v1', versionPriority: 10 },
  { group: 'seedmanagement.gardener.cloud', version: 'v1alpha1', versionPriority: 10 },
  { group: 'operations.gardener.cloud', version: 'v1alpha1', versionPriority: 10 },
  { group: 'security.gardener.cloud', version: 'v1alpha1', versionPriority: 10 },
];

/** Starts kube-apiserver, and gardener-apiserver behind it. */
export async function startServers(place: Place, context: SceneContext): Promise<Side> {
  const proxyAuthority = await createAuthority('front-proxy');
  const proxy = await proxyAuthority.client({ user: 'front-proxy' });
  const apiServerFlags = [
    `--requestheader-client-ca-file=${await place.write('proxy-authority.crt', proxyAuthority.certificate)}`,
    '--requestheader-allowed-names=front-proxy',
    '--requestheader-username-headers=X-Remote-User',
    '--requestheader-group-headers=X-Remote-Group',
    '--requestheader-extra-headers-prefix=X-Remote-Extra-',
    `--proxy-client-cert-file=${await place.write('proxy.crt', proxy.certificate)}`,
    `--proxy-client-key-file=${await place.write('proxy.key', proxy.key)}`,
  ];
  const side = await startSide({ controllers: [], apiServerFlags }, [
    'garden',
    'gardener-system-seed-lease',
  ]);
  await context.undo.add(() => side.controlPlane.stop());
  await context.undo.add(() => side.client.close());
  await side.client.create(services, {
    metadata: service,
    spec: { type: 'ExternalName', externalName: 'localhost' },
  } as KubeObject);
  await retryTakenPorts(() => startGardenerAPIServer(side, place, context));
  return side;
}

async function startGardenerAPIServer(
  { controlPlane, client }: Side,
  place: Place,
  { originals }: SceneContext,
): Promise<void> {
  const [port = 0] = await freePorts(1);
  const authority = await createAuthority('gardener');
  const { certificate, key } = await authority.server(`${service.name}.${service.namespace}.svc`);
  const identity = { user: 'gardener-apiserver', groups: ['system:masters'] };
  const kubeconfig = await place.write(
    'gardener-apiserver.kubeconfig',
    await controlPlane.kubeconfigFor(identity),
  );
  const flags = [
    '--bind-address=127.0.0.1',
    `--secure-port=${port}`,
    `--tls-cert-file=${await place.write('gardener-apiserver.crt', certificate)}`,
    `--tls-private-key-file=${await place.write('gardener-apiserver.key', key)}`,
    `--etcd-servers=${controlPlane.etcd}`,
    `--kubeconfig=${kubeconfig}`,
    `--authentication-kubeconfig=${kubeconfig}`,
    `--authorization-kubeconfig=${kubeconfig}`,
    '--cluster-identity=garden',
    '--feature-gates=InPlaceNodeUpdates=true',
    // A usual garden turns this on, and so writes a setting that no manifest names.
    '--enable-admission-plugins=ShootNodeLocalDNSEnabledByDefault',
  ];
  const log = join(place.directory, 'gardener-apiserver.log');
  await untilListening(
    place.programs.start(originals('gardener-apiserver'), flags, log),
    port,
    log,
  );

  const caBundle = Buffer.from(authority.certificate).toString('base64');
  for (const api of served) {
    const spec = { ...api, groupPriorityMinimum: 10_000, service: { ...service, port }, caBundle };
    await client.create<APIService>(apiServices, {
      metadata: { name: `${api.version}.${api.group}` },
      spec,
    });
  }
  const areAvailable = async (): Promise<boolean> =>
    (await client.list<APIService>(apiServices)).items.every(({ status }) =>
      status?.conditions?.some(
        (condition) => condition.type === 'Available' && condition.status === 'True',
      ),
    );
  await until("Gardener's APIs", areAvailable, { seconds: 180, pauseMilliseconds: 500 }).catch(
    async (error: unknown) => {
      throw new Error(
        `${String(error)}; ${log} ends with:\n${(await readFile(log, 'utf8')).slice(-2_000)}`,
      );
    },
  );
}

export const startControllerManager = (
  { controlPlane }: Side,
  place: Place,
  { originals }: SceneContext,
): Promise<Program> =>
  retryTakenPorts(async () => {
    const [probes = 0, metrics = 0] = await freePorts(2);
    const identity = { user: controllerManagerUser, groups: ['system:masters'] };
    const kubeconfig = await place.write(
      'gardener-controller-manager.kubeconfig',
      await controlPlane.kubeconfigFor(identity),
    );
    const config = await place.write('gardener-controller-manager.json', {
      apiVersion: 'controllermanager.config.gardener.cloud/v1alpha1',
      kind: 'ControllerManagerConfiguration',
      gardenClientConnection: { kubeconfig },
      leaderElection: { leaderElect: false },
      server: {
        healthProbes: { bindAddress: '127.0.0.1', port: probes },
        metrics: { bindAddress: '127.0.0.1', port: metrics },
      },
    });
    const log = join(place.directory, 'gardener-controller-manager.log');
    return untilListening(
      place.programs.start(originals('gardener-controller-manager'), [`--config=${config}`], log),
      probes,
      log,
    );
  });
