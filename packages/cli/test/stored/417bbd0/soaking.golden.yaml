kind: List
apiVersion: v1
metadata:
  resourceVersion: "26"
items:
  - kind: Node
    apiVersion: v1
    metadata:
      labels:
        worker.gardener.cloud/pool: gpu
      annotations:
        cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
        inplace.gardener.cloud/canary-protection: ""
      name: a
      uid: uid-a
      creationTimestamp: "2026-12-30T11:48:22Z"
      resourceVersion: "26"
    status:
      conditions:
        - lastHeartbeatTime: null
          lastTransitionTime: null
          type: Ready
          status: "True"
        - lastHeartbeatTime: null
          lastTransitionTime: "2026-11-30T12:00:00Z"
          type: InPlaceUpdate
          status: "True"
          reason: UpdateSuccessful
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
      uid: uid-b
      creationTimestamp: "2026-12-30T11:48:20Z"
      name: b
      labels:
        worker.gardener.cloud/pool: gpu
        node.machine.sapcloud.io/candidate-for-update: "true"
      resourceVersion: "17"
    status:
      conditions:
        - type: Ready
          status: "True"
        - type: InPlaceUpdate
          status: "True"
          reason: CandidateForUpdate
          lastTransitionTime: "2026-11-30T12:00:00Z"
  - kind: Node
    apiVersion: v1
    metadata:
      uid: uid-c
      creationTimestamp: "2026-12-30T11:48:20Z"
      name: c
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
          lastTransitionTime: "2026-11-30T12:00:00Z"
  - kind: Node
    apiVersion: v1
    metadata:
      uid: uid-d
      creationTimestamp: "2026-12-30T11:48:20Z"
      name: d
      labels:
        worker.gardener.cloud/pool: gpu
        node.machine.sapcloud.io/candidate-for-update: "true"
      resourceVersion: "19"
    status:
      conditions:
        - type: Ready
          status: "True"
        - type: InPlaceUpdate
          status: "True"
          reason: CandidateForUpdate
          lastTransitionTime: "2026-11-30T12:00:00Z"
  - kind: Namespace
    apiVersion: v1
    metadata:
      name: default
      uid: c3409c22-a0b7-41ad-b1e1-fbb53a134de4
      creationTimestamp: "2026-12-30T11:48:20Z"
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
      uid: 40f92f44-00ca-468d-8788-272a3a2eba75
      creationTimestamp: "2026-12-30T11:48:20Z"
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
      uid: a8be5239-e38b-45ea-94db-79a6a8654431
      creationTimestamp: "2026-12-30T11:48:20Z"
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
      uid: 71909705-f723-45ba-8528-cfc0819d45ca
      creationTimestamp: "2026-12-30T11:48:20Z"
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
        inplace.gardener.cloud/conductor-record: "{\"version\":1,\"startedAt\":\"2026-11-30T12:00:00Z\",\"maxUnavailable\":2,\"slots\":[],\"finished\":[{\"node\":\"a\",\"startedAt\":\"2026-11-30T12:00:00Z\",\"updatedAt\":\"2026-11-30T12:00:00Z\",\"endedAt\":\"2026-11-30T12:10:00Z\",\"isCanary\":true}],\"finishedCount\":1,\"progress\":\"{\\\"running\\\":[],\\\"lastWave\\\":[\\\"a\\\"],\\\"lastEndedAt\\\":\\\"2026-11-30T12:10:00Z\\\",\\\"durations\\\":[600000],\\\"expected\\\":600000,\\\"canaries\\\":[\\\"a\\\"],\\\"soakingSince\\\":\\\"2026-11-30T12:10:00Z\\\",\\\"workloads\\\":[]}\",\"stall\":{\"at\":\"2026-11-30T12:10:00Z\",\"waited\":600000,\"isPlanned\":true},\"drainsFirst\":true,\"policy\":{\"canary\":1,\"maxUnavailable\":2,\"soak\":\"1h\"},\"canary\":{\"nodes\":1,\"soakMilliseconds\":3600000},\"moreProgress\":{\"tracked\":[{\"name\":\"a\",\"uid\":\"uid-a\",\"startedAt\":\"2026-11-30T12:00:00Z\",\"state\":\"back\",\"baseline\":0}],\"baselines\":[{\"node\":{\"devices\":{},\"taints\":[],\"conditions\":{}},\"unready\":[]}],\"traces\":[[0,0]]}}"
      name: inplace-conductor-gpu
      namespace: kube-system
      uid: 161f58ea-f087-4062-a354-e14f84d1df4b
      creationTimestamp: "2026-12-30T11:48:21Z"
      resourceVersion: "25"
    spec: {}
  - kind: CustomResourceDefinition
    apiVersion: apiextensions.k8s.io/v1
    metadata:
      uid: 58e4d355-ee5c-4753-b139-c6d621ae7fbb
      creationTimestamp: "2026-12-30T11:48:20Z"
      name: cloudprofiles.core.gardener.cloud
      generation: 1
      resourceVersion: "14"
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
      uid: 0260f86e-2293-4ebd-a8fb-bf0b03d7100d
      creationTimestamp: "2026-12-30T11:48:20Z"
      name: inplacepools.inplace.gardener.cloud
      generation: 1
      resourceVersion: "6"
    spec:
      group: inplace.gardener.cloud
      names:
        plural: inplacepools
        singular: inplacepool
        kind: InPlacePool
        listKind: InPlacePoolList
        shortNames:
          - ipp
      scope: Cluster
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
        plural: inplacepools
        singular: inplacepool
        kind: InPlacePool
        listKind: InPlacePoolList
        shortNames:
          - ipp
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
      uid: 7920ebb2-926b-4e58-8a86-1fa7de056298
      creationTimestamp: "2026-12-30T11:48:20Z"
      name: machineclasses.machine.sapcloud.io
      generation: 1
      resourceVersion: "10"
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
      uid: c25f3a46-41f0-4ed4-b366-366bfae3ff59
      creationTimestamp: "2026-12-30T11:48:20Z"
      name: machinedeployments.machine.sapcloud.io
      generation: 1
      resourceVersion: "7"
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
      uid: d9fae3f6-4119-4af7-8b87-c80df4a3b0ed
      creationTimestamp: "2026-12-30T11:48:20Z"
      name: machines.machine.sapcloud.io
      generation: 1
      resourceVersion: "9"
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
      uid: dd5a0548-cdc2-44e5-a22b-ab1f91ee9d6a
      creationTimestamp: "2026-12-30T11:48:20Z"
      name: machinesets.machine.sapcloud.io
      generation: 1
      resourceVersion: "8"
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
      uid: 21271a36-78f6-4957-9347-a156828df2b7
      creationTimestamp: "2026-12-30T11:48:20Z"
      name: namespacedcloudprofiles.core.gardener.cloud
      generation: 1
      resourceVersion: "15"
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
      uid: 1864ceca-cb08-4eff-813c-0b9566314c1e
      creationTimestamp: "2026-12-30T11:48:20Z"
      name: operatingsystemconfigs.extensions.gardener.cloud
      generation: 1
      resourceVersion: "12"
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
      uid: 4f8eb45d-a4f3-42ff-b908-ae5db2426cd6
      creationTimestamp: "2026-12-30T11:48:20Z"
      name: shoots.core.gardener.cloud
      generation: 1
      resourceVersion: "13"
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
      uid: e333556f-d76f-42e4-a5a0-cd932d2f3bea
      creationTimestamp: "2026-12-30T11:48:20Z"
      name: workers.extensions.gardener.cloud
      generation: 1
      resourceVersion: "11"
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
