# Copied from examples/alerts.yaml by `npm run generate`.
# Prometheus rules for gardener-inplace. The first group is for every kind of pool. Remove the other
# groups for programs that you do not run. Each runbook_url is a path in the repository. Put the
# address of your copy before it.
groups:
  - name: gardener-inplace
    # Only the leader reports a pool, and drains evict the leader. So these rules drop the labels
    # pod and instance, and while no pod reports a pool, they use its last value for ten minutes.
    # Their order matters: a rule that reads ALERTS leaves a fault to an earlier one. The reason of
    # a pool is no label, because each change of it would start the alert's clock again.
    rules:
      - alert: InPlaceNodeFailed
        expr: |-
          max without (pod, instance, state) (
            gardener_inplace_node_reason{state="failed"}
            or last_over_time(gardener_inplace_node_reason{state="failed"}[10m])
              and ignoring (node, reason) last_over_time(gardener_inplace_pool_nodes{state="failed"}[10m]) > 0
              unless on (cluster, namespace, job, pool) gardener_inplace_rollout_state
          ) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: >-
            Node {{ $labels.node }} of pool {{ $labels.pool }} failed to update ({{ $labels.reason }}).
          description: |-
            {{- $flags := "" }}{{ if match "/" $labels.pool }}{{ $flags = reReplaceAll "(.+)/.+" " -n $1" $labels.pool }}{{ end -}}
            See the cause, and what to do about it:
              kubectl inplace explain {{ $labels.node }}{{ $flags }}
            {{- if eq $labels.reason "FAILED" "OVERDUE" }}
            Once you have fixed the cause:
              kubectl inplace retry {{ $labels.node }}{{ $flags }}
            {{- end }}
          runbook_url: docs/monitor.md#inplacenodefailed
      - alert: InPlaceRolloutStopped
        expr: |-
          (
            max without (pod, instance) (gardener_inplace_rollout_state{state="stopped"})
            or max without (pod, instance) (last_over_time(gardener_inplace_rollout_state{state="stopped"}[10m]))
          ) == 1
          unless on (cluster, namespace, job, pool) ALERTS{alertname="InPlaceNodeFailed"}
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: >-
            The rollout of pool {{ $labels.pool }} has stopped
            {{- with printf "gardener_inplace_pool_problem{namespace=%q, job=%q, pool=%q} == 1" $labels.namespace $labels.job $labels.pool | query }}
            ({{ first . | label "reason" }}{{ with first . | label "node" }} on node {{ . }}{{ end }}){{ end }}.
          description: &explain-pool |-
            See the cause, and what to do about it:
              kubectl inplace explain {{ reReplaceAll "(.+)/(.+)" "$2 -n $1" $labels.pool }}
          runbook_url: docs/monitor.md#inplacerolloutstopped
      - alert: InPlaceRolloutNeedsPerson
        expr: |-
          (
            max without (pod, instance) (gardener_inplace_rollout_needs_person)
            or max without (pod, instance) (last_over_time(gardener_inplace_rollout_needs_person[10m]))
          ) == 1
          unless on (cluster, namespace, job, pool) ALERTS{alertname="InPlaceNodeFailed"}
          unless on (cluster, namespace, job, pool) ALERTS{alertname="InPlaceRolloutStopped"}
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: >-
            Pool {{ $labels.pool }} needs manual action
            {{- with printf "gardener_inplace_pool_problem{namespace=%q, job=%q, pool=%q} == 1" $labels.namespace $labels.job $labels.pool | query }}
            ({{ first . | label "reason" }}{{ with first . | label "node" }} on node {{ . }}{{ end }}){{ end }},
            while other nodes are still being updated.
          description: *explain-pool
          runbook_url: docs/monitor.md#inplacerolloutneedsperson
      - alert: InPlaceRolloutStalled
        expr: |-
          (
            max without (pod, instance) (gardener_inplace_nodes{phase="Draining"})
            or max without (pod, instance) (last_over_time(gardener_inplace_nodes{phase="Draining"}[10m]))
          ) > 0
          unless on (cluster, namespace, job, pool) changes(gardener_inplace_nodes{phase="Idle"}[30m]) > 0
          unless on (cluster, namespace, job, pool) ALERTS{alertname=~"InPlaceRolloutStopped|InPlaceRolloutNeedsPerson"}
        for: 90m # A drain that makes no progress at all stops the pool after an hour.
        labels: { severity: warning }
        annotations:
          summary: >-
            Nodes of pool {{ $labels.pool }} are draining, but none finishes
            {{- with printf "gardener_inplace_node_reason{namespace=%q, job=%q, pool=%q, state='updating'} == 1" $labels.namespace $labels.job $labels.pool | query | sortByLabel "node" }}
            ({{ first . | label "reason" }} on node {{ first . | label "node" }}){{ end }}.
          description: *explain-pool
          runbook_url: docs/monitor.md#inplacerolloutstalled
      - alert: InPlaceRolloutWaiting
        expr: |-
          (
            max without (pod, instance) (gardener_inplace_rollout_state{state="waiting"})
            or max without (pod, instance) (last_over_time(gardener_inplace_rollout_state{state="waiting"}[10m]))
          ) == 1
        for: 8d # Raise this if your windows are more than a week apart.
        labels: { severity: warning }
        annotations:
          summary: >-
            No node of pool {{ $labels.pool }} could start for a week
            {{- with printf "gardener_inplace_pool_blocker{namespace=%q, job=%q, pool=%q} == 1" $labels.namespace $labels.job $labels.pool | query }}
            ({{ first . | label "reason" }}){{ end }}.
          description: *explain-pool
          runbook_url: docs/monitor.md#inplacerolloutwaiting
  - name: gardener-inplace-controller
    rules:
      - alert: InPlaceControllerDown
        expr: |-
          count by (namespace) (up{job="gardener-inplace-controller"})
          unless on (namespace) leader_election_master_status{name="gardener-inplace-controller"} == 1
          or absent(up{job="gardener-inplace-controller"})
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: No controller is active{{ with $labels.namespace }} in namespace {{ . }}{{ end }}, so no node is updated or uncordoned.
          description: &read-controller-log |-
            Look at its pods:
              kubectl get pods {{ with $labels.namespace }}-n {{ . }}{{ else }}-A{{ end }} -l app.kubernetes.io/name=gardener-inplace-controller
            {{- with $labels.namespace }}
            Read their logs:
              kubectl logs -n {{ . }} -l app.kubernetes.io/name=gardener-inplace-controller --prefix --tail=50
            {{- end }}
          runbook_url: docs/monitor.md#inplacecontrollerdown
      - alert: InPlaceRequestsFailing
        # Some requests fail whenever a control plane node reboots.
        expr: |-
          sum without (pod, instance, method) (
            rate(rest_client_requests_total{job="gardener-inplace-controller", code=~"401|403"}[15m])
            or rate(rest_client_requests_total{job="gardener-inplace-controller", code=~"5..|<error>"}[2m])
          ) > 0
          unless on (namespace) ALERTS{alertname="InPlaceControllerDown", alertstate="firing"}
        for: 25m
        labels: { severity: warning }
        annotations:
          summary: The controller's requests to {{ $labels.host }} keep failing ({{ $labels.code }}).
          description: *read-controller-log
          runbook_url: docs/monitor.md#inplacerequestsfailing
  - name: gardener-inplace-conductor
    rules:
      - alert: InPlaceConductorDown
        expr: |-
          count by (namespace, job) (last_over_time(up{job=~"inplace-conductor-.+"}[1d]))
          unless on (namespace, job) gardener_inplace_rollout_state
          or absent_over_time(up{job=~"inplace-conductor-.+"}[1d])
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: >-
            {{ with $labels.job }}The roll Deployment of pool {{ reReplaceAll "^inplace-conductor-" "" . }} is not running,
            or cannot read its pool
            {{- else }}No Deployment of kubectl inplace roll is running{{ end }}.
          description: &read-conductor-log |-
            {{- if $labels.job -}}
            Read its log:
              kubectl logs {{ with $labels.namespace }}-n {{ . }} {{ end }}deployment/{{ $labels.job }} --tail=50
            {{- else -}}
            Look for Deployments named inplace-conductor-POOL:
              kubectl get deployments -A
            {{- end }}
          runbook_url: docs/monitor.md#inplaceconductordown
      - alert: InPlaceConductorFailing
        expr: |-
          sum by (namespace, job) (
            rate(rest_client_requests_total{job=~"inplace-conductor-.+", code=~"400|401|403|422|5..|<error>"}[15m])
            or rate(controller_runtime_reconcile_errors_total{job=~"inplace-conductor-.+"}[15m])
          ) > 0
          unless on (namespace, job) ALERTS{alertname="InPlaceConductorDown", alertstate="firing"}
        for: 25m # The range is 15m because a node that refuses writes is tried again only every ten minutes.
        labels: { severity: warning }
        annotations:
          summary: >-
            Requests or reconciles of the roll Deployment of pool {{ reReplaceAll "^inplace-conductor-" "" $labels.job }} keep failing.
          description: *read-conductor-log
          runbook_url: docs/monitor.md#inplaceconductorfailing
  - name: gardener-inplace-admission
    rules:
      - alert: InPlaceWebhookDown
        expr: absent(up{job="gardener-inplace-admission"} == 1)
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: The webhook is down. Gardener's objects cannot be written, and InPlacePools are stored unchecked.
          description: &read-webhook-log |-
            Look at its pods:
              kubectl get pods {{ with $labels.namespace }}-n {{ . }}{{ else }}-A{{ end }} -l app.kubernetes.io/name=gardener-inplace-admission
            {{- with $labels.namespace }}
            Read their logs:
              kubectl logs -n {{ . }} -l app.kubernetes.io/name=gardener-inplace-admission --prefix --tail=50
            {{- end }}
          runbook_url: docs/monitor.md#inplacewebhookdown
      - alert: InPlaceWebhookErrors
        expr: |-
          sum without (pod, instance) (
            rate(controller_runtime_webhook_requests_total{job="gardener-inplace-admission", code=~"5.."}[5m])
          ) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The webhook cannot answer {{ $labels.webhook }} ({{ $labels.code }}).
          description: *read-webhook-log
          runbook_url: docs/monitor.md#inplacewebhookerrors
      - alert: InPlaceWebhookCacheStale
        expr: |-
          (
            max without (pod, instance) (gardener_inplace_cache_stale{job="gardener-inplace-admission"})
            or max without (pod, instance) (last_over_time(gardener_inplace_cache_stale{job="gardener-inplace-admission"}[2m]))
          ) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The webhook cannot watch {{ $labels.name }}.
          description: *read-webhook-log
          runbook_url: docs/monitor.md#inplacewebhookcachestale
