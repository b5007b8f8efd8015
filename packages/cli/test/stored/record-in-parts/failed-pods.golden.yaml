kind: List
apiVersion: v1
metadata:
  resourceVersion: "30"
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
      creationTimestamp: "2027-01-05T21:15:19Z"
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
      creationTimestamp: "2027-01-05T21:15:19Z"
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
  - kind: Pod
    apiVersion: v1
    metadata:
      uid: 75743331-62dd-4249-b249-e2169c7eb0a1
      creationTimestamp: "2026-11-30T11:00:00Z"
      namespace: default
      name: web-b
      ownerReferences:
        - apiVersion: apps/v1
          kind: ReplicaSet
          name: web
          uid: web
          controller: true
      resourceVersion: "18"
    spec:
      nodeName: b
    status:
      phase: Running
      conditions:
        - type: Ready
          status: "True"
  - kind: Pod
    apiVersion: v1
    metadata:
      uid: 4ac0efd4-378a-4f08-968e-3785f8757c24
      creationTimestamp: "2026-11-30T12:01:00Z"
      namespace: default
      name: web-unaffected
      ownerReferences:
        - apiVersion: apps/v1
          kind: ReplicaSet
          name: web
          uid: web
          controller: true
      resourceVersion: "27"
    spec:
      nodeName: a
    status:
      phase: Running
      conditions:
        - type: Ready
          status: "True"
  - kind: Namespace
    apiVersion: v1
    metadata:
      name: default
      uid: 5283d0c3-8f9e-4363-81bb-91ac3fb6ba09
      creationTimestamp: "2027-01-05T21:15:19Z"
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
      uid: ce4504e4-2000-4757-b68a-d6abe50f82de
      creationTimestamp: "2027-01-05T21:15:19Z"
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
      uid: 48c605ef-e7c1-4e29-8bf3-fd77830507d4
      creationTimestamp: "2027-01-05T21:15:19Z"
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
      uid: c5bdb791-4f45-4620-93d4-e81709470934
      creationTimestamp: "2027-01-05T21:15:19Z"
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
        inplace.gardener.cloud/conductor-record: "{\"version\":1,\"startedAt\":\"2026-11-30T12:00:00Z\",\"maxUnavailable\":1,\"slots\":[],\"finished\":[{\"node\":\"a\",\"startedAt\":\"2026-11-30T12:00:00Z\",\"updatedAt\":\"2026-11-30T12:00:00Z\",\"endedAt\":\"2026-11-30T12:00:00Z\",\"isCanary\":true}],\"finishedCount\":1,\"progress\":\"{\\\"running\\\":[],\\\"lastWave\\\":[\\\"a\\\"],\\\"lastEndedAt\\\":\\\"2026-11-30T12:00:00Z\\\",\\\"durations\\\":[],\\\"expected\\\":600000,\\\"canaries\\\":[\\\"a\\\"],\\\"restartedBy\\\":\\\"on canary a, pod default/web-failing is crash-looping, while workload default/web is healthy on nodes without the update\\\",\\\"workloads\\\":[]}\",\"drainsFirst\":true,\"policy\":{\"canary\":1,\"soak\":\"1h\"},\"canary\":{\"nodes\":1,\"soakMilliseconds\":3600000},\"stall\":{\"at\":\"2026-11-30T12:15:00Z\",\"waited\":0},\"moreProgress\":{\"ill\":{\"a\":\"\"},\"failedWorkloads\":[{\"kind\":\"workload\",\"name\":\"default/web\",\"lastingName\":\"default/web\",\"witness\":\"wi9mym3\",\"trouble\":\"fails\",\"nodes\":[\"a\"],\"seen\":\"pod default/web-failing is crash-looping\",\"seenAt\":\"2026-11-30T12:15:00Z\",\"stands\":true,\"unattendedSince\":\"2026-11-30T12:15:00Z\",\"accused\":{\"targets\":[],\"kernels\":[],\"until\":0},\"bystandersUntil\":1796040060000,\"failedPods\":[\"f950gu\"]}],\"exposed\":[\"1r9wi7g\"],\"harms\":[{\"node\":\"a\",\"subject\":\"default/web\",\"seenAt\":\"2026-11-30T12:15:00Z\"}],\"tracked\":[{\"name\":\"a\",\"uid\":\"uid-a\",\"startedAt\":\"2026-11-30T12:00:00Z\",\"state\":\"unhealthy\",\"baseline\":0}],\"baselines\":[{\"node\":{\"devices\":{},\"taints\":[],\"conditions\":{}},\"unready\":[]}]}}"
      name: inplace-conductor-gpu
      namespace: kube-system
      uid: 0d8e0b97-a2d9-4602-ac73-90171f07962a
      creationTimestamp: "2027-01-05T21:15:19Z"
      resourceVersion: "29"
    spec: {}
  - kind: CustomResourceDefinition
    apiVersion: apiextensions.k8s.io/v1
    metadata:
      uid: ae2584a4-d4a8-4cd7-81ac-e481c717d53f
      creationTimestamp: "2027-01-05T21:15:19Z"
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
      uid: 889c5885-09cd-482a-8948-7311d2dcfea2
      creationTimestamp: "2027-01-05T21:15:19Z"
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
                  description: The nodes to update, and the commands that update them. Commands are a program and its arguments, run as root without a shell. Every node can read the spec, so it must hold no secrets.
                  type: object
                  properties:
                    nodeSelector:
                      description: The nodes of the pool. `{}` selects all. Nodes of a Gardener worker pool are never selected. If several pools select a node, each of them updates it, one at a time, unless they name different Kubernetes versions.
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
                      description: The kubelet version after the update, such as `1.34.3`. Turns on version skew checks. Commands get it in `KUBERNETES_VERSION`.
                      type: string
                      maxLength: 64
                      pattern: ^v?(0|[1-9]\d{0,3})(\.(0|[1-9]\d{0,3})){2}(-[0-9A-Za-z-]+(\.[0-9A-Za-z-]+)*)?(\+[0-9A-Za-z-]+(\.[0-9A-Za-z-]+)*)?$
                    upToDate:
                      description: Command that checks whether the node is up to date. Exit code 0 means yes, 1 no, and any other an error. It must change nothing.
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
                      description: Command that downloads what the update needs while the node is in service. It does not wait for the maintenance window, so it can run days before the drain. It must be safe to repeat.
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
                      description: Command that updates the drained node. It must be safe to repeat. Required unless `reboot` is `Always` or `IfRequired`.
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
                      description: Names of the pools that are updated first. This pool starts no update until those pools are complete.
                      type: array
                      items:
                        type: string
                        maxLength: 63
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      maxItems: 50
                    policy:
                      description: "When nodes are updated, how many at once, and with which checks. Default: one node at a time, and no limit in a manual pool."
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
                          description: "IANA time zone of `window` and `excludedDays`, such as `Europe/London`. Abbreviations such as `BST` are refused. Default: `UTC`. Has no effect if `orchestrationType` is `Manual`."
                          maxLength: 5000
                          type: string
                          pattern: ^[A-Za-z][\w+/-]{0,63}$
                        excludedDays:
                          maxItems: 1000
                          description: "Days (`2026-12-24`) or inclusive ranges (`2026-12-24/2027-01-01`) on which no node is updated. Default: none. The value is one date or range, or a list of them. Has no effect if `orchestrationType` is `Manual`."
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
                          description: "Assumed time to update one node, until an update has been measured. It does not include `loadBalancerDelay`. Changing either field discards the measurements. Default: `10m`. The value is a duration such as 90s, 1h30m or 2d. Has no effect if `orchestrationType` is `Manual`."
                          maxLength: 5000
                          x-kubernetes-int-or-string: true
                          pattern: ^ *[+]?(0|([\d.]+ ?[a-zµμ]+ ?)+) *$
                          x-kubernetes-validations:
                            - rule: type(self) == string || self == 0
                              message: needs a unit, as in 600s or 10m
                        canary:
                          minimum: 0
                          maximum: 100
                          description: "Number of nodes that are updated before all others, to test the new version. Default: with a `soak` above zero 1, otherwise 0. Has no effect if `orchestrationType` is `Manual`."
                          type: integer
                        soak:
                          description: "How long the updated canaries must stay healthy before other nodes are updated. Default: one minute if `canary` is above zero, otherwise no soak. The value is a duration such as 90s, 1h30m or 2d. Has no effect if `orchestrationType` is `Manual`."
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
                          description: "Whether the next nodes wait until the pods evicted from the previous nodes are ready again and none is crash-looping. Default: `false`. Has no effect if `orchestrationType` is `Manual`."
                          type: boolean
                        podHoldTimeout:
                          description: "How long to wait for pods with a do-not-disturb annotation, including those of the cluster autoscaler and Karpenter. For jobs, the time counts from when their node is tainted. For other pods, it counts from when no other node can be updated. `0s` ignores the annotations. Default: `1h`. The value is a duration such as 90s, 1h30m or 2d. Has no effect if `orchestrationType` is `Manual`."
                          maxLength: 5000
                          x-kubernetes-int-or-string: true
                          pattern: ^ *[+]?(0|([\d.]+ ?[a-zµμ]+ ?)+) *$
                          x-kubernetes-validations:
                            - rule: type(self) == string || self == 0
                              message: needs a unit, as in 600s or 10m
                        compareWithBaseline:
                          description: "Whether an updated node counts as unavailable while it is degraded. That means fewer devices or huge pages than before, a new taint or problem condition, or a static or DaemonSet pod that is not ready. Default: `true`."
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
                          description: "Resources, taint keys, condition types and workloads (`namespace/name` of a Deployment, StatefulSet or DaemonSet) that an update may change. A name that ends with `*` is a prefix. Default: none."
                          type: array
                          items:
                            maxLength: 5000
                            type: string
                            pattern: ^[\w./-]{1,320}\*?$
                        workloadNamespaces:
                          maxItems: 100
                          description: "The namespaces whose workloads can stop the rollout. A name that ends with `*` is a prefix, and an empty list means none. The checks of the node itself, and PodDisruptionBudgets, apply regardless. Default: all namespaces."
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
                                description: "The address to request. Variables such as `$(NODE_NAME)` are replaced. Default: the key `url` of the Secret."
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
                                description: "The address to request. Variables such as `$(NODE_NAME)` are replaced. Default: the key `url` of the Secret."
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
                                description: If true, the rollout does not wait for the hook. The hook is tried at least four times, and a failure is reported as an Event.
                                type: boolean
                              body:
                                x-kubernetes-preserve-unknown-fields: true
                                description: The JSON to send. Variables are replaced in its strings.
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
                          description: "Order in which nodes are updated. Names break ties. Default: `zone-balanced`. Has no effect if `orchestrationType` is `Manual`."
                          type: string
                        maxUnavailable:
                          minimum: 0
                          maximum: 9007199254740991
                          description: "Maximum number of the pool's nodes that are unavailable at once, and never more than 200. A percentage is rounded down, but not to zero. With `0`, no update starts. Default: `1`. The value is a whole number or a percentage such as 25%. Has no effect if `orchestrationType` is `Manual`."
                          maxLength: 5000
                          x-kubernetes-int-or-string: true
                          pattern: ^\d{1,9}%$
                        maxUnavailablePer:
                          maxProperties: 5
                          description: "Maximum number of the pool's nodes that are unavailable at once for each value of a label, such as `{ example.com/rack: 1 }`. Nodes without the label count as one group. `maxUnavailable` still applies. Default: no limit."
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
                          description: "Maximum number of nodes that are updated at once if `orchestrationType` is `Manual`. Default: no limit."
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
                          description: "Whether pods are deleted at the drain timeout if their PodDisruptionBudget can never allow the drain. A list names such PodDisruptionBudgets. `true` means all, except those that began to block during this rollout. If `onDrainTimeout` is set, this field only lets such drains begin. Default: `false`. The value is true, false or a list of at most 100 disruption budgets as namespace/name."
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
                          description: "How long a cordoned node waits for its load balancers to drop it, before its first pod is evicted. The node has the label `node.kubernetes.io/exclude-from-external-load-balancers=true` until it is uncordoned. MetalLB, Calico with BGP, and the load balancers of a cloud-controller-manager obey that label. A Service with `externalTrafficPolicy: Local` is unreachable during the delay if all its pods are on such nodes, so spread them over more nodes than `maxUnavailable`. The last node that can take traffic gets no label and does not wait. `0s` sets no label. Default: no delay. The value is a duration such as 90s, 1h30m or 2d."
                          maxLength: 5000
                          x-kubernetes-int-or-string: true
                          pattern: ^ *[+]?(0|([\d.]+ ?[a-zµμ]+ ?)+) *$
                          x-kubernetes-validations:
                            - rule: type(self) == string || self == 0
                              message: needs a unit, as in 600s or 10m
                        drainTimeout:
                          description: "How long a drain may go on without progress, or after its window has closed, until `onDrainTimeout` applies. If you set it without `onDrainTimeout`, it counts from the start of the drain, and pods that cannot be evicted are then deleted, even if a PodDisruptionBudget protects them. That use is deprecated. Default: not set, and a drain times out after two hours without progress. The value is a duration such as 90s, 1h30m or 2d."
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
                          description: "What happens at the drain timeout. `give-back` uncordons the node without updating it. `wait` keeps draining. `force` deletes the remaining pods, whatever protects them. Default: not set, and the node is uncordoned unless a setting such as `drainTimeout` or `drainDespiteImpossibleBudgets` deletes its pods."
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
                          description: "Maximum number of evictions in progress on one node. Default: `10`."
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
                      description: "`Complete`: every node is up to date or set aside. `Blocked`: the rollout needs manual action. The others are for Helm and Flux."
                      type: array
                      items:
                        description: A condition of an InPlacePool.
                        type: object
                        properties:
                          type:
                            description: "`Complete`, `Blocked`, `Ready`, `Reconciling` or `Stalled`."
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
      uid: 93eff92e-580d-4381-9dc0-4ac910ab012c
      creationTimestamp: "2027-01-05T21:15:19Z"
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
      uid: fa57e801-be1f-4c18-b850-a513786244e6
      creationTimestamp: "2027-01-05T21:15:19Z"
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
      uid: dcf83433-1f1f-49d3-b504-c07d97640e57
      creationTimestamp: "2027-01-05T21:15:19Z"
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
      uid: 7fea1323-82a6-429d-a03d-73d87126dd93
      creationTimestamp: "2027-01-05T21:15:19Z"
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
      uid: ed90c017-5f7e-4ddd-b18f-734cd4f1bf8b
      creationTimestamp: "2027-01-05T21:15:19Z"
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
      uid: fd3aff9b-71e5-46c7-b88e-c01a77c11b2d
      creationTimestamp: "2027-01-05T21:15:19Z"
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
      uid: 5927106c-f6f3-496d-8ebb-65facdc659b0
      creationTimestamp: "2027-01-05T21:15:19Z"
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
      uid: 07562d91-9575-481e-97d7-a5cbc322a313
      creationTimestamp: "2027-01-05T21:15:19Z"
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
