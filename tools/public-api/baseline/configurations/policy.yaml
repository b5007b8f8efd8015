# The keys that the controller refuses, and `kubectl inplace roll --policy` takes.
drainPodSelector: app!=etcd
checks:
  - name: ceph
    when: both
    command: [ceph, health]
hooks:
  - name: maintenance
    when: both
    command: [maintenance, $(NODE_NAME)]
---
drainPodSelector: none
