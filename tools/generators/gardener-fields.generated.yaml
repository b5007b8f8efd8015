# Field names and types of Gardener v1.113.0, v1.125.0, v1.155.2, from its OpenAPI definitions and CRDs.
# Source: https://github.com/gardener/gardener, by SAP SE and the Gardener contributors, Apache-2.0.
# Recorded by `npm run upkeep -- gardener VERSION`; do not edit. "*" stands for the keys of a map.
CloudProfile:
  apiVersion: string
  kind: string
  metadata:
    annotations:
      "*": string
    creationTimestamp: time
    deletionGracePeriodSeconds: int64
    deletionTimestamp: time
    finalizers:
      - string
    generateName: string
    generation: int64
    labels:
      "*": string
    managedFields:
      - apiVersion: string
        fieldsType: string
        fieldsV1: any
        manager: string
        operation: string
        subresource: string
        time: time
    name: string
    namespace: string
    ownerReferences:
      - apiVersion: string
        blockOwnerDeletion: boolean
        controller: boolean
        kind: string
        name: string
        uid: string
    resourceVersion: string
    selfLink: string
    uid: string
  spec:
    bastion:
      machineImage:
        name: string
        version: string
      machineType:
        name: string
    caBundle: string
    capabilities:
      - name: string
        values:
          - string
    controlPlane:
      allowZonePinning: boolean
    kubernetes:
      versions:
        - classification: string
          expirationDate: time
          lifecycle:
            - classification: string
              startTime: time
          version: string
    limits:
      maxNodesTotal: int32
    machineCapabilities:
      - name: string
        values:
          - string
    machineImages:
      - name: string
        updateStrategy: string
        versions:
          - architectures:
              - string
            capabilityFlavors:
              - "*":
                  - string
            capabilitySets:
              - "*":
                  - string
            classification: string
            cri:
              - containerRuntimes:
                  - providerConfig: any
                    type: string
                name: string
            expirationDate: time
            inPlaceUpdates:
              minVersionForUpdate: string
              supported: boolean
            kubeletVersionConstraint: string
            lifecycle:
              - classification: string
                startTime: time
            version: string
    machineTypes:
      - architecture: string
        capabilities:
          "*":
            - string
        cpu: quantity
        gpu: quantity
        machineControllerManager:
          machineCreationTimeout: duration
        memory: quantity
        name: string
        storage:
          class: string
          minSize: quantity
          size: quantity
          type: string
        usable: boolean
    providerConfig: any
    regions:
      - accessRestrictions:
          - name: string
        labels:
          "*": string
        name: string
        zones:
          - name: string
            unavailableMachineTypes:
              - string
            unavailableVolumeTypes:
              - string
    seedSelector:
      matchExpressions:
        - key: string
          operator: string
          values:
            - string
      matchLabels:
        "*": string
      providerTypes:
        - string
    type: string
    volumeTypes:
      - class: string
        minSize: quantity
        name: string
        usable: boolean
  status:
    kubernetes:
      versions:
        - classification: string
          version: string
    machineImages:
      - name: string
        versions:
          - classification: string
            version: string
Machine:
  apiVersion: string
  kind: string
  metadata:
    annotations:
      "*": string
    creationTimestamp: time
    deletionGracePeriodSeconds: int64
    deletionTimestamp: time
    finalizers:
      - string
    generateName: string
    generation: int64
    labels:
      "*": string
    managedFields:
      - apiVersion: string
        fieldsType: string
        fieldsV1: any
        manager: string
        operation: string
        subresource: string
        time: time
    name: string
    namespace: string
    ownerReferences:
      - apiVersion: string
        blockOwnerDeletion: boolean
        controller: boolean
        kind: string
        name: string
        uid: string
    resourceVersion: string
    selfLink: string
    uid: string
  spec:
    class:
      apiGroup: string
      kind: string
      name: string
    creationTimeout: string
    disableHealthTimeout: boolean
    drainTimeout: string
    healthTimeout: string
    inPlaceUpdateTimeout: string
    machinePreserveTimeout: string
    maxEvictRetries: int32
    nodeConditions: string
    nodeTemplate:
      metadata: any
      spec:
        configSource:
          configMap:
            kubeletConfigKey: string
            name: string
            namespace: string
            resourceVersion: string
            uid: string
        externalID: string
        podCIDR: string
        podCIDRs:
          - string
        providerID: string
        taints:
          - effect: string
            key: string
            timeAdded: time
            value: string
        unschedulable: boolean
    providerID: string
  status:
    addresses:
      - address: string
        type: string
    conditions:
      - lastHeartbeatTime: time
        lastTransitionTime: time
        message: string
        reason: string
        status: string
        type: string
    currentStatus:
      lastUpdateTime: time
      phase: string
      preserveExpiryTime: time
      timeoutActive: boolean
    lastKnownState: string
    lastOperation:
      description: string
      errorCode: string
      lastUpdateTime: time
      state: string
      type: string
MachineClass:
  apiVersion: string
  credentialsSecretRef:
    name: string
    namespace: string
  kind: string
  metadata:
    annotations:
      "*": string
    creationTimestamp: time
    deletionGracePeriodSeconds: int64
    deletionTimestamp: time
    finalizers:
      - string
    generateName: string
    generation: int64
    labels:
      "*": string
    managedFields:
      - apiVersion: string
        fieldsType: string
        fieldsV1: any
        manager: string
        operation: string
        subresource: string
        time: time
    name: string
    namespace: string
    ownerReferences:
      - apiVersion: string
        blockOwnerDeletion: boolean
        controller: boolean
        kind: string
        name: string
        uid: string
    resourceVersion: string
    selfLink: string
    uid: string
  nodeTemplate:
    architecture: string
    capacity:
      "*": quantity
    instanceType: string
    region: string
    virtualCapacity:
      "*": quantity
    zone: string
  provider: string
  providerSpec: any
  secretRef:
    name: string
    namespace: string
MachineDeployment:
  apiVersion: string
  kind: string
  metadata:
    annotations:
      "*": string
    creationTimestamp: time
    deletionGracePeriodSeconds: int64
    deletionTimestamp: time
    finalizers:
      - string
    generateName: string
    generation: int64
    labels:
      "*": string
    managedFields:
      - apiVersion: string
        fieldsType: string
        fieldsV1: any
        manager: string
        operation: string
        subresource: string
        time: time
    name: string
    namespace: string
    ownerReferences:
      - apiVersion: string
        blockOwnerDeletion: boolean
        controller: boolean
        kind: string
        name: string
        uid: string
    resourceVersion: string
    selfLink: string
    uid: string
  spec:
    autoPreserveFailedMachineMax: int32
    minReadySeconds: int32
    paused: boolean
    progressDeadlineSeconds: int32
    replicas: int32
    revisionHistoryLimit: int32
    rollbackTo:
      revision: int64
    selector:
      matchExpressions:
        - key: string
          operator: string
          values:
            - string
      matchLabels:
        "*": string
    strategy:
      inPlaceUpdate:
        maxSurge: int-or-string
        maxUnavailable: int-or-string
        orchestrationType: string
      rollingUpdate:
        maxSurge: int-or-string
        maxUnavailable: int-or-string
      type: string
    template:
      metadata: any
      spec:
        class:
          apiGroup: string
          kind: string
          name: string
        creationTimeout: string
        disableHealthTimeout: boolean
        drainTimeout: string
        healthTimeout: string
        inPlaceUpdateTimeout: string
        machinePreserveTimeout: string
        maxEvictRetries: int32
        nodeConditions: string
        nodeTemplate:
          metadata: any
          spec:
            configSource:
              configMap:
                kubeletConfigKey: string
                name: string
                namespace: string
                resourceVersion: string
                uid: string
            externalID: string
            podCIDR: string
            podCIDRs:
              - string
            providerID: string
            taints:
              - effect: string
                key: string
                timeAdded: time
                value: string
            unschedulable: boolean
        providerID: string
  status:
    availableReplicas: int32
    collisionCount: int32
    conditions:
      - lastTransitionTime: time
        lastUpdateTime: time
        message: string
        reason: string
        status: string
        type: string
    failedMachines:
      - lastOperation:
          description: string
          errorCode: string
          lastUpdateTime: time
          state: string
          type: string
        name: string
        ownerRef: string
        providerID: string
    observedGeneration: int64
    preservedFailedReplicas: int32
    readyReplicas: int32
    replicas: int32
    unavailableReplicas: int32
    updatedReplicas: int32
MachineSet:
  apiVersion: string
  kind: string
  metadata:
    annotations:
      "*": string
    creationTimestamp: time
    deletionGracePeriodSeconds: int64
    deletionTimestamp: time
    finalizers:
      - string
    generateName: string
    generation: int64
    labels:
      "*": string
    managedFields:
      - apiVersion: string
        fieldsType: string
        fieldsV1: any
        manager: string
        operation: string
        subresource: string
        time: time
    name: string
    namespace: string
    ownerReferences:
      - apiVersion: string
        blockOwnerDeletion: boolean
        controller: boolean
        kind: string
        name: string
        uid: string
    resourceVersion: string
    selfLink: string
    uid: string
  spec:
    autoPreserveFailedMachineMax: int32
    machineClass:
      apiGroup: string
      kind: string
      name: string
    minReadySeconds: int32
    replicas: int32
    selector:
      matchExpressions:
        - key: string
          operator: string
          values:
            - string
      matchLabels:
        "*": string
    template:
      metadata: any
      spec:
        class:
          apiGroup: string
          kind: string
          name: string
        creationTimeout: string
        disableHealthTimeout: boolean
        drainTimeout: string
        healthTimeout: string
        inPlaceUpdateTimeout: string
        machinePreserveTimeout: string
        maxEvictRetries: int32
        nodeConditions: string
        nodeTemplate:
          metadata: any
          spec:
            configSource:
              configMap:
                kubeletConfigKey: string
                name: string
                namespace: string
                resourceVersion: string
                uid: string
            externalID: string
            podCIDR: string
            podCIDRs:
              - string
            providerID: string
            taints:
              - effect: string
                key: string
                timeAdded: time
                value: string
            unschedulable: boolean
        providerID: string
  status:
    autoPreserveFailedMachineCount: int32
    availableReplicas: int32
    failedMachines:
      - lastOperation:
          description: string
          errorCode: string
          lastUpdateTime: time
          state: string
          type: string
        name: string
        ownerRef: string
        providerID: string
    fullyLabeledReplicas: int32
    lastOperation:
      description: string
      errorCode: string
      lastUpdateTime: time
      state: string
      type: string
    machineSetCondition:
      - lastTransitionTime: time
        message: string
        reason: string
        status: string
        type: string
    observedGeneration: int64
    preservedFailedReplicas: int32
    readyReplicas: int32
    replicas: int32
NamespacedCloudProfile:
  apiVersion: string
  kind: string
  metadata:
    annotations:
      "*": string
    creationTimestamp: time
    deletionGracePeriodSeconds: int64
    deletionTimestamp: time
    finalizers:
      - string
    generateName: string
    generation: int64
    labels:
      "*": string
    managedFields:
      - apiVersion: string
        fieldsType: string
        fieldsV1: any
        manager: string
        operation: string
        subresource: string
        time: time
    name: string
    namespace: string
    ownerReferences:
      - apiVersion: string
        blockOwnerDeletion: boolean
        controller: boolean
        kind: string
        name: string
        uid: string
    resourceVersion: string
    selfLink: string
    uid: string
  spec:
    caBundle: string
    kubernetes:
      versions:
        - classification: string
          expirationDate: time
          lifecycle:
            - classification: string
              startTime: time
          version: string
    limits:
      maxNodesTotal: int32
    machineImages:
      - name: string
        updateStrategy: string
        versions:
          - architectures:
              - string
            capabilityFlavors:
              - "*":
                  - string
            capabilitySets:
              - "*":
                  - string
            classification: string
            cri:
              - containerRuntimes:
                  - providerConfig: any
                    type: string
                name: string
            expirationDate: time
            inPlaceUpdates:
              minVersionForUpdate: string
              supported: boolean
            kubeletVersionConstraint: string
            lifecycle:
              - classification: string
                startTime: time
            version: string
    machineTypes:
      - architecture: string
        capabilities:
          "*":
            - string
        cpu: quantity
        gpu: quantity
        machineControllerManager:
          machineCreationTimeout: duration
        memory: quantity
        name: string
        storage:
          class: string
          minSize: quantity
          size: quantity
          type: string
        usable: boolean
    parent:
      kind: string
      name: string
    providerConfig: any
    volumeTypes:
      - class: string
        minSize: quantity
        name: string
        usable: boolean
  status:
    cloudProfileSpec:
      bastion:
        machineImage:
          name: string
          version: string
        machineType:
          name: string
      caBundle: string
      capabilities:
        - name: string
          values:
            - string
      controlPlane:
        allowZonePinning: boolean
      kubernetes:
        versions:
          - classification: string
            expirationDate: time
            lifecycle:
              - classification: string
                startTime: time
            version: string
      limits:
        maxNodesTotal: int32
      machineCapabilities:
        - name: string
          values:
            - string
      machineImages:
        - name: string
          updateStrategy: string
          versions:
            - architectures:
                - string
              capabilityFlavors:
                - "*":
                    - string
              capabilitySets:
                - "*":
                    - string
              classification: string
              cri:
                - containerRuntimes:
                    - providerConfig: any
                      type: string
                  name: string
              expirationDate: time
              inPlaceUpdates:
                minVersionForUpdate: string
                supported: boolean
              kubeletVersionConstraint: string
              lifecycle:
                - classification: string
                  startTime: time
              version: string
      machineTypes:
        - architecture: string
          capabilities:
            "*":
              - string
          cpu: quantity
          gpu: quantity
          machineControllerManager:
            machineCreationTimeout: duration
          memory: quantity
          name: string
          storage:
            class: string
            minSize: quantity
            size: quantity
            type: string
          usable: boolean
      providerConfig: any
      regions:
        - accessRestrictions:
            - name: string
          labels:
            "*": string
          name: string
          zones:
            - name: string
              unavailableMachineTypes:
                - string
              unavailableVolumeTypes:
                - string
      seedSelector:
        matchExpressions:
          - key: string
            operator: string
            values:
              - string
        matchLabels:
          "*": string
        providerTypes:
          - string
      type: string
      volumeTypes:
        - class: string
          minSize: quantity
          name: string
          usable: boolean
    observedGeneration: int64
OperatingSystemConfig:
  apiVersion: string
  kind: string
  metadata:
    annotations:
      "*": string
    creationTimestamp: time
    deletionGracePeriodSeconds: int64
    deletionTimestamp: time
    finalizers:
      - string
    generateName: string
    generation: int64
    labels:
      "*": string
    managedFields:
      - apiVersion: string
        fieldsType: string
        fieldsV1: any
        manager: string
        operation: string
        subresource: string
        time: time
    name: string
    namespace: string
    ownerReferences:
      - apiVersion: string
        blockOwnerDeletion: boolean
        controller: boolean
        kind: string
        name: string
        uid: string
    resourceVersion: string
    selfLink: string
    uid: string
  spec:
    class: string
    criConfig:
      cgroupDriver: string
      containerd:
        plugins:
          - op: string
            path:
              - string
            values: any
        registries:
          - hosts:
              - caCerts:
                  - string
                capabilities:
                  - string
                overridePath: boolean
                url: string
            readinessProbe: boolean
            server: string
            upstream: string
        sandboxImage: string
      name: string
    files:
      - content:
          imageRef:
            filePathInImage: string
            image: string
          inline:
            data: string
            encoding: string
          secretRef:
            dataKey: string
            name: string
          transmitUnencoded: boolean
        hostName: string
        path: string
        permissions: int32
    inPlaceUpdates:
      credentialsRotation:
        certificateAuthorities:
          lastInitiationTime: time
        serviceAccountKey:
          lastInitiationTime: time
      kubelet: string
      operatingSystemVersion: string
    providerConfig: any
    purpose: string
    type: string
    units:
      - command: string
        content: string
        dropIns:
          - content: string
            name: string
        enable: boolean
        filePaths:
          - string
        name: string
  status:
    cloudConfig:
      secretRef:
        name: string
        namespace: string
    conditions:
      - codes:
          - string
        lastTransitionTime: time
        lastUpdateTime: time
        message: string
        reason: string
        status: string
        type: string
    extensionFiles:
      - content:
          imageRef:
            filePathInImage: string
            image: string
          inline:
            data: string
            encoding: string
          secretRef:
            dataKey: string
            name: string
          transmitUnencoded: boolean
        hostName: string
        path: string
        permissions: int32
    extensionUnits:
      - command: string
        content: string
        dropIns:
          - content: string
            name: string
        enable: boolean
        filePaths:
          - string
        name: string
    inPlaceUpdates:
      osUpdate:
        args:
          - string
        command: string
    lastError:
      codes:
        - string
      description: string
      lastUpdateTime: time
      taskID: string
    lastOperation:
      description: string
      lastUpdateTime: time
      progress: int32
      state: string
      type: string
    observedGeneration: int64
    providerStatus: any
    resources:
      - name: string
        resourceRef:
          apiVersion: string
          kind: string
          name: string
    state: any
Shoot:
  apiVersion: string
  kind: string
  metadata:
    annotations:
      "*": string
    creationTimestamp: time
    deletionGracePeriodSeconds: int64
    deletionTimestamp: time
    finalizers:
      - string
    generateName: string
    generation: int64
    labels:
      "*": string
    managedFields:
      - apiVersion: string
        fieldsType: string
        fieldsV1: any
        manager: string
        operation: string
        subresource: string
        time: time
    name: string
    namespace: string
    ownerReferences:
      - apiVersion: string
        blockOwnerDeletion: boolean
        controller: boolean
        kind: string
        name: string
        uid: string
    resourceVersion: string
    selfLink: string
    uid: string
  spec:
    accessRestrictions:
      - name: string
        options:
          "*": string
    addons:
      kubernetesDashboard:
        authenticationMode: string
        enabled: boolean
      nginxIngress:
        config:
          "*": string
        enabled: boolean
        externalTrafficPolicy: string
        loadBalancerSourceRanges:
          - string
    cloudProfile:
      kind: string
      name: string
    cloudProfileName: string
    controlPlane:
      highAvailability:
        failureTolerance:
          type: string
      zones:
        - string
    credentialsBindingName: string
    dns:
      domain: string
      providers:
        - credentialsRef:
            apiVersion: string
            kind: string
            name: string
          domains:
            exclude:
              - string
            include:
              - string
          primary: boolean
          secretName: string
          type: string
          zones:
            exclude:
              - string
            include:
              - string
    exposureClassName: string
    extensions:
      - disabled: boolean
        providerConfig: any
        type: string
    hibernation:
      enabled: boolean
      schedules:
        - end: string
          location: string
          start: string
    kubernetes:
      clusterAutoscaler:
        autoscaling:
          minAllowed:
            "*": quantity
        emitPerNodeGroupMetrics: boolean
        expander: string
        ignoreDaemonsetsUtilization: boolean
        ignoreTaints:
          - string
        initialNodeGroupBackoffDuration: duration
        maxBinpackingTime: duration
        maxDrainParallelism: int32
        maxEmptyBulkDelete: int32
        maxGracefulTerminationSeconds: int32
        maxNodeGroupBackoffDuration: duration
        maxNodeProvisionTime: duration
        maxScaleDownParallelism: int32
        newPodScaleUpDelay: duration
        nodeGroupBackoffResetTimeout: duration
        scaleDownDelayAfterAdd: duration
        scaleDownDelayAfterDelete: duration
        scaleDownDelayAfterFailure: duration
        scaleDownUnneededTime: duration
        scaleDownUtilizationThreshold: number
        scanInterval: duration
        startupTaints:
          - string
        statusTaints:
          - string
        verbosity: int32
      enableStaticTokenKubeconfig: boolean
      etcd:
        events:
          autoscaling:
            minAllowed:
              "*": quantity
        main:
          autoscaling:
            minAllowed:
              "*": quantity
      kubeAPIServer:
        admissionPlugins:
          - config: any
            disabled: boolean
            kubeconfigSecretName: string
            name: string
        apiAudiences:
          - string
        auditConfig:
          auditPolicy:
            configMapRef:
              apiVersion: string
              fieldPath: string
              kind: string
              name: string
              namespace: string
              resourceVersion: string
              uid: string
        autoscaling:
          minAllowed:
            "*": quantity
        defaultNotReadyTolerationSeconds: int64
        defaultUnreachableTolerationSeconds: int64
        enableAnonymousAuthentication: boolean
        encryptionConfig:
          provider:
            type: string
          resources:
            - string
        eventTTL: duration
        featureGates:
          "*": boolean
        logging:
          httpAccessVerbosity: int32
          verbosity: int32
        oidcConfig:
          caBundle: string
          clientAuthentication:
            extraConfig:
              "*": string
            secret: string
          clientID: string
          groupsClaim: string
          groupsPrefix: string
          issuerURL: string
          requiredClaims:
            "*": string
          signingAlgs:
            - string
          usernameClaim: string
          usernamePrefix: string
        requests:
          maxMutatingInflight: int32
          maxNonMutatingInflight: int32
        runtimeConfig:
          "*": boolean
        serviceAccountConfig:
          acceptedIssuers:
            - string
          extendTokenExpiration: boolean
          issuer: string
          maxTokenExpiration: duration
        structuredAuthentication:
          configMapName: string
        structuredAuthorization:
          configMapName: string
          kubeconfigs:
            - authorizerName: string
              secretName: string
        tlsMinVersion: string
        watchCacheSizes:
          default: int32
          resources:
            - apiGroup: string
              resource: string
              size: int32
      kubeControllerManager:
        featureGates:
          "*": boolean
        horizontalPodAutoscaler:
          cpuInitializationPeriod: duration
          downscaleStabilization: duration
          initialReadinessDelay: duration
          syncPeriod: duration
          tolerance: number
        nodeCIDRMaskSize: int32
        nodeCIDRMaskSizeIPv6: int32
        nodeMonitorGracePeriod: duration
        podEvictionTimeout: duration
      kubeProxy:
        enabled: boolean
        featureGates:
          "*": boolean
        mode: string
      kubeScheduler:
        featureGates:
          "*": boolean
        kubeMaxPDVols: string
        profile: string
      kubelet:
        containerLogMaxFiles: int32
        containerLogMaxSize: quantity
        cpuCFSQuota: boolean
        cpuManagerPolicy: string
        evictionHard:
          imageFSAvailable: string
          imageFSInodesFree: string
          memoryAvailable: string
          nodeFSAvailable: string
          nodeFSInodesFree: string
        evictionMaxPodGracePeriod: int32
        evictionMinimumReclaim:
          imageFSAvailable: quantity
          imageFSInodesFree: quantity
          memoryAvailable: quantity
          nodeFSAvailable: quantity
          nodeFSInodesFree: quantity
        evictionPressureTransitionPeriod: duration
        evictionSoft:
          imageFSAvailable: string
          imageFSInodesFree: string
          memoryAvailable: string
          nodeFSAvailable: string
          nodeFSInodesFree: string
        evictionSoftGracePeriod:
          imageFSAvailable: duration
          imageFSInodesFree: duration
          memoryAvailable: duration
          nodeFSAvailable: duration
          nodeFSInodesFree: duration
        failSwapOn: boolean
        featureGates:
          "*": boolean
        imageGCHighThresholdPercent: int32
        imageGCLowThresholdPercent: int32
        imageMaximumGCAge: duration
        imageMinimumGCAge: duration
        imagePullCredentialsVerificationPolicy: string
        kubeReserved:
          cpu: quantity
          ephemeralStorage: quantity
          memory: quantity
          pid: quantity
        maxParallelImagePulls: int32
        maxPods: int32
        memorySwap:
          swapBehavior: string
        podPidsLimit: int64
        preloadedImagesVerificationAllowlist:
          - string
        protectKernelDefaults: boolean
        registryBurst: int32
        registryPullQPS: int32
        seccompDefault: boolean
        serializeImagePulls: boolean
        singleProcessOOMKill: boolean
        streamingConnectionIdleTimeout: duration
        systemReserved:
          cpu: quantity
          ephemeralStorage: quantity
          memory: quantity
          pid: quantity
      version: string
      verticalPodAutoscaler:
        cpuHistogramDecayHalfLife: duration
        enabled: boolean
        evictAfterOOMThreshold: duration
        evictionRateBurst: int32
        evictionRateLimit: number
        evictionTolerance: number
        featureGates:
          "*": boolean
        maxAllowed:
          "*": quantity
        memoryAggregationInterval: duration
        memoryAggregationIntervalCount: int64
        memoryHistogramDecayHalfLife: duration
        recommendationLowerBoundCPUPercentile: number
        recommendationLowerBoundMemoryPercentile: number
        recommendationMarginFraction: number
        recommendationUpperBoundCPUPercentile: number
        recommendationUpperBoundMemoryPercentile: number
        recommenderInterval: duration
        recommenderUpdateWorkerCount: int64
        targetCPUPercentile: number
        targetMemoryPercentile: number
        updaterInterval: duration
    maintenance:
      autoRotation:
        credentials:
          etcdEncryptionKey:
            rotationPeriod: duration
          observability:
            rotationPeriod: duration
          sshKeypair:
            rotationPeriod: duration
      autoUpdate:
        kubernetesVersion: boolean
        machineImageVersion: boolean
      confineSpecUpdateRollout: boolean
      timeWindow:
        begin: string
        end: string
    monitoring:
      alerting:
        emailReceivers:
          - string
    networking:
      ipFamilies:
        - string
      nodes: string
      pods: string
      providerConfig: any
      services: string
      type: string
    provider:
      controlPlaneConfig: any
      infrastructureConfig: any
      type: string
      workers:
        - annotations:
            "*": string
          caBundle: string
          clusterAutoscaler:
            maxNodeProvisionTime: duration
            scaleDownGpuUtilizationThreshold: number
            scaleDownUnneededTime: duration
            scaleDownUnreadyTime: duration
            scaleDownUtilizationThreshold: number
          controlPlane:
            backup:
              credentialsRef:
                apiVersion: string
                fieldPath: string
                kind: string
                name: string
                namespace: string
                resourceVersion: string
                uid: string
              provider: string
              providerConfig: any
              region: string
            exposure:
              dns: {}
              extension:
                providerConfig: any
                type: string
            loadBalancerServices:
              annotations:
                "*": string
              class: string
              externalTrafficPolicy: string
              proxyProtocol:
                allowed: boolean
          cri:
            containerRuntimes:
              - providerConfig: any
                type: string
            name: string
          dataVolumes:
            - encrypted: boolean
              name: string
              size: string
              type: string
          kubeletDataVolumeName: string
          kubernetes:
            kubelet:
              containerLogMaxFiles: int32
              containerLogMaxSize: quantity
              cpuCFSQuota: boolean
              cpuManagerPolicy: string
              evictionHard:
                imageFSAvailable: string
                imageFSInodesFree: string
                memoryAvailable: string
                nodeFSAvailable: string
                nodeFSInodesFree: string
              evictionMaxPodGracePeriod: int32
              evictionMinimumReclaim:
                imageFSAvailable: quantity
                imageFSInodesFree: quantity
                memoryAvailable: quantity
                nodeFSAvailable: quantity
                nodeFSInodesFree: quantity
              evictionPressureTransitionPeriod: duration
              evictionSoft:
                imageFSAvailable: string
                imageFSInodesFree: string
                memoryAvailable: string
                nodeFSAvailable: string
                nodeFSInodesFree: string
              evictionSoftGracePeriod:
                imageFSAvailable: duration
                imageFSInodesFree: duration
                memoryAvailable: duration
                nodeFSAvailable: duration
                nodeFSInodesFree: duration
              failSwapOn: boolean
              featureGates:
                "*": boolean
              imageGCHighThresholdPercent: int32
              imageGCLowThresholdPercent: int32
              imageMaximumGCAge: duration
              imageMinimumGCAge: duration
              imagePullCredentialsVerificationPolicy: string
              kubeReserved:
                cpu: quantity
                ephemeralStorage: quantity
                memory: quantity
                pid: quantity
              maxParallelImagePulls: int32
              maxPods: int32
              memorySwap:
                swapBehavior: string
              podPidsLimit: int64
              preloadedImagesVerificationAllowlist:
                - string
              protectKernelDefaults: boolean
              registryBurst: int32
              registryPullQPS: int32
              seccompDefault: boolean
              serializeImagePulls: boolean
              singleProcessOOMKill: boolean
              streamingConnectionIdleTimeout: duration
              systemReserved:
                cpu: quantity
                ephemeralStorage: quantity
                memory: quantity
                pid: quantity
            version: string
          labels:
            "*": string
          machine:
            architecture: string
            image:
              name: string
              providerConfig: any
              version: string
            type: string
          machineControllerManager:
            autoPreserveFailedMachineMax: int32
            disableHealthTimeout: boolean
            inPlaceUpdateTimeout: duration
            machineCreationTimeout: duration
            machineDrainTimeout: duration
            machineHealthTimeout: duration
            machinePreserveTimeout: duration
            maxEvictRetries: int32
            nodeConditions:
              - string
          maxSurge: int-or-string
          maxUnavailable: int-or-string
          maximum: int32
          minimum: int32
          name: string
          priority: int32
          providerConfig: any
          sysctls:
            "*": string
          systemComponents:
            allow: boolean
          taints:
            - effect: string
              key: string
              timeAdded: time
              value: string
          updateStrategy: string
          volume:
            encrypted: boolean
            name: string
            size: string
            type: string
          zones:
            - string
      workersSettings:
        sshAccess:
          enabled: boolean
        sysctls:
          "*": string
    purpose: string
    region: string
    resources:
      - name: string
        resourceRef:
          apiVersion: string
          kind: string
          name: string
    schedulerName: string
    secretBindingName: string
    seedName: string
    seedSelector:
      matchExpressions:
        - key: string
          operator: string
          values:
            - string
      matchLabels:
        "*": string
      providerTypes:
        - string
    systemComponents:
      coreDNS:
        autoscaling:
          mode: string
        rewriting:
          commonSuffixes:
            - string
      nodeLocalDNS:
        disableForwardToUpstreamDNS: boolean
        enabled: boolean
        forceTCPToClusterDNS: boolean
        forceTCPToUpstreamDNS: boolean
    tolerations:
      - key: string
        value: string
  status:
    advertisedAddresses:
      - application: string
        name: string
        url: string
    clusterIdentity: string
    conditions:
      - codes:
          - string
        lastTransitionTime: time
        lastUpdateTime: time
        message: string
        reason: string
        status: string
        type: string
    constraints:
      - codes:
          - string
        lastTransitionTime: time
        lastUpdateTime: time
        message: string
        reason: string
        status: string
        type: string
    credentials:
      encryptionAtRest:
        provider:
          type: string
        resources:
          - string
      rotation:
        certificateAuthorities:
          lastCompletionTime: time
          lastCompletionTriggeredTime: time
          lastInitiationFinishedTime: time
          lastInitiationTime: time
          pendingWorkersRollouts:
            - lastInitiationTime: time
              name: string
          phase: string
        etcdEncryptionKey:
          autoCompleteAfterPrepared: boolean
          lastCompletionTime: time
          lastCompletionTriggeredTime: time
          lastInitiationFinishedTime: time
          lastInitiationTime: time
          phase: string
        kubeconfig:
          lastCompletionTime: time
          lastInitiationTime: time
        observability:
          lastCompletionTime: time
          lastInitiationTime: time
        serviceAccountKey:
          lastCompletionTime: time
          lastCompletionTriggeredTime: time
          lastInitiationFinishedTime: time
          lastInitiationTime: time
          pendingWorkersRollouts:
            - lastInitiationTime: time
              name: string
          phase: string
        sshKeypair:
          lastCompletionTime: time
          lastInitiationTime: time
    encryptedResources:
      - string
    gardener:
      id: string
      name: string
      version: string
    hibernated: boolean
    inPlaceUpdates:
      pendingWorkerUpdates:
        autoInPlaceUpdate:
          - string
        manualInPlaceUpdate:
          - string
      workerPoolToHashMap:
        "*": string
    lastErrors:
      - codes:
          - string
        description: string
        lastUpdateTime: time
        taskID: string
    lastHibernationTriggerTime: time
    lastMaintenance:
      description: string
      failureReason: string
      lastUpdateTime: time
      state: string
      triggeredTime: time
    lastOperation:
      description: string
      lastUpdateTime: time
      progress: int32
      state: string
      type: string
    liveMigration:
      conditions:
        - codes:
            - string
          lastTransitionTime: time
          lastUpdateTime: time
          message: string
          reason: string
          status: string
          type: string
    manualWorkerPoolRollout:
      pendingWorkersRollouts:
        - lastInitiationTime: time
          name: string
    migrationStartTime: time
    networking:
      egressCIDRs:
        - string
      nodes:
        - string
      pods:
        - string
      services:
        - string
    observedGeneration: int64
    retryCycleStartTime: time
    seedName: string
    technicalID: string
    uid: string
Worker:
  apiVersion: string
  kind: string
  metadata:
    annotations:
      "*": string
    creationTimestamp: time
    deletionGracePeriodSeconds: int64
    deletionTimestamp: time
    finalizers:
      - string
    generateName: string
    generation: int64
    labels:
      "*": string
    managedFields:
      - apiVersion: string
        fieldsType: string
        fieldsV1: any
        manager: string
        operation: string
        subresource: string
        time: time
    name: string
    namespace: string
    ownerReferences:
      - apiVersion: string
        blockOwnerDeletion: boolean
        controller: boolean
        kind: string
        name: string
        uid: string
    resourceVersion: string
    selfLink: string
    uid: string
  spec:
    class: string
    infrastructureProviderStatus: any
    pools:
      - annotations:
          "*": string
        architecture: string
        clusterAutoscaler:
          maxNodeProvisionTime: string
          scaleDownGpuUtilizationThreshold: string
          scaleDownUnneededTime: string
          scaleDownUnreadyTime: string
          scaleDownUtilizationThreshold: string
        dataVolumes:
          - encrypted: boolean
            name: string
            size: string
            type: string
        kubeletConfig:
          containerLogMaxFiles: int32
          containerLogMaxSize: quantity
          cpuCFSQuota: boolean
          cpuManagerPolicy: string
          evictionHard:
            imageFSAvailable: string
            imageFSInodesFree: string
            memoryAvailable: string
            nodeFSAvailable: string
            nodeFSInodesFree: string
          evictionMaxPodGracePeriod: int32
          evictionMinimumReclaim:
            imageFSAvailable: quantity
            imageFSInodesFree: quantity
            memoryAvailable: quantity
            nodeFSAvailable: quantity
            nodeFSInodesFree: quantity
          evictionPressureTransitionPeriod: string
          evictionSoft:
            imageFSAvailable: string
            imageFSInodesFree: string
            memoryAvailable: string
            nodeFSAvailable: string
            nodeFSInodesFree: string
          evictionSoftGracePeriod:
            imageFSAvailable: string
            imageFSInodesFree: string
            memoryAvailable: string
            nodeFSAvailable: string
            nodeFSInodesFree: string
          failSwapOn: boolean
          featureGates:
            "*": boolean
          imageGCHighThresholdPercent: int32
          imageGCLowThresholdPercent: int32
          imageMaximumGCAge: string
          imageMinimumGCAge: string
          imagePullCredentialsVerificationPolicy: string
          kubeReserved:
            cpu: quantity
            ephemeralStorage: quantity
            memory: quantity
            pid: quantity
          maxParallelImagePulls: int32
          maxPods: int32
          memorySwap:
            swapBehavior: string
          podPidsLimit: int64
          preloadedImagesVerificationAllowlist:
            - string
          protectKernelDefaults: boolean
          registryBurst: int32
          registryPullQPS: int32
          seccompDefault: boolean
          serializeImagePulls: boolean
          singleProcessOOMKill: boolean
          streamingConnectionIdleTimeout: string
          systemReserved:
            cpu: quantity
            ephemeralStorage: quantity
            memory: quantity
            pid: quantity
        kubeletDataVolumeName: string
        kubernetesVersion: string
        labels:
          "*": string
        machineControllerManager:
          autoPreserveFailedMachineMax: int32
          disableHealthTimeout: boolean
          inPlaceUpdateTimeout: string
          machineCreationTimeout: string
          machineDrainTimeout: string
          machineHealthTimeout: string
          machinePreserveTimeout: string
          maxEvictRetries: int32
          nodeConditions:
            - string
        machineImage:
          name: string
          version: string
        machineType: string
        maxSurge: int-or-string
        maxUnavailable: int-or-string
        maximum: int32
        minimum: int32
        name: string
        nodeAgentSecretName: string
        nodeTemplate:
          capacity:
            "*": quantity
          virtualCapacity:
            "*": quantity
        priority: int32
        providerConfig: any
        taints:
          - effect: string
            key: string
            timeAdded: time
            value: string
        updateStrategy: string
        userDataSecretRef:
          key: string
          name: string
          optional: boolean
        volume:
          encrypted: boolean
          name: string
          size: string
          type: string
        zones:
          - string
    providerConfig: any
    region: string
    secretRef:
      name: string
      namespace: string
    sshPublicKey: string
    type: string
  status:
    conditions:
      - codes:
          - string
        lastTransitionTime: time
        lastUpdateTime: time
        message: string
        reason: string
        status: string
        type: string
    inPlaceUpdates:
      workerPoolToHashMap:
        "*": string
    lastError:
      codes:
        - string
      description: string
      lastUpdateTime: time
      taskID: string
    lastOperation:
      description: string
      lastUpdateTime: time
      progress: int32
      state: string
      type: string
    machineDeployments:
      - autoPreserveFailedMachineMax: int32
        maximum: int32
        minimum: int32
        name: string
        priority: int32
    machineDeploymentsLastUpdateTime: time
    observedGeneration: int64
    providerStatus: any
    resources:
      - name: string
        resourceRef:
          apiVersion: string
          kind: string
          name: string
    state: any
