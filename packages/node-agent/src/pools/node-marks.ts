import { marks, type Node } from '@gardener-inplace/api';
import { type HostReport, hostReportOf, stagingOf, type StagingReport } from '@gardener-inplace/state-machine';
import { agentLevel, hour, minute } from './work.js';

export type Notes = Readonly<Record<string, string | null>>;

/** The annotations that must change for the Node to show this report and this staging. A request goes with its revision. */
export function changedNotes(node: Node, report: HostReport | undefined, staging: StagingReport | undefined): Notes {
  const found = node.metadata?.annotations ?? {};
  const isRequestCurrent = staging !== undefined && stagingOf(node).request?.checksum === staging.checksum;
  const wanted = {
    [marks.hostReport]:
      report && (isShown(report, hostReportOf(node)) ? found[marks.hostReport] : JSON.stringify({ ...report, agentLevel })),
    [marks.staging]: staging && JSON.stringify({ ...staging, applied: found[marks.appliedChecksum] }),
    [marks.stagingRequest]: isRequestCurrent ? found[marks.stagingRequest] : undefined,
  };
  return Object.fromEntries(Object.entries(wanted).flatMap(([key, value]) => (found[key] === value ? [] : [[key, value ?? null]])));
}

/** The output of a failing command often differs every time, so a new detail alone is not written at once. */
function isShown(report: HostReport, shown: HostReport | undefined): boolean {
  if (shown?.revision !== report.revision || shown.state !== report.state || shown.agentLevel !== agentLevel) return false;
  const age = Date.parse(report.at) - Date.parse(shown.at);
  return age >= 0 && age < (shown.detail === report.detail ? 6 * hour : 30 * minute);
}

/** The same merge patch with more annotations. */
export function withNotes(body: object, notes: Notes): object {
  const { metadata } = body as { readonly metadata: { readonly annotations?: Notes } };
  return { ...body, metadata: { ...metadata, annotations: { ...metadata.annotations, ...notes } } };
}

/** Conflicts if the node changed since it was read. Undefined if there is nothing to change. */
export const notesPatch = ({ metadata }: Node, notes: Notes): object | undefined =>
  Object.keys(notes).length === 0 ? undefined : withNotes({ metadata: { resourceVersion: metadata?.resourceVersion } }, notes);
