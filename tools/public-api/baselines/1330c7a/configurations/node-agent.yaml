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
