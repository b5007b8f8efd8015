// An agent's report, its staging and the request for that each belong to one InPlacePool. On a node
// with several pools, the names of these annotations end in the pool's.
import { type Input, marks, type Node, toPlain } from '@gardener-inplace/api';
import { annotationsOf, fnv32a } from '@gardener-inplace/api/helpers';

const notes: readonly string[] = [marks.hostReport, marks.staging, marks.stagingRequest];
/** What the 63 characters of an annotation's name leave. */
const longestSuffix = 47;

/** The pool whose id, revision or target an annotation holds, by itself or as a string in JSON. */
export const poolNamedIn = (annotation: string | undefined): string | undefined =>
  /(?:^|"(?:target|revision|checksum)":")pool:([^:"]+)/.exec(annotation ?? '')?.[1];

const hasSuffix = (key: string): boolean =>
  notes.some((note) => key.startsWith(note) && key[note.length] === '.');

export const suffixedKeys = (node: Node): readonly string[] =>
  Object.keys(annotationsOf(node)).filter(hasSuffix);

const buildPoolSuffix = (pool: string): string =>
  pool.length > longestSuffix ? `${pool.slice(0, 39)}-${fnv32a(pool).toString(36)}` : pool;

/**
 * A client that makes Dates makes one here. Plans ask for every node's view, so other nodes are not
 * searched.
 */
const hasDates = ({ metadata }: Input<Node>): boolean =>
  typeof metadata?.creationTimestamp === 'object';

/**
 * A node as one of its InPlacePools sees it.
 *
 * @param isShared whether the node obeys several pools. Default: whether its annotations show that.
 * @example hostReportOf(poolView(node, 'reboot').node)
 */
export function poolView(
  given: Input<Node>,
  pool: string,
  isShared?: boolean,
): {
  /** Has that pool's report, staging and request under their plain names. */
  readonly node: Node;
  /** The name under which to write one of the three. */
  readonly keyOf: (mark: string) => string;
  /** The names of these annotations that the node has, for any pool. */
  readonly keys: readonly string[];
} {
  const node = hasDates(given) ? toPlain<Node>(given) : (given as Node);
  const existing = annotationsOf(node);
  const suffixed = suffixedKeys(node);
  const ownKey = (mark: string): string => `${mark}.${buildPoolSuffix(pool)}`;
  const keyOf = (isShared ?? suffixed.length > 0) ? ownKey : (mark: string): string => mark;
  const keys = [...notes.filter((note) => note in existing), ...suffixed];
  if (suffixed.length === 0 && isShared !== true) return { node, keyOf, keys };
  const annotations = { ...existing };
  for (const note of notes) {
    const value = existing[ownKey(note)];
    if (value !== undefined) annotations[note] = value;
    else if (poolNamedIn(existing[note]) !== pool) Reflect.deleteProperty(annotations, note);
  }
  return { node: { ...node, metadata: { ...node.metadata, annotations } }, keyOf, keys };
}
