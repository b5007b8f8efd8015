/**
 * What a changed field or a new operation does to a pool, beyond what the other members of its
 * effect say.
 */
export interface ImpactNote {
  /**
   * The list may grow.
   *
   * - `neverFinishes`: gardener-node-agent never finishes this update, or never gets to start it.
   * - `deletesMachines`: the in-place update replaces machines, because the pool has `maxSurge`.
   * - `evictsPods`: the pool gets a `NoExecute` taint.
   * - `unknown`: the effect was not checked.
   * - `other`: the effect is known, and needs no warning.
   */
  readonly code: 'neverFinishes' | 'deletesMachines' | 'evictsPods' | 'unknown' | 'other';
  /** Path of the field or annotation in the Shoot. */
  readonly path: string;
  /** The effect, in words. For an annotation, it begins with the operation. */
  readonly detail: string;
  /** For an operation whose effect is `unknown`: that operation. */
  readonly operation?: string;
}

/** @internal */
export const note = (code: ImpactNote['code'], path: string, detail: string): ImpactNote => ({
  code,
  path,
  detail,
});

/** @internal */
export const notKnown = 'effect not known';
