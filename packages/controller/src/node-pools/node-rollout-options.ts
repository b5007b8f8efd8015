// The options of `runNodeRollout`, and the check that refuses wrong ones before anything starts.
import { marks, type Node } from '@gardener-inplace/api';
import { isRecord, nearMisses, requireOptions, sameContent } from '@gardener-inplace/api/internal';
import type { KubeClient } from '@gardener-inplace/kube-runtime';
import type {
  Gate,
  NodesOptions,
  NodesPlan,
  NodesSnapshot,
  PoolPolicy,
} from '@gardener-inplace/rollout';
import { policySchema } from '@gardener-inplace/rollout/policy';
import { refuseCommands, refuseTypos } from '../calls/policy.js';
import type { ConductorOptions } from './conductor.js';
import { isLabel } from './labels.js';

type GateFacts = Parameters<Gate>[1];

/**
 * The nodes that `runNodeRollout` updates, what to, and where it keeps its record. The inherited
 * options are those of a conductor.
 *
 * `N` is your type for a Node, such as `V1Node`. A node has all of its fields, but its times are
 * RFC 3339 strings, not Dates.
 */
export interface NodeRolloutOptions<N = unknown> extends Pick<
  ConductorOptions,
  'clock' | 'recorder' | 'metrics' | 'onWatching' | 'onAnswer'
> {
  /** API server that holds Nodes and Pods. */
  readonly client: KubeClient;
  /**
   * A node with all of these labels belongs to the pool. At least one is required. Rollouts that
   * share nodes take turns.
   */
  readonly labels: Readonly<Record<string, string>>;
  /**
   * The Lease that holds the record, one per pool. It is created if it is missing. Its name is the
   * pool's name in metrics and Events. The nodes note their target under the Lease's namespace and
   * name, so with another Lease they are updated again.
   *
   * If you delete it, the rollout forgets the soak and the nodes that have disappeared. If no
   * active replica runs, it also forgets the replaced targets.
   */
  readonly lease: { readonly namespace: string; readonly name: string };
  /**
   * What the nodes are to run, such as a version. A function is asked at least every 10 seconds. If
   * replicas disagree, the target that was set last wins, and the other replicas stand by.
   *
   * A target has 1 to 200 ASCII characters, without spaces. If a function returns anything else
   * after the start, running updates finish, and no other begins until the target is valid again.
   *
   * A replica on standby never takes over. If the active replica is gone before its rollout has
   * finished, the other one reports `MANAGED_ELSEWHERE`. Start a replica with the newer target
   * again, or roll back. After a rollback, a node that was marked ready for the abandoned target is
   * updated too, even if nothing had changed it yet.
   *
   * A process that starts with one of the last 20 replaced targets first asks the active replica:
   * - If the active replica answers, the process goes on standby and stays there.
   * - If the active replica has stopped cleanly, the process rolls out its own target after about
   *   20 seconds.
   * - If there is no answer, the process rolls out its own target after a minute. But if the active
   *   replica has answered a standby replica before, it may only be cut off, so the process waits
   *   for `updateTimeout`.
   */
  readonly target: string | (() => string);
  /**
   * Updates one drained node. It has failed if it throws, or resolves with `false`, an `Error`,
   * `{ ok: false }`, an HTTP response whose status is not 2xx, a rejected result of
   * `Promise.allSettled`, or a command that has not exited with 0. The commands of `child_process`,
   * execa, zx, node-ssh, tinyexec and shelljs are recognized, and one that still runs has failed.
   * Any other result is a success. It is called once per attempt, and again only
   * after a stop, a crash, a lost connection or a retry, and a new drain. `signal` aborts at the
   * policy's `updateTimeout` and when the rollout's own signal does, and for no other reason.
   * Default: agents update the nodes.
   *
   * The Node shows the error's message and the `code` of each nested `cause`. `onWarning` also gets
   * the causes' messages. A failed command leaves only its program and status on the Node, because
   * its arguments and output may hold a secret. To say more, throw an error of your own:
   * `new Error('the BMC refused the image', { cause: error })`.
   *
   * A success after the timeout replaces the failure. The result is saved even if the Node changes
   * or is deleted meanwhile. If the API server is unreachable, the update continues, and its result
   * is saved later.
   *
   * If someone uncordons the node during the call, it is cordoned again, but pods that arrived in
   * between are not evicted.
   */
  readonly update?:
    | ((
        node: Node & N & { readonly metadata: { readonly name: string } },
        target: string,
        signal: AbortSignal,
      ) => unknown)
    | undefined;
  /**
   * Who selects the next node. With `ManualInPlaceUpdate` a user does, with
   * `kubectl inplace select` or the label `node.machine.sapcloud.io/selected-for-update`. A
   * function is asked as often as `target`. Default: `AutoInPlaceUpdate`.
   *
   * To switch during a rollout, restart all replicas with the other value, or pass a function.
   * Updates that have begun go on. Nodes are selected automatically for as long as any replica has
   * `AutoInPlaceUpdate`.
   */
  readonly updateStrategy?:
    | NodesOptions['updateStrategy']
    | (() => NonNullable<NodesOptions['updateStrategy']>);
  /**
   * The limit and the rollout policy, such as `{ maxUnavailable: 2, window: 'Mon-Thu 22:00-04:00'
   * }`. Default: one node at a time.
   */
  readonly policy?: PoolPolicy | undefined;
  /**
   * Your own reasons to keep a node from starting. They are asked at least every 30 seconds.
   * Default: none.
   */
  readonly gates?: readonly ((node: Node & N, facts: GateFacts) => ReturnType<Gate>)[] | undefined;
  /**
   * Whether a node runs the target, for example by its kubelet version. Default: whether a rollout
   * has updated it to the target.
   *
   * The default compares `target` with this rollout's entry in the node's annotation
   * `inplace.gardener.cloud/reached-targets`.
   */
  readonly isUpdated?: ((node: Node & N, target: string) => boolean) | undefined;
  /**
   * Returns the nodes that the rollout goes on without, by name. It is asked as often as `target`.
   * Default: none.
   */
  readonly setAside?: (() => NodesSnapshot['setAside']) | undefined;
  /**
   * Whether to end with this plan. Default: never, so new targets and new nodes are rolled out too.
   */
  readonly isFinal?: ((plan: NodesPlan) => boolean) | undefined;
  /**
   * Called when the record of a plan is stored and its decisions have been sent, with the snapshot
   * that holds its target.
   */
  readonly onApplied?: ((plan: NodesPlan, snapshot: NodesSnapshot) => void) | undefined;
  /**
   * Called when an update or a request fails, the pool is empty, it waits for another rollout, or
   * it needs manual action. A warning is repeated at most every five minutes, unless it is about
   * another failed update. Default: they are written to standard error.
   */
  readonly onWarning?: ((text: string) => void) | undefined;
}

/** The object makes the compiler check that the list is complete. */
const optionNames = Object.keys({
  client: true,
  labels: true,
  lease: true,
  target: true,
  update: true,
  updateStrategy: true,
  policy: true,
  gates: true,
  isUpdated: true,
  setAside: true,
  isFinal: true,
  onApplied: true,
  onWarning: true,
  clock: true,
  recorder: true,
  metrics: true,
  onWatching: true,
  onAnswer: true,
} satisfies Record<keyof NodeRolloutOptions, true>);

const callbackNames = [
  'isUpdated',
  'setAside',
  'isFinal',
  'onApplied',
  'onWarning',
  'onWatching',
  'onAnswer',
] as const;

type Fields = Readonly<Record<string, unknown>>;

/** @throws TypeError for the first mistake. */
export function requireValidOptions(options: NodeRolloutOptions, signal: unknown): void {
  const [mistake] = isRecord(options) ? findIgnoredOptions(options, signal) : [];
  if (mistake !== undefined) throw new TypeError(`runNodeRollout: ${mistake}`);

  requireOptions('runNodeRollout', options, ['client', 'labels', 'lease', 'target']);
  const { labels, lease, update } = options;
  requireOptions('runNodeRollout: lease', lease, ['namespace', 'name']);
  requireValidLabels(labels);
  refuseCommands('runNodeRollout', options.policy ?? {});
  refuseTypos('runNodeRollout', options.policy ?? {});

  if (update !== undefined && typeof update !== 'function') {
    throw new TypeError('runNodeRollout: "update" must be a function.');
  }
  for (const name of callbackNames) {
    if (options[name] && typeof options[name] !== 'function') {
      throw new TypeError(`runNodeRollout: "${name}" must be a function.`);
    }
  }
  if (signal !== undefined && !(isRecord(signal) && 'aborted' in signal)) {
    throw new TypeError(
      'runNodeRollout: the second argument must be an AbortSignal, such as the "signal" of an AbortController.',
    );
  }
}

function requireValidLabels(labels: NodeRolloutOptions['labels']): void {
  if (!isRecord(labels) || !Object.entries(labels).every(isLabel)) {
    throw new TypeError(
      'runNodeRollout: "labels" must map label keys to label values, such as { pool: "metal" }.',
    );
  }
  if (Object.keys(labels).length === 0) {
    throw new TypeError('runNodeRollout: "labels" is empty, which would select every node.');
  }
  if (Object.hasOwn(labels, marks.pool)) {
    throw new TypeError(`runNodeRollout: Gardener updates ${marks.pool} pools; use runConductor.`);
  }
}

/**
 * Reports options that are meant to restrict the rollout but would have no effect. Other unknown
 * options are allowed, because callers spread their own settings into the object. A policy key is
 * allowed too if `policy` has the same value for it.
 */
function* findIgnoredOptions(options: Fields, signal: unknown): Generator<string> {
  const policy = isRecord(options['policy']) ? options['policy'] : {};
  const policyKeys = Object.keys(policySchema.properties);
  if (options['signal'] !== undefined && signal === undefined) {
    yield '"signal" is not an option; pass it as the second argument.';
  }
  if (policy['updateStrategy'] !== undefined) {
    yield '"updateStrategy" is not a key of the policy; write it beside "policy".';
  }

  const unknownOptions = Object.entries(options).filter(
    ([key, value]) => value !== undefined && !optionNames.includes(key),
  );
  for (const [key, value] of unknownOptions) {
    const isDryRun =
      key === 'dryRun' || nearMisses({ [key]: value }, ['dryRun'], 'option').length > 0;
    if (isDryRun && value) {
      yield `there is no "${key}", so the nodes would be updated. To see a plan without applying it, call planNodes.`;
    }

    const [misspeltOption] = nearMisses({ [key]: value }, optionNames, 'option');
    const [misspeltPolicyKey] = nearMisses({ [key]: value }, policyKeys, 'option');
    if (policyKeys.includes(key)) {
      if (!sameContent(value, policy[key])) {
        yield `"${key}" is a key of the policy; write policy: { ${key}: … }.`;
      }
    } else if (misspeltOption !== undefined) {
      yield misspeltOption;
    } else if (misspeltPolicyKey !== undefined) {
      yield `${misspeltPolicyKey} That is a key of "policy".`;
    }
  }
}
