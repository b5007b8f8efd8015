# Upgrades a kubeadm cluster on Debian or Ubuntu, with the packages of pkgs.k8s.io: first the
# control plane, then the workers. Back up etcd first. For the next upgrade, change
# kubernetesVersion in both pools, by at most one minor.
# The repository must be in /etc/apt/sources.list.d/kubernetes.list. The tests run this file on a
# cluster, except for the download of the apt key and of images.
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
      test "$found" = "Kubernetes v${KUBERNETES_VERSION#v}"
  # Downloads while the node is still in service. Each minor has a repository of its own.
  prepare:
    - sh
    - -ec
    - |
      v=${KUBERNETES_VERSION#v}
      list=/etc/apt/sources.list.d/kubernetes.list
      work=$(mktemp -d /var/cache/kubeadm-update.XXXXXX)
      trap 'rm -rf "$work"' EXIT
      cd "$work"
      sed -i -E "s#/v1\.[0-9]+/deb#/v${v%.*}/deb#" "$list"
      # The repository's key is extended from time to time, and the host's copy expires.
      keyring=$(sed -nE 's#^deb .*signed-by=([^] ]+).*#\1#p' "$list")
      # A mirror may not have it. Then apt says whether the old one will do.
      if [ -n "$keyring" ] && curl -fsSL -o key "$(sed -nE 's#^deb .* (https://[^ ]+/deb)/? .*#\1#p' "$list")/Release.key"; then
        case $keyring in *.asc) cp key keyring ;; *) gpg --batch --output keyring --dearmor key ;; esac
        install -m 644 keyring "$keyring"
      fi
      apt-get update
      apt-get install --yes --allow-change-held-packages --download-only "kubeadm=$v-*" "kubelet=$v-*" "kubectl=$v-*"
      # Only the new kubeadm knows the new images. A host that has them all needs no registry.
      apt-get download "kubeadm=$v-*"
      dpkg-deb --extract kubeadm_*.deb new
      kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}' >config
      sed -i "s/^kubernetesVersion: .*/kubernetesVersion: v$v/" config
      new/usr/bin/kubeadm config images list --config config >wanted
      ctr --namespace k8s.io images list --quiet >present || true
      if grep -qvxFf present wanted; then new/usr/bin/kubeadm config images pull --config config; fi
  # Runs on the drained node, and again after an interruption. If you set the cluster up with
  # --patches, add that flag to kubeadm.
  apply:
    - sh
    - -ec
    - |
      v=${KUBERNETES_VERSION#v}
      export DEBIAN_FRONTEND=noninteractive
      upgrade() {
        apt-get install --yes --allow-change-held-packages -o DPkg::Lock::Timeout=300 -o DPkg::Options::=--force-confold "$1=$v-*"
        apt-mark hold "$1"
      }
      # Finishes an installation that was interrupted.
      dpkg --force-confold --configure --pending || true
      upgrade kubeadm
      # After a boot, the API server takes a while.
      for try in $(seq 60); do kubectl --kubeconfig /etc/kubernetes/admin.conf get --raw /readyz >/dev/null && break; sleep 5; done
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
  policy: { updateTimeout: 1h }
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
      test "$found" = "Kubernetes v${KUBERNETES_VERSION#v}"
  prepare:
    - sh
    - -ec
    - |
      v=${KUBERNETES_VERSION#v}
      list=/etc/apt/sources.list.d/kubernetes.list
      work=$(mktemp -d /var/cache/kubeadm-update.XXXXXX)
      trap 'rm -rf "$work"' EXIT
      cd "$work"
      sed -i -E "s#/v1\.[0-9]+/deb#/v${v%.*}/deb#" "$list"
      # The repository's key is extended from time to time, and the host's copy expires.
      keyring=$(sed -nE 's#^deb .*signed-by=([^] ]+).*#\1#p' "$list")
      # A mirror may not have it. Then apt says whether the old one will do.
      if [ -n "$keyring" ] && curl -fsSL -o key "$(sed -nE 's#^deb .* (https://[^ ]+/deb)/? .*#\1#p' "$list")/Release.key"; then
        case $keyring in *.asc) cp key keyring ;; *) gpg --batch --output keyring --dearmor key ;; esac
        install -m 644 keyring "$keyring"
      fi
      apt-get update
      apt-get install --yes --allow-change-held-packages --download-only "kubeadm=$v-*" "kubelet=$v-*" "kubectl=$v-*"
  apply:
    - sh
    - -ec
    - |
      v=${KUBERNETES_VERSION#v}
      export DEBIAN_FRONTEND=noninteractive
      upgrade() {
        apt-get install --yes --allow-change-held-packages -o DPkg::Lock::Timeout=300 -o DPkg::Options::=--force-confold "$1=$v-*"
        apt-mark hold "$1"
      }
      dpkg --force-confold --configure --pending || true
      upgrade kubeadm
      kubeadm upgrade node
      upgrade kubectl
      upgrade kubelet
      systemctl daemon-reload
      systemctl restart kubelet
  policy:
    # One worker goes first, and must stay healthy for the time of the soak. Give real workloads
    # longer.
    canary: 1
    soak: 30s
    maxUnavailable: 2
    updateTimeout: 1h
