// Reads the metadata and conditions that all Kubernetes objects have in common.
import type { ObjectMeta, OwnerReference } from '../kinds/meta.js';

/** The name of an object. Empty if it has none. */
export const nameOf = (object: { readonly metadata?: Pick<ObjectMeta, 'name'> }): string =>
  object.metadata?.name ?? '';

/** The owner reference that has `controller: true`. */
export const controllerOf = (object: {
  readonly metadata?: Pick<ObjectMeta, 'ownerReferences'>;
}): OwnerReference | undefined =>
  object.metadata?.ownerReferences?.find(({ controller }) => controller === true);

/** The condition of a type. If there are several, the first counts, as in Kubernetes. */
export const findCondition = <C extends { readonly type?: string }>(
  object: { readonly status?: { readonly conditions?: readonly C[] } } | undefined,
  type: string,
): C | undefined => object?.status?.conditions?.find((condition) => condition.type === type);

/**
 * Whether the `Ready` condition of a node or pod is `True`. A missing object or condition is not
 * ready.
 */
export const isReady = (
  object:
    | {
        readonly status?: {
          readonly conditions?: readonly { readonly type?: string; readonly status?: string }[];
        };
      }
    | undefined,
): boolean => findCondition(object, 'Ready')?.status === 'True';

const noAnnotations: Readonly<Record<string, string>> = Object.freeze({});

/** The annotations of an object. Empty if it has none. */
export const annotationsOf = (object: {
  readonly metadata?: Pick<ObjectMeta, 'annotations'>;
}): Readonly<Record<string, string>> => object.metadata?.annotations ?? noAnnotations;
