import { buildAgentBinary } from '@gardener-inplace-tools/agent-binary';
import type { Check, StoryContext } from '../../checks/check.js';
import { givenOptions } from '../../command.js';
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

/**
 * Machines with systemd, containerd, a kubelet and our agent, under our controller and a real API
 * server.
 */
export async function* realNode({ undo, report }: StoryContext): AsyncIterable<Check> {
  await meetRequirements(report);
  yield* runApart(
    await findParts(report),
    plansFor(givenOptions<{ scenes: readonly string[] }>().scenes ?? []),
    undo,
  );
}
