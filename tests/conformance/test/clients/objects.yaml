# One object of each kind, with unquoted times: js-yaml turns them into Dates.
shoot:
  apiVersion: core.gardener.cloud/v1beta1
  kind: Shoot
  metadata:
    {
      name: demo,
      namespace: garden-dev,
      creationTimestamp: &old 2026-01-01T00:00:00Z,
      annotations: { gardener.cloud/operation: reconcile },
    }
  spec:
    cloudProfile: { kind: CloudProfile, name: metal }
    region: eu
    kubernetes: { version: 1.36.1, kubelet: { kubeReserved: { cpu: 80m } } }
    maintenance:
      {
        autoUpdate: { kubernetesVersion: true, machineImageVersion: true },
        timeWindow: { begin: 220000+0000, end: 230000+0000 },
      }
    provider:
      type: local
      workers:
        - name: a
          minimum: 2
          maximum: 2
          updateStrategy: AutoInPlaceUpdate
          cri: { name: containerd }
          machine:
            { type: large, architecture: amd64, image: { name: gardenlinux, version: 1.0.0 } }
          taints: &taints [{ key: dedicated, effect: NoExecute, timeAdded: *old }]
  status:
    lastOperation: { type: Reconcile, state: Succeeded, lastUpdateTime: *old }
    inPlaceUpdates: { pendingWorkerUpdates: { autoInPlaceUpdate: [a] } }
    credentials:
      rotation:
        certificateAuthorities:
          { phase: Preparing, lastInitiationTime: &recent 2026-11-30T11:59:55Z }
        serviceAccountKey:
          {
            lastInitiationTime: *recent,
            pendingWorkersRollouts: [{ name: a, lastInitiationTime: *old }],
          }
cloudProfile:
  metadata: { name: metal, creationTimestamp: *old }
  spec:
    type: local
    kubernetes: { versions: [{ version: 1.36.2 }, { version: 1.36.1, expirationDate: *recent }] }
    machineTypes: [{ name: large, cpu: '4', architecture: amd64 }]
    machineImages:
      - name: gardenlinux
        versions:
          - {
              version: 1.0.0,
              expirationDate: *recent,
              architectures: [amd64],
              cri: [{ name: containerd }],
              inPlaceUpdates: { supported: true },
            }
          - version: 1.1.0
            architectures: [amd64]
            cri: [{ name: containerd }]
            lifecycle: [{ classification: supported, startTime: *old }]
            inPlaceUpdates: { supported: true, minVersionForUpdate: 1.0.0 }
namespacedProfile:
  metadata: { name: own, namespace: garden-dev, creationTimestamp: *old }
  spec:
    parent: { kind: CloudProfile, name: metal }
    machineImages: [{ name: gardenlinux, versions: [{ version: 1.0.0, expirationDate: *old }] }]
deployment:
  metadata: { name: a, namespace: shoot, uid: d, creationTimestamp: *old }
  spec:
    replicas: 1
    selector: { matchLabels: { name: a } }
    strategy:
      {
        type: InPlaceUpdate,
        inPlaceUpdate: { maxUnavailable: 1, maxSurge: 0, orchestrationType: Auto },
      }
    template:
      {
        metadata: { labels: { name: a } },
        spec: { class: { name: v2 }, nodeTemplate: { spec: { taints: *taints } } },
      }
  status:
    {
      conditions:
        [{ type: Available, status: 'True', lastUpdateTime: *old, lastTransitionTime: *old }],
    }
set:
  metadata:
    name: a-old
    namespace: shoot
    uid: s
    creationTimestamp: *old
    ownerReferences: [{ kind: MachineDeployment, name: a, uid: d, controller: true }]
  spec:
    { replicas: 1, template: { metadata: { labels: { name: a } }, spec: { class: { name: v1 } } } }
machine:
  metadata:
    name: machine-1
    namespace: shoot
    uid: m
    creationTimestamp: *old
    labels: { name: a, node: node-1 }
    ownerReferences: [{ kind: MachineSet, name: a-old, uid: s, controller: true }]
  spec: { class: { name: v1 } }
  status: { currentStatus: { phase: Running, lastUpdateTime: *old, preserveExpiryTime: *recent } }
node:
  apiVersion: v1
  kind: Node
  metadata:
    {
      name: node-1,
      uid: n1,
      creationTimestamp: *old,
      managedFields: [{ manager: kubelet, time: *old }],
    }
  spec: { taints: *taints }
  status:
    nodeInfo: { kubeletVersion: v1.36.1 }
    volumesAttached: [{ name: disk, devicePath: /dev/sdb }]
    conditions:
      [{ type: Ready, status: 'True', lastHeartbeatTime: *recent, lastTransitionTime: *old }]
pod:
  apiVersion: v1
  kind: Pod
  metadata: { name: web, namespace: default, uid: p, labels: { app: web }, creationTimestamp: *old }
  spec:
    nodeName: node-1
    hostNetwork: true
    hostUsers: false
    containers: [{ name: web, resources: { requests: { cpu: '1' } } }]
    volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
  status:
    {
      phase: Running,
      startTime: *old,
      conditions: [{ type: Ready, status: 'True', lastProbeTime: null, lastTransitionTime: *old }],
    }
budget:
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: { name: web, namespace: default, creationTimestamp: *old }
  spec:
    {
      maxUnavailable: 1,
      selector: { matchExpressions: [{ key: app, operator: In, values: [web] }] },
    }
  status:
    {
      disruptionsAllowed: 1,
      currentHealthy: 2,
      desiredHealthy: 1,
      expectedPods: 2,
      disruptedPods: { gone: *recent },
    }
lease:
  apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: { name: gardener-inplace-controller }
  spec: { holderIdentity: one, renewTime: *recent, leaseDurationSeconds: 15 }
