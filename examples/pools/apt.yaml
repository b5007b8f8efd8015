# Installs package updates on Debian and Ubuntu, and reboots. Packages on hold, such as the kubelet,
# stay as they are.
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
        if apt-get update --error-on=any -o Acquire::Retries=0 -o Acquire::http::Timeout=10; then
          echo "$TARGET" > /var/lib/pool-refreshed
        else
          apt-get indextargets | grep -q Packages || { echo "there are no package lists"; exit 2; }
        fi
        # If the refresh fails, lists that were fetched for this target within a day will do.
        is_recent /var/lib/pool-refreshed || { echo "the package lists are stale"; exit 2; }
        plan=$(apt-get --simulate --with-new-pkgs upgrade) || exit 2
        echo "$plan" | grep -qE '^(Inst|Conf) ' && exit 1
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
      apt-get update || true # upToDate has checked that the lists are fresh
      apt-get --yes --with-new-pkgs -o DPkg::Lock::Timeout=300 --download-only upgrade
  apply:
    - sh
    - -ec
    - |
      export DEBIAN_FRONTEND=noninteractive NEEDRESTART_MODE=l
      # Finishes an installation that was interrupted.
      dpkg --force-confold --configure --pending || true
      upgrade() {
        apt-get --yes --fix-broken --with-new-pkgs -o DPkg::Lock::Timeout=300 -o DPkg::Options::=--force-confold "$@" upgrade
      }
      # Waits out a short outage of the mirror, if more updates have appeared since prepare.
      for try in 1 2 3; do upgrade --download-only && break; sleep 60; done
      upgrade
      echo "$TARGET" > /var/lib/pool-patched
  interval: 1h
  reboot: Always
  policy: { canary: 1, soak: 1h, updateTimeout: 1h }
