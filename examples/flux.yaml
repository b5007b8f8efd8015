# The chart under Flux, with alerts and a dashboard for kube-prometheus-stack.
# It expects your copy of this repository under vendor/gardener-inplace in the Git repository that
# Flux follows.
#
# To remove it, delete the pools in one commit and the chart in a later one, so that the controller
# can give the nodes back. If both went together, cordons and taints stay. Check any host that has
# failed, wait for running updates, and clear them with:
#   kubectl inplace release --failed $(kubectl get nodes -o name -l '!worker.gardener.cloud/pool')
apiVersion: v1
kind: Namespace
metadata:
  name: inplace
  labels: { pod-security.kubernetes.io/enforce: privileged }
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: gardener-inplace, namespace: inplace }
spec:
  interval: 10m
  # The agent of a node is upgraded only after the update that runs there.
  timeout: 30m
  chart:
    spec:
      chart: ./vendor/gardener-inplace/charts/gardener-inplace
      reconcileStrategy: Revision
      sourceRef: { kind: GitRepository, name: flux-system, namespace: flux-system }
  values:
    image: { repository: registry.example/gardener-inplace, tag: 0.1.0 }
    # kube-prometheus-stack reads only objects with the name of its own release.
    podMonitor: { enabled: true, labels: { release: kube-prometheus-stack } }
    prometheusRule:
      enabled: true
      labels: { release: kube-prometheus-stack }
      # Where your Git host shows your copy of the runbooks.
      runbookUrl: https://git.example/platform/blob/main/vendor/gardener-inplace/docs/monitor.md
    grafanaDashboard: { enabled: true }
---
# The pools need the chart's CRD, so they come separately, and are tried until it is there.
# Copy examples/pools/reboot.yaml into this folder.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: { name: inplace-pools, namespace: flux-system }
spec:
  interval: 10m
  retryInterval: 1m
  path: ./inplace-pools
  prune: true
  sourceRef: { kind: GitRepository, name: flux-system }
  # Leave out postBuild, which would replace the ${...} in the pools' scripts.
