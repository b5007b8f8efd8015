import type { NodeReport } from '@gardener-inplace/rollout';
import { shorten } from './sanitize.js';
import { counted } from './summarize.js';

/**
 * A line about the nodes that have our taint, if there are any. `subject` replaces their number.
 */
export function softTaintLines(nodes: readonly NodeReport[], subject?: string): readonly string[] {
  const owners = nodes.flatMap(({ taintedBy }) => taintedBy ?? []);
  if (owners.length === 0) return [];
  const by = shorten([...new Set(owners)].join(', '));
  return [
    `new pods avoid ${subject ?? counted(owners.length, 'outdated node')} (PreferNoSchedule taint, set by ${by})`,
  ];
}
