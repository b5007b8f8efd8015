import { isDeepStrictEqual } from 'node:util';
import { isRecord } from '../record.js';
import type { KubeClient, KubeObject, Resource, Subresource, WriteOptions } from './port.js';

type Json = Readonly<Record<string, unknown>>;

/**
 * Copies an object as it would be sent. Undefined members and prototypes do not reach the server,
 * but `isDeepStrictEqual` would count them as differences.
 */
const asSent = (object: object): Json => JSON.parse(JSON.stringify(object)) as Json;

/** A label may be called `constructor`: what an object inherits is none of its fields. */
const own = (object: Json, key: string): unknown =>
  Object.hasOwn(object, key) ? object[key] : undefined;

/**
 * Returns the smallest JSON merge patch (RFC 7386) that turns one object into the other; undefined
 * when there is nothing to change. A field that is absent or undefined in `after` is removed. Lists
 * are replaced as a whole. To send it as well, use `patchIfChanged`.
 *
 * @example
 * mergePatchOf({ labels: { a: '1', b: '2' } }, { labels: { a: '1' } }); // { labels: { b: null } }
 */
export const mergePatchOf = (before: object, after: object): Json | undefined => {
  const patch = difference(asSent(before), asSent(after));
  return Object.keys(patch).length === 0 ? undefined : patch;
};

const difference = (before: Json, after: Json): Json =>
  Object.fromEntries(
    [...new Set([...Object.keys(before), ...Object.keys(after)])].flatMap((key) => {
      const old = own(before, key);
      const wanted = own(after, key);
      if (isDeepStrictEqual(old, wanted)) return [];
      if (wanted === undefined) return [[key, null]];
      if (!isRecord(wanted)) return [[key, wanted]];
      return [[key, difference(isRecord(old) ? old : {}, wanted)]];
    }),
  );

/**
 * Patches the fields that differ, with the resourceVersion as a precondition. Sends nothing if
 * nothing differs. On a stale version it rejects with a `KubeError` of reason `Conflict`; read the
 * object and decide again.
 *
 * @param before The object as read.
 * @param after The same object as it should be.
 * @example
 * await patchIfChanged(client, resources.nodes, node, {
 *   ...node,
 *   spec: { ...node.spec, unschedulable: true },
 * });
 */
export const patchIfChanged = async <T extends KubeObject>(
  client: Pick<KubeClient, 'patch'>,
  resource: Resource,
  before: T,
  after: T,
  options: WriteOptions & {
    /** Patches this subresource, such as `status`. Default: the object itself. */
    readonly subresource?: Subresource | undefined;
  } = {},
): Promise<T> => {
  const patch = mergePatchOf(before, after);
  if (patch === undefined) return before;
  const { name = '', namespace, resourceVersion } = before.metadata ?? {};
  const metadata = { ...(isRecord(patch['metadata']) ? patch['metadata'] : {}), resourceVersion };
  return client.patch<T>(
    resource,
    { name, namespace },
    { type: 'merge', body: { ...patch, metadata } },
    options,
  );
};
