// Tells the user which outdated nodes have our `PreferNoSchedule` taint.
import type { NodeReport } from '@gardener-inplace/rollout';
import { shorten } from './sanitize.js';
import { counted } from './summarize.js';

/**
 * Formats a line about the tainted nodes, if there are any.
 *
 * @param subject the words that replace the number of nodes
 * @example 'new pods avoid 2 outdated nodes (PreferNoSchedule taint, set by gardener-inplace)'
 */
export function softTaintLines(nodes: readonly NodeReport[], subject?: string): readonly string[] {
  const owners = nodes.map(({ taintedBy }) => taintedBy).filter((owner) => owner !== undefined);
  if (owners.length === 0) return [];

  const avoided = subject ?? counted(owners.length, 'outdated node');
  const ownerNames = shorten([...new Set(owners)].join(', '));
  return [`new pods avoid ${avoided} (PreferNoSchedule taint, set by ${ownerNames})`];
}
