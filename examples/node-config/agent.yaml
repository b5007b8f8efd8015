nodeName: worker-01
kubeconfig: /var/lib/gardener-node-agent/credentials/kubeconfig
secretName: gardener-node-agent-workers # used until the Node has a label that names the Secret
# Keeps the OS update command running if the agent's unit stops.
commandPrefix: [systemd-run, --scope, --quiet]
timeouts:
  reboot: 20m
