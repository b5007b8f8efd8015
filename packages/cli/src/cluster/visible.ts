import { isKubeError } from '@gardener-inplace/kube-runtime';

/** Undefined if the user may not read it or the cluster does not have it. */
export async function ifVisible<T>(answer: Promise<T>): Promise<T | undefined> {
  try {
    return await answer;
  } catch (error) {
    if (isHidden(error)) return undefined;
    throw error;
  }
}

/**
 * For a kind that it does not have, a cluster answers 404 to its administrators and 403 to other
 * users.
 */
export const isHidden = (error: unknown): boolean =>
  isKubeError(error) && (error.code === 403 || error.code === 404);
