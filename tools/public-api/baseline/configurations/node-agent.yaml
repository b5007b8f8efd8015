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
logLevel: info
---
kubeconfig: /var/lib/gardener-node-agent/credentials/kubeconfig
unmanagedUnits: [containerd.service]
unmanagedFiles: [/etc/hosts]
timeouts:
  osCommand: 10m
  osRetryPause: 30s
  osRetryWindow: 5m
  reboot: 15m
  kubeletHealth: 5m
  step: 10m
  poll: 500ms
  resync: 1h30m
health:
  heartbeat: false
  units: false
  supervision: false
  interval: 30s
  restartAfter: 1m
logLevel: debug
probePort: 8081
containerd: [containerd]
probeRegistries: true
---
inPlacePools: true
logLevel: warn
kubeconfig: /etc/kubernetes/kubelet.conf
timeouts:
  reboot: 15m
  poll: 1s
---
kubeconfig: /var/lib/gardener-node-agent/credentials/kubeconfig
logLevel: error
osVersionField: IMAGE_VERSION
osStageCommand: [os-update, --download]
