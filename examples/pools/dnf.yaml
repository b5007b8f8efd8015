# Installs package updates on Fedora, RHEL and its relatives, and reboots.
# Keep the kubelet out with an "exclude" line in its repository's file, as Kubernetes' own
# instructions do.
apiVersion: inplace.gardener.cloud/v1alpha1
kind: InPlacePool
metadata:
  name: packages
spec:
  nodeSelector: {} # all nodes
  # Exit code 0: up to date. 1: needs the update. Anything else is a problem, and the node is not
  # touched.
  upToDate:
    - sh
    - -c
    - |
      # At most once a day. Otherwise an update that appears during the node's turn would fail it.
      if [ -z "$(find /var/lib/pool-patched -mtime 0 2>/dev/null)" ]; then
        # dnf exits with 100 if there are updates, and with 1 on an error.
        dnf --quiet check-update >/dev/null
        case $? in 0) ;; 100) exit 1 ;; *) exit 2 ;; esac
      fi
      # The newest kernel of the running flavour in /boot must run. It does not if the boot loader has fallen back.
      running=$(uname -r)
      flavour() { version=${1%%-[a-z]*}; echo "$(echo "$version" | tr -cd a-z | sed s/deb//)${1#"$version"}"; }
      newest=$({ echo "$running"; ls /boot/ 2>/dev/null | sed -n 's/^vmlinuz-//p'; } | while read -r each; do
        test "$(flavour "$each")" = "$(flavour "$running")" && echo "${each%%-[a-z]*} $each"
      done | sed 's/\.el/~el/' | sort -V -k 1,1 | tail -n 1 | cut -d ' ' -f 2)
      test -n "$newest" || exit 2
      test "$newest" = "$running" || { echo "runs $running instead of $newest"; exit 1; }
  # With --best, an update that cannot be installed fails before the drain.
  prepare: [dnf, --assumeyes, --best, upgrade, --downloadonly]
  # A transaction that was interrupted leaves duplicates, which need manual repair.
  apply: [sh, -ec, 'dnf --assumeyes upgrade; dnf check --duplicates; touch /var/lib/pool-patched']
  interval: 1h
  reboot: Always
  policy: { canary: 1, soak: 1h, updateTimeout: 1h }
