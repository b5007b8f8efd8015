apiVersion: v2
name: gardener-inplace
description: In-place node updates with InPlacePools. Installs the CRD, the controller, the webhook and the node agent.
type: application
version: 0.2.0
appVersion: '0.1.0'
kubeVersion: '>=1.30.0-0'
keywords: [in-place-update, node, reboot, kubeadm]
