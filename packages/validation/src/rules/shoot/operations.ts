import { forbidden, notSupported, type Finding, type Rule } from '../../rule.js';
import { isKnownBelow134 } from '../../shoot/kubernetes-minor.js';
import {
  incompatible,
  isKnown,
  knownOperations,
  namesPools,
  needsRunningCluster,
  partsOf,
  reencrypts,
  retiredIn134,
  runsAlone,
} from '../../shoot/operation-vocabulary.js';
import {
  annotationsPath,
  immediateOperations,
  isEncryptionChanging,
  isHibernated,
  maintenanceOperations,
  operationPath,
  requestedOperations,
  type RequestedOperation,
} from '../../shoot/operations.js';
import { isUnmanaged } from '../../shoot/self-hosted.js';
import type { ShootState } from '../../shoot/shoot-context.js';
import type { ShootView } from '../../shoot/shoot-view.js';

const operationFindings = (shoot: ShootView, { name, path }: RequestedOperation, isOneOfMany: boolean): readonly Finding[] => {
  if (!isKnown(name)) return [notSupported(path, name, { problem: 'unknown', operation: name, supported: knownOperations })];
  if (isOneOfMany && runsAlone(name)) return [forbidden(path, name, { problem: 'alone', operation: name })];
  return namesPools(name) && isUnmanaged(shoot) ? [forbidden(path, name, { problem: 'unmanaged', operation: name })] : [];
};

const firstOf = (shoot: ShootView, asked: readonly RequestedOperation[]): readonly Finding[] =>
  asked.flatMap((operation) => operationFindings(shoot, operation, asked.length > 1)).slice(0, 1);

/** Only the first problem is reported: the other rules cannot judge a request that is not understood. */
export const knownOperation: Rule<ShootState> = {
  id: 'V-SHOOT-27',
  sentence: 'Operations are known, and those that run alone are alone.',
  condition:
    'NotSupported for an unknown operation; Forbidden for maintain, retry or force-in-place-update beside another one, and for rolling pools of a self-hosted Shoot with unmanaged machines. Only the first problem is reported, immediate operations before maintenance ones.',
  source: 'validateShootOperation',
  decisive: true,
  messages: {
    'V-SHOOT-27/unknown': '"{operation}" is not an operation: use one of {supported}, rotate-rollout-workers=… or rollout-workers=…',
    'V-SHOOT-27/alone': '{operation} cannot be asked for together with another operation: request it separately',
    'V-SHOOT-27/unmanaged': '{operation} is not possible: the machines of this self-hosted Shoot are not managed',
  },
  check: ({ shoot }) => [...firstOf(shoot, immediateOperations(shoot)), ...firstOf(shoot, maintenanceOperations(shoot))].slice(0, 1),
};

type Operations = readonly RequestedOperation[];

const namesIn = (asked: Operations): ReadonlySet<string> => new Set(asked.map(({ name }) => name));

const inBoth = (now: Operations, later: Operations): readonly Finding[] => {
  const names = namesIn(later);
  const operation = now.find(({ name }) => names.has(name))?.name;
  return operation === undefined ? [] : [forbidden(annotationsPath, undefined, { problem: 'both', operation })];
};

/** Upstream reports it on the immediate annotation, whichever asked. A version that cannot be read may be a new one. */
const retired = ({ name }: RequestedOperation, { version }: ShootView): readonly Finding[] =>
  retiredIn134.includes(name) && !isKnownBelow134(version) ? [forbidden(operationPath, name, { problem: 'retired', operation: name })] : [];

const besideOthers = ({ name, path }: RequestedOperation, asked: ReadonlySet<string>): readonly Finding[] => {
  const others = (incompatible.get(name) ?? []).filter((other) => asked.has(other));
  return others.length > 0 ? [forbidden(path, name, { problem: 'beside', operation: name, others })] : [];
};

const reencrypting = ({ name, path }: RequestedOperation, shoot: ShootView): readonly Finding[] =>
  reencrypts.includes(name) && isEncryptionChanging(shoot) ? [forbidden(path, name, { problem: 'encryption', operation: name })] : [];

const within = (asked: Operations, shoot: ShootView): readonly Finding[] => {
  const names = namesIn(asked);
  return asked.flatMap((operation) => [...retired(operation, shoot), ...besideOthers(operation, names), ...reencrypting(operation, shoot)]);
};

const across = (whole: Operations, other: Operations): readonly Finding[] => {
  const names = namesIn(other);
  return whole.flatMap(({ name }) => {
    const parts = (partsOf.get(name) ?? []).filter((part) => names.has(part));
    return parts.length > 0 ? [forbidden(operationPath, name, { problem: 'parts', operation: name, others: parts })] : [];
  });
};

/** Two requests that pull the same credential in different directions cannot both be right. */
export const compatibleOperations: Rule<ShootState> = {
  id: 'V-SHOOT-27b',
  sentence: 'Operations asked for together can be carried out together.',
  condition:
    'Forbidden when both annotations name the same operation; when one annotation names two forms of one rotation; when one asks for a rotation of all credentials and the other for a part of it; for separate etcd key steps from Kubernetes 1.34 on; for re-encryption while a change of what is encrypted is under way.',
  source: 'validateShootOperation',
  messages: {
    'V-SHOOT-27b/both': '{operation} is requested both now and for the maintenance window: choose one',
    'V-SHOOT-27b/retired': '{operation} is not supported from Kubernetes 1.34 on: use rotate-etcd-encryption-key',
    'V-SHOOT-27b/beside': '{operation} contradicts {others}: choose one',
    'V-SHOOT-27b/encryption': '{operation} has to wait: what is encrypted at rest is still being changed',
    'V-SHOOT-27b/parts': '{operation} includes {others}, which the other annotation asks for: choose one',
  },
  check: ({ shoot }) => {
    const [now, later] = [immediateOperations(shoot), maintenanceOperations(shoot)];
    if (now.length + later.length === 0) return [];
    return [...inBoth(now, later), ...within(now, shoot), ...within(later, shoot), ...across(later, now), ...across(now, later)];
  },
};

/** What has to reach nodes or re-encrypt data waits until the cluster is awake. */
export const operationWhileHibernated: Rule<ShootState> = {
  id: 'V-SHOOT-31',
  sentence: 'Operations that need the running cluster are not asked for while it is hibernated or waking up.',
  condition:
    'Forbidden for rotations of all credentials, of the service account key and of the etcd key, and for rolling pools, while spec.hibernation.enabled or status.hibernated is true.',
  exceptions: 'Rotating only the certificate authorities, the SSH key pair or observability credentials; force-in-place-update.',
  source: 'validateShootOperation',
  messages: { 'V-SHOOT-31': '{operation} has to wait until the Shoot is awake' },
  check: ({ shoot }) =>
    isHibernated(shoot)
      ? requestedOperations(shoot)
          .filter(({ name }) => needsRunningCluster(name))
          .map(({ name, path }) => forbidden(path, name, { operation: name }))
      : [],
};
