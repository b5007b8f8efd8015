# Upgrades k3s that its install script has set up: first the servers, then the agents. Take a
# snapshot of the datastore first. For the next upgrade, change kubernetesVersion, by at most one
# minor. It is the name of a release, with its suffix.
apiVersion: v1
kind: List
items:
  - apiVersion: inplace.gardener.cloud/v1alpha1
    kind: InPlacePool
    metadata:
      name: servers
    spec:
      nodeSelector:
        matchExpressions:
          - { key: node-role.kubernetes.io/control-plane, operator: Exists }
      kubernetesVersion: &version v1.34.3+k3s1
      # Exit code 0: up to date. 1: needs the update. Anything else is a problem, and the node is
      # not touched.
      upToDate: &upToDate
        - sh
        - -c
        - |
          found=$(k3s --version) || exit 2
          echo "$found" | grep -qF "k3s version v${KUBERNETES_VERSION#v} "
      prepare: &prepare
        - sh
        - -ec
        - |
          case $(uname -m) in
            x86_64) arch=amd64 file=k3s ;;
            aarch64) arch=arm64 file=k3s-arm64 ;;
            *) arch=arm file=k3s-armhf ;;
          esac
          release=https://github.com/k3s-io/k3s/releases/download/v${KUBERNETES_VERSION#v}
          mkdir -p /var/cache/k3s-update
          cd /var/cache/k3s-update
          curl -fsSL -o "$file" "$release/$file"
          curl -fsSL -o sums "$release/sha256sum-$arch.txt"
          grep " $file\$" sums | sha256sum -c
          mv "$file" checked
      apply: &apply
        - sh
        - -ec
        - |
          program=$(command -v k3s)
          # The copy keeps the mode and the SELinux label.
          cp -a "$program" "$program.new"
          cat /var/cache/k3s-update/checked >"$program.new"
          sync "$program.new"
          mv "$program.new" "$program"
          if systemctl --quiet is-enabled k3s; then systemctl restart k3s; else systemctl restart k3s-agent; fi
  - apiVersion: inplace.gardener.cloud/v1alpha1
    kind: InPlacePool
    metadata:
      name: agents
    spec:
      nodeSelector:
        matchExpressions:
          - { key: node-role.kubernetes.io/control-plane, operator: DoesNotExist }
      after: [servers]
      kubernetesVersion: *version
      upToDate: *upToDate
      prepare: *prepare
      apply: *apply
      policy: { canary: 1, soak: 10m }
