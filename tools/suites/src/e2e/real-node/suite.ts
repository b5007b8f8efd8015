import { buildAgentBinary } from '@gardener-inplace-tools/agent-binary';
import type { Check } from '../../checks/check.js';
import { type Parts, runApart } from './apart.js';
import { findKubelets } from './parts/kubelets.js';
import { meetRequirements } from './parts/requirements.js';
import { findRootFolder } from './parts/root-folder.js';
import { plansFor } from './scenes/scenes.js';

/** Builds what is not cached yet. */
export const findParts = async (report: (line: string) => void): Promise<Parts> => ({
  root: await findRootFolder(report),
  kubelets: await findKubelets(report),
  agent: (await buildAgentBinary()).path,
});

/** Machines with systemd, containerd, a kubelet and our agent, under our controller and a real API server. */
export async function* realNode(scenes: readonly string[]): AsyncIterable<Check> {
  const report = (line: string): void => console.log(`     ${line}`);
  await meetRequirements(report);
  yield* runApart(await findParts(report), plansFor(scenes));
}
