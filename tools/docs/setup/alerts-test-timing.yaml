# When the alerts of examples/alerts.yaml begin and end, and that one fault raises one alert. Run by
# promtool.
rule_files: [alerts.yaml]
tests:
  - name: no alert ends, doubles or waits longer when nobody reports for five minutes, or two pods do
    interval: 1m
    input_series:
      - series: gardener_inplace_node_reason{pool="failed", node="n", state="failed", reason="FAILED", pod="a"}
        values: 1x40 stale
      - series: gardener_inplace_node_reason{pool="failed", node="n", state="failed", reason="FAILED", pod="b"}
        values: _x46 1x24 stale
      - series: gardener_inplace_node_reason{pool="failed", node="n", state="failed", reason="FAILED", pod="c"}
        values: _x68 1x60
      - series: gardener_inplace_pool_nodes{pool="failed", state="failed", pod="a"}
        values: 1x40 stale
      - series: gardener_inplace_pool_nodes{pool="failed", state="failed", pod="b"}
        values: _x46 1x24 stale
      - series: gardener_inplace_pool_nodes{pool="failed", state="failed", pod="c"}
        values: _x68 1x60
      - series: gardener_inplace_rollout_state{pool="failed", state="stopped", pod="a"}
        values: 1x40 stale
      - series: gardener_inplace_rollout_state{pool="failed", state="stopped", pod="b"}
        values: _x46 1x24 stale
      - series: gardener_inplace_rollout_state{pool="failed", state="stopped", pod="c"}
        values: _x68 1x60
      - series: gardener_inplace_rollout_needs_person{pool="failed", pod="a"}
        values: 1x40 stale
      - series: gardener_inplace_rollout_needs_person{pool="failed", pod="b"}
        values: _x46 1x24 stale
      - series: gardener_inplace_rollout_needs_person{pool="failed", pod="c"}
        values: _x68 1x60
      - series: gardener_inplace_rollout_state{pool="stopped", state="stopped", pod="a"}
        values: 1x40 stale
      - series: gardener_inplace_rollout_state{pool="stopped", state="stopped", pod="b"}
        values: _x46 1x24 stale
      - series: gardener_inplace_rollout_state{pool="stopped", state="stopped", pod="c"}
        values: _x68 1x60
      - series: gardener_inplace_rollout_needs_person{pool="rolling", pod="a"}
        values: 1x40 stale
      - series: gardener_inplace_rollout_needs_person{pool="rolling", pod="b"}
        values: _x46 1x24 stale
      - series: gardener_inplace_rollout_needs_person{pool="rolling", pod="c"}
        values: _x68 1x60
      - series: gardener_inplace_nodes{pool="draining", phase="Draining", pod="a"}
        values: 1x40 stale
      - series: gardener_inplace_nodes{pool="draining", phase="Draining", pod="b"}
        values: _x46 1x24 stale
      - series: gardener_inplace_nodes{pool="draining", phase="Draining", pod="c"}
        values: _x68 1x60
    # The number of minutes for which each alert has fired.
    promql_expr_test:
      - expr: sum by (alertname, pool) (count_over_time(ALERTS{alertstate="firing", pool!=""}[3h]))
        eval_time: 100m
        exp_samples:
          - { labels: '{alertname="InPlaceNodeFailed", pool="failed"}', value: 96 }
          - { labels: '{alertname="InPlaceRolloutStopped", pool="stopped"}', value: 96 }
          - { labels: '{alertname="InPlaceRolloutNeedsPerson", pool="rolling"}', value: 96 }
          - { labels: '{alertname="InPlaceRolloutStalled", pool="draining"}', value: 11 }

  - name: alerts about a program outlast its pods, and are one for all of them
    interval: 1m
    input_series:
      - series: rest_client_requests_total{job="gardener-inplace-controller", code="403", pod="a"}
        values: 0+1x40 stale
      - series: rest_client_requests_total{job="gardener-inplace-controller", code="403", pod="b"}
        values: _x42 0+1x30
      - series: rest_client_requests_total{job="inplace-conductor-gpu", code="403", pod="a"}
        values: 0+1x40 stale
      - series: rest_client_requests_total{job="inplace-conductor-gpu", code="403", pod="b"}
        values: _x42 0+1x30
      - series: controller_runtime_webhook_requests_total{job="gardener-inplace-admission", code="503", pod="a"}
        values: 0+1x40 stale
      - series: controller_runtime_webhook_requests_total{job="gardener-inplace-admission", code="503", pod="b"}
        values: _x42 0+1x30
      - series: rest_client_requests_total{job="gardener-inplace-controller", code="403", pod="b", method="PATCH"}
        values: _x42 0+1x30
      - series: gardener_inplace_cache_stale{job="gardener-inplace-admission", pod="a"}
        values: 1x40 stale
      - series: gardener_inplace_cache_stale{job="gardener-inplace-admission", pod="b"}
        values: _x42 1x30
      - series: up{job="gardener-inplace-controller"}
        values: 1x70
      - series: leader_election_master_status{name="gardener-inplace-controller"}
        values: 1x40 0 1x30
    promql_expr_test:
      - expr: sum by (alertname) (count_over_time(ALERTS{alertstate="firing", job!=""}[3h]))
        eval_time: 60m
        exp_samples:
          - { labels: '{alertname="InPlaceRequestsFailing"}', value: 35 }
          - { labels: '{alertname="InPlaceConductorFailing"}', value: 35 }
          - { labels: '{alertname="InPlaceWebhookErrors"}', value: 50 }
          - { labels: '{alertname="InPlaceWebhookCacheStale"}', value: 56 }

  - name: an alert ends with its fault, and within ten minutes if its pool is deleted
    interval: 1m
    input_series:
      - series: gardener_inplace_node_reason{pool="retried", node="n", state="failed", reason="FAILED"}
        values: 1x20 stale
      - series: gardener_inplace_pool_nodes{pool="retried", state="failed"}
        values: 1x20 0x20
      - series: gardener_inplace_rollout_state{pool="retried", state="stopped"}
        values: 1x20 0x20
      - series: gardener_inplace_rollout_state{pool="mended-by-next-leader", state="stopped", pod="a"}
        values: 1x19 stale
      - series: gardener_inplace_rollout_state{pool="mended-by-next-leader", state="stopped", pod="b"}
        values: _x21 0x20
      - series: gardener_inplace_rollout_state{pool="deleted", state="stopped"}
        values: 1x20 stale
    promql_expr_test:
      - expr: count by (pool) (ALERTS{pool!=""})
        eval_time: 20m
        exp_samples:
          - { labels: '{pool="retried"}', value: 1 }
          - { labels: '{pool="mended-by-next-leader"}', value: 1 }
          - { labels: '{pool="deleted"}', value: 1 }
      - expr: count by (pool) (ALERTS{pool!=""})
        eval_time: 21m
        exp_samples:
          - { labels: '{pool="deleted"}', value: 1 }
      - expr: count by (pool) (ALERTS{pool!=""})
        eval_time: 31m
        exp_samples: []

  - name: a short failure raises no alert, even if the controller goes down after it, and nor does a node that is set aside
    interval: 1m
    input_series:
      - series: gardener_inplace_node_reason{pool="short", node="n", state="failed", reason="FAILED"}
        values: 1x3 stale
      - series: gardener_inplace_pool_nodes{pool="short", state="failed"}
        values: 1x3 0 stale
      - series: gardener_inplace_rollout_state{pool="short", state="stopped"}
        values: 1x3 0 stale
      - series: gardener_inplace_nodes{pool="set-aside", phase="Failed"}
        values: 1x30
      - series: gardener_inplace_pool_nodes{pool="set-aside", state="failed"}
        values: 0x30
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing", pool!=""}[1h])
        eval_time: 30m
        exp_samples: []

  - name: one fault raises one alert
    interval: 1m
    input_series:
      - series: gardener_inplace_nodes{pool="stuck-drain", phase="Draining"}
        values: 1x120
      - series: gardener_inplace_rollout_state{pool="stuck-drain", state="stopped"}
        values: 0x70 1x50
      - series: gardener_inplace_rollout_needs_person{pool="stuck-drain"}
        values: 0x70 1x50
      - series: gardener_inplace_pool_problem{pool="stuck-drain", reason="BUDGET_USED_UP"}
        values: _x71 1x20 stale
      - series: gardener_inplace_pool_problem{pool="stuck-drain", reason="DRAIN_IMPOSSIBLE"}
        values: _x92 1x30
      - series: up{job="gardener-inplace-controller", namespace="forbidden"}
        values: 1x120
      - series: rest_client_requests_total{job="gardener-inplace-controller", namespace="forbidden", code="403"}
        values: 0+1x120
      - series: up{job="inplace-conductor-gpu"}
        values: 1x120
      - series: rest_client_requests_total{job="inplace-conductor-gpu", code="403"}
        values: 0+1x120
      - series: up{job="gardener-inplace-admission"}
        values: 1x120
    promql_expr_test:
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[3h]))
        eval_time: 120m
        exp_samples:
          - { labels: '{alertname="InPlaceRolloutStopped"}', value: 1 }
          - { labels: '{alertname="InPlaceControllerDown"}', value: 1 }
          - { labels: '{alertname="InPlaceConductorDown"}', value: 1 }
