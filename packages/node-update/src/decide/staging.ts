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
  /**
   * Undefined if the operating system stays. `begun`: the command has run for this version, but has
   * not succeeded.
   */
  readonly os: 'no-command' | 'wanted' | 'begun' | 'staged' | undefined;
  /** Why the sandbox image was left for containerd to pull. */
  readonly missed: string | undefined;
  /** Why the disk does not have enough free space. */
  readonly shortage: string | undefined;
  /** How the last try ended, unless it succeeded. */
  readonly lastFailure: StagingFailure | undefined;
  /** When the agent first saw the config. */
  readonly seenAt: number;
  readonly now: number;
}

export interface StagingFailure {
  readonly state: 'failed' | 'skipped';
  readonly detail: string;
  readonly retryAt: number;
}

export interface StagingDecision extends Pick<StagingReport, 'state' | 'detail'> {
  /** What to stage now. */
  readonly do?: 'image' | 'os';
  readonly requeueAfter?: number;
}

function chooseDownload({ image, os }: Pick<StagingFacts, 'image' | 'os'>): StagingDecision['do'] {
  if (image !== undefined) return 'image';
  return os === 'wanted' || os === 'begun' ? 'os' : undefined;
}

/**
 * Decides what the Node reports about staging, and what the agent fetches next. Images come first.
 */
export function decideStaging({
  node,
  checksum,
  image,
  os,
  missed,
  shortage,
  lastFailure,
  seenAt,
  now,
}: StagingFacts): StagingDecision {
  const next = chooseDownload({ image, os });
  if (next === undefined && missed !== undefined) {
    return { state: 'skipped', detail: `cannot pull the sandbox image: ${missed}` };
  }
  if (next === undefined) {
    return os === 'no-command'
      ? { state: 'skipped', detail: 'the agent has no osStageCommand for the OS' }
      : { state: 'staged' };
  }
  const mode = node.metadata?.annotations?.[marks.stagingMode];
  if (mode === 'never') return { state: 'skipped', detail: `${marks.stagingMode} is never` };
  if (shortage !== undefined) return { state: 'skipped', detail: shortage };
  // The result of the last update is still on the node, and pods have not returned.
  if (readiness(node).ready) return { state: 'waiting', detail: 'the node is drained' };
  if (lastFailure !== undefined) {
    const { state, detail, retryAt } = lastFailure;
    if (now < retryAt) return { state, detail, requeueAfter: retryAt - now };
    // The report stays during a retry, so that the node is not drained meanwhile.
    if (next === 'image' || os === 'begun') return { state, detail, do: next };
  }
  const { candidate, selected } = readMarks(node);
  const isTurn =
    (candidate && selected) || stagingOf(node).request?.checksum === checksum || os === 'begun';
  if (!isTurn && next === 'os' && mode !== 'always') {
    return { state: 'waiting', detail: 'the OS is staged when the rollout asks for it' };
  }
  const wait = isTurn ? 0 : seenAt + stagingDelay(node) - now;
  if (wait > 0) {
    return { state: 'waiting', detail: 'downloads are spread over time', requeueAfter: wait };
  }
  return {
    state: 'staging',
    detail: next === 'os' ? 'running osStageCommand' : `fetching ${image}`,
    do: next,
  };
}

/** Gardener spreads the changes of a pool over the same time by default. */
const spreadMilliseconds = 5 * 60_000;

/**
 * Keeps the nodes of a pool from pulling from the registry all at once. It is the delay that
 * Gardener gave the node, or else one derived from the node's name.
 */
export function stagingDelay({ metadata }: Node): number {
  const configured = durationMilliseconds(metadata?.annotations?.[marks.reconciliationDelay] ?? '');
  if (configured.ok) return configured.value;
  const hash = createHash('sha256').update(metadata?.name ?? '');
  return hash.digest().readUInt32BE() % spreadMilliseconds;
}

/** Milliseconds until the next try: 15 seconds, doubled with each failure up to 8 minutes. */
export const stagingBackoff = (failures: number): number => 15_000 * 2 ** Math.min(failures - 1, 5);

/**
 * By default the kubelet evicts pods once less than 15 % of the image file system is free. Staging
 * must not cause that.
 */
export function diskShortage(
  path: string,
  { free, total }: { readonly free: number; readonly total: number },
): string | undefined {
  return total > 0 && free < 0.15 * total + 2 ** 30
    ? `the disk of ${path} is too full: staging needs 15 % and 1 GiB free`
    : undefined;
}
