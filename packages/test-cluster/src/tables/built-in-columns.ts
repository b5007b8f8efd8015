// The columns of built-in kinds. They follow Kubernetes, pkg/printers/internalversion/printers.go.
import {
  isJsonObject,
  numberAt,
  objectAt,
  objectsAt,
  stringAt,
  toText,
  type JsonObject,
} from '../json/json-object.js';
import { ageColumn, formatAge, type Column, nameColumn, none, unknown } from './column.js';
import { podColumns } from './pod-columns.js';

function nodeStatus(node: JsonObject): string {
  const ready = objectsAt(objectAt(node, 'status'), 'conditions').findLast(
    ({ type }) => type === 'Ready',
  );
  const readiness = ready?.['status'] === 'True' ? 'Ready' : 'NotReady';
  const cordon = objectAt(node, 'spec')['unschedulable'] === true ? ',SchedulingDisabled' : '';
  return `${ready === undefined ? 'Unknown' : readiness}${cordon}`;
}

const rolePrefix = 'node-role.kubernetes.io/';

function nodeRoles(node: JsonObject): string {
  const labels = objectAt(objectAt(node, 'metadata'), 'labels');
  const inKeys = Object.keys(labels).flatMap((key) =>
    key.startsWith(rolePrefix) ? key.slice(rolePrefix.length) : [],
  );
  const roles = new Set([...inKeys, stringAt(labels, 'kubernetes.io/role') ?? ''].filter(Boolean));
  return [...roles].sort().join(',') || none;
}

function nodeAddress(node: JsonObject, wanted: string): string {
  const address = objectsAt(objectAt(node, 'status'), 'addresses').find(
    ({ type }) => type === wanted,
  );
  return stringAt(address, 'address') ?? none;
}

const nodeInfo = (node: JsonObject, field: string): string =>
  stringAt(objectAt(objectAt(node, 'status'), 'nodeInfo'), field) ?? '';

function nodeKernel(node: JsonObject): string {
  const kernel = nodeInfo(node, 'kernelVersion') || unknown;
  const architecture = nodeInfo(node, 'architecture');
  return architecture ? `${kernel} (${architecture})` : kernel;
}

const nodeColumns: readonly Column[] = [
  nameColumn,
  { name: 'Status', cell: nodeStatus },
  { name: 'Roles', cell: nodeRoles },
  ageColumn,
  { name: 'Version', cell: (node) => nodeInfo(node, 'kubeletVersion') },
  { name: 'Internal-IP', priority: 1, cell: (node) => nodeAddress(node, 'InternalIP') },
  { name: 'External-IP', priority: 1, cell: (node) => nodeAddress(node, 'ExternalIP') },
  { name: 'OS-Image', priority: 1, cell: (node) => nodeInfo(node, 'osImage') || unknown },
  { name: 'Kernel-Version', priority: 1, cell: nodeKernel },
  {
    name: 'Container-Runtime',
    priority: 1,
    cell: (node) => nodeInfo(node, 'containerRuntimeVersion') || unknown,
  },
];

const firstSeen = (event: JsonObject): string | undefined =>
  stringAt(event, 'deprecatedFirstTimestamp') ?? stringAt(event, 'eventTime');

const lastSeen = (event: JsonObject): string | undefined =>
  stringAt(objectAt(event, 'series'), 'lastObservedTime') ??
  stringAt(event, 'deprecatedLastTimestamp') ??
  firstSeen(event);

const timesSeen = (event: JsonObject): number =>
  isJsonObject(event['series'])
    ? numberAt(event['series'], 'count')
    : numberAt(event, 'deprecatedCount') || 1;

function eventObject(event: JsonObject): string {
  const regarding = objectAt(event, 'regarding');
  const kind = (stringAt(regarding, 'kind') ?? '').toLowerCase();
  const name = stringAt(regarding, 'name');
  return name ? `${kind}/${name}` : kind;
}

function eventSource(event: JsonObject): string {
  const older = objectAt(event, 'deprecatedSource');
  const component = stringAt(older, 'component') || (stringAt(event, 'reportingController') ?? '');
  const instance = stringAt(older, 'host') || stringAt(event, 'reportingInstance');
  return instance ? `${component}, ${instance}` : component;
}

const eventColumns: readonly Column[] = [
  { name: 'Last Seen', cell: (event, now) => formatAge(lastSeen(event), now) },
  { name: 'Type', cell: (event) => stringAt(event, 'type') ?? '' },
  { name: 'Reason', cell: (event) => stringAt(event, 'reason') ?? '' },
  { name: 'Object', cell: eventObject },
  {
    name: 'Subobject',
    priority: 1,
    cell: (event) => stringAt(objectAt(event, 'regarding'), 'fieldPath') ?? '',
  },
  { name: 'Source', priority: 1, cell: eventSource },
  { name: 'Message', cell: (event) => (stringAt(event, 'note') ?? '').trim() },
  { name: 'First Seen', priority: 1, cell: (event, now) => formatAge(firstSeen(event), now) },
  { name: 'Count', priority: 1, cell: timesSeen },
  { ...nameColumn, priority: 1 },
];

const budgetColumns: readonly Column[] = [
  nameColumn,
  {
    name: 'Min Available',
    cell: (budget) => toText(objectAt(budget, 'spec')['minAvailable'] ?? 'N/A'),
  },
  {
    name: 'Max Unavailable',
    cell: (budget) => toText(objectAt(budget, 'spec')['maxUnavailable'] ?? 'N/A'),
  },
  {
    name: 'Allowed Disruptions',
    type: 'integer',
    cell: (budget) => numberAt(objectAt(budget, 'status'), 'disruptionsAllowed'),
  },
  ageColumn,
];

/**
 * By `group/plural`. A kind that is not here is never sent as a table, so kubectl prints its name
 * and age.
 */
export const builtInColumns: Readonly<Record<string, readonly Column[]>> = {
  '/nodes': nodeColumns,
  '/pods': podColumns,
  'events.k8s.io/events': eventColumns,
  'policy/poddisruptionbudgets': budgetColumns,
};
