import { marks, type Node } from '@gardener-inplace/api';
import {
  type HostReport,
  hostReportOf,
  poolView,
  type StagingReport,
} from '@gardener-inplace/node-state/agent';
import { claimId, readMarks } from '@gardener-inplace/node-state/marks';
import { changedNotes, type Notes } from '../notes.js';
import { agentLevel, hour, minute } from './work.js';

/** What the Node is to show for one pool. */
export interface Shown {
  readonly pool: string;
  readonly report: HostReport | undefined;
  readonly staging?: StagingReport | undefined;
}

/**
 * The annotations that must change for the Node to show these reports and this staging.
 *
 * @param areAll whether these are all of the node's pools, so that the annotations of others go
 */
export function reportNotes(node: Node, pools: readonly Shown[], areAll = false): Notes {
  const existing = node.metadata?.annotations ?? {};
  const { claim, lastUpdate = '' } = readMarks(node);
  const wanted = new Map<string, string | null>(
    areAll ? poolView(node, '').keys.map((key) => [key, null]) : [],
  );
  for (const { pool, report, staging } of pools) {
    const { node: view, keyOf } = poolView(node, pool, areAll ? pools.length > 1 : undefined);
    const own = view.metadata?.annotations ?? {};
    const full = report && {
      ...report,
      agentLevel,
      heard: claim === undefined ? lastUpdate : claimId(claim),
    };
    const text =
      full && (isShown(full, hostReportOf(view)) ? own[marks.hostReport] : JSON.stringify(full));
    const shown = staging && { ...staging, applied: existing[marks.appliedChecksum] };
    const notes = { ...own, ...changedNotes(view, { [marks.hostReport]: text }, shown) };
    for (const mark of [marks.hostReport, marks.staging, marks.stagingRequest]) {
      wanted.set(keyOf(mark), notes[mark] ?? null);
    }
  }
  return Object.fromEntries(
    [...wanted].filter(([key, value]) => (existing[key] ?? null) !== value),
  );
}

/** A command may end differently each time, so a new detail alone is not written at once. */
function isShown(report: HostReport, shown: HostReport | undefined): boolean {
  if (
    shown?.revision !== report.revision ||
    shown.state !== report.state ||
    shown.agentLevel !== agentLevel
  ) {
    return false;
  }
  if (shown.heard !== report.heard || shown.onRequest !== report.onRequest) return false;
  const age = Date.parse(report.at) - Date.parse(shown.at);
  return age >= 0 && age < (shown.detail === report.detail ? 6 * hour : 30 * minute);
}
