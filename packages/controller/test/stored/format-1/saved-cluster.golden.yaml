kind: List
apiVersion: v1
metadata:
  resourceVersion: "74"
items:
  - kind: Node
    apiVersion: v1
    metadata:
      labels:
        worker.gardener.cloud/pool: pool
        node.gardener.cloud/machine-name: pool-z1-dxgdq-kc8hb
        node.machine.sapcloud.io/candidate-for-update: "true"
        node.machine.sapcloud.io/selected-for-update: "true"
      annotations:
        cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
        cluster-autoscaler.kubernetes.io/scale-down-disabled-by-mcm: "true"
        inplace.gardener.cloud/target: whkxprf
        inplace.gardener.cloud/selected-since: 2026-12-01T08:10:00.000Z
        inplace.gardener.cloud/cordoned-by: gardener-inplace
        inplace.gardener.cloud/ready-for: whkxprf@2026-12-01T08:10:00.000Z
        inplace.gardener.cloud/ready-since: 2026-12-01T08:10:00.100Z
        inplace.gardener.cloud/attempt: '{"target":"whkxprf","bootID":"boot-1","started":"2026-12-01T08:10:00.100Z"}'
      name: node-0
      uid: 983d83e4-7c15-45ac-b0ea-d9d56e242b0e
      creationTimestamp: 2026-12-01T08:10:00Z
      resourceVersion: "74"
    spec:
      unschedulable: true
    status:
      nodeInfo:
        architecture: ""
        bootID: boot-1
        containerRuntimeVersion: ""
        kernelVersion: ""
        kubeProxyVersion: ""
        kubeletVersion: v1.35.4
        machineID: ""
        operatingSystem: ""
        osImage: Garden Linux 1443.8.0
        systemUUID: ""
      daemonEndpoints:
        kubeletEndpoint:
          Port: 0
      conditions:
        - lastHeartbeatTime: null
          lastTransitionTime: 2026-12-01T08:10:00Z
          type: InPlaceUpdate
          status: "True"
          reason: ReadyForUpdate
          message: Node is ready for in-place update
          lastUpdateTime: 2026-12-01T08:10:00.100Z
        - lastHeartbeatTime: null
          lastTransitionTime: 2026-12-01T08:10:00Z
          type: Ready
          status: Unknown
          reason: NodeStatusUnknown
          message: the kubelet has stopped reporting
  - kind: Node
    apiVersion: v1
    metadata:
      labels:
        worker.gardener.cloud/pool: pool
        node.gardener.cloud/machine-name: pool-z1-dxgdq-9qsw5
        node.machine.sapcloud.io/candidate-for-update: "true"
      annotations:
        cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
        cluster-autoscaler.kubernetes.io/scale-down-disabled-by-mcm: "true"
      name: node-1
      uid: 1c12fa0d-a52b-4fef-8bf9-e073a033e830
      creationTimestamp: 2026-12-01T08:10:00Z
      resourceVersion: "51"
    spec: {}
    status:
      nodeInfo:
        architecture: ""
        bootID: boot-1
        containerRuntimeVersion: ""
        kernelVersion: ""
        kubeProxyVersion: ""
        kubeletVersion: v1.35.4
        machineID: ""
        operatingSystem: ""
        osImage: Garden Linux 1443.8.0
        systemUUID: ""
      daemonEndpoints:
        kubeletEndpoint:
          Port: 0
      conditions:
        - lastHeartbeatTime: null
          lastTransitionTime: 2026-12-01T08:10:00Z
          type: Ready
          status: "True"
          reason: KubeletReady
          message: the kubelet says that it is ready
  - kind: Pod
    apiVersion: v1
    metadata:
      generateName: web-
      labels:
        app: web
      ownerReferences:
        - apiVersion: apps/v1
          kind: Deployment
          name: web
          uid: b37e6d38-0326-4cba-bd88-b2b42b9b5be3
          controller: true
          blockOwnerDeletion: true
      name: web-hk6t8
      namespace: default
      uid: 0b18b7f7-642b-4bea-bbd9-ba04e94a4d9c
      creationTimestamp: 2026-12-01T08:10:00Z
      generation: 1
      resourceVersion: "70"
    spec:
      restartPolicy: Always
      terminationGracePeriodSeconds: 30
      dnsPolicy: ClusterFirst
      schedulerName: default-scheduler
      containers:
        - name: main
          image: registry.example/web:1
      nodeName: node-1
    status:
      phase: Running
      qosClass: BestEffort
      conditions:
        - lastProbeTime: null
          lastTransitionTime: 2026-12-01T08:10:00Z
          type: Ready
          status: "True"
        - lastProbeTime: null
          lastTransitionTime: 2026-12-01T08:10:00Z
          type: ContainersReady
          status: "True"
        - lastProbeTime: null
          lastTransitionTime: 2026-12-01T08:10:00Z
          type: Initialized
          status: "True"
        - lastProbeTime: null
          lastTransitionTime: 2026-12-01T08:10:00Z
          type: PodScheduled
          status: "True"
      startTime: 2026-12-01T08:10:00Z
  - kind: Pod
    apiVersion: v1
    metadata:
      generateName: web-
      labels:
        app: web
      ownerReferences:
        - apiVersion: apps/v1
          kind: Deployment
          name: web
          uid: b37e6d38-0326-4cba-bd88-b2b42b9b5be3
          controller: true
          blockOwnerDeletion: true
      name: web-rlhr9
      namespace: default
      uid: 5365c7ff-18e5-424f-a422-043e47837bc7
      creationTimestamp: 2026-12-01T08:10:00Z
      generation: 1
      resourceVersion: "69"
    spec:
      restartPolicy: Always
      terminationGracePeriodSeconds: 30
      dnsPolicy: ClusterFirst
      schedulerName: default-scheduler
      containers:
        - name: main
          image: registry.example/web:1
      nodeName: node-1
    status:
      phase: Running
      qosClass: BestEffort
      conditions:
        - lastProbeTime: null
          lastTransitionTime: 2026-12-01T08:10:00Z
          type: Ready
          status: "True"
        - lastProbeTime: null
          lastTransitionTime: 2026-12-01T08:10:00Z
          type: ContainersReady
          status: "True"
        - lastProbeTime: null
          lastTransitionTime: 2026-12-01T08:10:00Z
          type: Initialized
          status: "True"
        - lastProbeTime: null
          lastTransitionTime: 2026-12-01T08:10:00Z
          type: PodScheduled
          status: "True"
      startTime: 2026-12-01T08:10:00Z
  - kind: Namespace
    apiVersion: v1
    metadata:
      name: default
      uid: 286c60c4-dc00-4ce5-a388-13181265b97a
      creationTimestamp: 2026-12-01T08:00:00Z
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
      uid: 474a8e0b-4fc1-454b-aee7-f2e9a7be9659
      creationTimestamp: 2026-12-01T08:00:00Z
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
      uid: 92dbc0d5-e02e-4311-a5e4-ea269bf8956a
      creationTimestamp: 2026-12-01T08:00:00Z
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
      uid: 7b7d2ae1-5d1e-4eb2-9a18-289a8e011518
      creationTimestamp: 2026-12-01T08:00:00Z
      labels:
        kubernetes.io/metadata.name: kube-system
      resourceVersion: "5"
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  - kind: Namespace
    apiVersion: v1
    metadata:
      name: shoot--dev--demo
      uid: 7ecb9a76-2165-48fe-bd0a-15201ce2f17f
      creationTimestamp: 2026-12-01T08:00:00Z
      labels:
        kubernetes.io/metadata.name: shoot--dev--demo
      resourceVersion: "15"
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  - kind: Deployment
    apiVersion: apps/v1
    metadata:
      name: web
      namespace: default
      uid: b37e6d38-0326-4cba-bd88-b2b42b9b5be3
      creationTimestamp: 2026-12-01T08:00:00Z
      generation: 1
      resourceVersion: "19"
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: main
              image: registry.example/web:1
  - kind: MachineDeployment
    apiVersion: machine.sapcloud.io/v1alpha1
    metadata:
      labels:
        worker.gardener.cloud/pool: pool
      annotations:
        inplace.gardener.cloud/pool-record: '{"templateHash":"whkxprf","selected":{"node-0":{"uid":"983d83e4-7c15-45ac-b0ea-d9d56e242b0e","target":"whkxprf","since":"2026-12-01T08:10:00.000Z"}}}'
      name: pool-z1
      namespace: shoot--dev--demo
      uid: 128c80d6-6eea-40f2-95ab-201a822029b2
      creationTimestamp: 2026-12-01T08:00:00Z
      generation: 2
      resourceVersion: "63"
    spec:
      replicas: 2
      revisionHistoryLimit: 0
      selector:
        matchLabels:
          name: pool-z1
      strategy:
        type: InPlaceUpdate
        inPlaceUpdate:
          maxSurge: 0
          maxUnavailable: 1
          orchestrationType: Auto
      template:
        metadata:
          labels:
            name: pool-z1
            worker.gardener.cloud/pool: pool
        spec:
          class:
            kind: MachineClass
            name: metal-v2
    status:
      replicas: 2
      readyReplicas: 1
      availableReplicas: 1
      updatedReplicas: 0
      unavailableReplicas: 1
      observedGeneration: 2
      conditions:
        - type: Available
          status: "True"
          reason: MinimumReplicasAvailable
          message: Deployment has minimum availability.
          lastTransitionTime: 2026-12-01T08:10:00.000Z
          lastUpdateTime: 2026-12-01T08:10:00.000Z
        - type: Progressing
          status: "True"
          reason: MachineSetUpdated
          message: Machines are being updated.
          lastTransitionTime: 2026-12-01T08:10:00.000Z
          lastUpdateTime: 2026-12-01T08:10:00.000Z
  - kind: MachineSet
    apiVersion: machine.sapcloud.io/v1alpha1
    metadata:
      labels:
        name: pool-z1
        worker.gardener.cloud/pool: pool
        machine-template-hash: dxgdqvf
        node.machine.sapcloud.io/scale-up-disabled: "true"
      annotations:
        deployment.kubernetes.io/revision: "1"
      ownerReferences:
        - apiVersion: machine.sapcloud.io/v1alpha1
          kind: MachineDeployment
          name: pool-z1
          uid: 128c80d6-6eea-40f2-95ab-201a822029b2
          controller: true
          blockOwnerDeletion: true
      name: pool-z1-dxgdq
      namespace: shoot--dev--demo
      uid: 19fec60a-9e22-4588-af42-c88f02134515
      creationTimestamp: 2026-12-01T08:10:00Z
      generation: 2
      resourceVersion: "60"
    spec:
      replicas: 2
      selector:
        matchLabels:
          name: pool-z1
          machine-template-hash: dxgdqvf
      template:
        metadata:
          labels:
            name: pool-z1
            worker.gardener.cloud/pool: pool
            machine-template-hash: dxgdqvf
        spec:
          class:
            kind: MachineClass
            name: metal-v1
      machineClass:
        kind: MachineClass
        name: metal-v1
    status:
      replicas: 2
      readyReplicas: 1
      availableReplicas: 1
      fullyLabeledReplicas: 2
      observedGeneration: 2
  - kind: MachineSet
    apiVersion: machine.sapcloud.io/v1alpha1
    metadata:
      name: pool-z1-whkxp
      labels:
        name: pool-z1
        worker.gardener.cloud/pool: pool
        machine-template-hash: whkxprf
      annotations:
        deployment.kubernetes.io/revision: "2"
      ownerReferences:
        - apiVersion: machine.sapcloud.io/v1alpha1
          kind: MachineDeployment
          name: pool-z1
          uid: 128c80d6-6eea-40f2-95ab-201a822029b2
          controller: true
          blockOwnerDeletion: true
      namespace: shoot--dev--demo
      uid: de20fcee-12e9-4da7-aef0-853fd3330650
      creationTimestamp: 2026-12-01T08:10:00Z
      generation: 1
      resourceVersion: "52"
    spec:
      replicas: 0
      selector:
        matchLabels:
          name: pool-z1
          machine-template-hash: whkxprf
      template:
        metadata:
          labels:
            name: pool-z1
            worker.gardener.cloud/pool: pool
            machine-template-hash: whkxprf
        spec:
          class:
            kind: MachineClass
            name: metal-v2
      machineClass:
        kind: MachineClass
        name: metal-v2
    status:
      replicas: 0
      readyReplicas: 0
      availableReplicas: 0
      fullyLabeledReplicas: 0
      observedGeneration: 1
  - kind: Machine
    apiVersion: machine.sapcloud.io/v1alpha1
    metadata:
      labels:
        name: pool-z1
        worker.gardener.cloud/pool: pool
        machine-template-hash: dxgdqvf
        node: node-1
      ownerReferences:
        - apiVersion: machine.sapcloud.io/v1alpha1
          kind: MachineSet
          name: pool-z1-dxgdq
          uid: 19fec60a-9e22-4588-af42-c88f02134515
          controller: true
          blockOwnerDeletion: true
      name: pool-z1-dxgdq-9qsw5
      namespace: shoot--dev--demo
      uid: 8640cb18-13c1-44cc-a4c1-4d07233f6cae
      creationTimestamp: 2026-12-01T08:10:00Z
      generation: 1
      resourceVersion: "41"
    spec:
      class:
        kind: MachineClass
        name: metal-v1
    status:
      currentStatus:
        phase: Running
        lastUpdateTime: 2026-12-01T08:10:00.000Z
  - kind: Machine
    apiVersion: machine.sapcloud.io/v1alpha1
    metadata:
      labels:
        name: pool-z1
        worker.gardener.cloud/pool: pool
        machine-template-hash: dxgdqvf
        node: node-0
      ownerReferences:
        - apiVersion: machine.sapcloud.io/v1alpha1
          kind: MachineSet
          name: pool-z1-dxgdq
          uid: 19fec60a-9e22-4588-af42-c88f02134515
          controller: true
          blockOwnerDeletion: true
      name: pool-z1-dxgdq-kc8hb
      namespace: shoot--dev--demo
      uid: a487a6a9-3779-4b0d-bb9b-b7edb4373fcb
      creationTimestamp: 2026-12-01T08:10:00Z
      generation: 1
      resourceVersion: "71"
    spec:
      class:
        kind: MachineClass
        name: metal-v1
    status:
      currentStatus:
        phase: InPlaceUpdating
        lastUpdateTime: 2026-12-01T08:10:00.100Z
      lastOperation:
        type: InPlaceUpdate
        state: Processing
        description: "In-place update: InPlaceUpdating"
        lastUpdateTime: 2026-12-01T08:10:00.100Z
  - kind: MachineClass
    apiVersion: machine.sapcloud.io/v1alpha1
    metadata:
      name: metal-v1
      namespace: shoot--dev--demo
      uid: ce27d013-8a6d-4690-bfe0-d55aa9202074
      creationTimestamp: 2026-12-01T08:00:00Z
      generation: 1
      resourceVersion: "16"
    nodeTemplate: {}
  - kind: MachineClass
    apiVersion: machine.sapcloud.io/v1alpha1
    metadata:
      name: metal-v2
      namespace: shoot--dev--demo
      uid: e96a3ab0-49dd-4a0b-a842-126f796eb3d0
      creationTimestamp: 2026-12-01T08:00:00Z
      generation: 1
      resourceVersion: "17"
    nodeTemplate: {}
  - kind: MachineClass
    apiVersion: machine.sapcloud.io/v1alpha1
    metadata:
      name: metal-v3
      namespace: shoot--dev--demo
      uid: 34e62faa-9337-4ef3-97e4-f88696e1532f
      creationTimestamp: 2026-12-01T08:00:00Z
      generation: 1
      resourceVersion: "18"
    nodeTemplate: {}
  - kind: CustomResourceDefinition
    apiVersion: apiextensions.k8s.io/v1
    metadata:
      uid: 2eb812e3-0259-42d6-8751-900b2857420c
      creationTimestamp: 2026-12-01T08:00:00Z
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
      uid: fd9e0ff4-39cf-4f4c-8f67-157a5395ddea
      creationTimestamp: 2026-12-01T08:00:00Z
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
      uid: 95158144-4cf2-4d14-b24f-a136d6a63ed0
      creationTimestamp: 2026-12-01T08:00:00Z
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
      uid: ecd54276-e0f2-418f-9a4e-68cf4726e9bb
      creationTimestamp: 2026-12-01T08:00:00Z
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
      uid: 73501d9b-67a8-43a3-a2cc-b64f221f8d5e
      creationTimestamp: 2026-12-01T08:00:00Z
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
      uid: 1840e127-657f-4d41-b7ec-c968549b2297
      creationTimestamp: 2026-12-01T08:00:00Z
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
      uid: 66b87aa9-212a-4c75-b85b-7f09bb669257
      creationTimestamp: 2026-12-01T08:00:00Z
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
      uid: a050d8f6-2e79-472c-b3f0-e4dbec60262f
      creationTimestamp: 2026-12-01T08:00:00Z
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
      uid: a2f52c08-37b9-41b3-8a57-8e74c23f1ee4
      creationTimestamp: 2026-12-01T08:00:00Z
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
