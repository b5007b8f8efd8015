// What outlasts an InPlacePool's record: the mark on an unhealthy node, as `pool:NAME:KEY=READY,…`
// with the template keys of the pods that were on it.
import { marks, type Node, type Pod } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import { templateKey } from '../../core/observe/workload-names.js';
import { isReady, nameOf, own } from '../../objects/helpers.js';
import type { PoolMemory } from '../../core/record/progress.js';

const maximumTemplateKeys = 20;
const longestMark = 1000;

/**
 * `POOL:KEY=READY,…`, with the template keys of failing pods first. It outlasts the pool's record,
 * so a pool that is created again can still compare the numbers of ready pods.
 */
export function formatUnhealthyMark(
  pool: string,
  pods: readonly Pod[],
  wasReady: PoolMemory['wasReady'],
): string {
  const keys = [
    ...new Set(pods.toSorted((a, b) => Number(isReady(a)) - Number(isReady(b))).map(templateKey)),
  ];
  const known = keys
    .filter((key) => own(wasReady, key) !== undefined)
    .map((key) => `${key}=${own(wasReady, key)}`);
  return known.length === 0 ? pool : `${pool}:${known.slice(0, maximumTemplateKeys).join()}`;
}

/** For a pool without a record. */
export function memoryOnNodes(nodes: readonly Node[]): PoolMemory | undefined {
  const marked = nodes.filter((node) => marks.ill in annotationsOf(node));
  const texts = marked.map((node) => annotationsOf(node)[marks.ill]!.slice(0, longestMark));
  const entries = texts.flatMap((text) => [...text.matchAll(/\b(\w{1,20})=(\d{1,9})/g)]);
  const wasReady =
    entries.length === 0
      ? undefined
      : Object.fromEntries(entries.map(([, key, count]) => [key!, Number(count)]));
  return marked.length === 0
    ? undefined
    : { ill: Object.fromEntries(marked.map((node) => [nameOf(node), ''])), wasReady };
}
