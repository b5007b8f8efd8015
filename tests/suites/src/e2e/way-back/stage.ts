// A real control plane with one pool. The stage plays the kubelets, and lets pods crash on the
// version `bad`.
import { execFile } from 'node:child_process';
import { mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { programOf, type Undo } from '@gardener-inplace-tests/cluster';
import { startControlPlane } from '@gardener-inplace-tests/cluster/control-plane';
import { type Node, type Pod, resources } from '@gardener-inplace/api';
import { isReady, nameOf } from '@gardener-inplace/api/helpers';
import { createKubeClient, isKubeError } from '@gardener-inplace/kube-runtime';

export const labels = { pool: 'metal' };
export const namespace = 'apps';

export const merge = (body: object) => ({ type: 'merge', body }) as const;
const running = {
  phase: 'Running',
  conditions: [{ type: 'Ready', status: 'True' }],
  containerStatuses: null,
};
const crashLoop = {
  restartCount: 5,
  state: { waiting: { reason: 'CrashLoopBackOff' } },
  lastState: { terminated: { exitCode: 1 } },
};
const crashing = {
  phase: 'Running',
  conditions: [{ type: 'Ready', status: 'False' }],
  containerStatuses: [{ name: 'app', image: 'app', imageID: '', ready: false, ...crashLoop }],
};

function unlessGone(error: unknown): void {
  if (!isKubeError(error) || error.code !== 404) throw error;
}

export type Stage = Awaited<ReturnType<typeof raiseStage>>;

/** @param isAffected whether a pod crashes on the version `bad` */
export async function raiseStage(undo: Undo, isAffected: (pod: Pod) => boolean) {
  const controlPlane = await startControlPlane({
    controllers: ['replicaset-controller', 'statefulset-controller'],
    scheduler: { podMaxBackoffSeconds: 1 },
  });
  await undo.add(() => controlPlane.stop());
  const folder = await mkdtemp(join(tmpdir(), 'gardener-inplace-way-back-'));
  await undo.add(() => rm(folder, { recursive: true }));
  // The printed commands have to quote this.
  const kubeconfig = join(folder, "the person's kubeconfig");
  await writeFile(kubeconfig, controlPlane.kubeconfig(), { mode: 0o600 });
  await symlink(controlPlane.kubectl, join(folder, 'kubectl'));
  const client = await createKubeClient({ kubeconfig, userAgent: 'end-to-end/1' });
  await undo.add(() => client.close());
  await client.create(resources.namespaces, { metadata: { name: namespace } });

  /** By node, what its last update has installed. */
  const versions = new Map<string, string>();

  async function addNode(name: string): Promise<void> {
    const capacity = { cpu: '8', memory: '32Gi', pods: '110' };
    const status = {
      capacity,
      allocatable: capacity,
      conditions: [{ type: 'Ready', status: 'True' }],
    };
    await client.create(resources.nodes, {
      metadata: { name, labels: { ...labels, 'kubernetes.io/hostname': name } },
      status,
    });
    await client.patch(resources.nodes, { name }, merge({ spec: { taints: [] } }));
  }

  /** Starts, restarts and ends pods, and returns them as they were before. */
  async function playKubelets(): Promise<readonly Pod[]> {
    const { items } = await client.list<Pod>(resources.pods, { namespace });
    for (const pod of items.filter(({ spec }) => spec?.nodeName)) {
      const reference = { namespace, name: nameOf(pod) };
      const crashes = versions.get(pod.spec!.nodeName!) === 'bad' && isAffected(pod);
      const status = crashes ? crashing : running;
      const recovers = !crashes && !isReady(pod);
      if (pod.metadata?.deletionTimestamp) {
        await client.delete(resources.pods, reference, { gracePeriodSeconds: 0 }).catch(unlessGone);
      } else if (pod.status?.phase === 'Pending' || recovers) {
        await client
          .patch(resources.pods, reference, merge({ status }), { subresource: 'status' })
          .catch(unlessGone);
      }
    }
    return items;
  }

  const env = { PATH: `${folder}:${process.env['PATH']}`, HOME: folder, KUBECONFIG: kubeconfig };
  const run = async (file: string, words: readonly string[]): Promise<string> =>
    (await promisify(execFile)(file, words, { env })).stdout;
  return {
    client,
    versions,
    addNode,
    playKubelets,
    nodes: async () => (await client.list<Node>(resources.nodes, {})).items,
    inplace: (...words: readonly string[]) =>
      run(process.execPath, [programOf('cli'), ...words, '--kubeconfig', kubeconfig]),
    /** Throws if a line fails. */
    paste: (lines: string) => run('sh', ['-ec', lines]),
  };
}
