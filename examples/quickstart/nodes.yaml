# The machines in the racks: a Node each, as its kubelet will register it.
---
apiVersion: v1
kind: Node
metadata:
  name: worker-01
  labels:
    kubernetes.io/hostname: worker-01
    topology.kubernetes.io/region: dc-west
    topology.kubernetes.io/zone: rack-a
    worker.gardener.cloud/pool: workers
  annotations:
    inventory.example.com/slot: a01
spec:
  providerID: metal:///dc-west/worker-01
status:
  capacity:
    cpu: '64'
    memory: 512Gi
    pods: '110'
---
apiVersion: v1
kind: Node
metadata:
  name: worker-02
  labels:
    kubernetes.io/hostname: worker-02
    topology.kubernetes.io/region: dc-west
    topology.kubernetes.io/zone: rack-b
    worker.gardener.cloud/pool: workers
  annotations:
    inventory.example.com/slot: b01
spec:
  providerID: metal:///dc-west/worker-02
status:
  capacity:
    cpu: '64'
    memory: 512Gi
    pods: '110'
---
apiVersion: v1
kind: Node
metadata:
  name: worker-03
  labels:
    kubernetes.io/hostname: worker-03
    topology.kubernetes.io/region: dc-west
    topology.kubernetes.io/zone: rack-c
    worker.gardener.cloud/pool: workers
  annotations:
    inventory.example.com/slot: c01
spec:
  providerID: metal:///dc-west/worker-03
status:
  capacity:
    cpu: '64'
    memory: 512Gi
    pods: '110'
---
apiVersion: v1
kind: Node
metadata:
  name: worker-04
  labels:
    kubernetes.io/hostname: worker-04
    topology.kubernetes.io/region: dc-west
    topology.kubernetes.io/zone: rack-a
    worker.gardener.cloud/pool: workers
  annotations:
    inventory.example.com/slot: a02
spec:
  providerID: metal:///dc-west/worker-04
status:
  capacity:
    cpu: '64'
    memory: 512Gi
    pods: '110'
---
apiVersion: v1
kind: Node
metadata:
  name: worker-05
  labels:
    kubernetes.io/hostname: worker-05
    topology.kubernetes.io/region: dc-west
    topology.kubernetes.io/zone: rack-b
    worker.gardener.cloud/pool: workers
  annotations:
    inventory.example.com/slot: b02
spec:
  providerID: metal:///dc-west/worker-05
status:
  capacity:
    cpu: '64'
    memory: 512Gi
    pods: '110'
---
apiVersion: v1
kind: Node
metadata:
  name: worker-06
  labels:
    kubernetes.io/hostname: worker-06
    topology.kubernetes.io/region: dc-west
    topology.kubernetes.io/zone: rack-c
    worker.gardener.cloud/pool: workers
  annotations:
    inventory.example.com/slot: c02
spec:
  providerID: metal:///dc-west/worker-06
status:
  capacity:
    cpu: '64'
    memory: 512Gi
    pods: '110'
---
apiVersion: v1
kind: Node
metadata:
  name: worker-07
  labels:
    kubernetes.io/hostname: worker-07
    topology.kubernetes.io/region: dc-west
    topology.kubernetes.io/zone: rack-a
    worker.gardener.cloud/pool: workers
  annotations:
    inventory.example.com/slot: a03
spec:
  providerID: metal:///dc-west/worker-07
status:
  capacity:
    cpu: '64'
    memory: 512Gi
    pods: '110'
---
apiVersion: v1
kind: Node
metadata:
  name: worker-08
  labels:
    kubernetes.io/hostname: worker-08
    topology.kubernetes.io/region: dc-west
    topology.kubernetes.io/zone: rack-b
    worker.gardener.cloud/pool: workers
  annotations:
    inventory.example.com/slot: b03
spec:
  providerID: metal:///dc-west/worker-08
status:
  capacity:
    cpu: '64'
    memory: 512Gi
    pods: '110'
---
apiVersion: v1
kind: Node
metadata:
  name: worker-09
  labels:
    kubernetes.io/hostname: worker-09
    topology.kubernetes.io/region: dc-west
    topology.kubernetes.io/zone: rack-c
    worker.gardener.cloud/pool: workers
  annotations:
    inventory.example.com/slot: c03
spec:
  providerID: metal:///dc-west/worker-09
status:
  capacity:
    cpu: '64'
    memory: 512Gi
    pods: '110'
---
apiVersion: v1
kind: Node
metadata:
  name: worker-10
  labels:
    kubernetes.io/hostname: worker-10
    topology.kubernetes.io/region: dc-west
    topology.kubernetes.io/zone: rack-a
    worker.gardener.cloud/pool: workers
  annotations:
    inventory.example.com/slot: a04
spec:
  providerID: metal:///dc-west/worker-10
status:
  capacity:
    cpu: '64'
    memory: 512Gi
    pods: '110'
---
apiVersion: v1
kind: Node
metadata:
  name: worker-11
  labels:
    kubernetes.io/hostname: worker-11
    topology.kubernetes.io/region: dc-west
    topology.kubernetes.io/zone: rack-b
    worker.gardener.cloud/pool: workers
  annotations:
    inventory.example.com/slot: b04
spec:
  providerID: metal:///dc-west/worker-11
status:
  capacity:
    cpu: '64'
    memory: 512Gi
    pods: '110'
---
apiVersion: v1
kind: Node
metadata:
  name: worker-12
  labels:
    kubernetes.io/hostname: worker-12
    topology.kubernetes.io/region: dc-west
    topology.kubernetes.io/zone: rack-c
    worker.gardener.cloud/pool: workers
  annotations:
    inventory.example.com/slot: c04
spec:
  providerID: metal:///dc-west/worker-12
status:
  capacity:
    cpu: '64'
    memory: 512Gi
    pods: '110'
---
apiVersion: v1
kind: Node
metadata:
  name: gpu-1
  labels:
    kubernetes.io/hostname: gpu-1
    topology.kubernetes.io/region: dc-west
    topology.kubernetes.io/zone: rack-a
    worker.gardener.cloud/pool: gpu
  annotations:
    inventory.example.com/slot: a11
spec:
  providerID: metal:///dc-west/gpu-1
status:
  capacity:
    cpu: '128'
    memory: 2Ti
    pods: '110'
    nvidia.com/gpu: '8'
  allocatable:
    cpu: '128'
    memory: 2Ti
    pods: '110'
    nvidia.com/gpu: '8'
---
apiVersion: v1
kind: Node
metadata:
  name: gpu-2
  labels:
    kubernetes.io/hostname: gpu-2
    topology.kubernetes.io/region: dc-west
    topology.kubernetes.io/zone: rack-a
    worker.gardener.cloud/pool: gpu
  annotations:
    inventory.example.com/slot: a12
spec:
  providerID: metal:///dc-west/gpu-2
status:
  capacity:
    cpu: '128'
    memory: 2Ti
    pods: '110'
    nvidia.com/gpu: '8'
  allocatable:
    cpu: '128'
    memory: 2Ti
    pods: '110'
    nvidia.com/gpu: '8'
---
apiVersion: v1
kind: Node
metadata:
  name: gpu-3
  labels:
    kubernetes.io/hostname: gpu-3
    topology.kubernetes.io/region: dc-west
    topology.kubernetes.io/zone: rack-a
    worker.gardener.cloud/pool: gpu
  annotations:
    inventory.example.com/slot: a13
spec:
  providerID: metal:///dc-west/gpu-3
status:
  capacity:
    cpu: '128'
    memory: 2Ti
    pods: '110'
    nvidia.com/gpu: '8'
  allocatable:
    cpu: '128'
    memory: 2Ti
    pods: '110'
    nvidia.com/gpu: '8'
