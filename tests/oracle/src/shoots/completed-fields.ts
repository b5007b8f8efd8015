import { parseDuration } from '@gardener-inplace/api';
import { canonicalQuantity } from '@gardener-inplace/api/internal';
import type { Json } from '../validation/json.js';

/** What is compared of a Shoot that both sides allow. */
const compared = [
  'metadata/deletionTimestamp',
  'spec/cloudProfile',
  'spec/cloudProfileName',
  'spec/kubernetes/version',
  'spec/kubernetes/kubelet',
  'spec/kubernetes/kubeProxy',
  'spec/kubernetes/kubeControllerManager',
  'spec/kubernetes/kubeScheduler',
  'spec/kubernetes/kubeAPIServer',
  'spec/maintenance/autoUpdate',
  'spec/provider',
  'spec/purpose',
  'spec/schedulerName',
  'spec/networking',
  'spec/systemComponents/coreDNS',
  'status/inPlaceUpdates',
  'status/credentials/rotation',
  'status/lastOperation/state',
];

export const valueAt = (root: unknown, ...path: readonly string[]): unknown =>
  path.reduce((parent, name) => (parent as Json | undefined)?.[name], root);

/** For the server, these are the same when absent and when false or 0. */
const zeroIsAbsent =
  /\/(minimum|maximum|allow|kubernetesVersion|enableAnonymousAuthentication|sshAccess\/enabled)$/;

/** The server respells durations and quantities. */
function spelled(value: unknown, path: string): string {
  const text = String(value).trim();
  if (path.endsWith('/version')) return text;
  const duration = parseDuration(text);
  const quantity = canonicalQuantity(text);
  if (duration.ok && /Age|Period\b|Time/.test(path)) return String(duration.value);
  return quantity.ok ? quantity.value : text;
}

function leaves(value: unknown, path: string): readonly string[] {
  if (
    value === undefined ||
    value === null ||
    value === '' ||
    (!value && zeroIsAbsent.test(path))
  ) {
    return [];
  }
  if (typeof value !== 'object') return [`${path}=${spelled(value, path)}`];
  return Object.entries(value).flatMap(([name, member]) => leaves(member, `${path}/${name}`));
}

/**
 * One `path=value` for each field, so that a difference names its place. The server puts operations
 * in a random order.
 */
export function completedFields(shoot: unknown): readonly string[] {
  const operations = valueAt(shoot, 'metadata', 'annotations', 'gardener.cloud/operation');
  return [
    ...compared.flatMap((path) => leaves(valueAt(shoot, ...path.split('/')), path)),
    ...leaves(typeof operations === 'string' ? operations.split(';').sort() : [], 'operations'),
  ];
}
