import { marks, type Node } from '@gardener-inplace/api';
import type { Clock } from '@gardener-inplace/kube-runtime';
import { stagingOf, type StagingReport } from '@gardener-inplace/node-state/agent';
import { readMarks } from '@gardener-inplace/node-state/marks';

/** What a simulated agent fetches before its node is drained. */
export interface SimulatedStaging {
  /** Identifies the held-back config. */
  readonly checksum: string;
  /** Duration of the download. */
  readonly milliseconds: number;
  /**
   * It includes an operating system, so it begins only at a rollout's request or the node's
   * selection. Default: false.
   */
  readonly hasOs?: boolean;
  /** Why it fails. Default: it succeeds. */
  readonly failure?: string;
}

interface StagingStep {
  /** The patch of the Node, if its report is out of date. */
  readonly body: object | undefined;
  readonly againAfterMilliseconds: number | undefined;
}

const retryMilliseconds = 15_000;

/** Follows the downloads of many nodes, and writes the reports that our agent would. */
export function createStager(
  clock: Pick<Clock, 'now'>,
): (node: Node, wanted: SimulatedStaging | undefined) => StagingStep {
  const downloads = new Map<string, { readonly checksum: string; readonly since: number }>();
  return (node, wanted) => {
    const name = node.metadata?.name ?? '';
    if (wanted?.checksum !== downloads.get(name)?.checksum) downloads.delete(name);
    if (wanted === undefined) {
      return { body: buildReportPatch(node, undefined), againAfterMilliseconds: undefined };
    }
    const { checksum, milliseconds, hasOs = false, failure } = wanted;
    const mayBegin =
      !hasOs || readMarks(node).selected || stagingOf(node).request?.checksum === checksum;
    if (mayBegin && !downloads.has(name)) downloads.set(name, { checksum, since: clock.now() });
    const since = downloads.get(name)?.since;
    const left = since === undefined ? undefined : since + milliseconds - clock.now();
    const state = decideState(left, failure);
    const osState = state === 'waiting' ? 'wanted' : 'begun';
    const report: StagingReport = {
      state,
      checksum,
      applied: node.metadata?.annotations?.[marks.appliedChecksum],
      detail: state === 'failed' ? failure : undefined,
      os: hasOs ? osState : undefined,
    };
    const body = buildReportPatch(node, report);
    if (state === 'failed') return { body, againAfterMilliseconds: retryMilliseconds };
    return { body, againAfterMilliseconds: state === 'staging' ? left : undefined };
  };
}

function decideState(
  millisecondsLeft: number | undefined,
  failure: string | undefined,
): StagingReport['state'] {
  if (millisecondsLeft === undefined) return 'waiting';
  if (millisecondsLeft > 0) return 'staging';
  return failure === undefined ? 'staged' : 'failed';
}

function buildReportPatch(
  { metadata }: Node,
  report: StagingReport | undefined,
): object | undefined {
  const text = report && JSON.stringify(report);
  if (metadata?.annotations?.[marks.staging] === text) return undefined;
  return {
    metadata: {
      annotations: {
        [marks.staging]: text ?? null,
        ...(text === undefined && { [marks.stagingRequest]: null }),
      },
    },
  };
}
