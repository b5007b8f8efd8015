import type { Pod } from '@gardener-inplace/api';
import type { KubeClient, KubeObject, Resource } from '@gardener-inplace/kube-runtime';
import { type AuditedCall, makersOf } from './audit-log.js';
import { type JudgedWrite, nobody } from './verdicts.js';

/** A change as a watch told it. etcd counts all changes of all kinds in one row, so versions are in order. */
export interface StoredChange {
  readonly plural: string;
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED';
  readonly object: KubeObject;
  readonly revision: number;
}

/** Follows kinds from now on. */
export interface Recording {
  /** In the order in which they were stored. */
  changes(): readonly StoredChange[];
  /** Rejects where a watch ended before the signal did. */
  readonly ended: Promise<void>;
}

export async function startRecording(client: KubeClient, kinds: readonly Resource[], signal: AbortSignal): Promise<Recording> {
  const changes: StoredChange[] = [];
  const follow = async (resource: Resource, resourceVersion: string): Promise<void> => {
    try {
      for await (const event of client.watch<KubeObject>(resource, { resourceVersion, signal })) {
        if (event.type === 'BOOKMARK') continue;
        const { type, object } = event;
        changes.push({ plural: resource.plural, type, object, revision: Number(object.metadata?.resourceVersion) });
      }
    } catch (error) {
      if (!signal.aborted) throw error;
    }
    if (!signal.aborted) throw new Error(`the watch of ${resource.plural} ended, so writes may be missing`);
  };
  const from = await Promise.all(kinds.map(async (resource) => [resource, (await client.list(resource)).resourceVersion] as const));
  const ended = Promise.all(from.map(([resource, version]) => follow(resource, version))).then(() => undefined);
  ended.catch(() => undefined);
  return { changes: () => changes.toSorted((one, other) => one.revision - other.revision), ended };
}

const verbs = { ADDED: 'create', MODIFIED: 'patch', DELETED: 'delete' } as const;
const writeVerbs = ['create', 'update', 'patch', 'delete'];
const keyOf = (plural: string, namespace: string | undefined, name: string): string => `${plural}/${namespace ?? ''}/${name}`;

/**
 * Attributes each change to the call that returned its version. Bindings, evictions and deletions return none, so they are matched by
 * object and effect. Failing that, an interrupted write to the same object counts; otherwise the change is left unattributed.
 */
export function attribute(changes: readonly StoredChange[], calls: readonly AuditedCall[]): readonly JudgedWrite[] {
  const byRevision = makersOf(calls);
  const others = new Map<string, AuditedCall[]>();
  for (const call of calls.filter(({ code }) => code >= 200 && code < 300)) {
    const { revision, plural, namespace, name } = call;
    const key = keyOf(plural, namespace, name);
    if (revision === undefined) others.set(key, [...(others.get(key) ?? []), call]);
  }
  // The server logs a timeout for the call of a client that was killed, and may store the write all the same.
  const cutOff = calls.filter(({ code, verb }) => code >= 500 && writeVerbs.includes(verb));
  let at = changes[0]?.object.metadata?.creationTimestamp ?? '';
  return changes.map((change) => {
    const { plural, type, object, revision } = change;
    const { namespace, name = '' } = object.metadata ?? {};
    const call =
      byRevision.get(String(revision)) ??
      suitable(change, others.get(keyOf(plural, namespace, name)) ?? []) ??
      cutOff.find((each) => isAbout(each, change));
    if (call !== undefined) ({ at } = call);
    return {
      verb: verbs[type],
      resource: { plural },
      namespace,
      name,
      subresource: type === 'ADDED' ? undefined : call?.subresource,
      userAgent: call?.userAgent ?? nobody,
      after: type === 'DELETED' ? undefined : object,
      at,
      revision,
    };
  });
}

/** Without an answer, a name that the server made is unknown. */
const isAbout = (call: AuditedCall, { plural, type, object: { metadata } }: StoredChange): boolean =>
  call.plural === plural &&
  call.namespace === metadata?.namespace &&
  (call.name === metadata?.name || (call.name === '' && type === 'ADDED'));

/** The first removal marks an object, the last one takes it away; an eviction first sets a condition. */
function suitable({ type, object }: StoredChange, calls: readonly AuditedCall[]): AuditedCall | undefined {
  const removals = calls.filter(({ verb, subresource }) => verb === 'delete' || subresource === 'eviction');
  if (type === 'DELETED') return removals.at(-1);
  return isLeaving(object) ? removals[0] : calls.find(({ subresource }) => subresource === 'binding');
}

const isLeaving = ({ metadata, status }: KubeObject & { readonly status?: Pod['status'] }): boolean =>
  metadata?.deletionTimestamp !== undefined || status?.conditions?.some(({ type }) => type === 'DisruptionTarget') === true;
