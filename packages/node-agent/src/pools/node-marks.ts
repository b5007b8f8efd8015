import { marks, type Node } from '@gardener-inplace/api';
import { type HostReport, hostReportOf, type StagingReport } from '@gardener-inplace/state-machine';
import { changedNotes, type Notes } from '../orders.js';
import { agentLevel, hour, minute } from './work.js';

/** The annotations that must change for the Node to show this report and this staging. */
export function reportNotes(node: Node, report: HostReport | undefined, staging?: StagingReport): Notes {
  const found = node.metadata?.annotations ?? {};
  const text = report && (isShown(report, hostReportOf(node)) ? found[marks.hostReport] : JSON.stringify({ ...report, agentLevel }));
  const shown = staging && { ...staging, applied: found[marks.appliedChecksum] };
  return changedNotes(node, { [marks.hostReport]: text }, shown);
}

/** The output of a failing command often differs every time, so a new detail alone is not written at once. */
function isShown(report: HostReport, shown: HostReport | undefined): boolean {
  if (shown?.revision !== report.revision || shown.state !== report.state || shown.agentLevel !== agentLevel) return false;
  const age = Date.parse(report.at) - Date.parse(shown.at);
  return age >= 0 && age < (shown.detail === report.detail ? 6 * hour : 30 * minute);
}
