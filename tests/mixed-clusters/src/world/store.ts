import type { Node } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';

type Stored = Pick<Node, 'metadata' | 'status'>;

/**
 * The objects that planners write to, by plural and name. A write replaces the object, as in an
 * informer's cache.
 */
export class Store {
  private readonly tables: Record<string, Map<string, Stored>> = {};
  private version = 0;

  table = (plural: string): Map<string, Stored> => {
    this.tables[plural] ??= new Map();
    return this.tables[plural];
  };
  get = (plural: string, name: string): Stored | undefined => this.table(plural).get(name);
  list = <T>(plural: string): T[] => [...this.table(plural).values()] as T[];

  create(plural: string, body: object, creationTimestamp: string): boolean {
    const name = (body as Stored).metadata!.name!;
    if (this.table(plural).has(name)) return false;
    this.table(plural).set(name, {
      metadata: { uid: `uid-${name}`, generation: 1, creationTimestamp },
    });
    return this.patch(plural, name, body);
  }

  /** False if the object is missing, or the patch names another version. */
  patch(
    plural: string,
    name: string,
    body: object,
    type: 'merge' | 'strategic' = 'merge',
  ): boolean {
    const old = this.get(plural, name);
    const { metadata, status } = body as Stored;
    if (
      old === undefined ||
      (metadata?.resourceVersion && metadata.resourceVersion !== old.metadata?.resourceVersion)
    ) {
      return false;
    }
    const conditions = new Map(
      [...(old.status?.conditions ?? []), ...(status?.conditions ?? [])].map((condition) => [
        condition.type,
        condition,
      ]),
    );
    this.version += 1;
    const byServer = {
      metadata: { resourceVersion: String(this.version) },
      ...(type === 'strategic' && { status: { conditions: [...conditions.values()] } }),
    };
    this.table(plural).set(name, mergePatch(mergePatch(old, body), byServer) as Stored);
    return true;
  }
}
