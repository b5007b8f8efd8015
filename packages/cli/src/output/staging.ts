// Formats the lines about the staging of a node or a pool.
import { groupBy, listed } from '@gardener-inplace/api/internal';
import type { NodeReport } from '@gardener-inplace/rollout';
import { shorten } from './sanitize.js';
import { grouped } from './summarize.js';

const maxOwners = 3;

/**
 * Says how far a node has staged its update, and who requested that.
 *
 * @example 'staging: staged; requested by gardener-inplace at 2026-11-30T12:00:00Z'
 */
export function describeNodeStaging({ staging = {} }: NodeReport): readonly string[] {
  const { report, request } = staging;
  const parts: string[] = [];
  if (report) {
    parts.push(report.detail ? `${report.state}: ${shorten(report.detail)}` : report.state);
  }
  if (request) parts.push(`requested by ${shorten(request.owner)} at ${request.since}`);
  return parts.length === 0 ? [] : [`staging: ${parts.join('; ')}`];
}

/**
 * Counts a pool's nodes in each state of staging, and says who requested it on which nodes.
 *
 * @example 'staging: 1 failed, 1 staging; requested by gardener-inplace on gpu-2'
 */
export function describePoolStaging(
  nodes: readonly NodeReport[],
  title = 'staging',
): readonly string[] {
  const parts = [countStates(nodes), ...describeRequests(nodes).slice(0, maxOwners)].filter(
    (part) => part !== '',
  );
  return parts.length === 0 ? [] : [`${title}: ${parts.join('; ')}`];
}

function countStates(nodes: readonly NodeReport[]): string {
  const states = nodes
    .map(({ staging }) => staging?.report?.state)
    .filter((state) => state !== undefined)
    .sort();
  return grouped(states, (state) => state)
    .map((group) => `${group.length} ${group[0]}`)
    .join(', ');
}

function describeRequests(nodes: readonly NodeReport[]): readonly string[] {
  // `groupBy` leaves out the nodes without a request.
  const nodesByOwner = groupBy(nodes, ({ staging }) => staging?.request?.owner);
  return [...nodesByOwner].map(([owner, group]) => {
    const names = listed(group.map(({ node }) => node));
    return `requested by ${shorten(owner)} on ${names}`;
  });
}
