namespace: shoot--dev--demo
policy:
  maxUnavailablePer: { example.com/rack: 1 }
  onDrainTimeout: wait
  checks:
    - name: alerts
      url: https://prometheus.example
      query: ALERTS{node="$(NODE_NAME)"}
      headers: { X-Scope-OrgID: ops }
  hooks:
    - name: chat
      notification: true
      url: https://chat.example/$(POOL)/$(TARGET)
      body: { text: $(TEXT) }
---
namespace: shoot--dev--demo
policy:
  onDrainTimeout: give-back
---
namespace: shoot--dev--demo
policy:
  onDrainTimeout: force
