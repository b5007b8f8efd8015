import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findControlPlane } from '@gardener-inplace-tests/cluster/control-plane';
import { type Check, type StoryContext, Unavailable } from '../../checks/check.js';
import { compiled } from '../../compiled.js';
import { buildImage } from '../image/build.js';
import { runProcesses } from '../real-node/apart.js';
import { installPrograms, meetRequirements } from '../real-node/parts/requirements.js';
import { findRootFolder } from '../real-node/parts/root-folder.js';
import type { Orders } from './cluster/cluster.js';
import { allNodes } from './cluster/network.js';
import { findSupplies } from './cluster/supplies.js';

/** A cluster that kubeadm has made, with our image and chart, under the example pools. */
export async function* kubeadm({ undo, report }: StoryContext): AsyncIterable<Check> {
  await meetRequirements(report);
  await installPrograms({ buildah: 'buildah' }, report);
  // Named like the folders of `runProcesses`, which removes those of killed runs.
  const folder = await mkdtemp(join(tmpdir(), `gardener-inplace-real-node-image-${process.pid}.`));
  await undo.add(() => rm(folder, { recursive: true, force: true }));
  const root = await findRootFolder(report);
  const programs = findControlPlane();
  if (programs.from !== 'binaries') {
    throw new Unavailable('it needs the etcd of `npm run control-plane`');
  }
  const supplies = await findSupplies(root, join(programs.folder, 'etcd'), report);
  report('building the Dockerfile with buildah');
  const { archive: imageArchive } = await buildImage(folder);
  const program = compiled('e2e/kubeadm/inside');
  yield* runProcesses(
    [
      {
        name: 'kubeadm',
        nodes: allNodes.length,
        program,
        ordersFor: async (place): Promise<Orders> => ({ ...place, root, supplies, imageArchive }),
      },
    ],
    undo,
  );
}
