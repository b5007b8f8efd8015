# Installs package updates on Debian and Ubuntu, and reboots. Packages on hold, such as the kubelet,
# stay as they are. Something else must refresh the package lists, such as apt-daily.timer with
# APT::Periodic::Update-Package-Lists.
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
      apt-get update
      apt-get --yes --with-new-pkgs --download-only upgrade
  apply:
    - sh
    - -ec
    - |
      export DEBIAN_FRONTEND=noninteractive NEEDRESTART_MODE=l
      # Finishes an installation that was interrupted.
      dpkg --force-confold --configure --pending || true
      apt-get --yes --fix-broken --with-new-pkgs -o DPkg::Lock::Timeout=300 -o DPkg::Options::=--force-confold upgrade
      touch /var/lib/pool-patched
  interval: 1h
  reboot: Always
  policy: { canary: 1, soak: 1h, updateTimeout: 1h }
