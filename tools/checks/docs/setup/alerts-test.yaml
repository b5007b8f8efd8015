# Unit tests for the alerts of docs/operate.md, run by promtool.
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
      - series: gardener_inplace_nodes{pool="a/workers", phase="Failed"}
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
          - { labels: '{alertname="InPlaceWebhookDown"}', value: 1 }
