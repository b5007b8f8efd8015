// Decides what the agent downloads for a config that waits for a drain, when it does so, and what
// the Node reports about that.
import { createHash } from 'node:crypto';
import { durationMilliseconds, marks, type Node } from '@gardener-inplace/api';
import { readiness, stagingOf, type StagingReport } from '@gardener-inplace/node-state/agent';
import { readMarks } from '@gardener-inplace/node-state/marks';

/** What is left to stage of a held-back config. Times are monotonic milliseconds. */
export interface StagingFacts {
  readonly node: Node;
  readonly checksum: string;
  /** The next image to fetch, if any is left. */
  readonly image: string | undefined;
  /** Undefined if the config keeps the operating system. */
  readonly os: OsStaging | undefined;
  /** Why the sandbox image was left for containerd to pull. */
  readonly sandboxFailure: string | undefined;
  /** Why the disk does not have enough free space. */
  readonly diskShortage: string | undefined;
  /** How the last download ended, unless it succeeded. */
  readonly lastFailure: StagingFailure | undefined;
  /** When the agent first saw the config. */
  readonly seenAt: number;
  readonly now: number;
}

/**
 * How far a new operating system is staged.
 * - `no-command`: the agent has no `osStageCommand`.
 * - `wanted`: the command has not run for this version.
 * - `begun`: the command has run for this version, but has not succeeded.
 * - `staged`: the command has succeeded.
 */
export type OsStaging = 'no-command' | 'wanted' | 'begun' | 'staged';

export interface StagingFailure {
  /** `failed` keeps the node from being drained, and `skipped` does not. */
  readonly state: 'failed' | 'skipped';
  readonly detail: string;
  readonly retryAt: number;
}

export type DownloadKind = 'image' | 'os';

export interface StagingDecision extends Pick<StagingReport, 'state' | 'detail'> {
  /** What to stage now. */
  readonly do?: DownloadKind;
  /** Milliseconds after which to decide again. A decision never has both this and `do`. */
  readonly requeueAfter?: number;
}

/** Decides what the Node reports about staging, and what the agent fetches next. */
export function decideStaging(facts: StagingFacts): StagingDecision {
  const { node, diskShortage, lastFailure, now } = facts;

  const download = chooseDownload(facts);
  if (download === undefined) return describeOutcome(facts);

  if (stagingModeOf(node) === 'never') {
    return { state: 'skipped', detail: `${marks.stagingMode} is never` };
  }
  if (diskShortage !== undefined) return { state: 'skipped', detail: diskShortage };

  // The result of the last update is still on the node, and pods have not returned.
  if (readiness(node).ready) return { state: 'waiting', detail: 'the node is drained' };

  if (lastFailure !== undefined) {
    const { state, detail, retryAt } = lastFailure;
    if (now < retryAt) return { state, detail, requeueAfter: retryAt - now };

    // The report stays during a retry, so that the node is not drained meanwhile.
    const isRetry = download === 'image' || facts.os === 'begun';
    if (isRetry) return { state, detail, do: download };
  }

  return scheduleDownload(download, facts);
}

/** Chooses the next download, if any is left. Images come before the operating system. */
function chooseDownload({ image, os }: StagingFacts): DownloadKind | undefined {
  if (image !== undefined) return 'image';
  if (os === 'wanted' || os === 'begun') return 'os';
  return undefined;
}

/** Describes how staging has ended, once nothing is left to download. */
function describeOutcome({ sandboxFailure, os }: StagingFacts): StagingDecision {
  if (sandboxFailure !== undefined) {
    return { state: 'skipped', detail: `cannot pull the sandbox image: ${sandboxFailure}` };
  }
  if (os === 'no-command') {
    return { state: 'skipped', detail: 'the agent has no osStageCommand for the OS' };
  }
  return { state: 'staged' };
}

/** Starts the download at once if it is the node's turn, and otherwise makes it wait. */
function scheduleDownload(download: DownloadKind, facts: StagingFacts): StagingDecision {
  const { node, image, seenAt, now } = facts;

  if (!isNodesTurn(facts)) {
    if (download === 'os' && stagingModeOf(node) !== 'always') {
      return { state: 'waiting', detail: 'the OS is staged when the rollout asks for it' };
    }

    const requeueAfter = seenAt + stagingDelay(node) - now;
    if (requeueAfter > 0) {
      return { state: 'waiting', detail: 'downloads are spread over time', requeueAfter };
    }
  }

  const detail = download === 'os' ? 'running osStageCommand' : `fetching ${image}`;
  return { state: 'staging', detail, do: download };
}

/** Whether the node is selected, the rollout asks for this config, or the OS download has begun. */
function isNodesTurn({ node, checksum, os }: StagingFacts): boolean {
  const { candidate, selected } = readMarks(node);
  if (candidate && selected) return true;
  return stagingOf(node).request?.checksum === checksum || os === 'begun';
}

function stagingModeOf(node: Node): string | undefined {
  return node.metadata?.annotations?.[marks.stagingMode];
}

/** Gardener spreads the changes of a pool over the same time by default. */
const spreadMilliseconds = 5 * 60_000;

/**
 * Returns how many milliseconds the node waits before it stages, so that the nodes of a pool do not
 * all pull from the registry at once. This is the delay that Gardener gave the node, or else one
 * derived from the node's name.
 */
export function stagingDelay({ metadata }: Node): number {
  const configured = durationMilliseconds(metadata?.annotations?.[marks.reconciliationDelay] ?? '');
  if (configured.ok) return configured.value;

  const hash = createHash('sha256').update(metadata?.name ?? '');
  return hash.digest().readUInt32BE() % spreadMilliseconds;
}

const firstBackoffMilliseconds = 15_000;
const maxBackoffDoublings = 5;

/** Returns the milliseconds until the next try: 15 seconds, doubled each time up to 8 minutes. */
export function stagingBackoff(failures: number): number {
  return firstBackoffMilliseconds * 2 ** Math.min(failures - 1, maxBackoffDoublings);
}

/** By default the kubelet evicts pods once less than 15 % of the image file system is free. */
const evictionThreshold = 0.15;
const gibibyte = 2 ** 30;

/** Says why a disk is too full for staging, which must not make the kubelet evict pods. */
export function describeDiskShortage(
  path: string,
  { free, total }: { readonly free: number; readonly total: number },
): string | undefined {
  const isTooFull = total > 0 && free < evictionThreshold * total + gibibyte;
  if (!isTooFull) return undefined;
  return `the disk of ${path} is too full: staging needs 15 % and 1 GiB free`;
}
