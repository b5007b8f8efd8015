// Lists the codes of blockers, each with its meaning and its default help. The manual's table of
// codes is generated from this file.

/**
 * How rollouts treat a code.
 *
 * - `urgent`: a failure or an invalid pool, which needs manual action at once.
 * - `planned`: the wait does not count towards the hour after which a pool is stuck.
 * - `proof`: updated nodes still have to prove something, so the rollout is not over.
 * - `call`: a check or hook has yet to be called.
 * - `scheduled`: its `until` is when the next node can start.
 * - `harmless`: it says nothing against the new version, so the next nodes may stage meanwhile.
 */
export type Trait = 'urgent' | 'planned' | 'proof' | 'call' | 'scheduled' | 'harmless';

/** What a blocker's code means. */
export interface BlockerCodeEntry {
  /**
   * `wait`: it can end by itself. `person`: it lasts until a user acts. `none`: nothing is
   * pending.
   */
  readonly needs: 'wait' | 'person' | 'none';
  /** One phrase, as in the manual. */
  readonly meaning: string;
  /** What to do, unless the blocker has more specific advice. */
  readonly help: string;
  /** Later releases may add traits. Default: none. */
  readonly traits?: readonly Trait[];
}

export const waitHelp = 'no action needed';
export const noHelp = 'nothing to do';

const wait = (meaning: string, help: string = waitHelp): BlockerCodeEntry => ({
  needs: 'wait',
  meaning,
  help,
});
const needsUser = (meaning: string, help: string): BlockerCodeEntry => ({
  needs: 'person',
  meaning,
  help,
});
const nothingPending = (meaning: string): BlockerCodeEntry => ({
  needs: 'none',
  meaning,
  help: noHelp,
});

/** Adds traits to an entry. */
const is = (traits: readonly Trait[], entry: BlockerCodeEntry): BlockerCodeEntry => ({
  ...entry,
  traits,
});

const retry = 'fix the cause, then retry the update';
const select = 'select the node to start its update';

/**
 * Every code that a `Blocker` of ours can have, with its meaning and default help. Later releases
 * may add codes.
 *
 * @example blockerCodes.SOAKING.needs // 'wait'
 */
export const blockerCodes = {
  // No node of the pool starts.
  UNREADABLE: is(
    ['urgent'],
    needsUser(
      'a MachineDeployment of the pool is malformed',
      'fix the field listed under "unreadable"',
    ),
  ),
  RECORD_UNREADABLE: is(
    ['urgent'],
    needsUser(
      'the stored state of the rollout is damaged or has a newer format',
      'upgrade, or remove the stored state',
    ),
  ),
  POOL_INVALID: is(['urgent'], needsUser('the InPlacePool fails validation', 'correct the pool')),
  READ_FAILED: wait(
    'a read that the rollout needs keeps failing, such as the list of the Leases',
    'check the API server; the rollout goes on once the read succeeds',
  ),
  OTHER_POOL_FIRST: wait(
    'a pool in `after` is not complete, or a rollout with the same nodes came first or has a problem',
    'see what that pool waits for',
  ),
  OTHER_POOL_BUSY: is(['planned'], wait('another rollout is updating the same nodes')),
  PAUSED: is(['planned'], needsUser('the pool is paused', 'resume it')),
  MANUAL: is(
    ['planned'],
    needsUser('the pool is manual, and the node has not been selected', select),
  ),
  SELECTION: is(
    ['planned'],
    wait(
      'the node waits to be selected, and its pool may be manual or automatic',
      `in a manual pool, ${select}`,
    ),
  ),
  POOL_SEEMS_AUTOMATIC: is(
    ['urgent'],
    needsUser(
      '`roll` found that something else selects nodes',
      "check the pool's updateStrategy in the Shoot",
    ),
  ),
  FAILURE_BUDGET_SPENT: is(
    ['urgent'],
    needsUser('more nodes failed than `failureBudget` allows', retry),
  ),
  TOO_MANY_FAILURES: is(
    ['urgent'],
    needsUser('the number of failed nodes has reached `stopAfterFailures`', retry),
  ),
  NODES_FAILED: is(
    ['urgent'],
    needsUser('failed nodes use up `maxUnavailable`, or only failed nodes are left', retry),
  ),
  NODES_SKIPPED: wait(
    'every waiting node is blocked for a reason of its own',
    'see what these nodes wait for',
  ),
  NOTHING_TO_SELECT: wait(
    'no node can be selected now',
    'if this lasts, check that the controller is running',
  ),
  WAITING_FOR_SURGE: wait('surge machines are not available yet'),
  NO_FREE_SLOT: wait(
    'as many nodes are unavailable as the pool allows',
    'wait until a node is back in service, or allow more updates at once',
  ),
  MIN_READY: is(['planned'], wait('an updated node counts as unavailable for `minReadySeconds`')),
  PODS_NOT_STARTING: is(
    ['proof'],
    wait(
      'pods fail or are slow to start on a recently updated node',
      'check the events of its pods',
    ),
  ),
  POOL_CHANGING: wait('only some MachineDeployments of the pool have the new template'),
  POLICY: wait('the rollout policy lets no update start', 'wait, or change the policy'),
  CANARY_UPDATING: wait('the canaries are being updated'),
  CANARY_UNHEALTHY: is(
    ['proof'],
    wait('an updated canary is not healthy', 'check the node and its pods'),
  ),
  CANARY_TRIAL: wait('one node is drained alone, to check that its pods run on the updated nodes'),
  CANARY_FAILED: is(['urgent', 'proof'], needsUser('the update of a canary failed', retry)),
  SOAKING: is(
    ['planned', 'proof', 'scheduled'],
    wait('the canaries have to stay healthy for the soak'),
  ),
  WAVE_UPDATING: is(['harmless'], wait('the current wave has not finished')),
  PODS_NOT_READY: is(
    ['proof'],
    wait('pods that the last wave evicted are not ready again', 'check their workload'),
  ),
  PAUSE_BETWEEN_WAVES: is(
    ['planned', 'scheduled', 'harmless'],
    wait('the pause after a wave has not ended'),
  ),
  CHECK_FAILED: wait(
    'a check of the policy fails',
    'it is repeated, and the rollout goes on once it passes',
  ),
  CHECK_PENDING: is(
    ['proof', 'call'],
    wait(
      'a check of the policy has no recent result',
      'if this lasts, check that the rollout is running with its policy',
    ),
  ),
  CHECK_MISSING: is(
    ['proof', 'call'],
    wait(
      'the rollout has a check or hook that this policy lacks',
      'pass the policy that it was started with',
    ),
  ),
  HOOK_DUE: is(
    ['proof', 'call'],
    wait(
      'a hook of the policy has yet to succeed',
      'if this lasts, check that the rollout is running with its policy',
    ),
  ),
  WINDOW_CLOSED: is(
    ['planned', 'scheduled', 'harmless'],
    wait('the maintenance window is closed, or closes before an update would finish'),
  ),
  WINDOW_TOO_SHORT: is(
    ['urgent'],
    needsUser('no maintenance window is long enough to update a node', 'widen the window'),
  ),
  WINDOW_UNKNOWN: is(
    ['urgent'],
    needsUser(
      "the Shoot's maintenance window cannot be read, or the time zone is ambiguous",
      'write the window or the zone into the policy',
    ),
  ),

  // One node does not start.
  SET_ASIDE: is(
    ['planned'],
    needsUser(
      'the node is skipped because of `kubectl inplace set-aside`',
      'to end that, undo the decision',
    ),
  ),
  HELD: is(
    ['planned'],
    needsUser('the node is skipped because of `kubectl inplace hold`', 'release it'),
  ),
  HOLD_IGNORED: needsUser(
    'the node is held, but machine-controller-manager ignores that',
    'pause the pool instead',
  ),
  BLOCKED: wait(
    'a custom check of the controller refuses the node',
    'resolve that to let the update start',
  ),
  GARDENLET: wait('gardenlet updates the node itself'),
  SCALED_DOWN: wait('the node is being removed'),
  MANAGED_ELSEWHERE: wait(
    'Gardener or a replica with another target updates the node, or the node is being removed',
  ),
  PRESERVED: needsUser("the node's machine failed and is kept for inspection", 'repair it'),
  FOREIGN_CORDON: needsUser('someone else cordoned the node', 'uncordon it to let it be updated'),
  NOT_READY: wait('the node is not ready', 'check its kubelet'),
  KUBELET_SILENT: wait(
    "the node's kubelet, or most kubelets, stopped renewing their Lease",
    'if this lasts, check the kubelets and their network',
  ),
  OUT_OF_SERVICE: wait(
    'the node is cordoned, starting, being deleted or not ready',
    'bring it back into service',
  ),
  DRAIN_IMPOSSIBLE: needsUser(
    'a pod cannot leave the node, or the same obstacle has already canceled a drain',
    'check the workload of the pod that is named',
  ),
  BUDGET_IN_USE: wait(
    "a PodDisruptionBudget of the node's pods allows too few evictions, or an earlier drain was canceled, so other nodes are tried first",
    'wait for its other pods to be ready',
  ),
  CONTROL_PLANE: wait(
    'another control plane node is unavailable, is not healthy or is updated first, or the only control plane node waits for the workers',
    'control plane nodes are updated one at a time',
  ),
  TWO_ETCD_MEMBERS: is(
    ['urgent'],
    needsUser(
      'the node is one of only two etcd members, so its update would stop etcd',
      'add a third member, or accept the outage',
    ),
  ),
  LIMIT_PER_LABEL: wait(
    'as many nodes with the same value of a label are unavailable as `maxUnavailablePer` allows',
    'it starts when one is back',
  ),
  OTHER_ZONE_FIRST: is(['planned'], wait('another zone is updated first')),
  HELD_BY_POD: is(
    ['planned'],
    wait(
      'a pod on the node has a do-not-disturb annotation or no controller, or matches `podHoldSelector`',
      'to let the node start, annotate the pod with cluster-autoscaler.kubernetes.io/safe-to-evict=true',
    ),
  ),
  STAGING: is(
    ['planned'],
    wait('the next node fetches what its update needs before it is drained'),
  ),
  STAGING_FAILED: wait(
    'the node could not fetch what its update needs, so it is not drained',
    'fix the cause; the agent keeps retrying',
  ),
  NO_REPORT: wait(
    'the agent has not said whether the node is up to date',
    'if this lasts for minutes, see journalctl -u gardener-inplace-node-agent on the node',
  ),
  HOST_ERROR: is(
    ['urgent'],
    needsUser(
      "the pool's `upToDate` command fails on the node, or gives a wrong answer",
      'fix the command or the host',
    ),
  ),
  POOL_OVERLAP: is(
    ['urgent'],
    needsUser(
      "the node's pools name different Kubernetes versions, or its agent supports only one pool",
      'change the pools, or upgrade the agent',
    ),
  ),
  VERSION_REFUSED: is(
    ['urgent'],
    needsUser(
      "the node cannot be updated to the pool's Kubernetes version",
      'choose a version that it can reach',
    ),
  ),
  AGENT_TOO_OLD: wait(
    "the node's agent does not know a key or variable of the pool",
    'upgrade the agent, or do without it',
  ),
  API_SERVER_BEHIND: wait(
    "the pool's Kubernetes version is too far ahead of the oldest API server",
    'update the control plane first',
  ),
  SELECTED_WITHOUT_CANDIDATE: needsUser(
    'the node is labeled as selected, but needs no update',
    'remove the label',
  ),

  // The drain.
  MACHINE_CONTROLLER: wait(
    "the provider's machine controller is draining the node",
    'if that stalls, check its pods',
  ),
  LEAVING_LOAD_BALANCERS: is(
    ['planned'],
    wait('the node waits for its load balancers to drop it, before its pods are evicted'),
  ),
  DRAIN: wait('pods are being evicted'),
  PODS_LEAVING: wait('pods are terminating, or have yet to leave', 'if this lasts, check the pod'),
  VOLUMES: wait('volumes are still attached or in use', 'if this lasts, check the CSI driver'),
  BUDGET_USED_UP: wait(
    'a PodDisruptionBudget allows no further eviction at the moment',
    'get the other pods of the PodDisruptionBudget ready again',
  ),
  IMPOSSIBLE_BUDGET: needsUser(
    'a PodDisruptionBudget allows no eviction although its pods are healthy',
    'unless its operator opens it during the drain, relax the PodDisruptionBudget',
  ),
  SEVERAL_BUDGETS: needsUser(
    'several PodDisruptionBudgets cover a pod',
    'change the selectors so that only one PodDisruptionBudget covers the pod',
  ),
  EVICTION_BLOCKED: wait(
    'a PodDisruptionBudget or a webhook refused an eviction',
    'the eviction is retried; if this lasts, check what refuses it',
  ),
  EVICTION_THROTTLED: wait(
    'the API server asked to slow down',
    'the eviction is retried after the delay that the server requested',
  ),
  EVICTION_FORBIDDEN: needsUser(
    'the controller may not evict pods',
    'allow the controller to create pods/eviction',
  ),
  EVICTION_ERROR: wait(
    'an eviction failed with an unexpected error',
    'the eviction is retried; if this lasts, repair what the error names',
  ),
  FINALIZER: wait(
    'a finalizer keeps a pod from being deleted',
    'check that the controller responsible for it is running',
  ),
  LONG_GRACE_PERIOD: wait('a pod may take long to terminate', 'allow for that time'),
  NODE_UNREACHABLE: wait(
    'the node does not respond, so its pods may still be running',
    'repair it, or power it off',
  ),
  DRAIN_GIVEN_UP: wait(
    'the drain was canceled, because pods could not leave in time',
    'the node is uncordoned next',
  ),

  // The update and what follows it.
  START: wait('the node is outdated, and becomes a candidate next'),
  SLOT: wait('the node is about to be selected or drained'),
  READY: wait('the node is drained, and its update starts next'),
  AGENT: wait(
    'the update has not reported a result',
    'if this takes too long, check the log of the program that updates the node',
  ),
  UPDATE_SILENT: wait(
    'the process of `runNodeRollout` that updates the node has stopped sending its heartbeat',
    'keep the program running, which repeats the update; or retry it once the old process is gone',
  ),
  FAILED: is(['urgent'], needsUser('the update failed or timed out', retry)),
  OVERDUE: is(
    ['urgent'],
    needsUser(
      'the node is not back in service within `drainTimeout` plus `updateTimeout`, under `roll`',
      'check the node, then wait or retry the update',
    ),
  ),
  UNCONFIRMED: wait(
    'the node reported success, but nothing confirms it',
    'if this lasts, check the log of the program that updates the node',
  ),
  NODE_NOT_READY: wait('the node is updated, but not healthy', 'check its kubelet'),
  NODE_TAINTED: wait('a taint keeps pods off the node', 'check the component that set the taint'),
  MOVE: wait('the node is updated, and returns to service next'),
  NODE_WORSE: is(
    ['proof'],
    wait(
      'the node is degraded after its update or has not passed a check, and counts as failed if that lasts',
      'repair it, or set it aside',
    ),
  ),
  NODE_LOST: is(
    ['proof'],
    wait(
      'the node disappeared during or after its update, and counts as failed if that lasts',
      'bring it back, or set it aside',
    ),
  ),
  NODE_MISSING: wait('the machine has no node', 'if this lasts, check the status of the Machine'),
  REPLACEMENT_BLOCKED: wait(
    'the machine is unhealthy, but is not replaced yet',
    'wait, or repair the node',
  ),
  DELETION: wait('the node, its machine or its deployment is being deleted'),

  // Only as `shownAs`: the ordinary waits of a healthy rollout.
  ASKING: wait('an agent is about to say whether its node is up to date'),
  QUEUED: wait('the node waits for the update of another node to finish'),
  UPDATING: wait('the update is running, and has not timed out'),
  STARTING: wait(
    'the node is back from its update, and its kubelet, devices or pods are still starting',
  ),

  // Nothing is pending.
  DONE: nothingPending('the node is up to date'),
  IDLE: nothingPending('no in-place update is pending'),
} as const satisfies Readonly<Record<string, BlockerCodeEntry>>;
