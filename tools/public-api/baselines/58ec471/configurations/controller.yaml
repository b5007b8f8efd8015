namespace: shoot--dev--demo
kubeconfig: /etc/controller/seed
targetKubeconfig: /etc/controller/shoot
policy:
  vocabulary: gep
  owner: somebody
  maxUnavailable: 20%
  failureBudget: 2
  manualMaximumParallel: 3
  order: zone-balanced
  skipForeignCordons: false
  drainDespiteImpossibleBudgets: true
  drainTimeoutMilliseconds: 3600000
  updateTimeoutMilliseconds: 1200000
  maximumRejectedResults: 5
  maximumParallelEvictions: 4
  healthTimeoutMilliseconds: 600000
  taintAfterUpdate: true
  replaceUnhealthy: true
  waitMinReadySeconds: true
holdStrandedPods:
  kubernetesVersion: 1.36.2
logLevel: debug
probePort: 8082
leaderElection: false
---
namespace: shoot--dev--demo
policy:
  vocabulary: shipped
  maxUnavailable: 1
  failureBudget: 10%
  order: oldest
logLevel: info
---
namespace: shoot--dev--demo
policy:
  order: fewest-pods
logLevel: warn
---
namespace: shoot--dev--demo
logLevel: error
