# Upgrades a kubeadm cluster on Debian or Ubuntu, with the packages of pkgs.k8s.io: first the control plane, then the workers.
# Back up etcd first. For the next upgrade, change kubernetesVersion in both pools, by at most one minor.
apiVersion: inplace.gardener.cloud/v1alpha1
kind: InPlacePool
metadata:
  name: control-plane
spec:
  nodeSelector:
    matchExpressions:
      - { key: node-role.kubernetes.io/control-plane, operator: Exists }
  kubernetesVersion: 1.34.3
  # Exit code 0: up to date. 1: needs the update. 2: no answer, and the node is not touched.
  upToDate:
    - sh
    - -c
    - |
      found=$(kubelet --version) || exit 2
      test "$found" = "Kubernetes v$KUBERNETES_VERSION"
  # Downloads while the node is still in service. Each minor has a repository of its own.
  prepare:
    - sh
    - -ec
    - |
      v=$KUBERNETES_VERSION
      sed -i -E "s#/v1\.[0-9]+/deb#/v${v%.*}/deb#" /etc/apt/sources.list.d/kubernetes.list
      apt-get update
      apt-get install --yes --allow-change-held-packages --download-only "kubeadm=$v-*" "kubelet=$v-*" "kubectl=$v-*"
  # Runs on the drained node, and again after an interruption. If you set the cluster up with --patches, add that flag to kubeadm.
  apply:
    - sh
    - -ec
    - |
      v=$KUBERNETES_VERSION
      export DEBIAN_FRONTEND=noninteractive
      upgrade() {
        apt-get install --yes --allow-change-held-packages -o DPkg::Lock::Timeout=300 "$1=$v-*"
        apt-mark hold "$1"
      }
      # Finishes an installation that was interrupted.
      dpkg --configure --pending || true
      upgrade kubeadm
      # The first node upgrades the cluster's configuration, and the others follow it.
      config=$(kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}')
      if echo "$config" | grep -qxF "kubernetesVersion: v$v"; then
        kubeadm upgrade node
      else
        kubeadm upgrade apply --yes "v$v"
      fi
      upgrade kubectl
      upgrade kubelet
      systemctl daemon-reload
      systemctl restart kubelet
---
apiVersion: inplace.gardener.cloud/v1alpha1
kind: InPlacePool
metadata:
  name: workers
spec:
  nodeSelector:
    matchExpressions:
      - { key: node-role.kubernetes.io/control-plane, operator: DoesNotExist }
  after: [control-plane]
  kubernetesVersion: 1.34.3
  upToDate:
    - sh
    - -c
    - |
      found=$(kubelet --version) || exit 2
      test "$found" = "Kubernetes v$KUBERNETES_VERSION"
  prepare:
    - sh
    - -ec
    - |
      v=$KUBERNETES_VERSION
      sed -i -E "s#/v1\.[0-9]+/deb#/v${v%.*}/deb#" /etc/apt/sources.list.d/kubernetes.list
      apt-get update
      apt-get install --yes --allow-change-held-packages --download-only "kubeadm=$v-*" "kubelet=$v-*" "kubectl=$v-*"
  apply:
    - sh
    - -ec
    - |
      v=$KUBERNETES_VERSION
      export DEBIAN_FRONTEND=noninteractive
      upgrade() {
        apt-get install --yes --allow-change-held-packages -o DPkg::Lock::Timeout=300 "$1=$v-*"
        apt-mark hold "$1"
      }
      dpkg --configure --pending || true
      upgrade kubeadm
      kubeadm upgrade node
      upgrade kubectl
      upgrade kubelet
      systemctl daemon-reload
      systemctl restart kubelet
  policy:
    # One worker goes first, and must stay healthy for the time of the soak. Give real workloads longer.
    canary: 1
    soak: 30s
    maxUnavailable: 2
