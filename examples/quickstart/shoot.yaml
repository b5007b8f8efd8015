# A cluster on machines that can't be replaced. It has an automatic pool and a manual one.
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: demo
  namespace: garden-dev
  annotations:
    # The limit that the example's observer checks: a quarter of 4 nodes in each of 3 zones.
    quickstart.example.com/budget-workers: '3'
spec:
  cloudProfile:
    name: metal
  credentialsBindingName: metal
  region: dc-west
  kubernetes:
    version: 1.35.4
    kubelet:
      featureGates:
        NodeDeclaredFeatures: true
  networking:
    type: calico
  provider:
    type: metal
    workers:
      - name: workers
        minimum: 12
        maximum: 12
        maxSurge: 0
        maxUnavailable: 25%
        updateStrategy: AutoInPlaceUpdate
        machine:
          type: metal.large
          architecture: amd64
          image:
            name: gardenlinux
            version: 1443.8.0
        cri:
          name: containerd
        zones:
          - rack-a
          - rack-b
          - rack-c
        machineControllerManager:
          machineDrainTimeout: 10m
          inPlaceUpdateTimeout: 5m
      - name: gpu
        minimum: 3
        maximum: 3
        updateStrategy: ManualInPlaceUpdate
        machine:
          type: metal.gpu
          architecture: amd64
          image:
            name: gardenlinux
            version: 1443.8.0
        cri:
          name: containerd
        zones:
          - rack-a
        # These kubelets have the gate on, so their nodes declare the feature from the start.
        kubernetes:
          kubelet:
            featureGates:
              NodeDeclaredFeatures: true
              RestartAllContainersOnContainerExits: true
