import { listed } from '@gardener-inplace/api/helpers';
import type { NodeReport } from '@gardener-inplace/rollout';
import { shorten } from './sanitize.js';
import { grouped } from './summarize.js';

/** For one node: how far its update is staged, and who asked for that. */
export function describeNodeStaging({
  staging: { report, request } = {},
}: NodeReport): readonly string[] {
  const state = report && `${report.state}${report.detail ? `: ${shorten(report.detail)}` : ''}`;
  const asked = request && `requested by ${shorten(request.owner)} at ${request.since}`;
  return (state ?? asked) === undefined
    ? []
    : [`staging: ${[state ?? [], asked ?? []].flat().join('; ')}`];
}

/** For a pool: the number of nodes in each state, and the nodes that each owner has asked. */
export function describePoolStaging(
  nodes: readonly NodeReport[],
  title = 'staging',
): readonly string[] {
  const states = nodes.flatMap(({ staging }) => staging?.report?.state ?? []).sort();
  const counts = grouped(states, (state) => state).map((same) => `${same.length} ${same[0]}`);
  const requests = nodes.flatMap(({ node, staging }) =>
    staging?.request ? [{ node, owner: staging.request.owner }] : [],
  );
  const asked = grouped(requests, ({ owner }) => owner).map(
    (same) => `requested by ${shorten(same[0].owner)} on ${listed(same.map(({ node }) => node))}`,
  );
  const parts = [counts.join(', '), ...asked.slice(0, 3)].filter((part) => part !== '');
  return parts.length === 0 ? [] : [`${title}: ${parts.join('; ')}`];
}
