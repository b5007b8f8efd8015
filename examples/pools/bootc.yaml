# Moves bootc hosts to another image. Name it by a digest or by a tag that does not move. The image
# needs jq, a writable /opt/bin for the agent, such as a link into /var, and
# bootc-fetch-apply-updates.timer masked. There is no prepare: an image that bootc has fetched is
# staged, and any reboot would start it.
apiVersion: inplace.gardener.cloud/v1alpha1
kind: InPlacePool
metadata:
  name: image
spec:
  nodeSelector: {} # all nodes
  target: registry.example/node-os:42.1
  # Exit code 0: up to date. 1: needs the update. Anything else is a problem, and the node is not
  # touched.
  upToDate:
    - sh
    - -c
    - |
      status=$(bootc status --format json) || exit 2
      booted=$(echo "$status" | jq -er .status.booted.image.image.image) || exit 2
      test "$booted" = "$TARGET"
  apply: [sh, -c, 'bootc switch "$TARGET"']
  reboot: Always
  policy: { canary: 1, soak: 1h, updateTimeout: 1h }
