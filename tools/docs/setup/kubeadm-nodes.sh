# Writes cluster.yaml, which stands for the reader's own output of kubectl get: three control plane
# nodes and four workers.
for name in cp-{1..3} worker-{1..4}; do
  if [[ $name == cp-* ]]; then role="node-role.kubernetes.io/control-plane: ''"; else role=; fi
  cat <<END
---
apiVersion: v1
kind: Node
metadata: { name: $name, labels: { $role } }
status: { nodeInfo: { kubeletVersion: v1.33.4 }, conditions: [{ type: Ready, status: 'True' }] }
END
done >cluster.yaml
