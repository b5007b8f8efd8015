namespace: shoot--dev--demo
kubeconfig: /etc/controller/seed
targetKubeconfig: /etc/controller/shoot
holdStrandedPods:
  kubernetesVersion: 1.36.2
logLevel: debug
probePort: 8082
leaderElection: false
policy:
  maxUnavailable: 20%
  maxUnavailablePer: { example.com/rack: 1 }
  manualMaximumParallel: 3
  order: zone-by-zone
  pauseBetweenWaves: 90s
  skipForeignCordons: false
  window:
    - days: [Mon, Tue, Wed, Thu, Fri, Sat, Sun]
      start: '22:00'
      end: '04:00'
  timeZone: Europe/Berlin
  excludedDays: ['2026-12-31', '2026-12-24/2026-12-26']
  expectedNodeDuration: 15m
  canary: 2
  soak: 1h30m
  stopAfterFailures: 2
  waitForPods: true
  compareWithBaseline: false
  recoveryTimeout: 45m
  mayChange: [nvidia.com/gpu, example.com/*]
  workloadNamespaces: [kube-system, prod-*]
  updateTimeout: 20m
  drainTimeout: 1h
  onDrainTimeout: wait
  drainDespiteImpossibleBudgets: [db/primary]
  podHoldTimeout: 0s
  loadBalancerDelay: 2m
  maximumParallelEvictions: 4
  vocabulary: gep
  owner: somebody
  taintAfterUpdate: true
  replaceUnhealthy: true
  waitMinReadySeconds: true
  healthTimeout: 10m
  maximumRejectedResults: 5
---
namespace: shoot--dev--demo
logLevel: info
policy:
  checks:
    - name: alerts
      when: before
      url: https://prometheus.example
      query: ALERTS{node="$(NODE_NAME)"}
      headers: { X-Scope-OrgID: ops }
      secret: ops/prometheus
      timeout: 30s
    - name: storage
      when: after
      url: https://storage.example/$(NODE)
      secretDirectory: /etc/storage
  hooks:
    - name: chat
      when: after
      notification: true
      url: https://chat.example/$(POOL)/$(TARGET)
      headers: { X-Team: ops }
      secret: ops/chat
      body: { text: $(TEXT) }
    - name: inventory
      when: before
      url: https://inventory.example/$(NODE)
      secretDirectory: /etc/inventory
      timeout: 5m
---
namespace: shoot--dev--demo
logLevel: warn
policy:
  vocabulary: shipped
  maxUnavailable: 1
  order: zone-balanced
  window: shoot
  onDrainTimeout: give-back
  drainDespiteImpossibleBudgets: true
  failureBudget: 2
  drainTimeoutMilliseconds: 3600000
  updateTimeoutMilliseconds: 1200000
  healthTimeoutMilliseconds: 600000
---
namespace: shoot--dev--demo
logLevel: error
policy:
  order: oldest
  window: Mon-Fri 22:00-04:00
  excludedDays: '2026-12-24'
  soak: 2d
  onDrainTimeout: force
  workloadNamespaces: []
  failureBudget: 10%
---
namespace: shoot--dev--demo
policy:
  order: fewest-pods
  window: { start: '22:00', end: '04:00' }
---
namespace: shoot--dev--demo
policy:
  window: { days: Mon-Thu, start: '22:00', end: '04:00' }
---
namespace: shoot--dev--demo
policy:
  window: [Mon-Thu 22:00-04:00, Sat 08:00-12:00]
---
namespace: inplace
inPlacePools: true
