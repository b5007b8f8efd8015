import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { linkerFlagsOf, runGo } from '@gardener-inplace-tests/cluster/control-plane';
import { downloadPrograms } from '../../conda-forge.js';
import { cached } from './cache.js';

/** A kubelet of this machine. */
export interface Kubelet {
  /** For example `1.37.2`. */
  readonly version: string;
  readonly file: string;
}

/**
 * Folders of Go modules, one for each version, since a module holds a package only once. The API
 * server accepts kubelets up to three minors older than itself.
 */
const modules = { old: 'v1.34', new: 'v1.37' } as const;
const program = 'k8s.io/kubernetes/cmd/kubelet';

/** The kubelets that nodes are updated from and to. */
export async function findKubelets(
  report: (line: string) => void,
): Promise<Readonly<Record<keyof typeof modules, Kubelet>>> {
  return { old: await findKubelet('old', report), new: await findKubelet('new', report) };
}

export async function findKubelet(
  name: keyof typeof modules,
  report: (line: string) => void,
): Promise<Kubelet> {
  const folder = fileURLToPath(new URL(`../../../../kubelets/${modules[name]}/`, import.meta.url));
  const [manifest = '', sums = ''] = await Promise.all(
    ['go.mod', 'go.sum'].map((file) => readFile(join(folder, file), 'utf8')),
  );
  const version = /^\s*(?:require )?k8s\.io\/kubernetes v(\S+)/m.exec(manifest)?.[1];
  if (version === undefined) throw new Error(`${folder}go.mod does not require k8s.io/kubernetes`);
  const flags = linkerFlagsOf(`v${version}`);
  const hash = createHash('sha256').update(flags).update(sums).digest('hex').slice(0, 8);
  const cachedFolder = await cached(`kubelet-${version}-${process.arch}-${hash}`, async (draft) => {
    const begin = performance.now();
    const tell = (how: string): void =>
      report(`${how} kubelet ${version} in ${Math.round((performance.now() - begin) / 1_000)} s`);
    if (await download(version, draft)) return tell('installed');
    report(`building kubelet ${version}, which may take minutes`);
    await runGo(
      folder,
      ['build', '-trimpath', '-ldflags', flags, '-o', join(draft, 'kubelet'), program],
      () => undefined,
    );
    tell('built');
  });
  return { version, file: join(cachedFolder, 'kubelet') };
}

/** conda-forge has some versions built, which saves the minutes where micromamba is installed. */
async function download(version: string, draft: string): Promise<boolean> {
  try {
    await downloadPrograms([`kubernetes-node=${version}`], ['kubelet'], draft);
    return true;
  } catch {
    return false;
  }
}
