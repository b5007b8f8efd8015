// Recognizes a control plane node of a self-hosted Shoot by its files, without the API server.
import { StartError } from '@gardener-inplace/kube-runtime';
import { controlPlaneRefusal, refusalOfApplied } from '@gardener-inplace/node-update/internal';
import { createRootedFiles } from '../adapters/rooted-files.js';
import { readGardenerConfig } from './gardener-config.js';

/**
 * Rejects with `SELF_HOSTED_CONTROL_PLANE` on such a node. A file that cannot be read shows
 * nothing. The running agent reports that file, and checks its Secret too.
 */
export async function refuseControlPlane(root: string): Promise<void> {
  const settings = await readGardenerConfig(root).catch(() => undefined);
  const refusal =
    settings?.controlPlaneShownBy === undefined
      ? await refusalOfApplied(createRootedFiles(root)).catch(() => undefined)
      : controlPlaneRefusal(settings.controlPlaneShownBy);
  if (refusal === undefined) return;

  const { code, place, detail, help } = refusal.problem;
  throw new StartError(code, { where: place, detail, help });
}
