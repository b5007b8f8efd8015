inPlacePools: true
kubeconfig: /etc/kubernetes/kubelet.conf
timeouts:
  reboot: 15m
  poll: 1s
---
kubeconfig: /var/lib/gardener-node-agent/credentials/kubeconfig
osVersionField: IMAGE_VERSION
osStageCommand: [os-update, --download]
