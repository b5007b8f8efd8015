import { isRecord } from '../record.js';
import { clientError, type KubeError } from './error.js';
import type { KubeObject, Resource, WatchEvent } from './port.js';
import { buildStatusError } from './status.js';

const unreadable = (): KubeError =>
  clientError('ClientResponse', 'the watch sent a line that is not an event');

/** Whether it is an object whose `metadata`, if it has any, is an object too. */
export const isKubeObject = (value: unknown): value is KubeObject =>
  typeof value === 'object' &&
  value !== null &&
  !Array.isArray(value) &&
  (!('metadata' in value) || (typeof value.metadata === 'object' && value.metadata !== null));

/** `apiVersion` and `kind` as the object carries them, or as its resource says. */
export function withKind<T extends KubeObject>(resource: Resource, object: T): T {
  if (typeof object.kind === 'string' && typeof object.apiVersion === 'string') return object;
  const apiVersion =
    resource.group === '' ? resource.version : `${resource.group}/${resource.version}`;
  // List items have neither field. A copy that begins with them takes half the memory of one that
  // gets them at its end.
  if (!('kind' in object) && !('apiVersion' in object)) {
    return { apiVersion, kind: resource.kind, ...object };
  }
  return {
    ...object,
    apiVersion: object.apiVersion ?? apiVersion,
    kind: object.kind ?? resource.kind,
  };
}

/** One line of a watch. An ERROR event is thrown as the error it carries. */
export const parseWatchEvent = <T extends KubeObject>(
  resource: Resource,
  line: string,
): WatchEvent<T> => {
  const { type, object } = parseLine(line);
  switch (type) {
    case 'ADDED':
    case 'MODIFIED':
    case 'DELETED':
      return { type, object: withKind(resource, object as T) };
    case 'BOOKMARK':
      return { type, resourceVersion: object.metadata?.resourceVersion };
    case 'ERROR':
      throw buildStatusError(object, {
        code: 500,
        message: `the watch of ${resource.plural} failed`,
      });
    default:
      throw unreadable();
  }
};

const parseLine = (line: string): { readonly type: unknown; readonly object: KubeObject } => {
  try {
    const event: unknown = JSON.parse(line);
    if (isRecord(event) && isKubeObject(event['object'])) {
      return { type: event['type'], object: event['object'] };
    }
  } catch {
    // Reported below.
  }
  throw unreadable();
};
