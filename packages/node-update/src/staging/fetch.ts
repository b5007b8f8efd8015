import { describeCommandFailure } from '../decide/command-output.js';
import type { Agent } from '../agent/agent.js';
import { errorDetail } from '../problems/error-detail.js';
import { ProblemError } from '../problems/problem.js';
import {
  type FileInImage,
  type StagedDownloads,
  stagedPath,
  stopStageCommand,
  writeStaged,
} from './store.js';

/** An image that was there before is not ours to remove, nor is one of which that is unknown. */
async function withImage(
  { ports, signal }: Agent,
  staged: StagedDownloads,
  image: string,
): Promise<StagedDownloads> {
  if (staged.images.includes(image)) return staged;
  const isThere = await ports.images?.has?.(image, signal).catch(() => true);
  return isThere === false ? { ...staged, images: [...staged.images, image] } : staged;
}

/**
 * Extracts the file as the update would, but into the agent's own directory. That also shows
 * whether the image has it.
 */
export async function fetchFile(
  agent: Agent,
  staged: StagedDownloads,
  { image, filePathInImage }: FileInImage,
): Promise<void> {
  const { files, images } = agent.ports;
  if (images === undefined) throw new Error(`no image extractor is set up for ${image}`);
  const destination = stagedPath({ image, filePathInImage });
  await writeStaged(files, {
    ...(await withImage(agent, staged, image)),
    files: [...new Set([...staged.files, destination])],
  });
  await images.extract({ image, filePathInImage, destination, mode: 0o600 }, agent.signal);
}

/**
 * A failure does not keep the node from its drain, because containerd may have credentials for its
 * sandbox image that the agent lacks.
 */
export async function fetchSandboxImage(
  agent: Agent,
  before: StagedDownloads,
  image: string,
): Promise<void> {
  const { ports, signal } = agent;
  const staged = await withImage(agent, before, image);
  await writeStaged(ports.files, staged);
  let sandboxFailure: string | undefined;
  await ports.images?.pull?.(image, signal).catch((error: unknown) => {
    signal.throwIfAborted();
    ports.logger.error({ image, detail: errorDetail(error) }, 'cannot stage the sandbox image');
    sandboxFailure = errorDetail(error).slice(-500);
  });
  await writeStaged(ports.files, { ...staged, sandboxImage: image, sandboxFailure });
}

/**
 * Runs `osStageCommand` with the version as its last argument. A run whose end no agent saw is
 * stopped and repeated.
 */
export async function stageOs(
  { ports, settings, signal }: Agent,
  staged: StagedDownloads,
  version: string,
): Promise<void> {
  const [command = '', ...args] = settings.osStageCommand ?? [];
  await stopStageCommand(ports, staged);
  const os = {
    version,
    attempt: `${settings.nodeName}/staging/${ports.clock.now()}`,
    isDone: false,
  };
  await writeStaged(ports.files, { ...staged, os });
  const request = {
    command,
    args: [...args, version],
    deadlineMilliseconds: settings.timeouts.osCommand,
    attempt: os.attempt,
  };
  const result = await ports.commands.run(request, signal);
  if (result.exitCode === 0) {
    return writeStaged(ports.files, { ...staged, os: { ...os, isDone: true } });
  }
  throw new ProblemError({
    code: 'OS_STAGING_FAILED',
    place: command,
    detail: describeCommandFailure(result, 'osStageCommand', 500),
    help: 'read os-update.log on the node',
  });
}
