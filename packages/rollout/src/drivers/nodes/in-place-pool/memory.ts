// Writes and reads the annotation on an unhealthy node of an InPlacePool. It outlasts the pool's
// record, so a pool that is created again still knows the node, and can compare the numbers of
// ready pods. Its value is `pool:NAME:KEY=READY,…`. Each KEY is the template key of a pod that
// was on the node (a hash of its template's name), and READY is how many ready pods that workload
// had when a drain disturbed it (`wasReady` in the record).
import { marks, type Node, type Pod } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import { templateKey } from '../../../core/observe/workload-names.js';
import type { PoolMemory } from '../../../core/record/progress.js';
import { packUnhealthyNodes } from '../../../core/record/unhealthy.js';
import { isReady, nameOf, own } from '../../../objects/helpers.js';

const maximumTemplateKeys = 20;
const maximumMarkLength = 1000;
const readyCountPattern = /\b(\w{1,20})=(\d{1,9})/g;

/**
 * Returns the value of the annotation. It has room for few keys, so those of failing pods go first.
 *
 * @param poolId the pool as `pool:NAME`
 */
export function formatUnhealthyMark(
  poolId: string,
  pods: readonly Pod[],
  wasReady: PoolMemory['wasReady'],
): string {
  const failingFirst = pods.toSorted((a, b) => Number(isReady(a)) - Number(isReady(b)));
  const keys = [...new Set(failingFirst.map(templateKey))];

  const entries = keys
    .filter((key) => own(wasReady, key) !== undefined)
    .slice(0, maximumTemplateKeys)
    .map((key) => `${key}=${own(wasReady, key)}`);
  return entries.length === 0 ? poolId : `${poolId}:${entries.join(',')}`;
}

/**
 * Restores from the annotations what a pool without a record can still know: which nodes are
 * unhealthy, and the numbers of ready pods. Returns undefined if no node has the annotation.
 */
export function readMemoryFromNodes(nodes: readonly Node[]): PoolMemory | undefined {
  const unhealthy = nodes.filter((node) => marks.ill in annotationsOf(node));
  if (unhealthy.length === 0) return undefined;

  const readyCounts = unhealthy.flatMap(readReadyCounts);
  return {
    ill: packUnhealthyNodes(unhealthy.map(nameOf)),
    wasReady: readyCounts.length === 0 ? undefined : Object.fromEntries(readyCounts),
  };
}

function readReadyCounts(node: Node): readonly (readonly [key: string, ready: number])[] {
  const mark = annotationsOf(node)[marks.ill] ?? '';
  const matches = mark.slice(0, maximumMarkLength).matchAll(readyCountPattern);
  return [...matches].map(([, key = '', ready]) => [key, Number(ready)]);
}
