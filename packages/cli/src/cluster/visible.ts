// Helpers for optional reads. Users have different permissions and clusters have different kinds,
// so many commands continue with what they can see.
import { isKubeError } from '@gardener-inplace/kube-runtime';

/** A list that is empty if the user may not read the kind or the cluster does not have it. */
export interface VisibleList<T> {
  readonly items: readonly T[];
  /** The server's 403 or 404, if that is why the list is empty. */
  readonly refusal?: unknown;
}

/** Resolves to undefined if the user may not read the object or the cluster does not have it. */
export async function ifVisible<T>(response: Promise<T>): Promise<T | undefined> {
  try {
    return await response;
  } catch (error) {
    if (isHidden(error)) return undefined;
    throw error;
  }
}

/** Works like `ifVisible` for a list, but keeps the refusal so that it can be reported later. */
export async function listOrRefusal<T>(response: Promise<readonly T[]>): Promise<VisibleList<T>> {
  try {
    return { items: await response };
  } catch (error) {
    if (isHidden(error)) return { items: [], refusal: error };
    throw error;
  }
}

/**
 * Whether the server answered 403 or 404. The two are treated alike: for a kind that it does not
 * have, a cluster answers 404 to its administrators and 403 to other users.
 */
export const isHidden = (error: unknown): boolean =>
  isKubeError(error) && (error.code === 403 || error.code === 404);
