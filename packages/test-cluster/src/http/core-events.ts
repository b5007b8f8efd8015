// Events as the core API shows them, which `kubectl describe` and `kubectl events` read. They are
// stored and written as events.k8s.io.
import { objectsAt, type JsonObject } from '../json/json-object.js';
import type { View } from './view.js';

/** The fields of events.k8s.io that have another name in the core API. */
const coreNames: ReadonlyMap<string, string> = new Map([
  ['regarding', 'involvedObject'],
  ['note', 'message'],
  ['reportingController', 'reportingComponent'],
  ['deprecatedSource', 'source'],
  ['deprecatedFirstTimestamp', 'firstTimestamp'],
  ['deprecatedLastTimestamp', 'lastTimestamp'],
  ['deprecatedCount', 'count'],
]);

/** Both ways, so that a selector with the names of events.k8s.io is refused. */
const swapped: ReadonlyMap<string, string> = new Map([
  ...coreNames,
  ...[...coreNames].map(([name, core]) => [core, name] as const),
]);

/** The same read of events.k8s.io. Undefined unless the request reads Events of the core API. */
export function storedEventsUrl(method: string | undefined, url: URL): URL | undefined {
  if (method !== 'GET' || !/^\/api\/v1\/(namespaces\/[^/]+\/)?events(\/|$)/.test(url.pathname)) {
    return undefined;
  }
  const stored = new URL(url);
  stored.pathname = url.pathname.replace('/api/', '/apis/events.k8s.io/');
  const selector = url.searchParams.get('fieldSelector') ?? '';
  stored.searchParams.set(
    'fieldSelector',
    selector.replace(/(?<=^|,)\w+/g, (field) => swapped.get(field) ?? field),
  );
  return stored;
}

function coreEvent(event: JsonObject): JsonObject {
  const renamed = Object.fromEntries(
    Object.entries(event).map(([field, value]) => [coreNames.get(field) ?? field, value]),
  );
  return { source: {}, firstTimestamp: null, lastTimestamp: null, ...renamed };
}

export const coreEventsView: View = {
  object: (event) => ({ ...coreEvent(event), apiVersion: 'v1' }),
  list: (list) => ({ ...list, apiVersion: 'v1', items: objectsAt(list, 'items').map(coreEvent) }),
};
