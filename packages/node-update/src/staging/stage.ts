// Stages a config that waits for a drain: finds out what is left to download, and removes the
// downloads that no config needs any more.
import { posix } from 'node:path';
import { marks, type Node, type OperatingSystemConfig } from '@gardener-inplace/api';
import { stagingOf, type StagingReport } from '@gardener-inplace/node-state/agent';
import type { Agent, AgentMemory, StagingMemory } from '../agent/agent.js';
import type { Observation } from '../agent/observe.js';
import type { WaitDecision } from '../decide/next.js';
import {
  decideStaging,
  describeDiskShortage,
  type DownloadKind,
  type OsStaging,
  type StagingFacts,
  type StagingFailure,
} from '../decide/staging.js';
import { exists } from '../journal/files.js';
import { readApplied, usable } from '../journal/last-applied.js';
import { monotonic } from '../monotonic.js';
import { paths } from '../paths.js';
import type { Plan } from '../plan/plan.js';
import type { FileSystem, Ports } from '../ports.js';
import { nextImageOf, type StagingProgress, tryDownload } from './download.js';
import { findStagingNeeds, listImages, type Needs } from './needs.js';
import {
  discardAll,
  discardOthers,
  type FileInImage,
  type StagedDownloads,
  stagedPath,
} from './store.js';

export interface StagingStep {
  /** What the Node is to show. Absent if no config is held back. */
  readonly report?: StagingReport;
  /** Runs the next download. Call it only after the Node shows the report. */
  readonly download?: () => Promise<void>;
  /** Milliseconds after which to call `nextStaging` again. */
  readonly requeueAfter?: number;
}

/** A config that waits for its node to be drained. */
interface HeldBackConfig {
  readonly node: Node;
  readonly checksum: string;
  readonly config: OperatingSystemConfig;
  readonly plan: Plan;
}

/** Removes what no config needs any more, and returns what a waiting agent has to stage next. */
export async function nextStaging(
  decision: WaitDecision,
  observation: Observation,
  agent: Agent,
): Promise<StagingStep> {
  const { ports, memory = {} } = agent;
  const hostName = await ports.host.hostname();
  const desired = usable(observation.config);
  const applied = decision.for === 'change' ? desired : usable(await readApplied(ports.files));

  // The images that were staged for the applied config are in use now, so they stay too.
  const imagesToKeep = [...listImages(desired, hostName), ...listImages(applied, hostName)];

  const heldBack = findHeldBackConfig(decision, observation);
  if (heldBack === undefined) {
    forgetStaging(memory, ports);
    if (areDownloadsObsolete(decision, observation)) await discardAll(ports, imagesToKeep);
    return {};
  }
  if (heldBack.checksum !== memory.staging?.checksum) forgetStaging(memory, ports);

  const needs = findStagingNeeds(heldBack.plan, applied, heldBack.config, hostName);
  const staged = await discardOthers(ports, {
    files: needs.files.map(stagedPath),
    images: imagesToKeep,
    osVersion: needs.osVersion,
  });
  return planStagingStep(heldBack, needs, staged, agent);
}

function findHeldBackConfig(
  decision: WaitDecision,
  observation: Observation,
): HeldBackConfig | undefined {
  const { plan } = decision;
  if (decision.for !== 'ready' || plan === undefined) return undefined;

  const { node, checksum } = observation;
  const config = usable(observation.config);
  if (node === undefined || checksum === undefined || config === undefined) return undefined;

  return { node, checksum, config, plan };
}

function forgetStaging(memory: AgentMemory, { problems }: Ports): void {
  memory.staging = undefined;
  problems?.clear('staging');
}

/** Whether the staged downloads are of no further use, given that no config waits for a drain. */
function areDownloadsObsolete(decision: WaitDecision, { journal }: Observation): boolean {
  // The retry of a failed update uses what is staged, unless the kubelet is the cause. Its image
  // may have been repaired since.
  if (decision.for === 'retry') return journal.run?.failure?.code === 'KUBELET_UNHEALTHY';

  return decision.for === 'change' || decision.for === 'corrected-config';
}

/** Observes what is left to download, and turns the decision into a report and a download. */
async function planStagingStep(
  { node, checksum }: HeldBackConfig,
  needs: Needs,
  staged: StagedDownloads,
  agent: Agent,
): Promise<StagingStep> {
  const { ports, settings, memory = {} } = agent;
  const now = monotonic(ports.clock);

  const isFirstPass = memory.staging === undefined;
  memory.staging ??= {
    checksum,
    seenAt: now,
    failures: 0,
    lastFailure: findReportedFailure(node, checksum, now),
  };
  const progress = await observeProgress(needs, staged, memory.staging, ports);

  const facts: StagingFacts = {
    node,
    checksum,
    image: nextImageOf(progress),
    os: classifyOsStaging(progress, settings.osStageCommand),
    sandboxFailure: findSandboxFailure(progress),
    diskShortage: await findDiskShortage(ports.files),
    lastFailure: progress.memory.lastFailure,
    seenAt: progress.memory.seenAt,
    now,
  };
  const { do: kind, requeueAfter, ...status } = decideStaging(facts);
  if (status.state !== 'failed') ports.problems?.clear('staging');

  const report: StagingReport = {
    ...status,
    checksum,
    applied: node.metadata?.annotations?.[marks.appliedChecksum],
    os: describeOsProgress(facts.os, kind),
  };
  if (requeueAfter !== undefined) return { report, requeueAfter };
  if (kind === undefined) return { report };

  // During the first pass, the agent may not be watching the Secret yet. The download is left to
  // the next pass, so that a newer config can end it.
  if (isFirstPass) return { report, download: () => Promise.resolve() };
  return { report, download: () => tryDownload(kind, progress, agent) };
}

/**
 * Takes over a failure that the Node still reports. Otherwise a restart of the agent would clear
 * the failure, and the node could be drained.
 */
function findReportedFailure(
  node: Node,
  checksum: string,
  now: number,
): StagingFailure | undefined {
  const { report } = stagingOf(node);
  if (report?.checksum !== checksum || report.state !== 'failed') return undefined;
  return { state: 'failed', detail: report.detail ?? '', retryAt: now };
}

async function observeProgress(
  needs: Needs,
  staged: StagedDownloads,
  memory: StagingMemory,
  ports: Ports,
): Promise<StagingProgress> {
  const missingFile = await findMissingFile(needs, ports.files, memory);

  const canPull = ports.images?.pull !== undefined;
  const wasPullTried = staged.sandboxImage === needs.sandboxImage;
  const missingSandboxImage = canPull && !wasPullTried ? needs.sandboxImage : undefined;

  return { needs, staged, memory, missingFile, missingSandboxImage };
}

/**
 * Finds the next file to fetch. An extractor may write where the file system port cannot see it, so
 * a process fetches each file at most once.
 */
async function findMissingFile(
  needs: Needs,
  files: FileSystem,
  { fetched }: StagingMemory,
): Promise<FileInImage | undefined> {
  for (const file of needs.files) {
    const path = stagedPath(file);
    if (fetched?.has(path)) continue;
    if (!(await exists(files, path))) return file;
  }
  return undefined;
}

/** Returns why the pull of the sandbox image failed, if one is needed and no pull is pending. */
function findSandboxFailure(progress: StagingProgress): string | undefined {
  const { needs, staged, missingSandboxImage } = progress;
  if (needs.sandboxImage === undefined || missingSandboxImage !== undefined) return undefined;
  return staged.sandboxFailure;
}

function classifyOsStaging(
  { needs, staged }: StagingProgress,
  osStageCommand: readonly string[] | undefined,
): OsStaging | undefined {
  if (needs.osVersion === undefined) return undefined;
  if (osStageCommand === undefined) return 'no-command';
  if (staged.os === undefined) return 'wanted';
  return staged.os.isDone ? 'staged' : 'begun';
}

/**
 * Returns what the report says about the operating system. The report is written before the command
 * runs, so it says `begun` as soon as the command is the next download.
 */
function describeOsProgress(
  os: OsStaging | undefined,
  nextDownload: DownloadKind | undefined,
): StagingReport['os'] {
  if (os === undefined || os === 'no-command') return undefined;
  return os === 'wanted' && nextDownload !== 'os' ? 'wanted' : 'begun';
}

/** Staged files go to the agent's own directory, and images to that of containerd. */
const downloadDirectories = [posix.dirname(paths.journal), '/var/lib/containerd'];

async function findDiskShortage(files: FileSystem): Promise<string | undefined> {
  for (const path of downloadDirectories) {
    const space = await files.space?.(path);
    if (space === undefined) continue;

    const shortage = describeDiskShortage(path, space);
    if (shortage !== undefined) return shortage;
  }
  return undefined;
}
