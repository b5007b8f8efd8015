apiVersion: v2
name: gardener-inplace
description: In-place node updates with InPlacePools. Installs the CRD, the controller, the webhook and the node agent.
type: application
# `npm run release:version` sets both. Publishing adds `home`, `sources`, `maintainers` and the
# image.
version: 0.1.0
appVersion: '0.1.0'
kubeVersion: '>=1.30.0-0'
keywords: [in-place-update, node, reboot, kubeadm]
annotations:
  artifacthub.io/license: Apache-2.0
  artifacthub.io/operator: 'true'
  artifacthub.io/crds: |
    - kind: InPlacePool
      version: v1alpha1
      name: inplacepools.inplace.gardener.cloud
      displayName: InPlacePool
      description: A set of nodes, and the commands that update them in place.
