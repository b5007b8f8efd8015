# Sections of docs/reference/codes.md. `Section` in ../src/pages/codes.ts describes the keys.

- heading: '## Why a node or pool waits'
  intro: |
    `kubectl inplace status` and `kubectl inplace explain` show one of these reason codes for each node and pool, together with the
    exact cause and the command that helps. The same codes are the `reason` label of the [metrics](metrics.md). Conditions and Events
    write them in CamelCase, such as `CanaryFailed`. In the libraries, the list is `blockerCodes`, and a reason is the `code` of a
    `Blocker`.

    While a wait is an ordinary part of a rollout, the plugin shows `ASKING`, `QUEUED`, `DRAIN`, `UPDATING` or `STARTING` instead of
    the exact code. For example, a drain that waits for a PodDisruptionBudget shows `DRAIN` for five minutes, and then
    `BUDGET_USED_UP`. JSON output has both, as `shownAs` and `code`. The general codes `OUT_OF_SERVICE` and `MANAGED_ELSEWHERE` appear
    under `kubectl inplace roll` (`roll` below) and where only the nodes can be read. `POLICY` appears only as the `selection` of a
    pool.

    A canary is a node that is updated before all others, and the soak is the time for which the canary must stay healthy. A wave is a
    group of nodes that are updated together. A candidate is a node that needs an update.

- heading: '### Manual action is needed at once'
  intro: |
    With these codes, the pool reports at once that it [needs manual action](plugin.md#when-a-pool-needs-manual-action). The pool also
    does so for any node that counts as failed, whatever the node's code.
  table: urgent

- heading: '### Planned waits'
  intro: |
    These waits never make a pool report that it needs manual action. A soak stops counting as planned when it has to start again.
    `AGENT` counts as planned until the update times out. `OTHER_POOL_FIRST` counts as planned while the other pool exists and needs
    no manual action.
  table: planned

- heading: '### Waits that you have to end'
  intro: |
    After an hour without progress, the pool reports that it needs manual action.
  table: person

- heading: '### Waits that can end by themselves'
  intro: |
    If one of these lasts for an hour without progress, the pool reports that it needs manual action.
  table: wait

- heading: '### Nothing is pending'
  table: none

- heading: '## Warnings about a pool'
  intro: |
    The plugin prints these warnings with the status or the forecast of a pool. In the libraries, they are the `code` of a
    `PoolWarning` or the `caveats` of a forecast.
  union: rollout/src/core/status/warnings.ts
  codes:
    POLICY_IGNORED:
      meaning: >-
        In a forecast: machine-controller-manager runs the pool. Unlike the forecast, it ignores policies, holds and do-not-disturb
        annotations.
    NOT_REPORTED:
      meaning: 'In a forecast: some agents have not reported yet, so the forecast assumes that their nodes need the update.'
    WAVE_TOO_LARGE:
      meaning: >-
        In `drain-check` and `simulate`: the pool may take more nodes at once than the cluster or a zone can spare, so evicted pods
        may stay Pending.
      fix: Lower `maxUnavailable`, limit each zone with `maxUnavailablePer`, or add nodes.

- heading: '## Findings of drain-check'
  intro: |
    [`kubectl inplace drain-check`](commands.md#drain-check) reports these codes for pods. A finding _blocks_ the drain if waiting
    does not help. It _delays_ if the drain or a short job only takes longer. It _disrupts_ if the workload loses data or
    availability.
  union: rollout/src/drain/risks.ts

- heading: '## Findings of lint'
  intro: |
    [`kubectl inplace lint`](commands.md#lint) reports these codes for stale or contradictory [labels and annotations](labels.md) on
    nodes.
  union: node-state/src/node/lint.ts
