// The control plane for `npm run e2e -- --oldest`: the oldest Kubernetes that we support.
import { readFileSync } from 'node:fs';
import { copyFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { findControlPlane } from '@gardener-inplace-tests/cluster/control-plane';
import { downloadPrograms } from './conda-forge.js';
import { cached } from './real-node/parts/cache.js';
import { run } from './real-node/parts/run.js';

const supportFile = new URL('../../../../tools/upkeep/support.json', import.meta.url);

export const { oldestApiServer } = JSON.parse(readFileSync(supportFile, 'utf8')) as {
  readonly oldestApiServer: string;
};

const packages = [`kubernetes-server=${oldestApiServer}`, `kubernetes-client=${oldestApiServer}`];
const programs = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kubectl'];

/**
 * Returns a folder for KUBEBUILDER_ASSETS. Kubernetes is downloaded once. etcd is that of the usual
 * control plane, because conda-forge has no recent one.
 * @throws Error if the usual control plane is not built, or if the download fails
 */
export async function findOldestControlPlane(): Promise<string> {
  const usual = findControlPlane();
  if (usual.from !== 'binaries') {
    throw new Error('--oldest needs etcd: run `npm run control-plane`, and unset KUBECONFIG');
  }
  const name = `kubernetes-${oldestApiServer}-with-etcd-of-${basename(usual.folder)}`;
  const folder = await cached(name, async (draft) => {
    await downloadPrograms(packages, programs, draft);
    await copyFile(join(usual.folder, 'etcd'), join(draft, 'etcd'));
  });
  // The table of supported versions says that this version ran.
  const version = (await run(join(folder, 'kube-apiserver'), ['--version'])).trim();
  if (version !== `Kubernetes v${oldestApiServer}`) {
    throw new Error(`${folder} has ${version}, not ${oldestApiServer}; delete that folder`);
  }
  return folder;
}
