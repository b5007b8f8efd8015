// Rules that decide whether a node may get the Kubernetes version of its InPlacePool.
import { orderVersions, parseVersion } from '@gardener-inplace/api';
import { minorSkipResult } from '@gardener-inplace/api/internal';
import {
  type Block,
  type FieldError,
  fieldPath,
  forbidden,
  formatMessage,
  type Params,
  type Rule,
} from '../../rule.js';

/** The versions that matter for one node. Suffixes of vendors, such as `+k3s1`, never count. */
export interface NodeVersions {
  /** The Kubernetes version that the pool asks for. */
  readonly version: string;
  /** The node's kubelet version, or undefined if it is unreadable. It differs from `version`. */
  readonly kubelet: string | undefined;
  readonly isControlPlane: boolean;
  /** The version of the oldest API server, or undefined if it is unknown. */
  readonly server: string | undefined;
}

interface MessageParts {
  readonly cause: string;
  readonly help: string;
}

/** Keyed like the `messages` of a rule. */
const templates: Readonly<Record<string, MessageParts>> = {
  'V-POOL-09': {
    cause: 'the node reports no readable kubelet version',
    help: "check the node's kubelet",
  },
  'V-POOL-10': {
    cause: '{version} would downgrade the kubelet from {kubelet}',
    help: 'raise the version, or take the node out of the pool',
  },
  'V-POOL-11': {
    cause: '{version} would skip a minor version from {kubelet}',
    help: 'update to {next} first',
  },
  'V-POOL-12/unknown': {
    cause: 'the version of the oldest API server is unknown',
    help: 'check that /version can be read, and that every control plane node reports its version',
  },
  'V-POOL-12/behind': {
    cause: '{version} is too new for a control plane that still runs {server}',
    help: 'update the control plane to {needed} first',
  },
};

export const joinParts = ({ cause, help }: MessageParts): string => `${cause}; ${help}`;

/** Words an error of `nodeVersionRules` in the two parts that its `detail` joins. */
export function formatParts({ rule, params }: FieldError): MessageParts {
  const causes = messagesOf(rule, ({ cause }) => cause);
  const helps = messagesOf(rule, ({ help }) => help);
  return {
    cause: formatMessage(rule, params, '', causes),
    help: formatMessage(rule, params, '', helps),
  };
}

function messagesOf(id: string, format = joinParts): Readonly<Record<string, string>> {
  const entries = Object.entries(templates).filter(([key]) => key.startsWith(id));
  return Object.fromEntries(entries.map(([key, parts]) => [key, format(parts)]));
}

const kubernetesVersionPath = fieldPath('spec', 'kubernetesVersion');
const skewPolicySource = 'Kubernetes, "Version Skew Policy"';

const refuse = ({ version, kubelet, server }: NodeVersions, params?: Params) => [
  forbidden(kubernetesVersionPath, version, { version, kubelet, server, ...params }),
];

/**
 * Returns the minor version that is `steps` later, such as `1.35` for `1.34.3` and one step. An
 * unreadable version gives an empty string.
 */
function addMinors(text: string | undefined, steps: number): string {
  const version = parseVersion(text ?? '');
  return version.ok ? `${version.value.major}.${version.value.minor + steps}` : '';
}

/** Whether `a` is later than `b`. An unreadable version gives true, so that the node is refused. */
const mayBeLater = (a: string, b: string | undefined): boolean => {
  const order = orderVersions(a, b ?? '');
  return !order.ok || order.value > 0;
};

/** Without it, a skipped minor or a downgrade cannot be ruled out. */
const readableKubeletVersion: Rule<NodeVersions> = {
  id: 'V-POOL-09',
  sentence: 'A node is updated to a Kubernetes version only if it reports its own.',
  condition: 'The node is refused with VERSION_REFUSED.',
  source: 'this project',
  decisive: true,
  messages: messagesOf('V-POOL-09'),
  check: (node) => (node.kubelet === undefined ? refuse(node) : []),
};

/** A newer kubelet or API server may have stored state that an older one cannot read. */
export const noNodeDowngrade: Rule<NodeVersions> = {
  id: 'V-POOL-10',
  sentence: 'No node is downgraded, not even by a patch version.',
  condition: 'The node is refused with VERSION_REFUSED, and the webhook denies the version.',
  source: 'GEP-0031',
  decisive: true,
  messages: messagesOf('V-POOL-10'),
  check: (node) => (mayBeLater(node.kubelet ?? '', node.version) ? refuse(node) : []),
};

/** Migrations of stored state are tested only from one minor to the next. */
export const noNodeMinorSkip: Rule<NodeVersions> = {
  id: 'V-POOL-11',
  sentence: 'No node skips a minor version.',
  condition: 'The node is refused with VERSION_REFUSED, and the webhook denies the version.',
  source: 'GEP-0031',
  decisive: true,
  messages: messagesOf('V-POOL-11'),
  check(node) {
    const skipsMinor = minorSkipResult(node.kubelet ?? '', node.version);
    return skipsMinor.ok && !skipsMinor.value
      ? []
      : refuse(node, { next: addMinors(node.kubelet, 1) });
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
  messages: messagesOf('V-POOL-12'),
  check(node) {
    // A control plane node updates its own API server too, so it may be one minor ahead.
    const allowedLead = node.isControlPlane ? 1 : 0;
    if (node.server === undefined) return refuse(node, { problem: 'unknown' });
    const isAhead = mayBeLater(addMinors(node.version, 0), addMinors(node.server, allowedLead));
    return isAhead
      ? refuse(node, { problem: 'behind', needed: addMinors(node.version, -allowedLead) })
      : [];
  },
};

/** The rules for one node. At most one fails, because a `decisive` rule ends the run. */
export const nodeVersionRules: Block<NodeVersions> = [
  readableKubeletVersion,
  noNodeDowngrade,
  noNodeMinorSkip,
  notAheadOfApiServer,
];
