import type { ResourceDefinition } from '../served/resource-definition.js';

export interface NamespaceController {
  /**
   * Throws a 403 when the namespace is on its way out: nothing can be created in it, not even an
   * eviction.
   */
  demandStaying(
    name: string,
    created: { readonly resource: ResourceDefinition; readonly name: string },
  ): void;
  /**
   * Throws when no object can be created in the namespace: 404 when it must exist and does not, 403
   * when it is on its way out.
   */
  demandUsable(
    name: string,
    created: { readonly resource: ResourceDefinition; readonly name: string },
  ): void;
  /** Demands the same, then makes a namespace that is not there yet. */
  ensure(
    name: string,
    created: { readonly resource: ResourceDefinition; readonly name: string },
  ): void;
  stop(): void;
}
