import type { Check } from '../check.js';
import { runApart } from './apart.js';
import { findKubelets } from './parts/kubelets.js';
import { meetRequirements } from './parts/requirements.js';
import { findRootFolder } from './parts/root-folder.js';

/** Two machines with systemd, containerd, kubelet and our agent, under our controller and a real API server. */
export async function* realNode(): AsyncIterable<Check> {
  const report = (line: string): void => console.log(`     ${line}`);
  await meetRequirements(report);
  const root = await findRootFolder(report);
  yield* runApart({ root, kubelets: await findKubelets(report) });
}
