// What is allowed in an InPlacePool, but probably not meant. An API server shows 120 characters of
// a warning, so the point comes first.
import {
  type InPlacePool,
  type InPlacePoolSpec,
  isRecord,
  type LabelSelector,
  marks,
  type Node,
  orderVersions,
  parseVersion,
} from '@gardener-inplace/api';
import {
  isControlPlaneNode,
  matches,
  sameContent,
  scriptIndex,
  selectsNode,
  unreplacedVariables,
} from '@gardener-inplace/api/helpers';
import { entriesOf, memberAt, textOf } from '../../model/input.js';
import type { InPlacePoolState } from './form.js';

const kubeletLabel =
  /^(?:(?:beta\.)?kubernetes\.io\/(?:os|arch)|kubernetes\.io\/hostname|beta\.kubernetes\.io\/instance-type)$/;
const topologyLabel = /^(?:topology|failure-domain\.beta)\.kubernetes\.io\/(?:zone|region)$/;

/**
 * A kubelet may set and remove every label outside of Kubernetes' own domains, and a few inside
 * them.
 *
 * @source Kubernetes, the admission plugin NodeRestriction
 */
const kubeletMaySet = (key: string): boolean =>
  !/(?:^|\.)(?:kubernetes|k8s)\.io\//.test(key) ||
  /(?:^|\.)(?:kubelet|node)\.kubernetes\.io\//.test(key) ||
  kubeletLabel.test(key) ||
  topologyLabel.test(key);

const neededLabels = ({
  matchLabels = {},
  matchExpressions = [],
}: LabelSelector): readonly string[] => [
  ...Object.keys(matchLabels),
  ...matchExpressions.flatMap(({ key, operator }) =>
    operator === 'In' || operator === 'Exists' ? key : [],
  ),
];

function openSelector(selector: LabelSelector): readonly string[] {
  const keys = [
    ...Object.keys(selector.matchLabels ?? {}),
    ...(selector.matchExpressions ?? []).map(({ key }) => key),
  ];
  // A label that has to be absent keeps few nodes out.
  if (!keys.some(kubeletMaySet) || !neededLabels(selector).every(kubeletMaySet)) return [];
  return [
    'spec.nodeSelector: any kubelet can set these labels and join; use one under node-restriction.kubernetes.io/',
  ];
}

/** An API server drops a key without a value, and an empty selector selects everything. */
export const forgottenLabels = ({ spec: { nodeSelector } }: InPlacePool): readonly string[] =>
  [nodeSelector.matchLabels, ...Object.values(nodeSelector.matchLabels ?? {})].includes(
    null as never,
  )
    ? [
        'spec.nodeSelector.matchLabels: a key without a value is dropped, so more nodes are selected',
      ]
    : [];

function slipIn(command: readonly string[], spec: InPlacePoolSpec): string | undefined {
  const [program = ''] = command;
  const script = scriptIndex(command);
  const words = command.filter((_, at) => at !== script);
  const unset = Object.entries({
    TARGET: spec.target,
    KUBERNETES_VERSION: spec.kubernetesVersion,
  }).find(([name, value]) => !value && words.some((word) => word.includes(`$(${name})`)));
  if (unset !== undefined) return `$(${unset[0]}) is empty in this pool`;
  if (command.some((word) => secretInUrl.test(word))) {
    return 'every node can read this token; keep it in a file on the hosts';
  }
  if (/^\w+=/.test(program)) return 'a variable is no program; write [env, NAME=VALUE, PROGRAM]';
  if (script >= 0 && script < command.length - 1 && !/[\s$]/.test(command[script]!)) {
    return "the shell runs only the first word after -c; write [sh, -c, 'COMMAND ARGUMENTS']";
  }
  const needsShell =
    script < 0 &&
    (program.includes(' ') || command.some((word) => /^(?:&&|\|\|?|>>?)$/.test(word)));
  return needsShell
    ? "no shell reads this; give each argument by itself, or write [sh, -c, 'COMMAND']"
    : undefined;
}

/** The address of a chat's webhook is its password. */
const secretInUrl =
  /[?&][\w-]{0,30}(?:token|key|sig|signature|secret|password)=(?!\$)|:\/\/[^\s/:@]+:[^\s/@$]+@|hooks\.slack\.com\/|\/api\/webhooks\/|\/webhookb2\/|\/bot\d+:|\.\w+(?::\d+)?\/hooks\/[a-z\d]{20}/i;

const callWarnings = ({ policy }: InPlacePoolSpec): readonly string[] =>
  ['checks', 'hooks'].flatMap((list) =>
    entriesOf(memberAt(policy, list)).flatMap((action, at) => {
      const headers = Object.entries(memberAt(action, 'headers') ?? {}).flatMap(([name, value]) =>
        String(value).includes('$(') ? [] : name,
      );
      const place = `spec.policy.${list}[${at}]`;
      // A notification is sent with the variable of another tool, but that is worth a warning.
      const [[field, misspelt] = []] = unreplacedVariables(
        isRecord(action) ? { ...action, notification: false } : {},
      );
      if (misspelt !== undefined) {
        return memberAt(action, 'notification') === true ? `${place}.${field}: ${misspelt}` : [];
      }
      if (secretInUrl.test(textOf(memberAt(action, 'url')) ?? '')) {
        return `${place}.url: every node can read this token; put the address into a Secret under the key url`;
      }
      return headers.some((name) => /token|key|secret/i.test(name))
        ? `${place}.headers: every node can read this token; use secret`
        : [];
    }),
  );

/**
 * YAML takes a bare `!` for a tag, and drops it or leaves an empty string. Every healthy node would
 * then ask for the update.
 */
const lacksNegation = (command: readonly string[]): boolean =>
  command[0] === 'test' &&
  !command.includes('!') &&
  command.some((word) => /^-[ef]$/.test(word)) &&
  command.some((word) => word === '' || word.endsWith('/reboot-required'));

const commandWarnings = (spec: InPlacePoolSpec): readonly string[] => [
  ...(lacksNegation(spec.upToDate)
    ? [
        "spec.upToDate: must exit with 0 if no update is needed, unlike kured's; write [test, '!', …], with the quotes",
      ]
    : []),
  ...unreplacedVariables(spec).map(([key, detail]) => `spec.${key}: ${detail}`),
  ...(['upToDate', 'prepare', 'apply'] as const).flatMap((key) =>
    [slipIn(spec[key] ?? [], spec) ?? []].flat().map((slip) => `spec.${key}: ${slip}`),
  ),
];

/** Without nodes, as in a file that has only pools, the selector has to tell. */
const hasControlPlane = (pool: InPlacePool, nodes: readonly Node[]): boolean =>
  neededLabels(pool.spec.nodeSelector).includes(marks.controlPlane) ||
  nodes.some((node) => isControlPlaneNode(node) && selectsNode(pool, node));

function hasOnlyWorkers(pool: InPlacePool, nodes: readonly Node[]): boolean {
  const { matchExpressions = [] } = pool.spec.nodeSelector;
  if (
    matchExpressions.some(
      ({ key, operator }) => key === marks.controlPlane && operator === 'DoesNotExist',
    )
  ) {
    return true;
  }
  return !hasControlPlane(pool, nodes) && nodes.some((node) => selectsNode(pool, node));
}

/** NaN for a missing or unreadable version, so that no comparison with it holds. */
function parseMinor(text: string | undefined): number {
  const version = parseVersion(text ?? '');
  return version.ok ? version.value.minor : Number.NaN;
}

/** Workers wait for the control plane's next minor version, so neither pool would ever start. */
function workersFirst(
  { pool, others }: InPlacePoolState,
  nodes: readonly Node[],
): readonly string[] {
  if (pool.spec.after === undefined || !hasControlPlane(pool, nodes)) return [];
  const wanted = parseMinor(pool.spec.kubernetesVersion);
  const running = nodes
    .filter(isControlPlaneNode)
    .map(({ status }) => parseMinor(status?.nodeInfo?.kubeletVersion));
  if (running.length > 0 && running.every((minor) => minor >= wanted)) return [];
  const earlier = new Set(pool.spec.after);
  for (const name of earlier) {
    for (const next of others.get(name)?.spec.after ?? []) earlier.add(next);
  }
  return [...earlier].flatMap((name) => {
    const other = others.get(name);
    return other !== undefined &&
      parseMinor(other.spec.kubernetesVersion) >= wanted &&
      hasOnlyWorkers(other, nodes)
      ? `spec.after: reverse the order; a new minor version must reach the control plane before the workers of ${name}`
      : [];
  });
}

/** `node a`, or `3 nodes (a, b, …)`. */
export function someNodes(nodes: readonly Node[]): string {
  const names = nodes.map(({ metadata }) => metadata?.name ?? '').sort();
  if (names.length === 1) return `node ${names[0]}`;
  const ellipsis = names.length > 2 ? ', …' : '';
  return `${names.length} nodes (${names.slice(0, 2).join(', ')}${ellipsis})`;
}

/** @param knowsPools whether `others` has all other pools */
export function poolWarnings(
  state: InPlacePoolState,
  nodes: readonly Node[],
  knowsPools: boolean,
): readonly string[] {
  const { pool, others } = state;
  const { nodeSelector, after } = pool.spec;
  const matching = nodes.filter(({ metadata }) => matches(nodeSelector, metadata?.labels ?? {}));
  const ofGardener = matching.filter(
    ({ metadata }) => metadata?.labels?.[marks.pool] !== undefined,
  );
  const overlaps = [...others].flatMap(([name, other]) => {
    const order = orderVersions(
      pool.spec.kubernetesVersion ?? '',
      other.spec.kubernetesVersion ?? '',
    );
    if (!order.ok || order.value === 0) return [];
    const shared = matching.filter((node) => selectsNode(other, node));
    if (shared.length > 0) {
      return [
        `spec.nodeSelector: ${name} names another version, so neither pool updates ${someNodes(shared)}`,
      ];
    }
    return sameContent(nodeSelector, other.spec.nodeSelector)
      ? [
          `spec.nodeSelector: ${name} has the same one and another version, so neither pool updates a node`,
        ]
      : [];
  });
  const missing = knowsPools
    ? (after ?? []).filter((name) => !others.has(name) && name !== pool.metadata?.name)
    : [];
  return [
    ...openSelector(nodeSelector),
    ...(nodes.length > 0 && matching.length === 0
      ? ['spec.nodeSelector: selects none of the nodes']
      : []),
    ...overlaps,
    ...(ofGardener.length === 0
      ? []
      : [`spec.nodeSelector: nodes of Gardener's pools are left alone: ${someNodes(ofGardener)}`]),
    ...missing.map(
      (name) => `spec.after: no node starts until a pool ${name} exists and is complete`,
    ),
    ...workersFirst(state, nodes),
    ...commandWarnings(pool.spec),
    ...callWarnings(pool.spec),
  ];
}
