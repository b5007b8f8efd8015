namespace: inplace
inPlacePools: true
---
namespace: shoot--dev--demo
policy:
  compareWithBaseline: false
  recoveryTimeout: 45m
  mayChange: [nvidia.com/gpu, example.com/*]
  drainDespiteImpossibleBudgets: [db/primary]
  checks:
    - name: alerts
      when: before
      url: https://prometheus.example
      query: ALERTS{node="$(NODE)"}
      secret: ops/prometheus
      timeout: 30s
  hooks:
    - name: chat
      when: after
      url: https://chat.example/$(POOL)/$(NODE)
      secretDirectory: /etc/chat
      timeout: 5m
---
namespace: shoot--dev--demo
policy:
  window: Mon-Fri 22:00-04:00
  excludedDays: '2026-12-24'
  soak: 2d
