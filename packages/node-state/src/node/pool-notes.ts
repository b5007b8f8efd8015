// Three annotations belong to one InPlacePool each: the host report, the staging report and the
// staging request. On a node with several pools, their keys end in the pool's name, as in
// `inplace.gardener.cloud/staging.reboot`.
import { type Input, marks, type Node, toPlain } from '@gardener-inplace/api';
import { annotationsOf, fnv32a } from '@gardener-inplace/api/helpers';
import { requireKind } from '@gardener-inplace/api/internal';

const plainKeys: readonly string[] = [marks.hostReport, marks.staging, marks.stagingRequest];

interface PoolView {
  /** The node, with that pool's report, staging and request under their plain keys. */
  readonly node: Node;
  /** Returns the key under which to write one of these three annotations. */
  readonly keyOf: (mark: string) => string;
  /** The keys of these annotations that the node has, for any pool. */
  readonly keys: readonly string[];
}

/**
 * Returns a node as one of its InPlacePools sees it.
 *
 * @param isShared whether the node obeys several pools. Default: whether its annotations show that.
 * @example hostReportOf(poolView(node, 'reboot').node)
 */
export function poolView(input: Input<Node>, pool: string, isShared?: boolean): PoolView {
  requireKind(input, 'Node');
  const node = hasDates(input) ? toPlain<Node>(input) : (input as Node);
  const annotations = annotationsOf(node);
  const keysWithSuffix = suffixedKeys(node);
  const hasSuffixes = keysWithSuffix.length > 0;

  const writesSuffixes = isShared ?? hasSuffixes;
  const readsSuffixes = isShared === true || hasSuffixes;
  return {
    node: readsSuffixes ? withAnnotationsOfPool(node, pool) : node,
    keyOf: (mark) => (writesSuffixes ? addPoolSuffix(mark, pool) : mark),
    keys: [...plainKeys.filter((key) => key in annotations), ...keysWithSuffix],
  };
}

/** Lists the keys of the node's annotations that end in the name of a pool. */
export const suffixedKeys = (node: Node): readonly string[] =>
  Object.keys(annotationsOf(node)).filter(hasPoolSuffix);

/**
 * Returns the pool that an annotation is about. A pool's id, revisions and targets begin with
 * `pool:NAME`. The annotation is either such a value, or JSON that has one in a known field.
 */
export const poolNamedIn = (annotation: string | undefined): string | undefined =>
  /(?:^|"(?:target|revision|checksum)":")pool:([^:"]+)/.exec(annotation ?? '')?.[1];

/**
 * Whether the node comes from a client that parses times into Dates. Only one field is checked,
 * because a plan needs the view of every node.
 */
const hasDates = ({ metadata }: Input<Node>): boolean =>
  typeof metadata?.creationTimestamp === 'object';

/** Copies the pool's annotations to their plain keys, and drops plain ones of other pools. */
function withAnnotationsOfPool(node: Node, pool: string): Node {
  const existing = annotationsOf(node);
  const annotations = { ...existing };

  for (const key of plainKeys) {
    const value = existing[addPoolSuffix(key, pool)];
    if (value !== undefined) annotations[key] = value;
    else if (poolNamedIn(existing[key]) !== pool) Reflect.deleteProperty(annotations, key);
  }
  return { ...node, metadata: { ...node.metadata, annotations } };
}

const hasPoolSuffix = (key: string): boolean =>
  plainKeys.some((plainKey) => key.startsWith(plainKey) && key[plainKey.length] === '.');

/** The name of an annotation may have 63 characters, and `staging-request.` takes 16 of them. */
const longestSuffix = 47;

/** A dash and a 32-bit hash in base 36 take up to 8 characters. */
const hashLength = 8;

/** Appends the pool's name to a key. A name that is too long is cut, and ends in its hash. */
function addPoolSuffix(key: string, pool: string): string {
  if (pool.length <= longestSuffix) return `${key}.${pool}`;

  const start = pool.slice(0, longestSuffix - hashLength);
  return `${key}.${start}-${fnv32a(pool).toString(36)}`;
}
