import { isKubeError } from '../client/error.js';
import { patchIfChanged } from '../client/patch-if-changed.js';
import type { CallOptions, KubeClient, KubeObject, Resource } from '../client/port.js';

/** A finalizer's name and its cleanup function. */
export interface Finalizer<T> {
  /** Qualified by a domain of yours, for example `machines.example.org/disk`. */
  readonly name: string;
  /**
   * Removes external resources. Must be idempotent. While it rejects, the object stays; report the
   * reason in its status and retry the reconcile. Writing to the object makes the finalizer's
   * removal fail with `Conflict`, so write only real changes.
   */
  readonly cleanUp: (object: T) => Promise<void>;
}

/** Whether the object is active or being deleted. */
export type Finalized<T> =
  | { readonly isLeaving: false; readonly object: T }
  | { readonly isLeaving: true };

const qualified =
  /^([a-z0-9]([-a-z0-9]*[a-z0-9])?\.)+[a-z0-9]([-a-z0-9]*[a-z0-9])?\/[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/;

/**
 * Delays an object's deletion until its external resources are removed. Call it at the start of a
 * reconcile, before creating anything. It adds the finalizer to an active object; for an object
 * that is being deleted, it calls `cleanUp` and then removes the finalizer. Both patches use the
 * object's resourceVersion as a precondition.
 *
 * If the cleanup can never succeed, remove the finalizer manually:
 * `kubectl patch KIND NAME --type=json -p '[{"op":"remove","path":"/metadata/finalizers/N"}]'`.
 *
 * @throws TypeError if the name has no domain, `cleanUp` is missing, the object is a Node (a stuck
 *   Node blocks its whole cluster), or it has no resourceVersion (the patch replaces the whole
 *   list, so other finalizers could be lost). Errors from the server and from `cleanUp` are passed
 *   on.
 * @example
 * const state = await finalize(client, machines, machine, {
 *   name: 'example.org/disk',
 *   cleanUp: ({ metadata }) => removeDisk(metadata.uid),
 * });
 * if (state.isLeaving) return;
 * await makeDisk(state.object);
 */
export async function finalize<T extends KubeObject>(
  client: Pick<KubeClient, 'patch'>,
  resource: Resource,
  object: T,
  { name, cleanUp }: Finalizer<T>,
  options: CallOptions = {},
): Promise<Finalized<T>> {
  if (!qualified.test(name)) {
    throw new TypeError(
      `finalizer ${JSON.stringify(name)} needs a domain prefix, as in example.org/disk`,
    );
  }
  if (resource.group === '' && resource.plural === 'nodes') {
    throw new TypeError('finalizers on Nodes are not supported');
  }
  if (typeof cleanUp !== 'function') {
    throw new TypeError(`finalizer ${name} has no cleanUp: its objects could never be deleted`);
  }
  const { resourceVersion, deletionTimestamp } = object.metadata ?? {};
  if (!resourceVersion) {
    throw new TypeError(
      `the ${resource.kind} has no resourceVersion: pass the object as it was read from the server`,
    );
  }
  const finalizers = object.metadata?.finalizers ?? [];
  const isHeld = finalizers.includes(name);
  const patched = (wanted: readonly string[]): Promise<T> =>
    patchIfChanged(
      client,
      resource,
      object,
      { ...object, metadata: { ...object.metadata, finalizers: wanted } },
      options,
    );
  if (!deletionTimestamp) {
    return { isLeaving: false, object: isHeld ? object : await patched([...finalizers, name]) };
  }
  if (!isHeld) return { isLeaving: true };
  await cleanUp(object);
  try {
    await patched(finalizers.filter((each) => each !== name));
  } catch (error) {
    // Someone else released it meanwhile.
    if (!isKubeError(error) || error.code !== 404) throw error;
  }
  return { isLeaving: true };
}
