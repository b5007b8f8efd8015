// Runs one download for a held-back config, and remembers for the next report how it ended.
import type { Agent, StagingMemory } from '../agent/agent.js';
import { readDesired } from '../agent/observe.js';
import { type DownloadKind, stagingBackoff, type StagingFailure } from '../decide/staging.js';
import { linkedSignal } from '../linked-signal.js';
import { monotonic } from '../monotonic.js';
import { errorDetail } from '../problems/error-detail.js';
import { classifyError } from '../problems/problem.js';
import { fetchFile, fetchSandboxImage, stageOs } from './fetch.js';
import type { Needs } from './needs.js';
import { type FileInImage, type StagedDownloads, stagedPath } from './store.js';

/** How far the staging of a held-back config has come. */
export interface StagingProgress {
  readonly needs: Needs;
  readonly staged: StagedDownloads;
  readonly memory: StagingMemory;
  /** The next file to extract from an image, if any is left. */
  readonly missingFile: FileInImage | undefined;
  /** The sandbox image, if the agent has yet to pull it. */
  readonly missingSandboxImage: string | undefined;
}

/** Returns the image to fetch next. The files come before the sandbox image. */
export function nextImageOf(progress: StagingProgress): string | undefined {
  return progress.missingFile?.image ?? progress.missingSandboxImage;
}

/** Runs one download, and ends it at once if a newer config arrives. A failure is not thrown. */
export async function tryDownload(
  kind: DownloadKind,
  progress: StagingProgress,
  agent: Agent,
): Promise<void> {
  const { memory } = progress;
  const { signal, end } = linkedSignal(agent.signal);

  memory.onSecretChange = () => {
    void hasNewerConfig(memory.checksum, agent).then((isOutdated) => {
      if (isOutdated) end();
    });
  };

  try {
    await download(kind, progress, { ...agent, signal });
    memory.failures = 0;
    memory.lastFailure = undefined;
  } catch (error) {
    agent.signal.throwIfAborted();

    const wasEndedByNewerConfig = signal.aborted;
    if (!wasEndedByNewerConfig) recordFailure(error, kind, progress, agent);
  } finally {
    memory.onSecretChange = undefined;
    end();
  }
}

/** Whether the Secret holds another config. A missing or unreadable Secret does not count. */
async function hasNewerConfig(checksum: string, { ports, settings }: Agent): Promise<boolean> {
  const desired = await readDesired(ports, settings).catch(() => undefined);
  return desired?.checksum !== undefined && desired.checksum !== checksum;
}

async function download(
  kind: DownloadKind,
  progress: StagingProgress,
  agent: Agent,
): Promise<void> {
  const { needs, staged, memory, missingFile, missingSandboxImage } = progress;
  const what = nextImageOf(progress) ?? needs.osVersion;
  agent.ports.logger.info({ checksum: memory.checksum, what }, 'staging');

  if (kind === 'os' && needs.osVersion !== undefined) {
    await stageOs(agent, staged, needs.osVersion);
  } else if (missingFile !== undefined) {
    await fetchFile(agent, staged, missingFile);
    memory.fetched ??= new Set();
    memory.fetched.add(stagedPath(missingFile));
  } else if (missingSandboxImage !== undefined) {
    await fetchSandboxImage(agent, staged, missingSandboxImage);
  }
}

function recordFailure(
  error: unknown,
  kind: DownloadKind,
  { needs, memory }: StagingProgress,
  { ports }: Agent,
): void {
  memory.failures += 1;
  const retryAt = monotonic(ports.clock) + stagingBackoff(memory.failures);
  memory.lastFailure = { ...classifyFailure(error, kind, needs), retryAt };

  ports.logger.error({ detail: errorDetail(error) }, 'staging failed and will be retried');
  if (memory.lastFailure.state === 'failed') ports.problems?.report('staging', error);
}

const controlCharactersAndSpaces = /[\p{Cc}\s]+/gu;

/**
 * Decides whether an error keeps the node from its drain. It does not if the drain may free the
 * disk, or if the update brings new registries. The node would otherwise wait forever.
 */
function classifyFailure(
  error: unknown,
  kind: DownloadKind,
  { changesRegistries }: Needs,
): Pick<StagingFailure, 'state' | 'detail'> {
  const message = errorDetail(error).replaceAll(controlCharactersAndSpaces, ' ');
  const detail = shortenInMiddle(message);

  const isDiskFull =
    classifyError(error, 'staging')?.code === 'DISK_FULL' ||
    /no space left on device/iu.test(message);
  if (isDiskFull) return { state: 'skipped', detail: `the disk is full: ${detail}` };

  if (kind === 'image' && changesRegistries) {
    return {
      state: 'skipped',
      detail: `the image may need the config's new registries: ${detail}`,
    };
  }
  return { state: 'failed', detail };
}

const maxDetailLength = 800;

function shortenInMiddle(message: string): string {
  if (message.length <= maxDetailLength) return message;

  const half = maxDetailLength / 2;
  return `${message.slice(0, half)}…${message.slice(-half)}`;
}
