import {
  type KubeClient,
  type KubeObject,
  keyOf,
  listAll,
  type Resource,
} from '@gardener-inplace/kube-runtime';

/**
 * A change as a watch reported it. etcd numbers the changes of all kinds in one sequence, so
 * versions give their order.
 */
export interface StoredChange {
  readonly plural: string;
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED';
  readonly object: KubeObject;
  readonly revision: number;
}

/** Follows kinds that have no objects yet. */
export interface Recording {
  /**
   * In the order in which they were stored. Each kind has its own watch, so the latest ones may
   * have gaps.
   */
  changes(): readonly StoredChange[];
  /** The changes without gaps, if they lead to exactly what the server holds now. */
  settled(): Promise<readonly StoredChange[] | undefined>;
  /** Rejects if a watch ends before the signal. */
  readonly ended: Promise<void>;
}

export async function startRecording(
  client: KubeClient,
  kinds: readonly Resource[],
  signal: AbortSignal,
): Promise<Recording> {
  const recorded: StoredChange[] = [];
  const follow = async (resource: Resource, resourceVersion: string): Promise<void> => {
    try {
      for await (const event of client.watch<KubeObject>(resource, { resourceVersion, signal })) {
        if (event.type === 'BOOKMARK') continue;
        const { type, object } = event;
        recorded.push({
          plural: resource.plural,
          type,
          object,
          revision: Number(object.metadata?.resourceVersion),
        });
      }
    } catch (error) {
      if (!signal.aborted) throw error;
    }
    if (!signal.aborted) {
      throw new Error(`the watch of ${resource.plural} ended, so writes may be missing`);
    }
  };
  const from = await Promise.all(
    kinds.map(
      async (resource) => [resource, (await client.list(resource)).resourceVersion] as const,
    ),
  );
  const ended = Promise.all(from.map(([resource, version]) => follow(resource, version))).then(
    () => undefined,
  );
  ended.catch(() => undefined);
  const changes = (): readonly StoredChange[] =>
    recorded.toSorted((one, other) => one.revision - other.revision);
  const settled = async (): Promise<readonly StoredChange[] | undefined> => {
    const recorded = changes();
    const stored = await Promise.all(
      kinds.map(async (kind) => [kind.plural, (await listAll(client, kind)).items] as const),
    );
    return stored.every(([plural, objects]) => leadsTo(recorded, plural, objects))
      ? recorded
      : undefined;
  };
  return { changes, settled, ended };
}

/** Whether the changes of one kind leave exactly these objects, in these versions. */
export function leadsTo(
  changes: readonly StoredChange[],
  plural: string,
  objects: readonly KubeObject[],
): boolean {
  const versions = new Map<string, string | undefined>();
  for (const { type, object } of changes.filter((change) => change.plural === plural)) {
    if (type === 'DELETED') versions.delete(keyOf(object));
    else versions.set(keyOf(object), object.metadata?.resourceVersion);
  }
  return (
    versions.size === objects.length &&
    objects.every((object) => versions.get(keyOf(object)) === object.metadata?.resourceVersion)
  );
}
