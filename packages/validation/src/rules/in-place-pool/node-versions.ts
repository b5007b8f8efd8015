// Whether a node may take the Kubernetes version of its InPlacePool. Each message is the cause, a
// semicolon, and what to do.
import { orderVersions, parseVersion, minorSkipResult } from '@gardener-inplace/api';
import { type Block, fieldPath, forbidden, type Params, type Rule } from '../../rule.js';

/** The versions around one node. Suffixes of vendors, such as `+k3s1`, never count. */
export interface NodeVersions {
  /** The pool's. */
  readonly version: string;
  /** The node's, or undefined if it is unreadable. It differs from the pool's. */
  readonly kubelet: string | undefined;
  readonly isControlPlane: boolean;
  /** The oldest API server's, or undefined if it is unknown. */
  readonly server: string | undefined;
}

const kubernetesVersionPath = fieldPath('spec', 'kubernetesVersion');
const skewPolicySource = 'Kubernetes, "Version Skew Policy"';

const refuse = ({ version, kubelet, server }: NodeVersions, params?: Params) => [
  forbidden(kubernetesVersionPath, version, { version, kubelet, server, ...params }),
];

/** `1.35` for `1.34.3` and one step. */
function minorAfter(text: string | undefined, steps: number): string {
  const version = parseVersion(text ?? '');
  return version.ok ? `${version.value.major}.${version.value.minor + steps}` : '';
}

const isLater = (a: string, b: string | undefined): boolean => {
  const order = orderVersions(a, b ?? '');
  return !order.ok || order.value > 0;
};

/** Without it, a skipped minor or a downgrade cannot be ruled out. */
export const readableKubeletVersion: Rule<NodeVersions> = {
  id: 'V-POOL-09',
  sentence: 'A node is updated to a Kubernetes version only if it reports its own.',
  condition: 'The node is refused with VERSION_REFUSED.',
  source: 'this project',
  decisive: true,
  messages: {
    'V-POOL-09': "the node reports no readable kubelet version; check the node's kubelet",
  },
  check: (node) => (node.kubelet === undefined ? refuse(node) : []),
};

/** A newer kubelet or API server may have stored state that an older one cannot read. */
export const noNodeDowngrade: Rule<NodeVersions> = {
  id: 'V-POOL-10',
  sentence: 'No node is downgraded, not even by a patch version.',
  condition: 'The node is refused with VERSION_REFUSED, and the webhook denies the version.',
  source: 'GEP-0031',
  decisive: true,
  messages: {
    'V-POOL-10':
      '{version} would downgrade the kubelet from {kubelet}; raise the version, or take the node out of the pool',
  },
  check: (node) => (isLater(node.kubelet ?? '', node.version) ? refuse(node) : []),
};

/** Migrations of stored state are tested only from one minor to the next. */
export const noNodeMinorSkip: Rule<NodeVersions> = {
  id: 'V-POOL-11',
  sentence: 'No node skips a minor version.',
  condition: 'The node is refused with VERSION_REFUSED, and the webhook denies the version.',
  source: 'GEP-0031',
  decisive: true,
  messages: {
    'V-POOL-11': '{version} would skip a minor version from {kubelet}; update to {next} first',
  },
  check(node) {
    const skips = minorSkipResult(node.kubelet ?? '', node.version);
    return skips.ok && !skips.value ? [] : refuse(node, { next: minorAfter(node.kubelet, 1) });
  },
};

/**
 * A kubelet must not be newer than any API server. A control plane node brings its own along, and
 * API servers may differ by one minor.
 */
export const notAheadOfApiServer: Rule<NodeVersions> = {
  id: 'V-POOL-12',
  sentence:
    "A worker does not get ahead of the oldest API server's minor version, and a control plane node by at most one.",
  condition: 'The node waits with API_SERVER_BEHIND, also if that version is unknown.',
  source: skewPolicySource,
  messages: {
    'V-POOL-12/unknown':
      'the version of the oldest API server is unknown; check that /version can be read, and that every control plane node reports its version',
    'V-POOL-12/behind':
      '{version} is too new for a control plane that still runs {server}; update the control plane to {needed} first',
  },
  check(node) {
    const lead = node.isControlPlane ? 1 : 0;
    if (node.server === undefined) return refuse(node, { problem: 'unknown' });
    const isAhead = isLater(minorAfter(node.version, 0), minorAfter(node.server, lead));
    return isAhead
      ? refuse(node, { problem: 'behind', needed: minorAfter(node.version, -lead) })
      : [];
  },
};

/** At most one of them fails. */
export const nodeVersionRules: Block<NodeVersions> = [
  readableKubeletVersion,
  noNodeDowngrade,
  noNodeMinorSkip,
  notAheadOfApiServer,
];
