kind: List
apiVersion: v1
metadata:
  resourceVersion: "70"
items:
  - kind: Node
    apiVersion: v1
    metadata:
      labels:
        worker.gardener.cloud/pool: pool
        node.gardener.cloud/machine-name: pool-z1-dxgdq-2m5z4
        node.machine.sapcloud.io/candidate-for-update: "true"
        node.machine.sapcloud.io/selected-for-update: "true"
      annotations:
        cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
        cluster-autoscaler.kubernetes.io/scale-down-disabled-by-mcm: "true"
        inplace.gardener.cloud/tainted-by: gardener-inplace
        inplace.gardener.cloud/taints-before: ""
        inplace.gardener.cloud/target: whkxprf
        inplace.gardener.cloud/selected-since: "2026-12-01T08:10:02Z"
        inplace.gardener.cloud/cordoned-by: gardener-inplace
        inplace.gardener.cloud/ready-for: whkxprf@2026-12-01T08:10:02Z
        inplace.gardener.cloud/ready-since: "2026-12-01T08:10:02.100Z"
        inplace.gardener.cloud/attempt: "{\"target\":\"whkxprf\",\"bootID\":\"boot-1\",\"started\":\"2026-12-01T08:10:02.100Z\"}"
      name: node-0
      uid: 0ba88bff-f34a-4409-aba1-2fe727d34491
      creationTimestamp: "2026-12-01T08:10:00Z"
      resourceVersion: "70"
    spec:
      taints:
        - key: deployment.machine.sapcloud.io/prefer-no-schedule
          value: "True"
          effect: PreferNoSchedule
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
          lastTransitionTime: "2026-12-01T08:10:02Z"
          type: InPlaceUpdate
          status: "True"
          reason: ReadyForUpdate
          message: Node is ready for in-place update
        - lastHeartbeatTime: null
          lastTransitionTime: "2026-12-01T08:10:02Z"
          type: Ready
          status: Unknown
          reason: NodeStatusUnknown
          message: the kubelet has stopped reporting
  - kind: Node
    apiVersion: v1
    metadata:
      labels:
        worker.gardener.cloud/pool: pool
        node.gardener.cloud/machine-name: pool-z1-dxgdq-c8hl9
        node.machine.sapcloud.io/candidate-for-update: "true"
      annotations:
        cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
        cluster-autoscaler.kubernetes.io/scale-down-disabled-by-mcm: "true"
        inplace.gardener.cloud/tainted-by: gardener-inplace
      name: node-1
      uid: 8894d124-af26-4d17-a067-6a6c8f025db2
      creationTimestamp: "2026-12-01T08:10:00Z"
      resourceVersion: "49"
    spec:
      taints:
        - key: deployment.machine.sapcloud.io/prefer-no-schedule
          value: "True"
          effect: PreferNoSchedule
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
          lastTransitionTime: "2026-12-01T08:10:00Z"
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
          uid: f68223d2-acb0-4fad-8ca9-7e27d04f4f45
          controller: true
          blockOwnerDeletion: true
      name: web-5r2cp
      namespace: default
      uid: aee5b7d5-7214-454b-81a6-4c3c495e80b0
      creationTimestamp: "2026-12-01T08:10:02Z"
      generation: 1
      resourceVersion: "65"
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
          lastTransitionTime: "2026-12-01T08:10:02Z"
          type: Ready
          status: "True"
        - lastProbeTime: null
          lastTransitionTime: "2026-12-01T08:10:02Z"
          type: ContainersReady
          status: "True"
        - lastProbeTime: null
          lastTransitionTime: "2026-12-01T08:10:02Z"
          type: Initialized
          status: "True"
        - lastProbeTime: null
          lastTransitionTime: "2026-12-01T08:10:02Z"
          type: PodScheduled
          status: "True"
      startTime: "2026-12-01T08:10:02Z"
      containerStatuses:
        - name: main
          image: registry.example/web:1
          imageID: ""
          ready: true
          restartCount: 0
          state:
            running:
              startedAt: "2026-12-01T08:10:02.100Z"
          lastState: {}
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
          uid: f68223d2-acb0-4fad-8ca9-7e27d04f4f45
          controller: true
          blockOwnerDeletion: true
      name: web-l84n6
      namespace: default
      uid: 102954ec-d2cd-4213-8567-50f60dd50049
      creationTimestamp: "2026-12-01T08:10:02Z"
      generation: 1
      resourceVersion: "64"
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
          lastTransitionTime: "2026-12-01T08:10:02Z"
          type: Ready
          status: "True"
        - lastProbeTime: null
          lastTransitionTime: "2026-12-01T08:10:02Z"
          type: ContainersReady
          status: "True"
        - lastProbeTime: null
          lastTransitionTime: "2026-12-01T08:10:02Z"
          type: Initialized
          status: "True"
        - lastProbeTime: null
          lastTransitionTime: "2026-12-01T08:10:02Z"
          type: PodScheduled
          status: "True"
      startTime: "2026-12-01T08:10:02Z"
      containerStatuses:
        - name: main
          image: registry.example/web:1
          imageID: ""
          ready: true
          restartCount: 0
          state:
            running:
              startedAt: "2026-12-01T08:10:02.100Z"
          lastState: {}
  - kind: Namespace
    apiVersion: v1
    metadata:
      name: default
      uid: dccbf14b-05f7-40c9-b497-f983fff074be
      creationTimestamp: "2026-12-01T08:00:00Z"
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
      uid: f27a1add-bdc1-4334-8135-d2b3faf23597
      creationTimestamp: "2026-12-01T08:00:00Z"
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
      uid: bc6a51b9-5507-4f29-99d2-94ce3436a8e3
      creationTimestamp: "2026-12-01T08:00:00Z"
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
      uid: 86c04cdf-c326-4c41-9ecd-ac1ca9c158d1
      creationTimestamp: "2026-12-01T08:00:00Z"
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
      uid: 51499818-cc19-4328-ae02-ec070c871c7e
      creationTimestamp: "2026-12-01T08:00:00Z"
      labels:
        kubernetes.io/metadata.name: shoot--dev--demo
      resourceVersion: "16"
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
      uid: f68223d2-acb0-4fad-8ca9-7e27d04f4f45
      creationTimestamp: "2026-12-01T08:00:00Z"
      generation: 1
      resourceVersion: "20"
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
      finalizers:
        - machine.sapcloud.io/machine-controller-manager
      annotations:
        inplace.gardener.cloud/pool-record: "{\"templateHash\":\"whkxprf\",\"selected\":{\"node-0\":{\"uid\":\"0ba88bff-f34a-4409-aba1-2fe727d34491\",\"target\":\"whkxprf\",\"since\":\"2026-12-01T08:10:02Z\"}},\"progress\":{\"running\":[],\"lastWave\":[],\"durations\":[],\"canaries\":[],\"workloads\":[],\"wasReady\":{\"wi9mym3\":2},\"tracked\":[{\"name\":\"node-0\",\"uid\":\"0ba88bff-f34a-4409-aba1-2fe727d34491\",\"startedAt\":\"2026-12-01T08:10:02Z\",\"state\":\"updating\",\"baseline\":0}],\"baselines\":[{\"node\":{\"devices\":{},\"taints\":[],\"conditions\":{}},\"unready\":[]}],\"targets\":{\"pool-z1\":\"whkxprf\"}},\"stall\":{\"at\":\"2026-12-01T08:10:02Z\",\"waited\":0,\"pods\":{\"node-0\":2}}}"
      name: pool-z1
      namespace: shoot--dev--demo
      uid: 547b7ec7-930d-41e9-8cdf-940a3e3fc354
      creationTimestamp: "2026-12-01T08:00:00Z"
      generation: 2
      resourceVersion: "50"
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
      readyReplicas: 2
      availableReplicas: 2
      updatedReplicas: 2
      unavailableReplicas: 0
      observedGeneration: 1
      conditions:
        - type: Available
          status: "True"
          reason: MinimumReplicasAvailable
          message: Deployment has minimum availability.
          lastTransitionTime: "2026-12-01T08:10:02Z"
          lastUpdateTime: "2026-12-01T08:10:02Z"
        - type: Progressing
          status: "True"
          reason: NewMachineSetAvailable
          message: All machines have the desired template.
          lastTransitionTime: "2026-12-01T08:10:02Z"
          lastUpdateTime: "2026-12-01T08:10:02Z"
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
        inplace.gardener.cloud/wanted-since: 1 2026-12-01T08:10:00Z
      ownerReferences:
        - apiVersion: machine.sapcloud.io/v1alpha1
          kind: MachineDeployment
          name: pool-z1
          uid: 547b7ec7-930d-41e9-8cdf-940a3e3fc354
          controller: true
          blockOwnerDeletion: true
      name: pool-z1-dxgdq
      namespace: shoot--dev--demo
      uid: d6c6380d-7453-4486-bb95-c0f37f9226de
      creationTimestamp: "2026-12-01T08:10:00Z"
      generation: 2
      resourceVersion: "46"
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
      readyReplicas: 2
      availableReplicas: 2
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
        inplace.gardener.cloud/wanted-since: 2 2026-12-01T08:10:02Z
      ownerReferences:
        - apiVersion: machine.sapcloud.io/v1alpha1
          kind: MachineDeployment
          name: pool-z1
          uid: 547b7ec7-930d-41e9-8cdf-940a3e3fc354
          controller: true
          blockOwnerDeletion: true
      namespace: shoot--dev--demo
      uid: df85a92e-9265-4979-89c6-132a22f9fdb6
      creationTimestamp: "2026-12-01T08:10:02Z"
      generation: 1
      resourceVersion: "47"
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
          uid: d6c6380d-7453-4486-bb95-c0f37f9226de
          controller: true
          blockOwnerDeletion: true
      name: pool-z1-dxgdq-2m5z4
      namespace: shoot--dev--demo
      uid: 5e1b8fa1-145b-4837-a8f5-92b391dce8cb
      creationTimestamp: "2026-12-01T08:10:00Z"
      generation: 1
      resourceVersion: "69"
    spec:
      class:
        kind: MachineClass
        name: metal-v1
    status:
      currentStatus:
        phase: InPlaceUpdating
        lastUpdateTime: "2026-12-01T08:10:02.100Z"
      lastOperation:
        type: InPlaceUpdate
        state: Processing
        description: "In-place update: InPlaceUpdating"
        lastUpdateTime: "2026-12-01T08:10:02.100Z"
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
          uid: d6c6380d-7453-4486-bb95-c0f37f9226de
          controller: true
          blockOwnerDeletion: true
      name: pool-z1-dxgdq-c8hl9
      namespace: shoot--dev--demo
      uid: fc91c707-f6a2-44e6-8b79-4e93f707e53c
      creationTimestamp: "2026-12-01T08:10:00Z"
      generation: 1
      resourceVersion: "40"
    spec:
      class:
        kind: MachineClass
        name: metal-v1
    status:
      currentStatus:
        phase: Running
        lastUpdateTime: "2026-12-01T08:10:00.000Z"
  - kind: MachineClass
    apiVersion: machine.sapcloud.io/v1alpha1
    metadata:
      name: metal-v1
      namespace: shoot--dev--demo
      uid: 88f4acc8-e7db-48d2-8415-caf0f71cddad
      creationTimestamp: "2026-12-01T08:00:00Z"
      generation: 1
      resourceVersion: "17"
    nodeTemplate: {}
  - kind: MachineClass
    apiVersion: machine.sapcloud.io/v1alpha1
    metadata:
      name: metal-v2
      namespace: shoot--dev--demo
      uid: 7191659b-5316-453b-90c7-cc0269214ed6
      creationTimestamp: "2026-12-01T08:00:00Z"
      generation: 1
      resourceVersion: "18"
    nodeTemplate: {}
  - kind: MachineClass
    apiVersion: machine.sapcloud.io/v1alpha1
    metadata:
      name: metal-v3
      namespace: shoot--dev--demo
      uid: 428279f7-fafd-4b96-87fd-9f1622164bdd
      creationTimestamp: "2026-12-01T08:00:00Z"
      generation: 1
      resourceVersion: "19"
    nodeTemplate: {}
  - kind: CustomResourceDefinition
    apiVersion: apiextensions.k8s.io/v1
    metadata:
      uid: 9ec32f90-b1df-444f-bf0c-f30a4f9819ed
      creationTimestamp: "2026-12-01T08:00:00Z"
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
      uid: 50d0a52f-0bf7-42e7-82bf-b11eee4c7626
      creationTimestamp: "2026-12-01T08:00:00Z"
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
              description: A group of nodes that are updated in place by commands on their hosts. Anyone who may write it can run commands as root there.
              properties:
                apiVersion:
                  type: string
                kind:
                  type: string
                metadata:
                  type: object
                  properties:
                    name:
                      type: string
                      maxLength: 63
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                spec:
                  description: The nodes to update, and the commands that update them. Commands are a program and its arguments, run as root without a shell. They get the environment of the node agent's systemd unit, and `TARGET`, `KUBERNETES_VERSION`, `NODE_NAME` and `POOL`. Write `"$TARGET"` in a script, and `$(TARGET)` in an ordinary argument. Node agents notice a change within 40 seconds. Every node can read the spec, so it must hold no secrets.
                  type: object
                  properties:
                    nodeSelector:
                      description: The nodes of the pool. `{}` selects all. Nodes of a Gardener worker pool are never selected. If several pools select a node, each of them updates it, one at a time. None does if they name different Kubernetes versions.
                      type: object
                      properties:
                        matchLabels:
                          description: Labels that an object must have, with these values.
                          type: object
                          additionalProperties:
                            type: string
                            maxLength: 63
                            pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$
                          maxProperties: 50
                        matchExpressions:
                          description: Requirements that must all be met.
                          type: array
                          items:
                            type: object
                            properties:
                              key:
                                description: Key of the label.
                                type: string
                                maxLength: 317
                                pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                              operator:
                                description: How the label is compared. `NotIn` and `DoesNotExist` match an absent label.
                                type: string
                                enum:
                                  - In
                                  - NotIn
                                  - Exists
                                  - DoesNotExist
                              values:
                                description: At least one value for `In` and `NotIn`. Other operators take none.
                                type: array
                                items:
                                  type: string
                                  maxLength: 63
                                  pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$
                                maxItems: 1000
                            required:
                              - key
                              - operator
                            x-kubernetes-validations:
                              - rule: (self.operator == 'In' || self.operator == 'NotIn') == (has(self.values) && size(self.values) > 0)
                                message: In and NotIn need values; Exists and DoesNotExist take none
                          maxItems: 50
                      x-kubernetes-preserve-unknown-fields: true
                      x-kubernetes-validations:
                        - rule: "size(dyn(self)) == ((has(dyn(self).matchLabels) ? 1 : 0) + (has(dyn(self).matchExpressions) ? 1 : 0))"
                          message: has an unknown key; the keys are matchLabels and matchExpressions
                    target:
                      description: The version that the nodes should run, in any format. Commands get it in the environment variable `TARGET`.
                      type: string
                      maxLength: 1024
                      pattern: ^[^\x00]*$
                    kubernetesVersion:
                      description: The kubelet version after the update, such as `1.34.3`. Turns on version skew checks. Commands get it in `KUBERNETES_VERSION`. An update succeeds only once the Node shows this version. After the pool has reached it, a node that joins with a later patch counts as up to date.
                      type: string
                      maxLength: 64
                      pattern: ^v?(0|[1-9]\d{0,3})(\.(0|[1-9]\d{0,3})){2}(-[0-9A-Za-z-]+(\.[0-9A-Za-z-]+)*)?(\+[0-9A-Za-z-]+(\.[0-9A-Za-z-]+)*)?$
                    upToDate:
                      description: Command that checks whether the node is up to date. Exit code 0 means yes, 1 no, and any other an error. It must change nothing, and end within two minutes.
                      type: array
                      items:
                        type: string
                        maxLength: 65536
                        pattern: ^[^\x00]*$
                      minItems: 1
                      maxItems: 100
                      x-kubernetes-validations:
                        - rule: size(self) == 0 || self[0] != ''
                          message: must start with a program
                    prepare:
                      description: Command that downloads what the update needs while the node is in service. It does not wait for the maintenance window, so it can run days before the drain. It must be safe to repeat. If it fails, the node stays in service and the command is repeated. While it fails on the canary, or on three nodes, no further node runs it.
                      type: array
                      items:
                        type: string
                        maxLength: 65536
                        pattern: ^[^\x00]*$
                      minItems: 1
                      maxItems: 100
                      x-kubernetes-validations:
                        - rule: size(self) == 0 || self[0] != ''
                          message: must start with a program
                    apply:
                      description: Command that updates the drained node. It must be safe to repeat. Required unless `reboot` is `Always` or `IfRequired`. If it has failed, a retry runs it again, even if you have finished the update by hand. When it ends, all file systems are synced, so a network mount that hangs can make it time out. It is not stopped if the node is uncordoned meanwhile.
                      type: array
                      items:
                        type: string
                        maxLength: 65536
                        pattern: ^[^\x00]*$
                      minItems: 1
                      maxItems: 100
                      x-kubernetes-validations:
                        - rule: size(self) == 0 || self[0] != ''
                          message: must start with a program
                    reboot:
                      description: "Whether the node reboots after `apply`. `IfRequired` means if `/run/reboot-required` or `/run/reboot-needed` exists. Default: `Never`."
                      type: string
                      enum:
                        - Never
                        - IfRequired
                        - Always
                    interval:
                      description: "How often each node runs `upToDate`, from `10s` to `12h`. Default: `5m`."
                      type: string
                      pattern: ^[+-]?(0|((\d+(\.\d*)?|\.\d+)(ns|us|µs|μs|ms|s|m|h))+)$
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: duration(self) >= duration('10s') && duration(self) <= duration('12h')
                          message: must be from 10s to 12h
                    orchestrationType:
                      description: "Who selects the next node: the controller (`Auto`) or you (`Manual`). Default: `Auto`."
                      type: string
                      enum:
                        - Auto
                        - Manual
                    paused:
                      description: "If true, no further update starts. Updates that have begun still finish. Default: false."
                      type: boolean
                    after:
                      description: Names of the pools that are updated first. This pool starts no update until those pools are complete. A retry waits too, unless the failed node is a control plane node or blocks one of those pools.
                      type: array
                      items:
                        type: string
                        maxLength: 63
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      maxItems: 50
                    policy:
                      description: "When nodes are updated, how many at once, and with which checks. Default: one node at a time."
                      type: object
                      properties:
                        window:
                          required:
                            - start
                            - end
                          minItems: 1
                          maxItems: 50
                          description: "When nodes may be updated. An update starts only if it is expected to finish before the window closes. An InPlacePool has no Shoot, so with `shoot` no update ever starts. Default: always. The value is a string such as \"Mon-Thu 22:00-04:00\", an object with start and end, or a list of 1 to 50 of these. Has no effect if `orchestrationType` is `Manual`."
                          maxLength: 5000
                          x-kubernetes-preserve-unknown-fields: true
                          minimum: 1
                          maximum: 0
                          not:
                            enum:
                              - true
                              - false
                          pattern: ^shoot$|\d:\d\d.+\d:\d\d
                          items:
                            required:
                              - start
                              - end
                            maxLength: 5000
                            x-kubernetes-preserve-unknown-fields: true
                            minimum: 1
                            maximum: 0
                            not:
                              enum:
                                - true
                                - false
                            minItems: 1
                            maxItems: 0
                            pattern: \d:\d\d.+\d:\d\d
                            properties:
                              days:
                                minItems: 1
                                maxItems: 1000
                                description: "Days on which the window opens. Default: every day. The value is days such as Mon-Fri or [Sat, Sun]."
                                maxLength: 5000
                                x-kubernetes-preserve-unknown-fields: true
                                minimum: 1
                                maximum: 0
                                not:
                                  enum:
                                    - true
                                    - false
                                minProperties: 1
                                maxProperties: 0
                                items:
                                  maxLength: 5000
                                  type: string
                              start:
                                description: When the window opens.
                                maxLength: 5000
                                type: string
                                pattern: ^\s*(([01]?\d|2[0-3]):[0-5]\d|24:00)(:00)?\s*$
                              end:
                                description: "When the window closes: on the next day, unless it is later than `start`."
                                maxLength: 5000
                                type: string
                                pattern: ^\s*(([01]?\d|2[0-3]):[0-5]\d|24:00)(:00)?\s*$
                          properties:
                            days:
                              minItems: 1
                              maxItems: 1000
                              description: "Days on which the window opens. Default: every day. The value is days such as Mon-Fri or [Sat, Sun]."
                              maxLength: 5000
                              x-kubernetes-preserve-unknown-fields: true
                              minimum: 1
                              maximum: 0
                              not:
                                enum:
                                  - true
                                  - false
                              minProperties: 1
                              maxProperties: 0
                              items:
                                maxLength: 5000
                                type: string
                            start:
                              description: When the window opens.
                              maxLength: 5000
                              type: string
                              pattern: ^\s*(([01]?\d|2[0-3]):[0-5]\d|24:00)(:00)?\s*$
                            end:
                              description: "When the window closes: on the next day, unless it is later than `start`."
                              maxLength: 5000
                              type: string
                              pattern: ^\s*(([01]?\d|2[0-3]):[0-5]\d|24:00)(:00)?\s*$
                        timeZone:
                          description: "IANA time zone of `window` and `excludedDays`, such as `Europe/London`. Both follow its daylight saving time. Abbreviations such as `BST` are refused. Default: `UTC`. Has no effect if `orchestrationType` is `Manual`."
                          maxLength: 5000
                          type: string
                          pattern: ^[A-Za-z][\w+/-]{0,63}$
                        excludedDays:
                          maxItems: 1000
                          description: "Days (`2026-12-24`) or inclusive ranges (`2026-12-24/2027-01-01`) on which no node is updated. A day lasts from midnight to midnight, and needs no `window`. Default: none. The value is one date or range, or a list of them. Has no effect if `orchestrationType` is `Manual`."
                          maxLength: 5000
                          x-kubernetes-preserve-unknown-fields: true
                          minimum: 1
                          maximum: 0
                          not:
                            enum:
                              - true
                              - false
                          minProperties: 1
                          maxProperties: 0
                          items:
                            maxLength: 5000
                            type: string
                            pattern: ^\d{4}-\d\d-\d\d(.+\d{4}-\d\d-\d\d)?$
                        expectedNodeDuration:
                          description: "Assumed time to update one node, until an update has been measured. After that, the longest of the last five updates is assumed. Long grace periods of pods are added. This field does not include `loadBalancerDelay`. Changing either field discards the measurements. Default: `10m`. The value is a duration such as 90s, 1h30m or 2d. Has no effect if `orchestrationType` is `Manual`."
                          maxLength: 5000
                          x-kubernetes-int-or-string: true
                          pattern: ^ *[+]?(0|([\d.]+ ?[a-zµμ]+ ?)+) *$
                          x-kubernetes-validations:
                            - rule: type(self) == string || self == 0
                              message: needs a unit, as in 600s or 10m
                        canary:
                          minimum: 0
                          maximum: 100
                          description: "Number of nodes that are updated before all others, to test the new version. Each new version gets its own canaries. If only control plane nodes were canaries, the first worker becomes one too. Default: with a `soak` above zero 1, otherwise 0. Has no effect if `orchestrationType` is `Manual`."
                          type: integer
                        soak:
                          description: "How long the updated canaries must stay healthy before other nodes are updated. It starts again when a canary has been unhealthy or cordoned, or when a check fails, or after five minutes without an answer to a check. A changed value counts from the start of the soak, and also applies to later canaries of the rollout. Default: one minute if `canary` is above zero, otherwise no soak. The value is a duration such as 90s, 1h30m or 2d. Has no effect if `orchestrationType` is `Manual`."
                          maxLength: 5000
                          x-kubernetes-int-or-string: true
                          pattern: ^ *[+]?(0|([\d.]+ ?[a-zµμ]+ ?)+) *$
                          x-kubernetes-validations:
                            - rule: type(self) == string || self == 0
                              message: needs a unit, as in 600s or 10m
                        pauseBetweenWaves:
                          description: "Pause after each wave, a group of nodes that are updated together. Without a pause, the next update starts as soon as another ends. Default: `0s`. The value is a duration such as 90s, 1h30m or 2d. Has no effect if `orchestrationType` is `Manual`."
                          maxLength: 5000
                          x-kubernetes-int-or-string: true
                          pattern: ^ *[+]?(0|([\d.]+ ?[a-zµμ]+ ?)+) *$
                          x-kubernetes-validations:
                            - rule: type(self) == string || self == 0
                              message: needs a unit, as in 600s or 10m
                        stopAfterFailures:
                          minimum: 1
                          maximum: 9007199254740991
                          description: "No update starts while this many nodes have failed. Default: no limit. Has no effect if `orchestrationType` is `Manual`."
                          type: integer
                        waitForPods:
                          description: "Whether the next nodes wait until the pods evicted from the previous nodes are ready again and none is crash-looping. Pods of Jobs, and pods that a scale-down has removed, are not waited for. The controller recognizes a scale-down only in a ReplicaSet or StatefulSet that it may read. For other workloads, it waits at most an hour for missing pods. With this field, a wave has at most 100 nodes. Default: `false`. Has no effect if `orchestrationType` is `Manual`."
                          type: boolean
                        podHoldTimeout:
                          description: "The longest wait for pods with a do-not-disturb annotation or without a controller. For jobs, the time counts from when their node is tainted. For other pods, it counts from when no other node can be updated. With `0s`, no pod is waited for. Default: no limit, but one hour for an annotated service that has a controller. The value is a duration such as 90s, 1h30m or 2d. Has no effect if `orchestrationType` is `Manual`."
                          maxLength: 5000
                          x-kubernetes-int-or-string: true
                          pattern: ^ *[+]?(0|([\d.]+ ?[a-zµμ]+ ?)+) *$
                          x-kubernetes-validations:
                            - rule: type(self) == string || self == 0
                              message: needs a unit, as in 600s or 10m
                        compareWithBaseline:
                          description: "Whether an updated node counts as unavailable while it is degraded. That means fewer devices or huge pages than before, a new taint or problem condition, or a static or DaemonSet pod that is not ready. CPU, memory and storage may shrink. Devices of DRA drivers count if the controller may read ResourceSlices. Default: `true`."
                          type: boolean
                        recoveryTimeout:
                          description: "How long a node may be degraded or missing after its update before it counts as failed. Default: `30m`. The value is a duration such as 90s, 1h30m or 2d."
                          maxLength: 5000
                          x-kubernetes-int-or-string: true
                          pattern: ^ *[+]?(0|([\d.]+ ?[a-zµμ]+ ?)+) *$
                          x-kubernetes-validations:
                            - rule: type(self) == string || self == 0
                              message: needs a unit, as in 600s or 10m
                        mayChange:
                          maxItems: 100
                          description: "Resources, DRA drivers, keys of node or device taints, condition types and workloads (`namespace/name` of a Deployment, StatefulSet or DaemonSet) that an update may change. A name that ends with `*` is a prefix. Default: none."
                          type: array
                          items:
                            maxLength: 5000
                            type: string
                            pattern: ^[\w./-]{1,320}\*?$
                        workloadNamespaces:
                          maxItems: 100
                          description: "The namespaces whose workloads can stop the rollout. A name that ends with `*` is a prefix, and an empty list means none. Other workloads do not restart a soak, and `waitForPods` ignores them. PodDisruptionBudgets still apply in every namespace. So do the checks of the node itself, which include DaemonSet pods and static pods. Default: all namespaces."
                          type: array
                          items:
                            maxLength: 5000
                            type: string
                            pattern: ^([a-z0-9-]{1,63}\*?|\*)$
                        checks:
                          maxItems: 10
                          description: "Requests or Prometheus queries that must pass before the update of a node, after it, or both. They are repeated, so they must not change anything. Default: none."
                          type: array
                          items:
                            required:
                              - name
                            type: object
                            properties:
                              name:
                                description: The name that is shown in reports.
                                maxLength: 5000
                                type: string
                                pattern: ^[A-Za-z0-9][\w.-]{0,62}$
                              when:
                                enum:
                                  - before
                                  - after
                                  - both
                                description: "Whether it runs before the update of a node, after it, or both. Default: `both`."
                                type: string
                              url:
                                description: "The address to request. Variables such as `$(NODE_NAME)` are replaced. Redirects are not followed, and a response may have at most 1 MiB. A check fails if a cache has answered. Default: the key `url` of the Secret."
                                maxLength: 5000
                                type: string
                                pattern: ^https?://[^\s/?#@\\]{1,300}([/?]\S{0,})?$
                              headers:
                                maxProperties: 20
                                description: More headers of the request. Credentials belong in `secret`.
                                type: object
                                additionalProperties:
                                  maxLength: 5000
                                  type: string
                                  pattern: ^[ -~]{0,1000}$
                              command:
                                maxItems: 100
                                minItems: 1
                                description: Not allowed in an InPlacePool. Use `url`.
                                type: array
                                items:
                                  maxLength: 5000
                                  type: string
                                  pattern: ^[^\0]{1,}$
                              secret:
                                description: The Secret with the request's credentials, as `namespace/name`. It must be in the controller's namespace.
                                maxLength: 5000
                                type: string
                                pattern: ^[a-z0-9-]{1,63}/[a-z0-9][a-z0-9.-]{0,252}$
                              secretDirectory:
                                description: Not allowed in an InPlacePool. Use `secret`.
                                maxLength: 5000
                                type: string
                                pattern: ^[^\0]{1,1000}$
                              timeout:
                                description: "How long the request may take, at most `2m`. Default: `10s`."
                                maxLength: 5000
                                type: string
                                pattern: ^(0|(\d{1,5}(\.\d{1,6})?(ms|s|m|h)){1,4})$
                              query:
                                description: A PromQL query whose result must be empty. `url` is then the address of Prometheus.
                                maxLength: 5000
                                type: string
                                pattern: ^\s{0,100}\S[\s\S]{0,}$
                            x-kubernetes-preserve-unknown-fields: true
                            x-kubernetes-validations:
                              - rule: "size(dyn(self)) == ((((has(dyn(self).name) ? 1 : 0) + (has(dyn(self).when) ? 1 : 0)) + ((has(dyn(self).url) ? 1 : 0) + (has(dyn(self).headers) ? 1 : 0))) + (((has(dyn(self).command) ? 1 : 0) + (has(dyn(self).secret) ? 1 : 0)) + ((has(dyn(self).secretDirectory) ? 1 : 0) + ((has(dyn(self).timeout) ? 1 : 0) + (has(dyn(self).query) ? 1 : 0)))))"
                                message: has an unknown key; the keys are name, when, url, headers, secret, timeout, query
                              - rule: "!has(self.command) && !has(self.secretDirectory)"
                                message: must not have command or secretDirectory, because a pool runs nothing in the controller; use url and secret
                        hooks:
                          maxItems: 10
                          description: "Requests that are sent before and after the update of a node, even if it fails. They must be safe to repeat. Default: none."
                          type: array
                          items:
                            required:
                              - name
                            type: object
                            properties:
                              name:
                                description: The name that is shown in reports.
                                maxLength: 5000
                                type: string
                                pattern: ^[A-Za-z0-9][\w.-]{0,62}$
                              when:
                                enum:
                                  - before
                                  - after
                                  - both
                                description: "Whether it runs before the update of a node, after it, or both. Default: `both`."
                                type: string
                              url:
                                description: "The address to request. Variables such as `$(NODE_NAME)` are replaced. Redirects are not followed, and a response may have at most 1 MiB. A check fails if a cache has answered. Default: the key `url` of the Secret."
                                maxLength: 5000
                                type: string
                                pattern: ^https?://[^\s/?#@\\]{1,300}([/?]\S{0,})?$
                              headers:
                                maxProperties: 20
                                description: More headers of the request. Credentials belong in `secret`.
                                type: object
                                additionalProperties:
                                  maxLength: 5000
                                  type: string
                                  pattern: ^[ -~]{0,1000}$
                              command:
                                maxItems: 100
                                minItems: 1
                                description: Not allowed in an InPlacePool. Use `url`.
                                type: array
                                items:
                                  maxLength: 5000
                                  type: string
                                  pattern: ^[^\0]{1,}$
                              secret:
                                description: The Secret with the request's credentials, as `namespace/name`. It must be in the controller's namespace.
                                maxLength: 5000
                                type: string
                                pattern: ^[a-z0-9-]{1,63}/[a-z0-9][a-z0-9.-]{0,252}$
                              secretDirectory:
                                description: Not allowed in an InPlacePool. Use `secret`.
                                maxLength: 5000
                                type: string
                                pattern: ^[^\0]{1,1000}$
                              timeout:
                                description: "How long the request may take, at most `30m`. Default: `10s`."
                                maxLength: 5000
                                type: string
                                pattern: ^(0|(\d{1,5}(\.\d{1,6})?(ms|s|m|h)){1,4})$
                              notification:
                                description: If true, the rollout does not wait for the hook. The hook is tried at least four times, and a failure is reported as an Event. Messages that still wait are lost if the controller crashes. One extra message, with the outcome `failed`, is sent when a failing workload needs manual action.
                                type: boolean
                              body:
                                x-kubernetes-preserve-unknown-fields: true
                                description: The JSON to send. Variables are replaced in its strings. Under keys that chats display, such as `text` or `blocks`, the value of a variable cannot mention anyone or hide a link behind a label.
                                type: object
                            x-kubernetes-preserve-unknown-fields: true
                            x-kubernetes-validations:
                              - rule: "size(dyn(self)) == ((((has(dyn(self).name) ? 1 : 0) + (has(dyn(self).when) ? 1 : 0)) + ((has(dyn(self).url) ? 1 : 0) + ((has(dyn(self).headers) ? 1 : 0) + (has(dyn(self).command) ? 1 : 0)))) + (((has(dyn(self).secret) ? 1 : 0) + (has(dyn(self).secretDirectory) ? 1 : 0)) + ((has(dyn(self).timeout) ? 1 : 0) + ((has(dyn(self).notification) ? 1 : 0) + (has(dyn(self).body) ? 1 : 0)))))"
                                message: has an unknown key; the keys are name, when, url, headers, secret, timeout, notification, body
                              - rule: "!has(self.command) && !has(self.secretDirectory)"
                                message: must not have command or secretDirectory, because a pool runs nothing in the controller; use url and secret
                        order:
                          enum:
                            - zone-balanced
                            - zone-by-zone
                            - oldest
                            - fewest-pods
                          description: "Order in which nodes are updated. Within a zone, which is the label `topology.kubernetes.io/zone`, the oldest node goes first. `zone-by-zone` takes the zones alphabetically, and leaves a zone only when each of its nodes is updated, failed or held. To finish one rack at a time, use the racks as zones. In an InPlacePool, hosts that asked for the update earlier go first. Names break ties. Default: `zone-balanced`. Has no effect if `orchestrationType` is `Manual`."
                          type: string
                        maxUnavailable:
                          minimum: 0
                          maximum: 9007199254740991
                          description: "Maximum number of the pool's nodes that are unavailable at once, and never more than 200. A percentage is rounded down, but not to zero. With `0`, no update starts. Default: `1`. The value is a whole number or a percentage such as 25%."
                          maxLength: 5000
                          x-kubernetes-int-or-string: true
                          pattern: ^\d{1,9}%$
                        maxUnavailablePer:
                          maxProperties: 5
                          description: "Maximum number of the pool's nodes that are unavailable at once for each value of a label, such as `{ example.com/rack: 1 }`. Nodes without the label count as one group, and a node that disappeared during its update counts in every group. The limit also covers nodes that you select. `maxUnavailable` still applies. Default: no limit."
                          type: object
                          additionalProperties:
                            minimum: 1
                            maximum: 9007199254740991
                            type: integer
                        failureBudget:
                          minimum: 0
                          maximum: 9007199254740991
                          description: "No update starts while more than this many nodes have failed. Default: no limit. Deprecated. Use `stopAfterFailures`, with a number that is higher by one. Only `failureBudget` takes a percentage. The value is a whole number or a percentage such as 25%. Has no effect if `orchestrationType` is `Manual`."
                          maxLength: 5000
                          x-kubernetes-int-or-string: true
                          pattern: ^\d{1,9}%$
                        manualMaximumParallel:
                          minimum: 0
                          maximum: 9007199254740991
                          description: "Maximum number of nodes that are updated at once if `orchestrationType` is `Manual`. Default: the same as `maxUnavailable`."
                          type: integer
                        vocabulary:
                          enum:
                            - gep
                            - shipped
                          description: "Which labels and conditions are written on nodes: those of the proposal GEP-0031 (`gep`), or those that Gardener uses (`shipped`). Default: `gep`."
                          type: string
                        owner:
                          description: Not allowed in an InPlacePool.
                          maxLength: 5000
                          type: string
                          pattern: "[\\s\\S]"
                        skipForeignCordons:
                          description: "Whether automatic selection skips nodes that someone else cordoned. Default: `true`. Has no effect if `orchestrationType` is `Manual`."
                          type: boolean
                        drainDespiteImpossibleBudgets:
                          maxItems: 100
                          description: "Whether pods are deleted at the drain timeout if their PodDisruptionBudget can never allow the drain. A list names such PodDisruptionBudgets. `true` means all, except those that began to block during this rollout. Nothing is deleted while another pod would still block the drain, or if Kubernetes cannot compute the PodDisruptionBudget. If `onDrainTimeout` is set, this field only lets such drains begin. Default: `false`. The value is true, false or a list of at most 100 disruption budgets as namespace/name."
                          x-kubernetes-preserve-unknown-fields: true
                          minLength: 1
                          maxLength: 0
                          minimum: 1
                          maximum: 0
                          minProperties: 1
                          maxProperties: 0
                          items:
                            maxLength: 5000
                            type: string
                            pattern: ^[a-z0-9-]{1,63}/[^/\s*]{1,253}$
                        taintAfterUpdate:
                          description: "Whether an updated node gets the taint `critical-components-not-ready` when it is uncordoned. Another component has to remove the taint, as in Gardener's shoots. Default: `false`."
                          type: boolean
                        replaceUnhealthy:
                          description: Has no effect in an InPlacePool.
                          type: boolean
                        waitMinReadySeconds:
                          description: Has no effect in an InPlacePool.
                          type: boolean
                        loadBalancerDelay:
                          description: "How long a cordoned node waits for its load balancers to drop it. The evictions and the drain timeout start after this delay. The node has the label `node.kubernetes.io/exclude-from-external-load-balancers=true` until it is uncordoned. MetalLB, Calico with BGP, and the load balancers of a cloud-controller-manager obey that label. A Service with `externalTrafficPolicy: Local` is unreachable during the delay if all its pods are on such nodes, so spread them over more nodes than `maxUnavailable`. A node gets no label and does not wait if it is not `Ready`, if you force its drain, or if no other node can take traffic. `0s` sets no label. Default: no delay. The value is a duration such as 90s, 1h30m or 2d."
                          maxLength: 5000
                          x-kubernetes-int-or-string: true
                          pattern: ^ *[+]?(0|([\d.]+ ?[a-zµμ]+ ?)+) *$
                          x-kubernetes-validations:
                            - rule: type(self) == string || self == 0
                              message: needs a unit, as in 600s or 10m
                        drainTimeout:
                          description: "How long a drain may go on without progress, or after its window has closed, until `onDrainTimeout` applies. Default: not set, and a drain times out after two hours without progress. The value is a duration such as 90s, 1h30m or 2d."
                          maxLength: 5000
                          x-kubernetes-int-or-string: true
                          pattern: ^ *[+]?(0|([\d.]+ ?[a-zµμ]+ ?)+) *$
                          x-kubernetes-validations:
                            - rule: type(self) == string || self == 0
                              message: needs a unit, as in 600s or 10m
                        onDrainTimeout:
                          enum:
                            - give-back
                            - wait
                            - force
                          description: "What happens at the drain timeout. `give-back` uncordons the node without updating it. `wait` keeps draining. `force` deletes the remaining pods, whatever protects them. Default: not set, and the node is uncordoned unless `drainDespiteImpossibleBudgets` deletes its pods."
                          type: string
                        drainPodSelector:
                          description: "The pods to drain, written as for kubectl's `--pod-selector`, or `none`. The others stay on the node during its update. Default: not set, and all pods are drained."
                          maxLength: 5000
                          type: string
                          pattern: ^.{1,}$
                        updateTimeout:
                          description: "How long `prepare` may take, and `apply` together with the reboot. Default: `20m`. The value is a duration such as 90s, 1h30m or 2d."
                          maxLength: 5000
                          x-kubernetes-int-or-string: true
                          pattern: ^ *[+]?(0|([\d.]+ ?[a-zµμ]+ ?)+) *$
                          x-kubernetes-validations:
                            - rule: type(self) == string || self == 0
                              message: needs a unit, as in 600s or 10m
                        healthTimeout:
                          description: Has no effect in an InPlacePool. The value is a duration such as 90s, 1h30m or 2d.
                          maxLength: 5000
                          x-kubernetes-int-or-string: true
                          pattern: ^ *[+]?(0|([\d.]+ ?[a-zµμ]+ ?)+) *$
                          x-kubernetes-validations:
                            - rule: type(self) == string || self == 0
                              message: needs a unit, as in 600s or 10m
                        drainTimeoutMilliseconds:
                          minimum: 0
                          maximum: 9007199254740991
                          description: "`drainTimeout` in milliseconds. Deprecated. Use `drainTimeout`."
                          type: integer
                        updateTimeoutMilliseconds:
                          minimum: 0
                          maximum: 9007199254740991
                          description: "`updateTimeout` in milliseconds. Deprecated. Use `updateTimeout`."
                          type: integer
                        healthTimeoutMilliseconds:
                          minimum: 0
                          maximum: 9007199254740991
                          description: Has no effect in an InPlacePool.
                          type: integer
                        maximumRejectedResults:
                          minimum: 0
                          maximum: 9007199254740991
                          description: "How many times in a row a node is drained again because its agent reported the wrong target, before it fails. Default: `3`."
                          type: integer
                        maximumParallelEvictions:
                          minimum: 0
                          maximum: 9007199254740991
                          description: "Maximum number of evictions in progress on one node. A pod with attachable volumes counts until it is gone or stuck. Set 1 if your storage system moves one volume at a time. Default: `10`."
                          type: integer
                      x-kubernetes-preserve-unknown-fields: true
                      x-kubernetes-validations:
                        - rule: "size(dyn(self)) == ((((((has(dyn(self).window) ? 1 : 0) + (has(dyn(self).timeZone) ? 1 : 0)) + ((has(dyn(self).excludedDays) ? 1 : 0) + (has(dyn(self).expectedNodeDuration) ? 1 : 0))) + (((has(dyn(self).canary) ? 1 : 0) + (has(dyn(self).soak) ? 1 : 0)) + ((has(dyn(self).pauseBetweenWaves) ? 1 : 0) + ((has(dyn(self).stopAfterFailures) ? 1 : 0) + (has(dyn(self).waitForPods) ? 1 : 0))))) + ((((has(dyn(self).podHoldTimeout) ? 1 : 0) + (has(dyn(self).compareWithBaseline) ? 1 : 0)) + ((has(dyn(self).recoveryTimeout) ? 1 : 0) + ((has(dyn(self).mayChange) ? 1 : 0) + (has(dyn(self).workloadNamespaces) ? 1 : 0)))) + (((has(dyn(self).checks) ? 1 : 0) + (has(dyn(self).hooks) ? 1 : 0)) + ((has(dyn(self).order) ? 1 : 0) + ((has(dyn(self).maxUnavailable) ? 1 : 0) + (has(dyn(self).maxUnavailablePer) ? 1 : 0)))))) + (((((has(dyn(self).failureBudget) ? 1 : 0) + (has(dyn(self).manualMaximumParallel) ? 1 : 0)) + ((has(dyn(self).vocabulary) ? 1 : 0) + ((has(dyn(self).owner) ? 1 : 0) + (has(dyn(self).skipForeignCordons) ? 1 : 0)))) + (((has(dyn(self).drainDespiteImpossibleBudgets) ? 1 : 0) + (has(dyn(self).taintAfterUpdate) ? 1 : 0)) + ((has(dyn(self).replaceUnhealthy) ? 1 : 0) + ((has(dyn(self).waitMinReadySeconds) ? 1 : 0) + (has(dyn(self).loadBalancerDelay) ? 1 : 0))))) + ((((has(dyn(self).drainTimeout) ? 1 : 0) + (has(dyn(self).onDrainTimeout) ? 1 : 0)) + ((has(dyn(self).drainPodSelector) ? 1 : 0) + ((has(dyn(self).updateTimeout) ? 1 : 0) + (has(dyn(self).healthTimeout) ? 1 : 0)))) + (((has(dyn(self).drainTimeoutMilliseconds) ? 1 : 0) + (has(dyn(self).updateTimeoutMilliseconds) ? 1 : 0)) + ((has(dyn(self).healthTimeoutMilliseconds) ? 1 : 0) + ((has(dyn(self).maximumRejectedResults) ? 1 : 0) + (has(dyn(self).maximumParallelEvictions) ? 1 : 0)))))))"
                          message: has an unknown key; `kubectl inplace validate -f FILE` names it, and `kubectl explain inplacepool.spec.policy` lists the keys
                  required:
                    - nodeSelector
                    - upToDate
                  x-kubernetes-validations:
                    - rule: has(self.apply) || (has(self.reboot) && self.reboot != 'Never')
                      message: apply is required unless reboot is Always or IfRequired
                status:
                  description: Observed state.
                  type: object
                  properties:
                    observedGeneration:
                      description: The generation that this status describes. It is -1 until a controller has seen the pool.
                      type: integer
                    nodes:
                      description: Number of nodes in the pool.
                      type: integer
                    updatedNodes:
                      description: Number of nodes that are up to date, and on which no update runs or has failed.
                      type: integer
                    updatingNodes:
                      description: Number of nodes that are being drained or updated, or have not yet recovered from their update.
                      type: integer
                    failedNodes:
                      description: Number of nodes whose update failed or is overdue, or that have not recovered from it in time.
                      type: integer
                    pendingKubernetesVersion:
                      description: The Kubernetes version of a rollout that has begun on a node and is not complete. Another version is refused unless the annotation `inplace.gardener.cloud/force-kubernetes-version` names it.
                      type: string
                      maxLength: 64
                    conditions:
                      description: "`Complete`: every node is up to date and has passed all checks, or is set aside. `Blocked`: the rollout needs manual action. In a script, wait for `Complete`, and alert on `Blocked`. The others follow kstatus, for Helm 4's `--wait` and Flux's health checks."
                      type: array
                      items:
                        description: A condition of an InPlacePool.
                        type: object
                        properties:
                          type:
                            description: "`Complete`, `Blocked`, `Ready`, `Reconciling` or `Stalled`. `Ready`: the pool has been complete since its `spec` last changed, and is not blocked, so it stays true during later reboots. `Reconciling`: the pool has not been complete since then, and is not blocked. `Stalled` equals `Blocked`."
                            type: string
                            maxLength: 316
                          status:
                            description: Whether the condition is true.
                            type: string
                            enum:
                              - "True"
                              - "False"
                              - Unknown
                          observedGeneration:
                            description: The generation of the pool that the condition describes.
                            type: integer
                          lastTransitionTime:
                            description: When `status` last changed.
                            type: string
                            pattern: ^\d{4}-\d\d-\d\d[T]\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$
                          reason:
                            description: The code of the reason in CamelCase, such as `CanaryFailed`.
                            type: string
                            maxLength: 1024
                          message:
                            description: The cause, and what to do.
                            type: string
                            maxLength: 32768
                        required:
                          - type
                          - status
                          - lastTransitionTime
                          - reason
                          - message
                      maxItems: 8
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys:
                        - type
                    record:
                      description: The stored state of the rollout, in an internal format. Do not edit it.
                      type: string
                      maxLength: 262144
                  default:
                    observedGeneration: -1
              required:
                - spec
              x-kubernetes-validations:
                - rule: "!has(self.spec.after) || !(self.metadata.name in self.spec.after)"
                  message: spec.after must not name the pool itself
          additionalPrinterColumns:
            - name: Target
              type: string
              jsonPath: .spec.target
            - name: Kubernetes
              type: string
              jsonPath: .spec.kubernetesVersion
              priority: 1
            - name: Nodes
              type: integer
              jsonPath: .status.nodes
            - name: Updated
              type: integer
              jsonPath: .status.updatedNodes
            - name: Updating
              type: integer
              jsonPath: .status.updatingNodes
            - name: Failed
              type: integer
              jsonPath: .status.failedNodes
            - name: Ready
              type: string
              jsonPath: .status.conditions[?(@.type=="Ready")].status
              priority: 1
            - name: Complete
              type: string
              jsonPath: .status.conditions[?(@.type=="Complete")].status
            - name: Reason
              type: string
              jsonPath: .status.conditions[?(@.type=="Complete")].reason
            - name: Age
              type: date
              jsonPath: .metadata.creationTimestamp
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
      uid: 8ccaf87a-ee80-46d0-a2cc-d543a6abe345
      creationTimestamp: "2026-12-01T08:00:00Z"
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
      uid: ca04ce6c-e89f-4ec3-9b49-106741cacae9
      creationTimestamp: "2026-12-01T08:00:00Z"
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
      uid: 8e7bf8dc-3d44-4ced-a40e-e7b1502e2eb2
      creationTimestamp: "2026-12-01T08:00:00Z"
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
      uid: 1ff70ab6-b498-4594-93b0-a1e2a52350db
      creationTimestamp: "2026-12-01T08:00:00Z"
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
      uid: 6a65fb70-ed29-42f1-bfd2-3f9cca9edce9
      creationTimestamp: "2026-12-01T08:00:00Z"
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
      uid: 5242989e-9026-4eff-96d5-d2540da9f4aa
      creationTimestamp: "2026-12-01T08:00:00Z"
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
      uid: 8c75c222-91a0-48ee-b0d6-b5bedd52512f
      creationTimestamp: "2026-12-01T08:00:00Z"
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
      uid: 0b45a2f3-838f-4e9c-b9ff-bb69ad356ddb
      creationTimestamp: "2026-12-01T08:00:00Z"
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
