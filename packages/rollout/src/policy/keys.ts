// The table of policy keys. The types, the schema, its validator and the manual's table follow from
// it. To add a key: add a row with its `agentLevel`, run `npm run generate`, and read the key with
// `settingOf` or `millisecondsOf`.
import { checkList, hookList } from './action-values.js';
import type { KeyRow } from './key-row.js';
import {
  byLabel,
  count,
  dayList,
  duration,
  enumValue,
  flag,
  flagOr,
  listValue,
  matching,
  orComparator,
  share,
  windowsValue,
} from './values.js';

export type { DriverName, KeyRow } from './key-row.js';

// The reasons why a driver ignores a key, where several rows share them.
const managerReleases =
  'machine-controller-manager releases the nodes that kubectl inplace roll selects';
const userChooses = { 'by-hand': 'you choose the nodes and when they are updated' };
const noMachines = {
  manual: 'kubectl inplace roll does not see machines',
  nodes: 'these nodes have no machines',
};

/** Returns the row of the deprecated key that gives a timeout in milliseconds. */
const inMilliseconds = (key: string): KeyRow => ({
  value: count(),
  help: `\`${key}\` in milliseconds.`,
  deprecated: `Use \`${key}\`.`,
  isResolved: true,
  millisecondsOf: key,
});

/** The keys that say when a node may start. */
export const scheduleKeys = {
  window: {
    value: windowsValue,
    help: "When nodes may be updated: one window such as `Mon-Thu 22:00-04:00`, a list, or `shoot` for the Shoot's maintenance window. An update starts only if it is expected to finish before the window closes. If a pod's grace period is too long for every window, its node starts as early in a window as possible.",
    otherwise: 'always',
    ignoredBy: userChooses,
  },
  timeZone: {
    value: matching('^[A-Za-z][\\w+/-]{0,63}$', 'a time zone such as Europe/Berlin'),
    help: 'IANA time zone of `window` and `excludedDays`, such as `Europe/London`. Both follow its daylight saving time. Abbreviations such as `BST` are refused.',
    default: 'UTC',
    ignoredBy: userChooses,
  },
  excludedDays: {
    value: dayList,
    help: 'Days (`2026-12-24`) or inclusive ranges (`2026-12-24/2027-01-01`) on which no node is updated. A day lasts from midnight to midnight, and needs no `window`.',
    otherwise: 'none',
    ignoredBy: userChooses,
  },
  expectedNodeDuration: {
    value: duration,
    help: 'Assumed time to update one node, until an update has been measured. After that, the longest of the last five updates is assumed. Long grace periods of pods are added. This field does not include `loadBalancerDelay`. Changing either field discards the measurements.',
    default: '10m',
    ignoredBy: userChooses,
  },
  canary: {
    value: count(0, 100),
    help: 'Number of nodes that are updated before all others, to test the new version. Each new version gets its own canaries. If only control plane nodes were canaries, the first worker becomes one too.',
    otherwise: 'with a `soak` above zero 1, otherwise 0',
    ignoredBy: userChooses,
  },
  soak: {
    value: duration,
    help: 'How long the updated canaries must stay healthy before other nodes are updated. It starts again when a canary has been unhealthy or cordoned, or when a check fails, or after five minutes without an answer to a check. A changed value counts from the start of the soak, and also applies to later canaries of the rollout.',
    default: '0s',
    otherwise: 'one minute if `canary` is above zero, otherwise no soak',
    ignoredBy: userChooses,
  },
  pauseBetweenWaves: {
    value: duration,
    help: 'Pause after each wave, a group of nodes that are updated together. Without a pause, the next update starts as soon as another ends.',
    default: '0s',
    ignoredBy: userChooses,
  },
  stopAfterFailures: {
    value: count(1),
    help: 'No update starts while this many nodes have failed.',
    otherwise: 'no limit',
    ignoredBy: userChooses,
  },
  waitForPods: {
    value: flag,
    help: 'Whether the next nodes wait until the pods evicted from the previous nodes are ready again and none is crash-looping. Pods of Jobs, and pods that a scale-down has removed, are not waited for. The controller recognizes a scale-down only in a ReplicaSet or StatefulSet that it may read. For other workloads, it waits at most an hour for missing pods. With this field, a wave has at most 100 nodes.',
    default: false,
    ignoredBy: userChooses,
  },
  podHoldTimeout: {
    value: duration,
    help: "The longest wait for pods with a do-not-disturb annotation, without a controller, or matching `podHoldSelector`. With `0s`, no pod is waited for. The jobs that hold nodes when the pool first has room share one such wait. For a later job, it begins when its node is tainted, which counts against `maxUnavailable`. For other pods, it begins when no other node can be updated. Their nodes all wait at the same time, or one zone after another with `order: zone-by-zone`. In a Shoot's automatic pool, the annotations of the cluster autoscaler and Karpenter count only if you set this field. A node of a Shoot that you select waits for no pod.",
    default: '1h',
    otherwise: 'no limit, but one hour for an annotated service',
  },
  podHoldSelector: {
    value: matching('^.{1,2000}$', 'a label selector such as app=ci-runner'),
    help: "A node waits until its matching pods have ended, in any namespace, or until `podHoldTimeout`. That includes pods which no drain evicts, such as those of DaemonSets. Written as for kubectl's `--selector`.",
    otherwise: 'not set',
    agentLevel: 2,
  },
  compareWithBaseline: {
    value: flag,
    help: 'Whether an updated node counts as unavailable while it is degraded. That means fewer devices or huge pages than before, a new taint or problem condition, or a static or DaemonSet pod that is not ready. CPU, memory and storage may shrink. Devices of DRA drivers count if the controller may read ResourceSlices.',
    default: true,
  },
  recoveryTimeout: {
    value: duration,
    help: 'How long a node may be degraded or missing after its update before it counts as failed.',
    default: '30m',
  },
  mayChange: {
    value: listValue(
      100,
      'names',
      matching(
        '^[\\w./-]{1,320}\\*?$',
        'a name such as nvidia.com/gpu, or a prefix such as example.com/*',
      ),
    ),
    help: 'Resources, DRA drivers, keys of node or device taints, condition types and workloads (`namespace/name` of a Deployment, StatefulSet or DaemonSet) that an update may change. A name that ends with `*` is a prefix.',
    otherwise: 'none',
  },
  workloadNamespaces: {
    value: listValue(
      100,
      'namespaces',
      matching(
        '^([a-z0-9-]{1,63}\\*?|\\*)$',
        'a namespace such as shop, or a prefix such as prod-*',
      ),
    ),
    help: 'The namespaces whose workloads can stop the rollout. A name that ends with `*` is a prefix, and an empty list means none. Other workloads do not restart a soak, and `waitForPods` ignores them. PodDisruptionBudgets still apply in every namespace. So do the checks of the node itself, which include DaemonSet pods and static pods.',
    otherwise: 'all namespaces',
    agentLevel: 2,
  },
  checks: {
    value: checkList,
    help: 'Requests, Prometheus queries or commands that must pass before the update of a node, after it, or both. They are repeated, so they must not change anything. A check runs again ten seconds after each answer. An error or a timeout fails it, and the other nodes wait behind a node whose check fails.',
    otherwise: 'none',
  },
  hooks: {
    value: hookList,
    help: 'Requests or commands that run before and after the update of a node, even if it fails. They must be safe to repeat. A failed hook is repeated after ten seconds, and the pause doubles up to five minutes. After the outcome `failed`, the hooks run again when the node recovers, is retried or is set aside.',
    otherwise: 'none',
  },
} as const satisfies Record<string, KeyRow>;

/** Every key of a policy. */
export const policyKeys = {
  ...scheduleKeys,
  order: {
    value: orComparator(enumValue('zone-balanced', 'zone-by-zone', 'oldest', 'fewest-pods')),
    help: 'Order in which nodes are updated. Within a zone, which is the label `topology.kubernetes.io/zone`, the oldest node goes first. `zone-by-zone` takes the zones alphabetically, and leaves a zone only when each of its nodes is updated, failed or held. To finish one rack at a time, use the racks as zones. In an InPlacePool, hosts that asked for the update earlier go first. Names break ties.',
    default: 'zone-balanced',
    isResolved: true,
    ignoredBy: userChooses,
  },
  maxUnavailable: {
    value: share,
    help: "Maximum number of the pool's nodes that are unavailable at once, for any reason. That includes a node that still has a startup taint, or that disappeared during its update. Nodes that you select obey `manualMaximumParallel` instead. In a Shoot, each MachineDeployment has its own limit. If you set this field or `order: zone-by-zone`, only one limit for the whole pool applies.",
    otherwise: 'what each MachineDeployment allows, or 1 under `roll` and without Gardener',
  },
  maxUnavailablePer: {
    value: byLabel(5, 'numbers of nodes, such as { example.com/rack: 1 }', count(1)),
    help: "Maximum number of the pool's nodes that are unavailable at once for each value of a label, such as `{ example.com/rack: 1 }`. Nodes without the label count as one group, and a node that disappeared during its update counts in every group. The limit also covers nodes that you select. `maxUnavailable` still applies.",
    otherwise: 'no limit',
    agentLevel: 2,
  },
  failureBudget: {
    value: share,
    help: 'No update starts while more than this many nodes have failed.',
    otherwise: 'no limit',
    deprecated:
      'Use `stopAfterFailures`, with a number that is higher by one. Only `failureBudget` takes a percentage.',
    ignoredBy: userChooses,
  },
  manualMaximumParallel: {
    value: count(),
    help: "Maximum number of nodes that are updated at once in a manual pool. A node counts until it is healthy again. Under `roll`, it lowers `maxUnavailable`. A provider's machine controller ignores it, and drains every node that you select.",
    otherwise: 'the same as `maxUnavailable` without Gardener, and no limit in a Shoot',
    ignoredBy: { nodes: 'the pool is automatic' },
  },
  vocabulary: {
    value: enumValue('gep', 'shipped'),
    help: 'Which labels and conditions are written on nodes: those of the proposal GEP-0031 (`gep`), or those that Gardener uses (`shipped`). Do not use `gep` beside dependency-watchdog, which would not see that a node is being updated.',
    default: 'shipped',
    otherwise: 'in an InPlacePool `gep`, elsewhere `shipped`',
    isResolved: true,
    ignoredBy: {
      manual: 'kubectl inplace roll writes neither ready-for-update nor the result of an update',
    },
  },
  owner: {
    value: matching('[\\s\\S]', 'a non-empty string'),
    help: 'Name that is recorded with each cordon. Not allowed in an InPlacePool.',
    default: 'gardener-inplace',
    isResolved: true,
    ignoredBy: { manual: 'kubectl inplace roll cordons under the name of its Lease' },
  },
  skipForeignCordons: {
    value: flag,
    help: 'Whether automatic selection skips nodes that someone else cordoned. `kubectl inplace roll` always skips them.',
    default: true,
    isResolved: true,
    ignoredBy: {
      ...userChooses,
      manual:
        'kubectl inplace roll always skips cordoned nodes, because machine-controller-manager uncordons every node that it updates',
    },
  },
  drainDespiteImpossibleBudgets: {
    value: flagOr(
      listValue(
        100,
        'disruption budgets as namespace/name',
        matching('^[a-z0-9-]{1,63}/[^/\\s*]{1,253}$', 'a disruption budget as namespace/name'),
      ),
    ),
    help: 'Whether pods are deleted at the drain timeout if their PodDisruptionBudget can never allow the drain. A list names such PodDisruptionBudgets. `true` means all, except those that began to block during this rollout. Nothing is deleted while another pod would still block the drain, or if Kubernetes cannot compute the PodDisruptionBudget. If `onDrainTimeout` is set, this field only lets such drains begin.',
    default: false,
    isResolved: true,
  },
  taintAfterUpdate: {
    value: flag,
    help: "Whether an updated node gets the taint `critical-components-not-ready` when it is uncordoned. Another component has to remove the taint, as in Gardener's shoots.",
    default: false,
    isResolved: true,
    ignoredBy: { manual: managerReleases },
  },
  replaceUnhealthy: {
    value: flag,
    help: 'Whether machines that failed to update, or that stay unknown, are replaced after their health timeout. Gardener disables that timeout for in-place pools. Machines in phase `Failed` are replaced in any case.',
    default: false,
    isResolved: true,
    ignoredBy: noMachines,
  },
  waitMinReadySeconds: {
    value: flag,
    help: 'Whether an updated node counts as unavailable until it has been ready for the `minReadySeconds` of its MachineDeployment. Gardener always sets 500 s, which is meant for new machines.',
    default: false,
    isResolved: true,
    ignoredBy: noMachines,
  },
  loadBalancerDelay: {
    value: duration,
    help: 'How long a cordoned node waits for its load balancers to drop it. The evictions and the drain timeout start after this delay. The node has the label `node.kubernetes.io/exclude-from-external-load-balancers=true` until it is uncordoned. MetalLB, Calico with BGP, and the load balancers of a cloud-controller-manager obey that label. A Service with `externalTrafficPolicy: Local` is unreachable during the delay if all its pods are on such nodes, so spread them over more nodes than `maxUnavailable`. A node gets no label and does not wait if it is not `Ready`, if you force its drain, or if no other node can take traffic. `0s` sets no label.',
    default: '0s',
    otherwise: 'no delay',
    agentLevel: 2,
  },
  drainTimeout: {
    value: duration,
    help: "How long a drain may go on without progress, or after its window has closed, until `onDrainTimeout` applies. A timeout on the node's Machine takes precedence. `0s` does not turn the timeout off. For that, set `onDrainTimeout: wait`.",
    default: '2h',
    otherwise: 'not set, and a drain times out after two hours without progress',
  },
  onDrainTimeout: {
    value: enumValue('give-back', 'wait', 'force'),
    help: 'What happens at the drain timeout. `give-back` uncordons the node without updating it. `wait` keeps draining. `force` deletes the remaining pods, whatever protects them. Each gets its grace period, but no more than `drainTimeout`.',
    otherwise:
      'not set, and the node is uncordoned unless `drainDespiteImpossibleBudgets` or a limit on its Machine deletes its pods',
    agentLevel: 2,
  },
  drainPodSelector: {
    value: matching('^.{1,2000}$', 'a label selector such as app!=etcd, or none'),
    help: "The pods to drain, written as for kubectl's `--pod-selector`, or `none`. The others stay on the node during its update. Gardener's pools refuse it.",
    otherwise: 'not set, and all pods are drained',
    agentLevel: 2,
  },
  updateTimeout: {
    value: duration,
    help: "How long the update of a drained node may take. A timeout on the node's Machine takes precedence.",
    default: '20m',
  },
  healthTimeout: {
    value: duration,
    help: "How long `replaceUnhealthy` waits. A timeout on the node's Machine takes precedence.",
    default: '10m',
    ignoredBy: noMachines,
  },
  drainTimeoutMilliseconds: inMilliseconds('drainTimeout'),
  updateTimeoutMilliseconds: inMilliseconds('updateTimeout'),
  healthTimeoutMilliseconds: inMilliseconds('healthTimeout'),
  maximumRejectedResults: {
    value: count(),
    help: 'How many times in a row a node is drained again because its agent reported the wrong target, before it fails.',
    default: 3,
    isResolved: true,
    ignoredBy: { manual: managerReleases },
  },
  maximumParallelEvictions: {
    value: count(),
    help: 'Maximum number of evictions in progress on one node. A pod with attachable volumes counts until it is gone or stuck. Set 1 if your storage system moves one volume at a time.',
    default: 10,
    isResolved: true,
  },
} as const satisfies Record<string, KeyRow>;

export type KeyName = keyof typeof policyKeys;

/** The table as a list. */
export const keyRows = Object.entries(policyKeys) as readonly (readonly [KeyName, KeyRow])[];
