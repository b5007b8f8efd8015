import { posix } from 'node:path';
import { marks, type Node } from '@gardener-inplace/api';
import { stagingOf, type StagingReport } from '@gardener-inplace/node-state/agent';
import type { Agent, StagingMemory } from '../agent/agent.js';
import { type Observation, readDesired } from '../agent/observe.js';
import type { Next } from '../decide/next.js';
import {
  decideStaging,
  diskShortage,
  type StagingFailure,
  stagingBackoff,
  type StagingDecision,
  type StagingFacts,
} from '../decide/staging.js';
import { exists } from '../journal/files.js';
import { readApplied, usable } from '../journal/last-applied.js';
import { linkedSignal } from '../linked-signal.js';
import { monotonic } from '../monotonic.js';
import { paths } from '../paths.js';
import type { FileSystem } from '../ports.js';
import { errorDetail } from '../problems/error-detail.js';
import { classifyError } from '../problems/problem.js';
import { fetchFile, fetchSandboxImage, stageOs } from './fetch.js';
import { listImages, type Needs, findStagingNeeds } from './needs.js';
import {
  discardAll,
  discardOthers,
  type FileInImage,
  type StagedDownloads,
  stagedPath,
} from './store.js';

export interface StagingStep {
  /** For the Node. Absent if no config is held back. */
  readonly report?: StagingReport;
  /** The next download. It begins only once the Node shows the report. */
  readonly work?: () => Promise<void>;
  readonly requeueAfter?: number;
}

type WaitDecision = Extract<Next, { readonly do: 'wait' }>;

/**
 * Removes what no config needs any more, and says what an agent that is waiting has to stage next.
 */
export async function nextStaging(
  next: WaitDecision,
  observation: Observation,
  agent: Agent,
): Promise<StagingStep> {
  const { ports, settings, memory = {} } = agent;
  const { node, checksum } = observation;
  const desired = usable(observation.config);
  const hostName = await ports.host.hostname();
  const applied = next.for === 'change' ? desired : usable(await readApplied(ports.files));
  // What was staged for the last update is in use now.
  const images = [...listImages(desired, hostName), ...listImages(applied, hostName)];
  const isHeldBack =
    next.for === 'ready' && next.plan !== undefined && desired !== undefined && node !== undefined;
  if (!isHeldBack || checksum !== memory.staging?.checksum) {
    memory.staging = undefined;
    ports.problems?.clear('staging');
  }
  if (!isHeldBack || checksum === undefined) {
    if (isOver(next, observation)) await discardAll(ports, images);
    return {};
  }
  const needs = findStagingNeeds(next.plan, applied, desired, hostName);
  const staged = await discardOthers(ports, {
    files: needs.files.map(stagedPath),
    images,
    osVersion: needs.osVersion,
  });
  const now = monotonic(ports.clock);
  const isFirstLook = memory.staging === undefined;
  memory.staging ??= {
    checksum,
    seenAt: now,
    failures: 0,
    lastFailure: earlierFailure(node, checksum, now),
  };
  const remembered = memory.staging;
  const file = await missingFile(needs, ports.files, remembered);
  const sandboxImage =
    ports.images?.pull === undefined || staged.sandboxImage === needs.sandboxImage
      ? undefined
      : needs.sandboxImage;
  const os = classifyOsStaging(needs, staged, settings.osStageCommand);
  const { seenAt, lastFailure } = remembered;
  const missed =
    needs.sandboxImage !== undefined && sandboxImage === undefined
      ? staged.sandboxFailure
      : undefined;
  const shortage = await findDiskShortage(ports.files);
  const facts = {
    node,
    checksum,
    image: file?.image ?? sandboxImage,
    os,
    missed,
    shortage,
    lastFailure,
    seenAt,
    now,
  };
  const { do: kind, requeueAfter, ...said } = decideStaging(facts);
  if (said.state !== 'failed') ports.problems?.clear('staging');
  const fetch = async (own: Agent): Promise<void> => {
    ports.logger.info({ checksum, what: facts.image ?? needs.osVersion }, 'staging');
    if (kind === 'os') return stageOs(own, staged, needs.osVersion!);
    if (file === undefined) return fetchSandboxImage(own, staged, sandboxImage!);
    await fetchFile(own, staged, file);
    remembered.fetched ??= new Set();
    remembered.fetched.add(stagedPath(file));
  };
  const mayFail = kind === 'image' && needs.changesRegistries;
  return {
    report: {
      ...said,
      checksum,
      applied: node.metadata?.annotations?.[marks.appliedChecksum],
      os: describeOsProgress(os, kind),
    },
    // After the first look the Secret is watched, so that a newer config can end the download.
    ...(kind && {
      work: isFirstLook
        ? async () => undefined
        : () => tryDownload(fetch, mayFail, remembered, agent),
    }),
    ...(requeueAfter !== undefined && { requeueAfter }),
  };
}

/**
 * The retry of a failed update uses what is staged, unless the kubelet is the cause: its image may
 * have been repaired.
 */
const isOver = (next: WaitDecision, { journal }: Observation): boolean =>
  next.for === 'retry'
    ? journal.run?.failure?.code === 'KUBELET_UNHEALTHY'
    : next.for === 'change' || next.for === 'corrected-config';

/** A restart of the agent must not open the way to a drain. */
function earlierFailure(node: Node, checksum: string, now: number): StagingFailure | undefined {
  const { report } = stagingOf(node);
  return report?.checksum === checksum && report.state === 'failed'
    ? { state: 'failed', detail: report.detail ?? '', retryAt: now }
    : undefined;
}

/**
 * An extractor may write where the file system port cannot see it, so a file is fetched once per
 * process at most.
 */
async function missingFile(
  needs: Needs,
  files: FileSystem,
  { fetched }: StagingMemory,
): Promise<FileInImage | undefined> {
  for (const file of needs.files) {
    if (!fetched?.has(stagedPath(file)) && !(await exists(files, stagedPath(file)))) return file;
  }
  return undefined;
}

function classifyOsStaging(
  { osVersion }: Needs,
  { os }: StagedDownloads,
  command: readonly string[] | undefined,
): StagingFacts['os'] {
  if (osVersion === undefined) return undefined;
  if (command === undefined) return 'no-command';
  if (os === undefined) return 'wanted';
  return os.isDone ? 'staged' : 'begun';
}

/** The report is written before the command runs, so it says `begun` as soon as that is next. */
function describeOsProgress(
  os: StagingFacts['os'],
  next: StagingDecision['do'],
): StagingReport['os'] {
  if (os === undefined || os === 'no-command') return undefined;
  return os === 'wanted' && next !== 'os' ? 'wanted' : 'begun';
}

async function findDiskShortage(files: FileSystem): Promise<string | undefined> {
  for (const path of [posix.dirname(paths.journal), '/var/lib/containerd']) {
    const space = await files.space?.(path);
    const shortage = space && diskShortage(path, space);
    if (shortage !== undefined) return shortage;
  }
  return undefined;
}

/**
 * Runs one download, which a newer config ends at once. A failure is remembered for the next
 * report.
 */
async function tryDownload(
  fetch: (own: Agent) => Promise<void>,
  mayFail: boolean,
  remembered: StagingMemory,
  agent: Agent,
): Promise<void> {
  const { ports, settings } = agent;
  const { signal, end } = linkedSignal(agent.signal);
  remembered.onSecretChange = () => {
    void readDesired(ports, settings).then(
      ({ checksum = remembered.checksum }) =>
        checksum === remembered.checksum ? undefined : end(),
      () => undefined,
    );
  };
  try {
    await fetch({ ...agent, signal });
    Object.assign(remembered, { failures: 0, lastFailure: undefined });
  } catch (error) {
    agent.signal.throwIfAborted();
    if (signal.aborted) return;
    remembered.failures += 1;
    remembered.lastFailure = toStagingFailure(error, mayFail, remembered, monotonic(ports.clock));
    ports.logger.error({ detail: errorDetail(error) }, 'staging failed and will be retried');
    if (remembered.lastFailure.state === 'failed') ports.problems?.report('staging', error);
  } finally {
    remembered.onSecretChange = undefined;
    end();
  }
}

const longestDetail = 800;

function toStagingFailure(
  error: unknown,
  mayFail: boolean,
  { failures }: StagingMemory,
  now: number,
): StagingFailure {
  const said = errorDetail(error).replaceAll(/[\p{Cc}\s]+/gu, ' ');
  const detail =
    said.length <= longestDetail
      ? said
      : `${said.slice(0, longestDetail / 2)}…${said.slice(-longestDetail / 2)}`;
  const retryAt = now + stagingBackoff(failures);
  // A drain frees space, and the update brings the new registries. Without it the node would wait
  // forever.
  if (
    classifyError(error, 'staging')?.code === 'DISK_FULL' ||
    /no space left on device/iu.test(said)
  ) {
    return { state: 'skipped', detail: `the disk is full: ${detail}`, retryAt };
  }
  if (mayFail) {
    return {
      state: 'skipped',
      detail: `the image may need the config's new registries: ${detail}`,
      retryAt,
    };
  }
  return { state: 'failed', detail, retryAt };
}
