# Sections of docs/reference/events.md. `Section` in src/pages/events.ts describes the keys.

- heading: '## All pools'
  intro: |
    An Event about a pool is attached to the InPlacePool, or to the pool's first MachineDeployment. Under `roll` and
    `runNodeRollout`, it is attached to the pool's Lease.
  events:
    RolloutStarted:
      about: Pool
      meaning: Nodes of the pool need an update.
    NodesSelected:
      about: Node
      meaning: >-
        The update of the node starts. For a Shoot's pool under this project's controller, the Event is on the pool.
    ReadyForUpdate:
      about: Node
      meaning: The node is drained. `roll` does not record this Event.
    NodeReleased:
      about: Node
      meaning: The node is back in service, or something else has updated the node.
    RolloutCompleted:
      about: Pool
      meaning: No node waits for an update, except nodes that you [hold back](../control/pause.md#skip-a-node).
    RolloutStopped:
      about: Pool
      meaning: >-
        The pool [needs manual action](plugin.md#when-a-pool-needs-manual-action). A new Event follows if the cause
        changes.
    DrainGivenUp:
      about: Node
      meaning: The drain was canceled, and the node returns to service without its update.
    UpdateFailed:
      about: Node
      meaning: The update failed or took too long, the node was deleted, or the node stays degraded.
    UpdateOverdue:
      about: Node or Machine
      meaning: The update has timed out. `roll` does not record this Event.
    NodeUnwritable:
      about: Node
      meaning: >-
        Writes to the node have been refused for 90 seconds. See `NODES_SKIPPED` under
        [Codes](codes.md#waits-that-can-end-by-themselves).
    MarksRepaired:
      about: Node
      meaning: The controller has corrected the node's labels, annotations or cordon, or has rejected a reported result.
    NotificationFailed:
      about: Node
      meaning: A [notification](../control/checks-and-hooks.md#notify-slack) could not be delivered, and is not tried again.
    PoolWarning:
      about: Pool
      meaning: >-
        The policy deletes protected pods or has an entry of `workloadNamespaces` that matches no pod, or an InPlacePool
        has another warning of `validate`. Recorded when the warning appears, and once after a restart.

- heading: '## Pools with Machines'
  intro: |
    This project's controller also records these Events when it [manages a Shoot's Machines](../gardener/controller.md).
  events:
    MachineCreated:
      about: MachineSet
      meaning: The controller has created Machines.
    MachineDeleted:
      about: MachineSet
      meaning: The controller has deleted Machines, because the pool has too many or was removed.
    MachinesMoved:
      about: MachineSet
      meaning: Updated Machines have moved to the MachineSet with the new template.
    FailedMachineDeleted:
      about: MachineSet
      meaning: The controller has deleted a Machine that has failed permanently.
    NodeUnhealthy:
      about: Machine or pool
      meaning: >-
        A Machine's health has changed, the preservation of a failed Machine begins or ends, or a node now counts as
        failed.
    StrategyNotSupported:
      about: MachineDeployment
      meaning: Nothing scales, repairs or updates the pool, because its strategy is not `InPlaceUpdate`. Repeated every 30 minutes.
