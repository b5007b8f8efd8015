/**
 * Labels, annotations, conditions and taints that the actors of an in-place update exchange, in
 * both vocabularies.
 *
 * @source machine-controller-manager and gardener-node-agent; GEP-0031
 */
export const marks = {
  /** Node label, set by the controller. The node needs an update. The value does not matter. */
  candidate: 'node.machine.sapcloud.io/candidate-for-update',
  /**
   * Node label, set by you or the controller. Selects the node for its update, as
   * `kubectl inplace select` does in a manual pool. Any value selects the node, even `false`.
   */
  selected: 'node.machine.sapcloud.io/selected-for-update',
  /**
   * Node label, set by the node agent or the controller. The result of the update: `successful` or
   * `failed`. Vocabulary: `shipped`.
   */
  updateResult: 'node.machine.sapcloud.io/update-result',
  /**
   * Node annotation, set by the node agent or the controller. Why the update failed. Vocabulary:
   * `shipped`.
   */
  updateFailedReason: 'node.machine.sapcloud.io/update-failed-reason',
  /**
   * Node condition, set by the controller. Its reason shows the phase of the update.
   * `ReadyForUpdate` lets the agent start. Vocabulary: `shipped`.
   */
  inPlaceCondition: 'InPlaceUpdate',
  /**
   * Node label, set by the controller. The node is drained, and the agent may start. Vocabulary:
   * `gep`.
   */
  readyForUpdate: 'node.machine.sapcloud.io/ready-for-update',
  /**
   * Node label, set by other implementations of GEP-0031. A second spelling of `ready-for-update`,
   * which this project only reads.
   */
  readyToUpdate: 'node.machine.sapcloud.io/ready-to-update',
  /** Node label, set by the node agent. The update succeeded. Vocabulary: `gep`. */
  updateSuccessful: 'node.machine.sapcloud.io/update-successful',
  /** Node label, set by the node agent or the controller. The update failed. Vocabulary: `gep`. */
  updateFailed: 'node.machine.sapcloud.io/update-failed',
  /**
   * Node annotation, set by the node agent or the controller. Why the update failed. Vocabulary:
   * `gep`.
   */
  updateFailureMessage: 'node.machine.sapcloud.io/update-failure-message',
  /** Machine label, set by Gardener. The name of the machine's Node. */
  machineNode: 'node',
  /** Node label, set by Gardener. The name of the node's Machine. */
  nodeMachineName: 'node.gardener.cloud/machine-name',
  /**
   * MachineSet and Machine label, set by the controller. Tells the MachineSets of a
   * MachineDeployment apart.
   */
  templateHash: 'machine-template-hash',
  /**
   * MachineSet label, set by the controller. The MachineSet creates no machines. The value does not
   * matter.
   */
  scaleUpDisabled: 'node.machine.sapcloud.io/scale-up-disabled',
  /**
   * MachineSet label, set by Gardener. `True` stops the creation of machines while too many exist.
   */
  freeze: 'freeze',
  /**
   * Machine label, set by you. With `True`, the next drain deletes pods instead of evicting them.
   */
  forceDrain: 'force-drain',
  /**
   * Machine or Node annotation, set by you or Gardener. `now` keeps a machine for inspection at
   * once, and `when-failed` once it fails. The controller sets `auto-preserved`. `false` ends the
   * preservation and prevents a new one. The Node's value takes precedence.
   */
  preserve: 'node.machine.sapcloud.io/preserve',
  /**
   * Machine annotation, set by Gardener. When a MachineSet shrinks, machines with a lower number
   * are deleted first. Default: 3.
   */
  machinePriority: 'machinepriority.machine.sapcloud.io',
  /**
   * MachineDeployment annotation, set by the cluster autoscaler. The machines to delete, as
   * `<machine>~<time>`, separated by commas. `replicas` does not count them.
   */
  triggerDeletion: 'node.machine.sapcloud.io/trigger-deletion-by-mcm',
  /**
   * MachineSet and MachineDeployment annotation, set by the controller. The number of the machine
   * template, counting up.
   */
  revision: 'deployment.kubernetes.io/revision',
  /** MachineSet annotation, set by the controller. Earlier revisions that had the same template. */
  revisionHistory: 'deployment.kubernetes.io/revision-history',
  /**
   * MachineSet annotation, set by the controller. The replicas of the MachineDeployment when the
   * MachineSet was last scaled.
   */
  desiredReplicas: 'deployment.kubernetes.io/desired-replicas',
  /**
   * MachineSet annotation, set by the controller. The desired replicas plus the surge. In-place
   * updates add no surge.
   */
  maxReplicas: 'deployment.kubernetes.io/max-replicas',
  /**
   * Node annotation, set by the controller. `true` keeps the cluster autoscaler from removing the
   * node.
   */
  autoscalerScaleDownDisabled: 'cluster-autoscaler.kubernetes.io/scale-down-disabled',
  /**
   * Node annotation, set by the controller. `true` means that the controller added
   * `scale-down-disabled`, and may remove it.
   */
  autoscalerScaleDownDisabledByUs: 'cluster-autoscaler.kubernetes.io/scale-down-disabled-by-mcm',
  /**
   * Node taint, set by the controller. `NoSchedule` after an update, with `taintAfterUpdate`.
   * Another component removes the taint once critical DaemonSets run.
   */
  criticalComponentsTaint: 'node.gardener.cloud/critical-components-not-ready',
  /**
   * Node taint and MachineSet annotation, set by the controller. `PreferNoSchedule` steers pods
   * away from outdated nodes. The annotation says that the set's nodes have the taint. The taint
   * stays during a pause or a hold, and `roll` does not set it. Do not remove it in a Shoot, or
   * Gardener's reconciliation fails.
   */
  preferNoSchedule: 'deployment.machine.sapcloud.io/prefer-no-schedule',
  /**
   * Node, MachineDeployment and Secret label, set by Gardener. The name of the Shoot's worker pool.
   */
  pool: 'worker.gardener.cloud/pool',
  /**
   * Machine label, set by Gardener. The name of the Worker resource, in pools that are updated in
   * place.
   */
  workerName: 'worker.gardener.cloud/name',
  /**
   * Node label, set by Gardener. The Secret with the OperatingSystemConfig that the node's agent
   * applies.
   */
  nodeAgentSecretName: 'worker.gardener.cloud/gardener-node-agent-secret-name',
  /** Node label, set by the node agent. The Kubernetes version of the node, in a Shoot's pool. */
  kubernetesVersion: 'worker.gardener.cloud/kubernetes-version',
  /**
   * Node annotation, set by the node agent. The checksum of the OperatingSystemConfig that was
   * applied.
   */
  appliedChecksum: 'checksum/cloud-config-data',
  /** Secret annotation, set by Gardener. The checksum of `osc.yaml`. */
  secretChecksum: 'checksum/data-script',
  /**
   * Secret annotation, set by Gardener. `true` on the control plane pool of a self-hosted Shoot,
   * whose nodes apply changes one after another. This project's agent refuses such a Secret.
   */
  serialReconciliation: 'reconciliation.osc.node-agent.gardener.cloud/serial',
  /**
   * Node annotation, set by Gardener. How long the agent waits before it applies a changed Secret.
   */
  reconciliationDelay: 'node-agent.gardener.cloud/reconciliation-delay',
  /**
   * Node annotation, set by the node agent. The OS version whose update command was started.
   * Vocabulary: `shipped`.
   */
  updatingOsVersion: 'node-agent.gardener.cloud/updating-operating-system-version',
  /** Node label, set by the cloud provider. The node's zone, which the policy's `order` uses. */
  zone: 'topology.kubernetes.io/zone',
  /**
   * Node label, set by the cluster's installer. Nodes with this label are updated one at a time.
   * The value does not matter.
   */
  controlPlane: 'node-role.kubernetes.io/control-plane',
  /**
   * Node label, set by the controller. `true` takes the node out of load balancers, with
   * `loadBalancerDelay`. The controller removes only a label that it set. A node that has the label
   * already keeps its value, and is drained without the delay. Calico obeys only `true`, not
   * kubeadm's empty value.
   */
  excludeFromLoadBalancers: 'node.kubernetes.io/exclude-from-external-load-balancers',
  // Beyond both vocabularies.
  /**
   * Node annotation, set by the controller. Who cordoned the node. The controller undoes only its
   * own cordons. You set `way-back` when you move an application back to old nodes.
   */
  cordonOwner: 'inplace.gardener.cloud/cordoned-by',
  /** Node annotation, set by the controller. Identifies what the node is being updated to. */
  target: 'inplace.gardener.cloud/target',
  /** Node annotation, set by the controller. When the node was selected, in RFC 3339. */
  selectedSince: 'inplace.gardener.cloud/selected-since',
  /**
   * Node annotation, set by the controller. The previous value of `scale-down-disabled`, to restore
   * after the update.
   */
  autoscalerPrevious: 'inplace.gardener.cloud/autoscaler-previous',
  /**
   * Node annotation, set by the controller. The update that the agent may start, as
   * `<target>@<since>`. A ready label or condition from another update is stale. With the
   * vocabulary `gep`, the Machine gets the annotation first, so that writes based on an older
   * Machine fail.
   */
  readyFor: 'inplace.gardener.cloud/ready-for',
  /**
   * Node annotation, set by the controller. When the agent was allowed to start, in RFC 3339. The
   * update timeout counts from then.
   */
  readySince: 'inplace.gardener.cloud/ready-since',
  /**
   * Node annotation, set by the node agent. The current or last attempt to update the node, as
   * JSON.
   */
  attempt: 'inplace.gardener.cloud/attempt',
  /**
   * Node annotation, set by the controller. The last update that finished or was canceled, as
   * `<target>@<since>`.
   */
  lastUpdate: 'inplace.gardener.cloud/last-update',
  /**
   * Node annotation, set by the controller. The target that the last update reached, on a node
   * without a Machine.
   */
  reachedTarget: 'inplace.gardener.cloud/reached-target',
  /**
   * Node annotation, set by `runNodeRollout`. The target that each rollout has reached, as
   * `<namespace>/<Lease>=<target>`, separated by spaces. It keeps the last 50 rollouts.
   */
  reachedTargets: 'inplace.gardener.cloud/reached-targets',
  /**
   * Node annotation, set by the controller. How many times in a row the agent reported success for
   * the wrong target.
   */
  rejectedResults: 'inplace.gardener.cloud/rejected-results',
  /**
   * Node annotation, set by the controller. When and why a drain was canceled: an RFC 3339 time, a
   * space and the reason. Remove it to try the drain again at once.
   */
  drainRefused: 'inplace.gardener.cloud/drain-refused',
  /**
   * Node annotation, set by the controller. The progress of a slow drain and what blocks it, in an
   * internal JSON format.
   */
  drain: 'inplace.gardener.cloud/drain',
  /**
   * Node annotation, set by the node agent or the controller. Lets a control plane node reboot only
   * while the others are healthy. The controller writes `ask`, the agent writes `asked` and waits,
   * and the controller answers `seen TIME` and then `agreed`. Without the annotation, the agent
   * does not wait.
   */
  reboot: 'inplace.gardener.cloud/reboot',
  /**
   * Node annotation, set by you. `true` allows the update of a node that is one of only two etcd
   * members. etcd is down during that update.
   */
  acceptEtcdOutage: 'inplace.gardener.cloud/accept-etcd-outage',
  /**
   * Node annotation, set by the controller. Until when the drain waits for the node to leave its
   * load balancers, in RFC 3339.
   */
  drainNotBefore: 'inplace.gardener.cloud/drain-not-before',
  /**
   * Node annotation, set by the controller. Says that the controller took the node out of load
   * balancers, and will put it back. Remove it to keep the node out after its update.
   */
  excludedByUs: 'inplace.gardener.cloud/excluded-from-load-balancers',
  /**
   * Node annotation, set by the controller. Since when a node without a Machine has been waiting
   * for its update, in RFC 3339.
   */
  waitingSince: 'inplace.gardener.cloud/waiting-since',
  /**
   * Node annotation, set by the controller. The InPlacePool whose update left the node unhealthy.
   * The annotation stays when the pool is deleted, in case the pool is created again.
   */
  ill: 'inplace.gardener.cloud/ill',
  /**
   * Node annotation, set by Gardener. The node's agent asks gardenlet for a drain. This project
   * leaves such nodes to gardenlet.
   */
  gardenletNeedsDrain: 'in-place-update.node-agent.gardener.cloud/needs-drain',
  /**
   * Node annotation, set by Gardener. When gardenlet began to drain the node, in RFC 3339. This
   * project leaves such nodes to gardenlet.
   */
  gardenletDrainStart: 'in-place-update.node-agent.gardener.cloud/drain-start-time',
  /**
   * Node taint, set by the controller. `NoSchedule` keeps new pods off the node while its jobs
   * finish before the drain. The value names who set the taint. The taint can be set hours before a
   * window opens or a soak ends. A DaemonSet that does not tolerate it cannot replace its pod
   * meanwhile.
   */
  closed: 'inplace.gardener.cloud/closed',
  /**
   * Node annotation, set by the controller. The keys of the taints that the node had when it was
   * selected, separated by commas.
   */
  taintsBefore: 'inplace.gardener.cloud/taints-before',
  /**
   * Node annotation, set by the node agent. Says in words which changes wait for the drain, or why
   * a config cannot be applied.
   */
  heldBack: 'inplace.gardener.cloud/held-back',
  /**
   * Node annotation, set by the node agent. Whether the agent has downloaded what the update needs,
   * or why not, as JSON. The `state` is `waiting`, `staging`, `staged`, `skipped` or `failed`.
   */
  staging: 'inplace.gardener.cloud/staging',
  /**
   * Node annotation, set by the controller. Asks the agent to download what the update needs at
   * once, including the operating system. The value is JSON with the rollout's owner.
   */
  stagingRequest: 'inplace.gardener.cloud/staging-request',
  /**
   * Node annotation, set by you. If a selected node is in several manual InPlacePools, names the
   * pool that is meant, as `kubectl inplace select --pool` does. Without the annotation, any of the
   * pools may update the node.
   */
  selectedFor: 'inplace.gardener.cloud/selected-for',
  /**
   * Node annotation, set by you. With `always`, the agent of a Shoot's node downloads a new
   * operating system without waiting for the rollout. With `never`, the agent downloads nothing
   * before the drain.
   */
  stagingMode: 'inplace.gardener.cloud/staging-mode',
  /**
   * Node annotation, set by you or a repair tool. Makes the node's InPlacePool update it once. The
   * value is `true` or a reason, and starts with `pool=NAME` if several pools select the node. The
   * agent removes it when the update has succeeded. An empty value, `false`, `no`, `off` and `0`
   * request nothing. A value that is set or changed during an update brings another update, so a
   * tool must limit its attempts.
   */
  updateRequest: 'inplace.gardener.cloud/update-request',
  /**
   * Node annotation, set by the node agent. The last result of an InPlacePool's `upToDate` command,
   * as JSON.
   */
  hostReport: 'inplace.gardener.cloud/host-report',
  /**
   * InPlacePool annotation, set by you. Allows you to change `kubernetesVersion` to this version
   * before the running rollout is complete.
   */
  forceVersion: 'inplace.gardener.cloud/force-kubernetes-version',
  /**
   * Node annotation, set by the node agent. What keeps the agent from working. Removed when the
   * problems are over. A JSON list of up to ten entries with `code`, `place`, `detail`, `help` and
   * `since`. If the agent cannot patch the Node, its problems appear only in its log.
   */
  agentProblems: 'inplace.gardener.cloud/agent-problems',
  /**
   * MachineSet annotation, set by the controller. When machines were last moved to the MachineSet,
   * in RFC 3339.
   */
  lastMove: 'inplace.gardener.cloud/last-move',
  /**
   * MachineSet annotation, set by the controller. When the set's template became the desired
   * template, and which config the agents had then: `<revision> <RFC 3339> <checksum>`.
   */
  wantedSince: 'inplace.gardener.cloud/wanted-since',
  /**
   * MachineDeployment annotation, set by the controller. The stored state of the rollout, such as
   * the selected nodes.
   */
  poolRecord: 'inplace.gardener.cloud/pool-record',
  /**
   * Lease label and annotation, set by `runNodeRollout`. The label lets the plugin find the pool.
   * The annotation describes the pool, as JSON.
   */
  nodesPool: 'inplace.gardener.cloud/nodes-pool',
  /**
   * Lease annotation, set by you. `true` pauses a pool under `runNodeRollout`, as
   * `kubectl inplace pause` does.
   */
  paused: 'inplace.gardener.cloud/paused',
} as const;

/**
 * Reasons of the shipped `InPlaceUpdate` node condition, in order of progress. The last two are
 * alternatives.
 */
export type InPlaceReason =
  | 'CandidateForUpdate'
  | 'SelectedForUpdate'
  | 'DrainSuccessful'
  | 'ReadyForUpdate'
  | 'UpdateSuccessful'
  | 'UpdateFailed';

/** Annotations on a Shoot. */
export const operations = {
  /**
   * Shoot annotation, set by you. Operations that Gardener runs at once, separated by `;`. The
   * operation `force-in-place-update`, as the whole value, allows a change to a pool whose update
   * is pending.
   */
  annotation: 'gardener.cloud/operation',
  /** Shoot annotation, set by you. Operations that Gardener runs in the next maintenance window. */
  maintenanceAnnotation: 'maintenance.gardener.cloud/operation',
  /**
   * Operation that lifts the lock on pools whose update is pending; counts only when it is the
   * whole annotation (V-SHOOT-18).
   */
  force: 'force-in-place-update',
  /**
   * Shoot annotation, set by you. `true` is how GEP-0031 spells the operation
   * `force-in-place-update`. Validation accepts it only with the vocabulary `gep`. With Gardener,
   * use `gardener.cloud/operation`.
   */
  gepForceAnnotation: 'shoot.gardener.cloud/force-in-place-update',
} as const;
