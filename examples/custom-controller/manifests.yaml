apiVersion: v1
kind: Namespace
metadata: { name: node-rollout }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: controller, namespace: node-rollout }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: node-rollout }
rules:
  - { apiGroups: [''], resources: [nodes], verbs: [get, list, watch, patch] }
  - { apiGroups: [''], resources: [nodes/status], verbs: [patch] }
  # Pods are deleted only when a drain is forced. pods/status says why, and is optional.
  - { apiGroups: [''], resources: [pods], verbs: [list, watch, delete] }
  - { apiGroups: [''], resources: [pods/status], verbs: [patch] }
  - { apiGroups: [''], resources: [pods/eviction], verbs: [create] }
  - { apiGroups: [policy], resources: [poddisruptionbudgets], verbs: [list, watch] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: node-rollout }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: node-rollout }
subjects: [{ kind: ServiceAccount, name: controller, namespace: node-rollout }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: record, namespace: node-rollout }
rules:
  - { apiGroups: [''], resources: [configmaps], resourceNames: [rollout], verbs: [get, update] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: record, namespace: node-rollout }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: record }
subjects: [{ kind: ServiceAccount, name: controller, namespace: node-rollout }]
