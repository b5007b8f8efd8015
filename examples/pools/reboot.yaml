# Reboots each node that has a newer kernel installed than it runs, or whose host asks for a reboot:
# Ubuntu and Debian's unattended-upgrades write /run/reboot-required, and zypper and
# transactional-update write /run/reboot-needed. The pool stays in the cluster, beside any other,
# and every later request starts a new rollout. Leave out hosts that you keep on an older kernel on
# purpose: they would fail after one reboot.
apiVersion: inplace.gardener.cloud/v1alpha1
kind: InPlacePool
metadata:
  name: reboot
spec:
  nodeSelector: {} # all nodes
  # Exit code 0: up to date. 1: needs the update. Anything else is a problem, and the node is not
  # touched.
  upToDate:
    - sh
    - -c
    - |
      test ! -e /run/reboot-required && test ! -e /run/reboot-needed || exit 1
      # The newest kernel of the running flavour in /boot must run. It does not if the boot loader has fallen back.
      running=$(uname -r)
      flavour() { version=${1%%-[a-z]*}; echo "$(echo "$version" | tr -cd a-z | sed s/deb//)${1#"$version"}"; }
      newest=$({ echo "$running"; ls /boot/ 2>/dev/null | sed -n 's/^vmlinuz-//p'; } | while read -r each; do
        test "$(flavour "$each")" = "$(flavour "$running")" && echo "${each%%-[a-z]*} $each"
      done | sed 's/\.el/~el/' | sort -V -k 1,1 | tail -n 1 | cut -d ' ' -f 2)
      test -n "$newest" || exit 2
      test "$newest" = "$running" || { echo "runs $running instead of $newest"; exit 1; }
  interval: 30s
  reboot: Always
  policy:
    # One node goes first, and must stay healthy for the time of the soak. Give real workloads
    # longer.
    canary: 1
    soak: 30s
    # Control plane nodes go one at a time, whatever this says.
    maxUnavailable: 2
    # The default. A large server may take longer to boot.
    updateTimeout: 20m
