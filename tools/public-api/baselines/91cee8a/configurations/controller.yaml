namespace: shoot--dev--demo
policy:
  workloadNamespaces: [kube-system, prod-*]
---
namespace: shoot--dev--demo
policy:
  workloadNamespaces: []
