# Reboots each node whose host asks for it with /run/reboot-required, as Debian and Ubuntu do after a kernel update.
# The pool stays in the cluster, and every later request starts a new rollout.
apiVersion: inplace.gardener.cloud/v1alpha1
kind: InPlacePool
metadata:
  name: reboot
spec:
  # All nodes. A node that two pools select is left alone, so delete this pool while you use kubeadm.yaml.
  nodeSelector: {}
  # Exit code 0: up to date. 1: needs the update. Anything else is a problem, and the node is not touched.
  upToDate: [test, '!', -e, /run/reboot-required]
  interval: 30s
  reboot: Always
  policy:
    # Control plane nodes go one at a time, whatever this says.
    maxUnavailable: 2
