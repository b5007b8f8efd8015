# Runs a script once on each node, and again for each new value of target: apply writes $TARGET to a
# file, and upToDate compares the two. Applying the same pool again repeats nothing. A node that
# joins later runs the script too.
apiVersion: inplace.gardener.cloud/v1alpha1
kind: InPlacePool
metadata:
  name: refresh-certificates
spec:
  nodeSelector: {} # all nodes
  target: run-1 # change this to run the script again
  upToDate: [sh, -c, 'test "$(cat /var/lib/certificates-refreshed)" = "$TARGET"']
  apply:
    - sh
    - -ec
    - |
      update-ca-certificates
      systemctl restart containerd
      echo "$TARGET" > /var/lib/certificates-refreshed
