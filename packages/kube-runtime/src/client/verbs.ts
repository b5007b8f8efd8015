// Turns each method of a `KubeClient` into a request. port.ts documents the methods.
import type { Clock } from '../clock/clock.js';
import { startTimeLimit } from '../clock/time-limit.js';
import { refuseMisspeltOptions } from '../process/demand-options.js';
import { type Caller, defaultTimeoutMilliseconds } from './call.js';
import { clientError } from './error.js';
import { lines } from './lines.js';
import { collectionPath, creationPath, objectPath, withQuery } from './path.js';
import type {
  CallOptions,
  DeleteOptions,
  EvictOptions,
  KubeClient,
  KubeObject,
  ListOptions,
  ListResult,
  ObjectReference,
  Patch,
  Resource,
  Subresource,
  WatchEvent,
  WatchOptions,
  WriteOptions,
} from './port.js';
import { isKubeObject, parseWatchEvent, withKind } from './watch.js';
import { patchBody, patchTypes, wholeObject } from './written.js';

type UpdateOptions = WriteOptions & { readonly subresource?: Subresource | undefined };

interface ListAnswer {
  readonly metadata?: { readonly resourceVersion?: string; readonly continue?: string };
  readonly items?: unknown;
}

const pods: Resource = { group: '', version: 'v1', plural: 'pods', kind: 'Pod', namespaced: true };

/** https://kubernetes.io/docs/reference/using-api/api-concepts/#metadata-only-fetches */
const metadataOrWhole =
  'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json';

/** The options of all requests. */
const requestOptionNames = [
  'signal',
  'timeoutMilliseconds',
  'namespace',
  'labelSelector',
  'fieldSelector',
  'limit',
  'continue',
  'resourceVersion',
  'resourceVersionMatch',
  'metadataOnly',
  'timeoutSeconds',
  'idleMilliseconds',
  'sharesTimeouts',
  'retry',
  'fieldManager',
  'dryRun',
  'fieldValidation',
  'subresource',
  'preconditions',
  'gracePeriodSeconds',
  'propagationPolicy',
  'uid',
];

/** Every watch has an end, so that a half-open connection does not stay unnoticed forever. */
const defaultWatchSeconds = 600;
/** The server ends the watch first; this much later, the client considers the connection dead. */
const watchGraceMilliseconds = 15_000;

export class Verbs implements KubeClient {
  constructor(
    private readonly caller: Caller,
    private readonly clock: Clock,
    private readonly defaults: Pick<WriteOptions, 'fieldManager'>,
  ) {}

  async get<T extends KubeObject>(
    resource: Resource,
    reference: ObjectReference,
    options?: CallOptions,
  ): Promise<T> {
    const path = objectPath(resource, reference);
    return (await this.caller.json({ ...options, method: 'GET', path })) as T;
  }

  async list<T extends KubeObject>(
    resource: Resource,
    { namespace, signal, timeoutMilliseconds, metadataOnly, ...query }: ListOptions = {},
  ): Promise<ListResult<T>> {
    checkOptionNames(query);
    const { metadata, items }: ListAnswer = await this.caller.json({
      signal,
      timeoutMilliseconds,
      method: 'GET',
      path: withQuery(collectionPath(resource, namespace), { ...query }),
      accept: metadataOnly === true ? metadataOrWhole : undefined,
    });
    return {
      items: readListItems<T>(resource, items),
      resourceVersion: metadata?.resourceVersion ?? '',
      ...(metadata?.continue && { continue: metadata.continue }),
    };
  }

  async *watch<T extends KubeObject>(
    resource: Resource,
    options: WatchOptions = {},
  ): AsyncGenerator<WatchEvent<T>> {
    checkOptionNames(options);
    const { caller, clock } = this;
    const { namespace, signal, timeoutMilliseconds, retry, sharesTimeouts, ...rest } = options;
    const { timeoutSeconds = defaultWatchSeconds, idleMilliseconds = Infinity, ...query } = rest;
    // The server sends its headers at once, even without an event, so the usual limit applies.
    const limit = startTimeLimit(clock, defaultTimeoutMilliseconds, signal);
    if (sharesTimeouts) caller.sharedLimits.add(limit);
    try {
      const path = withQuery(collectionPath(resource, namespace), {
        ...query,
        watch: 'true',
        allowWatchBookmarks: 'true',
        timeoutSeconds,
      });
      const response = await caller.stream(path, limit, retry);
      const duration = timeoutMilliseconds ?? timeoutSeconds * 1000 + watchGraceMilliseconds;
      const endsAt = clock.monotonic() + duration;
      const timeForNextEvent = () => Math.min(endsAt - clock.monotonic(), idleMilliseconds);
      limit.restart(timeForNextEvent());
      for await (const line of lines(response, caller.maximumResponseBytes)) {
        limit.restart(timeForNextEvent());
        yield parseWatchEvent<T>(resource, line);
      }
    } catch (failure) {
      throw caller.toKubeError(failure, `watch of ${resource.plural}`, limit);
    } finally {
      caller.sharedLimits.delete(limit);
      limit.release();
    }
  }

  async create<T extends KubeObject>(
    resource: Resource,
    object: T,
    { signal, timeoutMilliseconds, ...write }: WriteOptions = {},
  ): Promise<T> {
    const body = wholeObject(resource, object);
    const path = this.withWriteQuery(creationPath(resource, object.metadata?.namespace), write);
    const call = { signal, timeoutMilliseconds, path, body };
    return (await this.caller.json({ ...call, method: 'POST' })) as T;
  }

  async replace<T extends KubeObject>(
    resource: Resource,
    object: T,
    { signal, timeoutMilliseconds, subresource, ...write }: UpdateOptions = {},
  ): Promise<T> {
    const body = wholeObject(resource, object);
    const { name = '', namespace } = object.metadata ?? {};
    const path = this.withWriteQuery(objectPath(resource, { name, namespace }, subresource), write);
    const call = { signal, timeoutMilliseconds, path, body };
    return (await this.caller.json({ ...call, method: 'PUT' })) as T;
  }

  async patch<T extends KubeObject>(
    resource: Resource,
    reference: ObjectReference,
    patch: Patch,
    { signal, timeoutMilliseconds, subresource, ...write }: UpdateOptions = {},
  ): Promise<T> {
    const body = patchBody(resource, patch);
    const force = patch.type === 'apply' && patch.force === true ? 'true' : undefined;
    const path = this.withWriteQuery(objectPath(resource, reference, subresource), write, force);
    const call = { signal, timeoutMilliseconds, path, body, contentType: patchTypes[patch.type] };
    return (await this.caller.json({ ...call, method: 'PATCH' })) as T;
  }

  async delete(
    resource: Resource,
    reference: ObjectReference,
    options: DeleteOptions = {},
  ): Promise<void> {
    checkOptionNames(options);
    const { signal, timeoutMilliseconds, dryRun } = options;
    const { preconditions, gracePeriodSeconds, propagationPolicy } = options;
    const path = withQuery(objectPath(resource, reference), dryRunQuery(dryRun));
    const body = {
      apiVersion: 'v1',
      kind: 'DeleteOptions',
      preconditions,
      gracePeriodSeconds,
      propagationPolicy,
      ...(dryRun && { dryRun: ['All'] }),
    };
    await this.caller.json({ signal, timeoutMilliseconds, method: 'DELETE', path, body });
  }

  async evict(reference: ObjectReference, options: EvictOptions = {}): Promise<void> {
    checkOptionNames(options);
    const { signal, timeoutMilliseconds, uid, gracePeriodSeconds, dryRun } = options;
    const path = withQuery(objectPath(pods, reference, 'eviction'), dryRunQuery(dryRun));
    const deleteOptions = {
      ...(gracePeriodSeconds !== undefined && { gracePeriodSeconds }),
      ...(uid !== undefined && { preconditions: { uid } }),
    };
    const metadata = { name: reference.name, namespace: reference.namespace };
    const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata, deleteOptions };
    // A budget refuses with 429 too, and by the time it allows the eviction, the node may be on
    // hold.
    const retry = false;
    await this.caller.json({ signal, timeoutMilliseconds, method: 'POST', path, body, retry });
  }

  async bind(
    reference: ObjectReference,
    nodeName: string,
    { signal, timeoutMilliseconds, ...write }: WriteOptions = {},
  ): Promise<void> {
    const path = this.withWriteQuery(objectPath(pods, reference, 'binding'), write);
    const metadata = { name: reference.name, namespace: reference.namespace };
    const target = { apiVersion: 'v1', kind: 'Node', name: nodeName };
    const body = { apiVersion: 'v1', kind: 'Binding', metadata, target };
    await this.caller.json({ signal, timeoutMilliseconds, method: 'POST', path, body });
  }

  async version(options?: CallOptions): Promise<{ readonly gitVersion?: unknown }> {
    return this.caller.json({ ...options, method: 'GET', path: '/version' });
  }

  private withWriteQuery(path: string, options: WriteOptions, force?: 'true'): string {
    checkOptionNames(options);
    const { fieldManager = this.defaults.fieldManager, dryRun, fieldValidation } = options;
    return withQuery(path, { fieldManager, ...dryRunQuery(dryRun), fieldValidation, force });
  }
}

const checkOptionNames = (options: object | undefined): void =>
  refuseMisspeltOptions('KubeClient', options, requestOptionNames);

const dryRunQuery = (dryRun: boolean | undefined) => ({ dryRun: dryRun ? 'All' : undefined });

function readListItems<T extends KubeObject>(resource: Resource, items: unknown): readonly T[] {
  // Go writes an empty list as null.
  if (items === null || items === undefined) return [];
  if (!Array.isArray(items) || !items.every(isKubeObject)) {
    const message = `the list of ${resource.plural} contains an item that is not an object`;
    throw clientError('ClientResponse', message);
  }
  return items.map((item) => withKind(resource, item as T));
}
