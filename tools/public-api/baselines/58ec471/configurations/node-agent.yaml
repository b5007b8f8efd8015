nodeName: node-1
root: /host
kubeconfig: /var/lib/gardener-node-agent/credentials/kubeconfig
secretName: gardener-node-agent-worker-1
systemctl: [nsenter, --target=1, --mount, systemctl]
ctr: [ctr]
commandPrefix: [nsenter, --target=1]
kubeletHealthURL: http://127.0.0.1:10248/healthz
bootIdPath: /proc/sys/kernel/random/boot_id
ownUnit: gardener-inplace-node-agent.service
apiServer: https://api.example
clusterCA: /var/lib/gardener-node-agent/cluster-ca.crt
tokens:
  - secretName: token
    path: /var/lib/token
timeouts:
  osCommand: 600
  osRetryPause: 30
  osRetryWindow: 300
  reboot: 900
  kubeletHealth: 300
  step: 600
  poll: 1
  resync: 600
---
nodeName: node-1
server: http://127.0.0.1:8080
tokens:
  - secretName: token
    dataKey: kubeconfig
    path: /var/lib/token
