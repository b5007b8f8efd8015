# What each alert of examples/alerts.yaml says, run by promtool.
rule_files: [alerts.yaml]
tests:
  - name: a failed node is named with its reason, and is to be retried only if that can help
    interval: 1m
    input_series:
      - series: gardener_inplace_node_reason{pool="reboot", node="metal-2", state="failed", reason="FAILED"}
        values: 1x10
      - series: gardener_inplace_node_reason{pool="shoot--a/gpu", node="gpu-1", state="failed", reason="OVERDUE"}
        values: 1x10
      - series: gardener_inplace_node_reason{pool="reboot", node="metal-3", state="failed", reason="NODE_LOST"}
        values: 1x10
      - series: gardener_inplace_node_reason{pool="reboot", node="metal-4", state="updating", reason="AGENT"}
        values: 1x10
    alert_rule_test:
      - eval_time: 10m
        alertname: InPlaceNodeFailed
        exp_alerts:
          - exp_labels: { severity: warning, pool: reboot, node: metal-2, reason: FAILED }
            exp_annotations:
              summary: Node metal-2 of pool reboot failed to update (FAILED).
              description: |-
                See the cause, and what to do about it:
                  kubectl inplace explain metal-2
                Once you have fixed the cause:
                  kubectl inplace retry metal-2
              runbook_url: docs/monitor.md#inplacenodefailed
          - exp_labels: { severity: warning, pool: shoot--a/gpu, node: gpu-1, reason: OVERDUE }
            exp_annotations:
              summary: Node gpu-1 of pool shoot--a/gpu failed to update (OVERDUE).
              description: |-
                See the cause, and what to do about it:
                  kubectl inplace explain gpu-1 -n shoot--a
                Once you have fixed the cause:
                  kubectl inplace retry gpu-1 -n shoot--a
              runbook_url: docs/monitor.md#inplacenodefailed
          - exp_labels: { severity: warning, pool: reboot, node: metal-3, reason: NODE_LOST }
            exp_annotations:
              summary: Node metal-3 of pool reboot failed to update (NODE_LOST).
              description: |-
                See the cause, and what to do about it:
                  kubectl inplace explain metal-3
              runbook_url: docs/monitor.md#inplacenodefailed

  - name: an alert about a pool names its reason, and its node if it has one
    interval: 1m
    input_series:
      - series: gardener_inplace_rollout_state{namespace="a", job="b", pool="shoot--a/gpu", state="stopped"}
        values: 1x100
      - series: gardener_inplace_pool_problem{namespace="a", job="b", pool="shoot--a/gpu", reason="CHECK_FAILED"}
        values: 1x100
      - series: gardener_inplace_rollout_needs_person{pool="reboot"}
        values: 1x100
      - series: gardener_inplace_pool_problem{pool="reboot", node="metal-1", reason="HOST_ERROR"}
        values: 1x100
      - series: gardener_inplace_nodes{pool="storage", phase="Draining"}
        values: 1x100
      - series: gardener_inplace_node_reason{pool="storage", node="storage-1", state="updating", reason="VOLUMES"}
        values: 1x100
    alert_rule_test:
      - eval_time: 10m
        alertname: InPlaceRolloutStopped
        exp_alerts:
          - exp_labels:
              { severity: warning, namespace: a, job: b, pool: shoot--a/gpu, state: stopped }
            exp_annotations:
              summary: The rollout of pool shoot--a/gpu has stopped (CHECK_FAILED).
              description: |-
                See the cause, and what to do about it:
                  kubectl inplace explain gpu -n shoot--a
              runbook_url: docs/monitor.md#inplacerolloutstopped
      - eval_time: 10m
        alertname: InPlaceRolloutNeedsPerson
        exp_alerts:
          - exp_labels: { severity: warning, pool: reboot }
            exp_annotations:
              summary: Pool reboot needs manual action (HOST_ERROR on node metal-1), while other nodes are still being updated.
              description: |-
                See the cause, and what to do about it:
                  kubectl inplace explain reboot
              runbook_url: docs/monitor.md#inplacerolloutneedsperson
      - eval_time: 100m
        alertname: InPlaceRolloutStalled
        exp_alerts:
          - exp_labels: { severity: warning, pool: storage, phase: Draining }
            exp_annotations:
              summary: Nodes of pool storage are draining, but none finishes (VOLUMES on node storage-1).
              description: |-
                See the cause, and what to do about it:
                  kubectl inplace explain storage
              runbook_url: docs/monitor.md#inplacerolloutstalled

  - name: alerts about a program name its namespace
    interval: 1m
    input_series:
      - series: up{job="gardener-inplace-controller", namespace="a"}
        values: 0x30
      - series: rest_client_requests_total{job="gardener-inplace-controller", namespace="b", host="api:443", code="403"}
        values: 0+1x30
      - series: up{job="inplace-conductor-gpu", namespace="a"}
        values: 0x30
      - series: rest_client_requests_total{job="inplace-conductor-storage", namespace="a", code="403"}
        values: 0+1x30
      - series: controller_runtime_webhook_requests_total{job="gardener-inplace-admission", namespace="a", webhook="/pools", code="503"}
        values: 0+1x30
      - series: gardener_inplace_cache_stale{job="gardener-inplace-admission", namespace="a", name="nodes"}
        values: 1x30
    alert_rule_test:
      - eval_time: 30m
        alertname: InPlaceControllerDown
        exp_alerts:
          - exp_labels: { severity: warning, namespace: a }
            exp_annotations:
              summary: No controller is active in namespace a, so no node is updated or uncordoned.
              description: |-
                Look at its pods:
                  kubectl get pods -n a -l app.kubernetes.io/name=gardener-inplace-controller
                Read their logs:
                  kubectl logs -n a -l app.kubernetes.io/name=gardener-inplace-controller --prefix --tail=50
              runbook_url: docs/monitor.md#inplacecontrollerdown
      - eval_time: 30m
        alertname: InPlaceRequestsFailing
        exp_alerts:
          - exp_labels:
              {
                severity: warning,
                job: gardener-inplace-controller,
                namespace: b,
                host: 'api:443',
                code: '403',
              }
            exp_annotations:
              summary: The controller's requests to api:443 keep failing (403).
              description: |-
                Look at its pods:
                  kubectl get pods -n b -l app.kubernetes.io/name=gardener-inplace-controller
                Read their logs:
                  kubectl logs -n b -l app.kubernetes.io/name=gardener-inplace-controller --prefix --tail=50
              runbook_url: docs/monitor.md#inplacerequestsfailing
      - eval_time: 30m
        alertname: InPlaceConductorDown
        exp_alerts:
          - exp_labels: { severity: warning, namespace: a, job: inplace-conductor-gpu }
            exp_annotations:
              summary: The roll Deployment of pool gpu is not running, or cannot read its pool.
              description: |-
                Read its log:
                  kubectl logs -n a deployment/inplace-conductor-gpu --tail=50
              runbook_url: docs/monitor.md#inplaceconductordown
      - eval_time: 30m
        alertname: InPlaceConductorFailing
        exp_alerts:
          - exp_labels: { severity: warning, namespace: a, job: inplace-conductor-storage }
            exp_annotations:
              summary: Requests or reconciles of the roll Deployment of pool storage keep failing.
              description: |-
                Read its log:
                  kubectl logs -n a deployment/inplace-conductor-storage --tail=50
              runbook_url: docs/monitor.md#inplaceconductorfailing
      - eval_time: 30m
        alertname: InPlaceWebhookErrors
        exp_alerts:
          - exp_labels:
              {
                severity: warning,
                job: gardener-inplace-admission,
                namespace: a,
                webhook: /pools,
                code: '503',
              }
            exp_annotations:
              summary: The webhook cannot answer /pools (503).
              description: &webhook-log |-
                Look at its pods:
                  kubectl get pods -n a -l app.kubernetes.io/name=gardener-inplace-admission
                Read their logs:
                  kubectl logs -n a -l app.kubernetes.io/name=gardener-inplace-admission --prefix --tail=50
              runbook_url: docs/monitor.md#inplacewebhookerrors
      - eval_time: 30m
        alertname: InPlaceWebhookCacheStale
        exp_alerts:
          - exp_labels:
              { severity: warning, job: gardener-inplace-admission, namespace: a, name: nodes }
            exp_annotations:
              summary: The webhook cannot watch nodes.
              description: *webhook-log
              runbook_url: docs/monitor.md#inplacewebhookcachestale

  - name: a program without any pod is looked for in all namespaces
    interval: 1m
    input_series: []
    alert_rule_test:
      - eval_time: 15m
        alertname: InPlaceControllerDown
        exp_alerts:
          - exp_labels: { severity: warning, job: gardener-inplace-controller }
            exp_annotations:
              summary: No controller is active, so no node is updated or uncordoned.
              description: |-
                Look at its pods:
                  kubectl get pods -A -l app.kubernetes.io/name=gardener-inplace-controller
              runbook_url: docs/monitor.md#inplacecontrollerdown
      - eval_time: 15m
        alertname: InPlaceConductorDown
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: No Deployment of kubectl inplace roll is running.
              description: |-
                Look for Deployments named inplace-conductor-POOL:
                  kubectl get deployments -A
              runbook_url: docs/monitor.md#inplaceconductordown
      - eval_time: 15m
        alertname: InPlaceWebhookDown
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: The webhook is down. Gardener's objects cannot be written, and InPlacePools are stored unchecked.
              description: |-
                Look at its pods:
                  kubectl get pods -A -l app.kubernetes.io/name=gardener-inplace-admission
              runbook_url: docs/monitor.md#inplacewebhookdown
