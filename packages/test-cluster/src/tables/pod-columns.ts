// The columns of pods. They follow Kubernetes, `printPod` in
// pkg/printers/internalversion/printers.go.
import {
  isJsonObject,
  numberAt,
  objectAt,
  objectsAt,
  stringAt,
  type JsonObject,
} from '../json/json-object.js';
import { ageColumn, formatAge, type Column, nameColumn, none } from './column.js';

const inSpec = (pod: JsonObject, list: string): readonly JsonObject[] =>
  objectsAt(objectAt(pod, 'spec'), list);
const inStatus = (pod: JsonObject, list: string): readonly JsonObject[] =>
  objectsAt(objectAt(pod, 'status'), list);

const conditionOf = (pod: JsonObject, wanted: unknown): JsonObject =>
  inStatus(pod, 'conditions').find(({ type }) => type === wanted) ?? {};
const holds = (pod: JsonObject, type: unknown): boolean =>
  conditionOf(pod, type)['status'] === 'True';

function stateOf(
  container: JsonObject,
  state: 'waiting' | 'running' | 'terminated',
): JsonObject | undefined {
  const details = objectAt(container, 'state')[state];
  return isJsonObject(details) ? details : undefined;
}

const waitReason = (container: JsonObject): string | undefined =>
  stringAt(stateOf(container, 'waiting'), 'reason') || undefined;

function exitReason(container: JsonObject): string | undefined {
  const exit = stateOf(container, 'terminated');
  if (exit === undefined) return undefined;
  const signal = numberAt(exit, 'signal');
  return (
    stringAt(exit, 'reason') ||
    (signal === 0 ? `ExitCode:${numberAt(exit, 'exitCode')}` : `Signal:${signal}`)
  );
}

const hasFailed = (container: JsonObject): boolean =>
  numberAt(stateOf(container, 'terminated'), 'exitCode') !== 0;
const hasSucceeded = (container: JsonObject): boolean =>
  stateOf(container, 'terminated') !== undefined && !hasFailed(container);
const isServing = (container: JsonObject): boolean =>
  container['ready'] === true && stateOf(container, 'running') !== undefined;

const sidecarsOf = (pod: JsonObject): readonly JsonObject[] =>
  inSpec(pod, 'initContainers').filter(({ restartPolicy }) => restartPolicy === 'Always');

interface Progress {
  /** Which init container holds the pod up, and why. */
  readonly initReason: string | undefined;
  /** The statuses of the containers, once the pod is initialized. */
  readonly containers: readonly JsonObject[];
  readonly readySidecars: number;
  /** The statuses whose restarts count. Those of a finished init container do not. */
  readonly restarting: readonly JsonObject[];
}

function summarizeProgress(pod: JsonObject): Progress {
  const isSidecar = (status: JsonObject): boolean =>
    sidecarsOf(pod).some(({ name }) => name === status['name']);
  const isStartedSidecar = (status: JsonObject): boolean =>
    isSidecar(status) && status['started'] === true;
  const inits = inStatus(pod, 'initContainerStatuses');
  const position = inits.findIndex((status) => !hasSucceeded(status) && !isStartedSidecar(status));
  const current = inits[position];
  const reached = current === undefined ? inits : inits.slice(0, position + 1);
  const isInitialized = current === undefined || holds(pod, 'Initialized');
  const containers = isInitialized ? inStatus(pod, 'containerStatuses') : [];
  return {
    initReason:
      current &&
      `Init:${initProblem(current) ?? `${position}/${inSpec(pod, 'initContainers').length}`}`,
    containers,
    readySidecars: reached.filter((status) => isStartedSidecar(status) && status['ready'] === true)
      .length,
    restarting: isInitialized ? [...reached.filter(isSidecar), ...containers] : reached,
  };
}

const initProblem = (container: JsonObject): string | undefined =>
  waitReason(container) === 'PodInitializing'
    ? undefined
    : (exitReason(container) ?? waitReason(container));

function readiness(pod: JsonObject): string {
  const { containers, readySidecars } = summarizeProgress(pod);
  return `${containers.filter(isServing).length + readySidecars}/${inSpec(pod, 'containers').length + sidecarsOf(pod).length}`;
}

const phaseOf = (pod: JsonObject): string => stringAt(objectAt(pod, 'status'), 'phase') ?? '';

function summary(pod: JsonObject): string {
  const reason = stringAt(objectAt(pod, 'status'), 'reason');
  const isDeleted = objectAt(pod, 'metadata')['deletionTimestamp'] !== undefined;
  if (isDeleted && reason === 'NodeLost') return 'Unknown';
  if (isDeleted && !['Succeeded', 'Failed'].includes(phaseOf(pod))) return 'Terminating';

  const { initReason, containers } = summarizeProgress(pod);
  const isGated = conditionOf(pod, 'PodScheduled')['reason'] === 'SchedulingGated';
  const ofPod = isGated ? 'SchedulingGated' : reason || phaseOf(pod);
  const [ofContainers] = containers.flatMap(
    (container) => waitReason(container) ?? exitReason(container) ?? [],
  );
  const displayedReason = ofContainers ?? initReason ?? ofPod;
  if (displayedReason !== 'Completed') return displayedReason;

  // One container that has completed does not speak for the others.
  const isRunning = containers.some(isServing);
  if (isRunning && holds(pod, 'Ready')) return 'Running';
  const [failure] = containers.filter(hasFailed).map(exitReason);
  return failure ?? (isRunning ? 'NotReady' : displayedReason);
}

function restarts(pod: JsonObject, now: Date): string {
  const { restarting } = summarizeProgress(pod);
  const count = restarting.reduce((sum, container) => sum + numberAt(container, 'restartCount'), 0);
  const exits = restarting.flatMap(
    (container) =>
      stringAt(objectAt(objectAt(container, 'lastState'), 'terminated'), 'finishedAt') ?? [],
  );
  const latest = exits.sort((left, right) => Date.parse(left) - Date.parse(right)).at(-1);
  return count === 0 || latest === undefined
    ? String(count)
    : `${count} (${formatAge(latest, now)} ago)`;
}

const address = (pod: JsonObject): string =>
  stringAt(objectAt(pod, 'status'), 'podIP') || stringAt(inStatus(pod, 'podIPs')[0], 'ip') || none;

function readinessGates(pod: JsonObject): string {
  const gates = inSpec(pod, 'readinessGates');
  return gates.length === 0
    ? none
    : `${gates.filter(({ conditionType }) => holds(pod, conditionType)).length}/${gates.length}`;
}

export const podColumns: readonly Column[] = [
  nameColumn,
  { name: 'Ready', cell: readiness },
  { name: 'Status', cell: summary },
  { name: 'Restarts', cell: restarts },
  ageColumn,
  { name: 'IP', priority: 1, cell: address },
  { name: 'Node', priority: 1, cell: (pod) => stringAt(objectAt(pod, 'spec'), 'nodeName') || none },
  {
    name: 'Nominated Node',
    priority: 1,
    cell: (pod) => stringAt(objectAt(pod, 'status'), 'nominatedNodeName') || none,
  },
  { name: 'Readiness Gates', priority: 1, cell: readinessGates },
];
