# InPlaceRolloutWaiting of examples/alerts.yaml, run by promtool. Evaluating a week minute by minute
# would take minutes.
rule_files: [alerts.yaml]
evaluation_interval: 1h
tests:
  - name: a rollout may wait for a weekly window, but not longer, whichever pod leads
    interval: 4m
    input_series:
      - series: gardener_inplace_rollout_state{job="inplace-conductor-weekly", pool="weekly", state="waiting"}
        values: 1+0x2500 0+0x14 1+0x500
      - series: gardener_inplace_rollout_state{job="inplace-conductor-blocked", pool="blocked", state="waiting", pod="a"}
        values: 1+0x1500
      - series: gardener_inplace_rollout_state{job="inplace-conductor-blocked", pool="blocked", state="waiting", pod="b"}
        values: _x1500 1+0x1500
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing", job=~"inplace-conductor-.+"})
        eval_time: 194h
        exp_samples:
          - {
              labels: '{alertname="InPlaceRolloutWaiting", job="inplace-conductor-blocked"}',
              value: 1,
            }

  - name: the week of a pool that waits outlasts a gap between two leaders, and a change of its reason
    interval: 4m # The gap is at 100h.
    input_series:
      - series: gardener_inplace_rollout_state{pool="reboot", state="waiting", pod="a"}
        values: 1x1499 stale
      - series: gardener_inplace_rollout_state{pool="reboot", state="waiting", pod="b"}
        values: _x1501 1x1500
      - series: gardener_inplace_pool_blocker{pool="reboot", reason="SOAKING", pod="a"}
        values: 1x1499 stale
      - series: gardener_inplace_pool_blocker{pool="reboot", reason="WINDOW_CLOSED", pod="b"}
        values: _x1501 1x1500
    alert_rule_test:
      - eval_time: 193h
        alertname: InPlaceRolloutWaiting
        exp_alerts:
          - exp_labels: { severity: warning, pool: reboot, state: waiting }
            exp_annotations:
              summary: No node of pool reboot could start for a week (WINDOW_CLOSED).
              description: |-
                See the cause, and what to do about it:
                  kubectl inplace explain reboot
              runbook_url: docs/monitor.md#inplacerolloutwaiting
