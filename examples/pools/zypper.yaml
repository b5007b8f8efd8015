# Installs patches on SLES and openSUSE Leap, and reboots. It agrees to their licenses. MicroOS and
# SLE Micro patch themselves with transactional-update. Use reboot.yaml there, and set
# REBOOT_METHOD=kured in /etc/transactional-update.conf, or they reboot without a drain.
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
        export ZYPP_LOCK_TIMEOUT=60
        timeout 90 zypper --non-interactive refresh &&
          echo "$TARGET" > /var/lib/pool-refreshed
        # If the refresh fails, lists that were fetched for this target within a day will do.
        is_recent /var/lib/pool-refreshed || { echo "the package lists are stale"; exit 2; }
        # zypper exits with 100 or 101 if patches are needed, and with 106 if it has skipped a repository.
        zypper --non-interactive --no-refresh --quiet patch-check
        case $? in 0) ;; 100 | 101) exit 1 ;; *) exit 2 ;; esac
      fi
      test ! -e /run/reboot-needed || exit 1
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
    - -c
    - |
      export ZYPP_LOCK_TIMEOUT=300
      zypper --non-interactive refresh || true # upToDate has checked that the lists are fresh
      zypper --non-interactive --no-refresh patch --with-interactive --auto-agree-with-licenses --download-only
      status=$?
      case $status in 102 | 103) ;; *) exit $status ;; esac
  apply:
    - sh
    - -c
    - |
      export ZYPP_LOCK_TIMEOUT=300
      patch() { zypper --non-interactive --no-refresh patch --with-interactive --auto-agree-with-licenses "$@"; }
      # Waits out a short outage of the mirror (8), if more patches have appeared since prepare.
      for try in 1 2 3; do patch --download-only; test $? = 8 || break; sleep 60; done
      # 102 asks for a reboot. 103 means that zypper has patched only itself so far.
      for round in 1 2 3; do
        patch
        status=$?
        case $status in 0 | 102) echo "$TARGET" > /var/lib/pool-patched; exit ;; 103) ;; *) break ;; esac
      done
      exit $status
  interval: 1h
  reboot: Always
  policy: { canary: 1, soak: 1h, updateTimeout: 1h }
