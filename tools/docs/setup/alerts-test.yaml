# Unit tests for examples/alerts.yaml, run by promtool.
rule_files: [alerts.yaml]
tests:
  - name: a healthy rollout with conflicts, refused evictions and one webhook replica down raises no alert
    interval: 1m
    input_series:
      - series: up{job="gardener-inplace-controller", namespace="a"}
        values: 1+0x120
      - series: leader_election_master_status{name="gardener-inplace-controller", namespace="a"}
        values: 1+0x120
      - series: up{job="gardener-inplace-admission", pod="1"}
        values: 1+0x120
      - series: up{job="gardener-inplace-admission", pod="2"}
        values: 0+0x120
      - series: gardener_inplace_nodes{pool="a/workers", phase="Failed"}
        values: 0+0x120
      - series: gardener_inplace_nodes{pool="a/workers", phase="Draining"}
        values: 1+0x120
      - series: gardener_inplace_nodes{pool="a/workers", phase="Idle"}
        values: 0+1x120
      - series: rest_client_requests_total{job="gardener-inplace-controller", code="409"}
        values: 0+1x120
      - series: rest_client_requests_total{job="gardener-inplace-controller", code="429"}
        values: 0+1x120
      - series: up{job="inplace-conductor-gpu"}
        values: 1+0x120
      - series: gardener_inplace_rollout_state{job="inplace-conductor-gpu", pool="gpu", state="waiting"}
        values: 1+0x120
      - series: gardener_inplace_rollout_state{job="inplace-conductor-gpu", pool="gpu", state="stopped"}
        values: 0+0x120
      - series: rest_client_requests_total{job="inplace-conductor-gpu", code="409"}
        values: 0+1x120
      - series: controller_runtime_reconcile_errors_total{job="inplace-conductor-gpu", controller="pool"}
        values: 0+0x85 1+0x35
      - series: controller_runtime_webhook_requests_total{job="gardener-inplace-admission", code="200"}
        values: 0+1x120
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 100m
        exp_samples: []

  - name: each fault raises its alert, and a leader in one namespace does not cover for another
    interval: 1m
    input_series:
      - series: up{job="gardener-inplace-controller", namespace="a"}
        values: 1+0x120
      - series: leader_election_master_status{name="gardener-inplace-controller", namespace="a"}
        values: 1+0x120
      - series: up{job="gardener-inplace-controller", namespace="b"}
        values: 1+0x120
      - series: leader_election_master_status{name="gardener-inplace-controller", namespace="b"}
        values: 0+0x120
      - series: up{job="gardener-inplace-admission"}
        values: 0+0x120
      - series: gardener_inplace_node_reason{pool="a/workers", node="n", state="failed", reason="FAILED"}
        values: 1+0x120
      - series: gardener_inplace_nodes{pool="a/workers", phase="Draining"}
        values: 1+0x120
      - series: gardener_inplace_nodes{pool="a/workers", phase="Idle"}
        values: 3+0x120
      - series: rest_client_requests_total{job="gardener-inplace-controller", code="403"}
        values: 0+1x120
      - series: rest_client_requests_total{job="gardener-inplace-controller", code="503"}
        values: 0+1x120
      - series: rest_client_requests_total{job="gardener-inplace-controller", code="<error>"}
        values: 0+1x120
      - series: controller_runtime_webhook_requests_total{job="gardener-inplace-admission", code="503"}
        values: 0+1x120
      - series: gardener_inplace_cache_stale{job="gardener-inplace-admission", name="nodes"}
        values: 1+0x120
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 100m
        exp_samples:
          - { labels: '{alertname="InPlaceNodeFailed"}', value: 1 }
          - { labels: '{alertname="InPlaceRolloutStalled"}', value: 1 }
          - { labels: '{alertname="InPlaceControllerDown"}', value: 1 }
          - { labels: '{alertname="InPlaceConductorDown"}', value: 1 }
          - { labels: '{alertname="InPlaceRequestsFailing"}', value: 3 }
          - { labels: '{alertname="InPlaceWebhookDown"}', value: 1 }
          - { labels: '{alertname="InPlaceWebhookErrors"}', value: 1 }
          - { labels: '{alertname="InPlaceWebhookCacheStale"}', value: 1 }

  - name: programs without any pod count as down
    interval: 1m
    input_series: []
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 100m
        exp_samples:
          - { labels: '{alertname="InPlaceControllerDown"}', value: 1 }
          - { labels: '{alertname="InPlaceConductorDown"}', value: 1 }
          - { labels: '{alertname="InPlaceWebhookDown"}', value: 1 }

  - name: each fault of a conductor raises its alert, and a healthy conductor does not cover for another
    interval: 1m
    input_series:
      - series: up{job="inplace-conductor-healthy"}
        values: 1+0x120
      - series: gardener_inplace_rollout_state{job="inplace-conductor-healthy", pool="healthy", state="done"}
        values: 1+0x120
      - series: up{job="inplace-conductor-stopped"}
        values: 1+0x120
      - series: gardener_inplace_rollout_state{job="inplace-conductor-stopped", pool="stopped", state="stopped"}
        values: 1+0x120
      - series: gardener_inplace_node_reason{job="inplace-conductor-stopped", pool="other", node="n", state="failed", reason="FAILED"}
        values: 1+0x120
      - series: up{job="inplace-conductor-gone"}
        values: 1+0x30 stale
      - series: gardener_inplace_rollout_state{job="inplace-conductor-gone", pool="gone", state="done"}
        values: 1+0x30 stale
      - series: up{job="inplace-conductor-crashing"}
        values: 0+0x120
      - series: up{job="inplace-conductor-refused"}
        values: 1+0x120
      - series: gardener_inplace_rollout_state{job="inplace-conductor-refused", pool="refused", state="rolling"}
        values: 1+0x120
      - series: rest_client_requests_total{job="inplace-conductor-refused", code="403"}
        values: 0+1x120
      - series: controller_runtime_reconcile_errors_total{job="inplace-conductor-refused", controller="pool"}
        values: 0+0x120
      - series: up{job="inplace-conductor-broken"}
        values: 1+0x120
      - series: gardener_inplace_rollout_state{job="inplace-conductor-broken", pool="broken", state="rolling"}
        values: 1+0x120
      - series: rest_client_requests_total{job="inplace-conductor-broken", code="403"}
        values: 1+0x120
      - series: controller_runtime_reconcile_errors_total{job="inplace-conductor-broken", controller="pool"}
        values: 0+1x120
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing", job=~"inplace-conductor-.+"})
        eval_time: 100m
        exp_samples:
          - {
              labels: '{alertname="InPlaceRolloutStopped", job="inplace-conductor-stopped"}',
              value: 1,
            }
          - { labels: '{alertname="InPlaceNodeFailed", job="inplace-conductor-stopped"}', value: 1 }
          - { labels: '{alertname="InPlaceConductorDown", job="inplace-conductor-gone"}', value: 1 }
          - {
              labels: '{alertname="InPlaceConductorDown", job="inplace-conductor-crashing"}',
              value: 1,
            }
          - {
              labels: '{alertname="InPlaceConductorFailing", job="inplace-conductor-refused"}',
              value: 1,
            }
          - {
              labels: '{alertname="InPlaceConductorFailing", job="inplace-conductor-broken"}',
              value: 1,
            }

  - name: a denied write that is tried again every eleven minutes raises an alert, and an outage of five minutes does not
    interval: 1m
    input_series:
      - series: rest_client_requests_total{job="inplace-conductor-policy", code="422"}
        values: 0+0x10 1+0x10 2+0x10 3+0x10 4+0x10 5+0x10
      - series: rest_client_requests_total{job="inplace-conductor-webhook", code="400"}
        values: 0+0x10 1+0x10 2+0x10 3+0x10 4+0x10 5+0x10
      - series: rest_client_requests_total{job="inplace-conductor-outage", code="503"}
        values: 0+0x40 1+1x4 5+0x20
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="InPlaceConductorFailing", alertstate="firing"})
        eval_time: 58m
        exp_samples:
          - { labels: '{job="inplace-conductor-policy"}', value: 1 }
          - { labels: '{job="inplace-conductor-webhook"}', value: 1 }

  - name: a pool of the controller that needs a person raises one alert, whether or not other nodes are rolling
    interval: 1m
    input_series:
      - series: gardener_inplace_rollout_needs_person{pool="rolling"}
        values: 1+0x20
      - series: gardener_inplace_rollout_state{pool="rolling", state="stopped"}
        values: 0+0x20
      - series: gardener_inplace_rollout_needs_person{pool="stopped"}
        values: 1+0x20
      - series: gardener_inplace_rollout_state{pool="stopped", state="stopped"}
        values: 1+0x20
      - series: gardener_inplace_rollout_needs_person{pool="healthy"}
        values: 0+0x20
    promql_expr_test:
      - expr: count by (alertname, pool) (ALERTS{alertstate="firing", pool!=""})
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="InPlaceRolloutNeedsPerson", pool="rolling"}', value: 1 }
          - { labels: '{alertname="InPlaceRolloutStopped", pool="stopped"}', value: 1 }
