# Installs package updates on Fedora, RHEL and its relatives, and reboots.
# Keep the kubelet out with an "exclude" line in its repository's file, as Kubernetes' own
# instructions do.
apiVersion: inplace.gardener.cloud/v1alpha1
kind: InPlacePool
metadata:
  name: packages
spec:
  nodeSelector: {} # all nodes
  # target: urgent-1 # with each new value, the hosts look for updates at once
  # Exit code 0: up to date. 1: needs the update. Anything else is a problem, and the node is not
  # touched.
  upToDate:
    - sh
    - -c
    - |
      is_recent() { test -n "$(find "$1" -mtime 0 2>/dev/null)" && test "$(cat "$1")" = "$TARGET"; }
      # Pauses for a day after an update. Otherwise one that appears during the node's turn would fail it.
      if ! is_recent /var/lib/pool-patched; then
        dnf --refresh --setopt='*.skip_if_unavailable=False' --setopt='*.timeout=10' makecache &&
          echo "$TARGET" > /var/lib/pool-refreshed
        # If the refresh fails, lists that were fetched for this target within a day will do.
        is_recent /var/lib/pool-refreshed || { echo "the package lists are stale"; exit 2; }
        # dnf exits with 100 if there are updates, and with 1 on an error.
        dnf --quiet --cacheonly --setopt='*.skip_if_unavailable=False' check-update >/dev/null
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
  prepare:
    - sh
    - -ec
    - |
      dnf --refresh makecache || true # upToDate has checked that the lists are fresh
      # With --best, an update that cannot be installed fails before the drain.
      dnf --assumeyes --setopt='*.skip_if_unavailable=False' --setopt='*.metadata_expire=never' \
        --best upgrade --downloadonly
  apply:
    - sh
    - -ec
    - |
      upgrade() {
        dnf --assumeyes --setopt='*.skip_if_unavailable=False' --setopt='*.metadata_expire=never' upgrade "$@"
      }
      # Waits out a short outage of the mirror, if more updates have appeared since prepare.
      for try in 1 2 3; do upgrade --downloadonly && break; sleep 60; done
      upgrade
      # A transaction that was interrupted leaves duplicates, which need manual repair.
      dnf check --duplicates
      echo "$TARGET" > /var/lib/pool-patched
  interval: 1h
  reboot: Always
  policy: { canary: 1, soak: 1h, updateTimeout: 1h }
