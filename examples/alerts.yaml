# Prometheus rules for gardener-inplace; see docs/operate.md. The first group is for every kind of pool.
# Remove the other groups for programs that you do not run.
groups:
  - name: gardener-inplace
    rules:
      - alert: InPlaceNodeFailed
        # Without these labels, an alert outlasts a change of the leader.
        expr: max without (pod, instance) (gardener_inplace_nodes{phase="Failed"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: A node of {{ $labels.pool }} failed to update. Run kubectl inplace status.
      - alert: InPlaceRolloutStalled
        expr: >-
          max without (pod, instance) (gardener_inplace_nodes{phase="Draining"}) > 0
          and on (pool) changes(gardener_inplace_nodes{phase="Idle"}[30m]) == 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: Nodes of {{ $labels.pool }} are draining, but none finishes. Run kubectl inplace explain.
      - alert: InPlaceRolloutStopped
        expr: max without (pod, instance) (gardener_inplace_rollout_state{state="stopped"}) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The rollout of {{ $labels.pool }} has stopped. Run kubectl inplace status.
      - alert: InPlaceRolloutNeedsPerson
        expr: >-
          max without (pod, instance) (gardener_inplace_rollout_needs_person) == 1
          unless ignoring (state, pod, instance) gardener_inplace_rollout_state{state="stopped"} == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Nodes of {{ $labels.pool }} are still being updated, but the pool needs a person. Run kubectl inplace status.
      - alert: InPlaceRolloutWaiting
        expr: max without (pod, instance) (gardener_inplace_rollout_state{state="waiting"}) == 1
        for: 8d # Raise this if your windows are more than a week apart.
        labels: { severity: warning }
        annotations:
          summary: No node of {{ $labels.pool }} could start for a week. Run kubectl inplace explain.
  - name: gardener-inplace-controller
    rules:
      - alert: InPlaceControllerDown
        expr: >-
          count by (namespace) (up{job="gardener-inplace-controller"})
          unless on (namespace) leader_election_master_status{name="gardener-inplace-controller"} == 1
          or absent(up{job="gardener-inplace-controller"})
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: No controller is active. Read the logs of its pods.
      - alert: InPlaceRequestsFailing
        # Some requests fail whenever a control plane node reboots.
        expr: >-
          rate(rest_client_requests_total{job="gardener-inplace-controller", code=~"401|403"}[15m]) > 0
          or rate(rest_client_requests_total{job="gardener-inplace-controller", code=~"5..|<error>"}[2m]) > 0
        for: 25m
        labels: { severity: warning }
        annotations:
          summary: Requests to {{ $labels.host }} keep failing. Check the network, credentials and roles.
  - name: gardener-inplace-conductor
    rules:
      - alert: InPlaceConductorDown
        expr: >-
          count by (job) (last_over_time(up{job=~"inplace-conductor-.+"}[1d]))
          unless on (job) gardener_inplace_rollout_state
          or absent_over_time(up{job=~"inplace-conductor-.+"}[1d])
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: A conductor is not running, or cannot read its pool. Check its Deployment and its log.
      - alert: InPlaceConductorFailing
        expr: >-
          sum by (job) (
          rate(rest_client_requests_total{job=~"inplace-conductor-.+", code=~"400|401|403|422|5..|<error>"}[15m])
          or rate(controller_runtime_reconcile_errors_total{job=~"inplace-conductor-.+"}[15m])) > 0
        for: 25m # The range is 15m because a node that refuses writes is tried again only every ten minutes.
        labels: { severity: warning }
        annotations:
          summary: Requests or reconciles of {{ $labels.job }} keep failing. Read its Events and its log.
  - name: gardener-inplace-admission
    rules:
      - alert: InPlaceWebhookDown
        expr: absent(up{job="gardener-inplace-admission"} == 1)
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: The webhook is down. Gardener's objects cannot be written, and InPlacePools are stored unchecked.
      - alert: InPlaceWebhookErrors
        expr: rate(controller_runtime_webhook_requests_total{job="gardener-inplace-admission", code=~"5.."}[5m]) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The webhook cannot answer {{ $labels.webhook }}. Read its log.
      - alert: InPlaceWebhookCacheStale
        expr: gardener_inplace_cache_stale{job="gardener-inplace-admission"} == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The webhook cannot watch {{ $labels.name }}. Check the network, credentials and roles.
