kind: List
apiVersion: v1
metadata:
  resourceVersion: "27"
items:
  - kind: Node
    apiVersion: v1
    metadata:
      uid: uid-a
      creationTimestamp: 2026-12-26T08:02:02Z
      name: a
      labels:
        worker.gardener.cloud/pool: gpu
      resourceVersion: "21"
    status:
      conditions:
        - type: Ready
          status: "True"
        - type: InPlaceUpdate
          status: "True"
          reason: UpdateSuccessful
          lastTransitionTime: 2026-11-30T12:00:00Z
  - kind: Node
    apiVersion: v1
    metadata:
      labels:
        worker.gardener.cloud/pool: gpu
        node.machine.sapcloud.io/candidate-for-update: "true"
        node.machine.sapcloud.io/selected-for-update: "true"
      name: b
      uid: uid-b
      creationTimestamp: 2026-12-26T08:02:02Z
      resourceVersion: "24"
    status:
      conditions:
        - lastHeartbeatTime: null
          lastTransitionTime: null
          type: Ready
          status: "True"
        - lastHeartbeatTime: null
          lastTransitionTime: 2026-11-30T12:00:00Z
          type: InPlaceUpdate
          status: "True"
          reason: CandidateForUpdate
      daemonEndpoints:
        kubeletEndpoint:
          Port: 0
      nodeInfo:
        architecture: ""
        bootID: ""
        containerRuntimeVersion: ""
        kernelVersion: ""
        kubeProxyVersion: ""
        kubeletVersion: ""
        machineID: ""
        operatingSystem: ""
        osImage: ""
        systemUUID: ""
    spec: {}
  - kind: Node
    apiVersion: v1
    metadata:
      uid: uid-c
      creationTimestamp: 2026-12-26T08:02:03Z
      name: c
      labels:
        worker.gardener.cloud/pool: gpu
        node.machine.sapcloud.io/candidate-for-update: "true"
        node.machine.sapcloud.io/selected-for-update: "true"
        node.machine.sapcloud.io/update-result: failed
      resourceVersion: "26"
    status:
      conditions:
        - type: Ready
          status: "True"
        - type: InPlaceUpdate
          status: "True"
          reason: UpdateFailed
          lastTransitionTime: 2026-11-30T12:00:00Z
  - kind: Node
    apiVersion: v1
    metadata:
      uid: uid-d
      creationTimestamp: 2026-12-26T08:02:02Z
      name: d
      labels:
        worker.gardener.cloud/pool: gpu
        node.machine.sapcloud.io/candidate-for-update: "true"
      resourceVersion: "18"
    status:
      conditions:
        - type: Ready
          status: "True"
        - type: InPlaceUpdate
          status: "True"
          reason: CandidateForUpdate
          lastTransitionTime: 2026-11-30T12:00:00Z
  - kind: Namespace
    apiVersion: v1
    metadata:
      name: default
      uid: 5e248550-3849-443e-8235-5d3ee729c441
      creationTimestamp: 2026-12-26T08:02:02Z
      labels:
        kubernetes.io/metadata.name: default
      resourceVersion: "2"
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  - kind: Namespace
    apiVersion: v1
    metadata:
      name: kube-node-lease
      uid: 76a4e260-f7ab-401d-93bd-b8c2ea189569
      creationTimestamp: 2026-12-26T08:02:02Z
      labels:
        kubernetes.io/metadata.name: kube-node-lease
      resourceVersion: "3"
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  - kind: Namespace
    apiVersion: v1
    metadata:
      name: kube-public
      uid: 396b8ad7-e9db-4d03-83f2-2f96ba8cd70f
      creationTimestamp: 2026-12-26T08:02:02Z
      labels:
        kubernetes.io/metadata.name: kube-public
      resourceVersion: "4"
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  - kind: Namespace
    apiVersion: v1
    metadata:
      name: kube-system
      uid: 1bac84dd-6f87-4872-b8c1-6bcbac23c28a
      creationTimestamp: 2026-12-26T08:02:02Z
      labels:
        kubernetes.io/metadata.name: kube-system
      resourceVersion: "5"
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  - kind: Lease
    apiVersion: coordination.k8s.io/v1
    metadata:
      annotations:
        inplace.gardener.cloud/conductor-record: '{"version":1,"startedAt":"2026-11-30T12:00:00.000Z","maxUnavailable":2,"slots":[{"node":"b","startedAt":"2026-11-30T13:10:00.000Z","uid":"uid-b","resourceVersion":"16"},{"node":"c","startedAt":"2026-11-30T13:10:00.000Z","uid":"uid-c","resourceVersion":"17","failedAt":"2026-11-30T13:15:00.000Z","failure":"the
          node agent reported a
          failure"}],"finished":[{"node":"a","startedAt":"2026-11-30T12:00:00.000Z","updatedAt":"2026-11-30T12:00:00Z","endedAt":"2026-11-30T12:10:00.000Z","isCanary":true}],"finishedCount":1,"progress":"{\"running\":[{\"name\":\"b\",\"since\":\"2026-11-30T13:10:00.000Z\"},{\"name\":\"c\"}],\"lastWave\":[\"a\"],\"lastEndedAt\":\"2026-11-30T12:10:00Z\",\"durations\":[600000],\"expected\":600000,\"canaries\":[\"a\"],\"soakingSince\":\"2026-11-30T12:10:00.000Z\",\"soakedAt\":\"2026-11-30T13:10:00.000Z\",\"workloads\":[]}","policy":{"canary":1,"maxUnavailable":2,"soak":"1h"},"canary":{"nodes":1,"soakMilliseconds":3600000}}'
      name: inplace-conductor-gpu
      namespace: kube-system
      uid: b1a6e2ab-1ae6-4a57-98b7-b625806a0599
      creationTimestamp: 2026-12-26T08:02:02Z
      resourceVersion: "27"
    spec: {}
  - kind: CustomResourceDefinition
    apiVersion: apiextensions.k8s.io/v1
    metadata:
      uid: 9e155035-50ec-464f-b790-2c45fcec0e7f
      creationTimestamp: 2026-12-26T08:02:02Z
      name: cloudprofiles.core.gardener.cloud
      generation: 1
      resourceVersion: "13"
    spec:
      group: core.gardener.cloud
      names:
        plural: cloudprofiles
        singular: cloudprofile
        kind: CloudProfile
        listKind: CloudProfileList
        shortNames:
          - cprofile
          - cpfl
      scope: Cluster
      versions:
        - name: v1beta1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              x-kubernetes-preserve-unknown-fields: true
    status:
      acceptedNames:
        plural: cloudprofiles
        singular: cloudprofile
        kind: CloudProfile
        listKind: CloudProfileList
        shortNames:
          - cprofile
          - cpfl
      conditions:
        - type: NamesAccepted
          status: "True"
          reason: NoConflicts
          message: no conflicts found
        - type: Established
          status: "True"
          reason: InitialNamesAccepted
          message: the initial names have been accepted
      storedVersions:
        - v1beta1
  - kind: CustomResourceDefinition
    apiVersion: apiextensions.k8s.io/v1
    metadata:
      uid: 11345ab5-6f6f-4587-9a13-1f2c500853fb
      creationTimestamp: 2026-12-26T08:02:02Z
      name: machineclasses.machine.sapcloud.io
      generation: 1
      resourceVersion: "9"
    spec:
      group: machine.sapcloud.io
      names:
        plural: machineclasses
        singular: machineclass
        kind: MachineClass
        listKind: MachineClassList
        shortNames:
          - mcc
      scope: Namespaced
      versions:
        - name: v1alpha1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              x-kubernetes-preserve-unknown-fields: true
    status:
      acceptedNames:
        plural: machineclasses
        singular: machineclass
        kind: MachineClass
        listKind: MachineClassList
        shortNames:
          - mcc
      conditions:
        - type: NamesAccepted
          status: "True"
          reason: NoConflicts
          message: no conflicts found
        - type: Established
          status: "True"
          reason: InitialNamesAccepted
          message: the initial names have been accepted
      storedVersions:
        - v1alpha1
  - kind: CustomResourceDefinition
    apiVersion: apiextensions.k8s.io/v1
    metadata:
      uid: 3cc65aa7-2642-43e1-bd05-71b2d580fd77
      creationTimestamp: 2026-12-26T08:02:02Z
      name: machinedeployments.machine.sapcloud.io
      generation: 1
      resourceVersion: "6"
    spec:
      group: machine.sapcloud.io
      names:
        plural: machinedeployments
        singular: machinedeployment
        kind: MachineDeployment
        listKind: MachineDeploymentList
        shortNames:
          - mcd
      scope: Namespaced
      versions:
        - name: v1alpha1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              x-kubernetes-preserve-unknown-fields: true
          subresources:
            status: {}
    status:
      acceptedNames:
        plural: machinedeployments
        singular: machinedeployment
        kind: MachineDeployment
        listKind: MachineDeploymentList
        shortNames:
          - mcd
      conditions:
        - type: NamesAccepted
          status: "True"
          reason: NoConflicts
          message: no conflicts found
        - type: Established
          status: "True"
          reason: InitialNamesAccepted
          message: the initial names have been accepted
      storedVersions:
        - v1alpha1
  - kind: CustomResourceDefinition
    apiVersion: apiextensions.k8s.io/v1
    metadata:
      uid: d440de2c-4b23-45d7-9e24-a8997e7b24c8
      creationTimestamp: 2026-12-26T08:02:02Z
      name: machines.machine.sapcloud.io
      generation: 1
      resourceVersion: "8"
    spec:
      group: machine.sapcloud.io
      names:
        plural: machines
        singular: machine
        kind: Machine
        listKind: MachineList
        shortNames:
          - mc
      scope: Namespaced
      versions:
        - name: v1alpha1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              x-kubernetes-preserve-unknown-fields: true
          subresources:
            status: {}
    status:
      acceptedNames:
        plural: machines
        singular: machine
        kind: Machine
        listKind: MachineList
        shortNames:
          - mc
      conditions:
        - type: NamesAccepted
          status: "True"
          reason: NoConflicts
          message: no conflicts found
        - type: Established
          status: "True"
          reason: InitialNamesAccepted
          message: the initial names have been accepted
      storedVersions:
        - v1alpha1
  - kind: CustomResourceDefinition
    apiVersion: apiextensions.k8s.io/v1
    metadata:
      uid: 949ddadf-056d-4d78-9cd8-39123f906b05
      creationTimestamp: 2026-12-26T08:02:02Z
      name: machinesets.machine.sapcloud.io
      generation: 1
      resourceVersion: "7"
    spec:
      group: machine.sapcloud.io
      names:
        plural: machinesets
        singular: machineset
        kind: MachineSet
        listKind: MachineSetList
        shortNames:
          - mcs
      scope: Namespaced
      versions:
        - name: v1alpha1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              x-kubernetes-preserve-unknown-fields: true
          subresources:
            status: {}
    status:
      acceptedNames:
        plural: machinesets
        singular: machineset
        kind: MachineSet
        listKind: MachineSetList
        shortNames:
          - mcs
      conditions:
        - type: NamesAccepted
          status: "True"
          reason: NoConflicts
          message: no conflicts found
        - type: Established
          status: "True"
          reason: InitialNamesAccepted
          message: the initial names have been accepted
      storedVersions:
        - v1alpha1
  - kind: CustomResourceDefinition
    apiVersion: apiextensions.k8s.io/v1
    metadata:
      uid: 89c6232d-85d3-4eb9-841c-9728d1806517
      creationTimestamp: 2026-12-26T08:02:02Z
      name: namespacedcloudprofiles.core.gardener.cloud
      generation: 1
      resourceVersion: "14"
    spec:
      group: core.gardener.cloud
      names:
        plural: namespacedcloudprofiles
        singular: namespacedcloudprofile
        kind: NamespacedCloudProfile
        listKind: NamespacedCloudProfileList
        shortNames:
          - ncpfl
      scope: Namespaced
      versions:
        - name: v1beta1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              x-kubernetes-preserve-unknown-fields: true
          subresources:
            status: {}
    status:
      acceptedNames:
        plural: namespacedcloudprofiles
        singular: namespacedcloudprofile
        kind: NamespacedCloudProfile
        listKind: NamespacedCloudProfileList
        shortNames:
          - ncpfl
      conditions:
        - type: NamesAccepted
          status: "True"
          reason: NoConflicts
          message: no conflicts found
        - type: Established
          status: "True"
          reason: InitialNamesAccepted
          message: the initial names have been accepted
      storedVersions:
        - v1beta1
  - kind: CustomResourceDefinition
    apiVersion: apiextensions.k8s.io/v1
    metadata:
      uid: ffcbccdd-a6fb-456d-86cc-b22e8955d448
      creationTimestamp: 2026-12-26T08:02:02Z
      name: operatingsystemconfigs.extensions.gardener.cloud
      generation: 1
      resourceVersion: "11"
    spec:
      group: extensions.gardener.cloud
      names:
        plural: operatingsystemconfigs
        singular: operatingsystemconfig
        kind: OperatingSystemConfig
        listKind: OperatingSystemConfigList
        shortNames:
          - osc
      scope: Namespaced
      versions:
        - name: v1alpha1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              x-kubernetes-preserve-unknown-fields: true
          subresources:
            status: {}
    status:
      acceptedNames:
        plural: operatingsystemconfigs
        singular: operatingsystemconfig
        kind: OperatingSystemConfig
        listKind: OperatingSystemConfigList
        shortNames:
          - osc
      conditions:
        - type: NamesAccepted
          status: "True"
          reason: NoConflicts
          message: no conflicts found
        - type: Established
          status: "True"
          reason: InitialNamesAccepted
          message: the initial names have been accepted
      storedVersions:
        - v1alpha1
  - kind: CustomResourceDefinition
    apiVersion: apiextensions.k8s.io/v1
    metadata:
      uid: 13167c42-a804-453c-a2a4-5f5c59edc635
      creationTimestamp: 2026-12-26T08:02:02Z
      name: shoots.core.gardener.cloud
      generation: 1
      resourceVersion: "12"
    spec:
      group: core.gardener.cloud
      names:
        plural: shoots
        singular: shoot
        kind: Shoot
        listKind: ShootList
      scope: Namespaced
      versions:
        - name: v1beta1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              x-kubernetes-preserve-unknown-fields: true
          subresources:
            status: {}
    status:
      acceptedNames:
        plural: shoots
        singular: shoot
        kind: Shoot
        listKind: ShootList
      conditions:
        - type: NamesAccepted
          status: "True"
          reason: NoConflicts
          message: no conflicts found
        - type: Established
          status: "True"
          reason: InitialNamesAccepted
          message: the initial names have been accepted
      storedVersions:
        - v1beta1
  - kind: CustomResourceDefinition
    apiVersion: apiextensions.k8s.io/v1
    metadata:
      uid: 76f319b5-8a66-4f79-9109-acb8861137a0
      creationTimestamp: 2026-12-26T08:02:02Z
      name: workers.extensions.gardener.cloud
      generation: 1
      resourceVersion: "10"
    spec:
      group: extensions.gardener.cloud
      names:
        plural: workers
        singular: worker
        kind: Worker
        listKind: WorkerList
      scope: Namespaced
      versions:
        - name: v1alpha1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              x-kubernetes-preserve-unknown-fields: true
          subresources:
            status: {}
    status:
      acceptedNames:
        plural: workers
        singular: worker
        kind: Worker
        listKind: WorkerList
      conditions:
        - type: NamesAccepted
          status: "True"
          reason: NoConflicts
          message: no conflicts found
        - type: Established
          status: "True"
          reason: InitialNamesAccepted
          message: the initial names have been accepted
      storedVersions:
        - v1alpha1
