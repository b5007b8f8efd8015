# Generated from the types of packages/api by `npm run generate`. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: machinesets.machine.sapcloud.io
spec:
  group: machine.sapcloud.io
  names:
    kind: MachineSet
    listKind: MachineSetList
    plural: machinesets
    singular: machineset
    shortNames:
      - mcs
  scope: Namespaced
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {"type":"object","description":"The machines of one template. The label `machine-template-hash` tells sets of a deployment apart; the label `node.machine.sapcloud.io/scale-up-disabled` stops a set from creating machines.",
         "properties":{
         "apiVersion":{"type":"string"},
         "kind":{"type":"string"},
         "metadata":{"type":"object"},
         "spec":{"description":"Desired state.","type":"object",
         "properties":{
         "replicas":{"description":"Desired number of machines. Default 0.","type":"integer","nullable":true},
         "selector":{"description":"Selects the machines of the set, by the template hash too.","type":"object",
         "properties":{
         "matchLabels":{"description":"Labels that an object must have, with these values.","type":"object",
         "additionalProperties":{"type":"string"},"nullable":true},
         "matchExpressions":{"description":"Requirements that must all be met.","type":"array",
         "items":{"type":"object",
         "properties":{
         "key":{"description":"Key of the label.","type":"string"},
         "operator":{"description":"How the label is compared. `NotIn` and `DoesNotExist` match an absent label.","type":"string","enum":["In","NotIn","Exists","DoesNotExist"]},
         "values":{"description":"At least one value for `In` and `NotIn`. Other operators take none.","type":"array",
         "items":{"type":"string"},"nullable":true}},"required":["key","operator"]},"nullable":true}},"nullable":true},
         "template":{"description":"Template for its machines.","type":"object",
         "properties":{
         "metadata":{"description":"Labels and annotations of the machines. A set adds the label `machine-template-hash`.","type":"object",
         "properties":{
         "name":{"description":"Unique among objects of the kind, in its namespace.","type":"string","nullable":true},
         "generateName":{"description":"Prefix from which the server makes a name, where none is given.","type":"string","nullable":true},
         "namespace":{"description":"Absent for cluster-scoped objects.","type":"string","nullable":true},
         "uid":{"description":"Unique over the lifetime of the cluster: a recreated object of the same name has another uid.","type":"string","nullable":true},
         "resourceVersion":{"description":"Opaque version for optimistic locking: compare for equality only.","type":"string","nullable":true},
         "generation":{"description":"Rises with every change of the desired state.","type":"integer","nullable":true},
         "creationTimestamp":{"description":"When the server stored it first.","type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$","nullable":true},
         "deletionTimestamp":{"description":"Set once deletion was requested; the object goes when its finalizers are gone.","type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$","nullable":true},
         "deletionGracePeriodSeconds":{"description":"Seconds.","type":"integer","nullable":true},
         "labels":{"description":"Labels, which selectors can match.","type":"object",
         "additionalProperties":{"type":"string"},"nullable":true},
         "annotations":{"description":"Annotations, such as `gardener.cloud/operation`.","type":"object",
         "additionalProperties":{"type":"string"},"nullable":true},
         "ownerReferences":{"description":"Owners of this object. It is garbage collected when all of them are gone.","type":"array",
         "items":{"description":"The object that this one belongs to.","type":"object",
         "properties":{
         "apiVersion":{"description":"Group and version of the owner.","type":"string"},
         "kind":{"description":"Kind of the owner.","type":"string"},
         "name":{"description":"Name of the owner, in the same namespace or in none.","type":"string"},
         "uid":{"description":"UID of the owner.","type":"string"},
         "controller":{"description":"At most one owner manages an object.","type":"boolean","nullable":true},
         "blockOwnerDeletion":{"description":"Whether deletion of the owner in the foreground waits for this object.","type":"boolean","nullable":true}},"required":["apiVersion","kind","name","uid"],"nullable":true},"nullable":true},
         "finalizers":{"description":"Each name holds the object back from deletion until its owner removes it.","type":"array",
         "items":{"type":"string"},"nullable":true},
         "managedFields":{"description":"Bookkeeping of server-side apply; passed through.","type":"array",
         "items":{"x-kubernetes-preserve-unknown-fields":true},"nullable":true},
         "selfLink":{"description":"No longer filled.","type":"string","nullable":true}},"nullable":true},
         "spec":{"description":"Spec of each machine.","type":"object",
         "properties":{
         "drainTimeout":{"description":"How long draining may take before the machine is deleted anyway. Default 2h.","type":"string","pattern":"^[+-]?(0|((\\d+(\\.\\d*)?|\\.\\d+)(ns|us|µs|μs|ms|s|m|h))+)$","nullable":true},
         "healthTimeout":{"description":"How long a machine may be unhealthy before it counts as failed. Default 10m.","type":"string","pattern":"^[+-]?(0|((\\d+(\\.\\d*)?|\\.\\d+)(ns|us|µs|μs|ms|s|m|h))+)$","nullable":true},
         "creationTimeout":{"description":"How long a machine may take to join before it counts as failed. Default 20m.","type":"string","pattern":"^[+-]?(0|((\\d+(\\.\\d*)?|\\.\\d+)(ns|us|µs|μs|ms|s|m|h))+)$","nullable":true},
         "inPlaceUpdateTimeout":{"description":"How long an in-place update may take before it counts as failed. Default 20m.","type":"string","pattern":"^[+-]?(0|((\\d+(\\.\\d*)?|\\.\\d+)(ns|us|µs|μs|ms|s|m|h))+)$","nullable":true},
         "machinePreserveTimeout":{"description":"How long a preserved machine is kept. Default 96h.","type":"string","pattern":"^[+-]?(0|((\\d+(\\.\\d*)?|\\.\\d+)(ns|us|µs|μs|ms|s|m|h))+)$","nullable":true},
         "disableHealthTimeout":{"description":"Whether an unhealthy machine never counts as failed. Default false.","type":"boolean","nullable":true},
         "maxEvictRetries":{"description":"How often evicting a pod is tried, every 20 seconds, before it is deleted. Default 360.","type":"integer","nullable":true},
         "nodeConditions":{"description":"Types of node conditions that make a machine unhealthy, joined by commas.","type":"string","nullable":true},
         "class":{"description":"The MachineClass that it is created from.","type":"object",
         "properties":{
         "apiGroup":{"description":"`machine.sapcloud.io`.","type":"string","nullable":true},
         "kind":{"description":"`MachineClass`.","type":"string","nullable":true},
         "name":{"description":"Name of the class. Changing it in a deployment's template starts an update.","type":"string","nullable":true}},"nullable":true},
         "providerID":{"description":"Set once the machine exists at the infrastructure.","type":"string","nullable":true},
         "nodeTemplate":{"description":"Labels, annotations and taints for its node.","type":"object",
         "properties":{
         "metadata":{"description":"Labels and annotations of the node.","type":"object",
         "properties":{
         "name":{"description":"Unique among objects of the kind, in its namespace.","type":"string","nullable":true},
         "generateName":{"description":"Prefix from which the server makes a name, where none is given.","type":"string","nullable":true},
         "namespace":{"description":"Absent for cluster-scoped objects.","type":"string","nullable":true},
         "uid":{"description":"Unique over the lifetime of the cluster: a recreated object of the same name has another uid.","type":"string","nullable":true},
         "resourceVersion":{"description":"Opaque version for optimistic locking: compare for equality only.","type":"string","nullable":true},
         "generation":{"description":"Rises with every change of the desired state.","type":"integer","nullable":true},
         "creationTimestamp":{"description":"When the server stored it first.","type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$","nullable":true},
         "deletionTimestamp":{"description":"Set once deletion was requested; the object goes when its finalizers are gone.","type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$","nullable":true},
         "deletionGracePeriodSeconds":{"description":"Seconds.","type":"integer","nullable":true},
         "labels":{"description":"Labels, which selectors can match.","type":"object",
         "additionalProperties":{"type":"string"},"nullable":true},
         "annotations":{"description":"Annotations, such as `gardener.cloud/operation`.","type":"object",
         "additionalProperties":{"type":"string"},"nullable":true},
         "ownerReferences":{"description":"Owners of this object. It is garbage collected when all of them are gone.","type":"array",
         "items":{"description":"The object that this one belongs to.","type":"object",
         "properties":{
         "apiVersion":{"description":"Group and version of the owner.","type":"string"},
         "kind":{"description":"Kind of the owner.","type":"string"},
         "name":{"description":"Name of the owner, in the same namespace or in none.","type":"string"},
         "uid":{"description":"UID of the owner.","type":"string"},
         "controller":{"description":"At most one owner manages an object.","type":"boolean","nullable":true},
         "blockOwnerDeletion":{"description":"Whether deletion of the owner in the foreground waits for this object.","type":"boolean","nullable":true}},"required":["apiVersion","kind","name","uid"],"nullable":true},"nullable":true},
         "finalizers":{"description":"Each name holds the object back from deletion until its owner removes it.","type":"array",
         "items":{"type":"string"},"nullable":true},
         "managedFields":{"description":"Bookkeeping of server-side apply; passed through.","type":"array",
         "items":{"x-kubernetes-preserve-unknown-fields":true},"nullable":true},
         "selfLink":{"description":"No longer filled.","type":"string","nullable":true}},"nullable":true},
         "spec":{"description":"Fields of the node that are kept as they are here.","type":"object",
         "properties":{
         "taints":{"description":"Taints of the node.","type":"array",
         "items":{"description":"Keeps pods off a node unless they tolerate it.","type":"object",
         "properties":{
         "key":{"description":"Name of the taint.","type":"string"},
         "value":{"description":"Compared by tolerations; may be empty.","type":"string","nullable":true},
         "effect":{"description":"`NoSchedule`, `PreferNoSchedule` or `NoExecute`.","type":"string"},
         "timeAdded":{"description":"When it was set; for effect `NoExecute`.","type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$","nullable":true}},"required":["key","effect"],"nullable":true},"nullable":true}},"x-kubernetes-preserve-unknown-fields":true,"nullable":true}},"nullable":true}},"required":["class"],"nullable":true}},"required":["spec"],"nullable":true},
         "machineClass":{"description":"Legacy location of the class reference.","type":"object",
         "properties":{
         "apiGroup":{"description":"`machine.sapcloud.io`.","type":"string","nullable":true},
         "kind":{"description":"`MachineClass`.","type":"string","nullable":true},
         "name":{"description":"Name of the class. Changing it in a deployment's template starts an update.","type":"string","nullable":true}},"nullable":true},
         "minReadySeconds":{"description":"Seconds. Ignored when available machines are counted.","type":"integer","nullable":true},
         "autoPreserveFailedMachineMax":{"description":"How many failed machines are kept for inspection. Default 0.","type":"integer","nullable":true}},"nullable":true},
         "status":{"description":"Observed state.","type":"object",
         "properties":{
         "replicas":{"description":"Current number of machines.","type":"integer","nullable":true},
         "fullyLabeledReplicas":{"description":"Machines that have all labels of the template.","type":"integer","nullable":true},
         "readyReplicas":{"description":"Machines in phase `Running`.","type":"integer","nullable":true},
         "availableReplicas":{"description":"Machines in phase `Running` or `Available`.","type":"integer","nullable":true},
         "preservedFailedReplicas":{"description":"Failed machines that are kept for inspection.","type":"integer","nullable":true},
         "autoPreserveFailedMachineCount":{"description":"Number of failed machines that were preserved automatically.","type":"integer","nullable":true},
         "observedGeneration":{"description":"Generation that the controller saw last.","type":"integer","nullable":true},
         "machineSetCondition":{"description":"Conditions sit here, not under `conditions`: types `ReplicaFailure` and `Frozen`.","type":"array",
         "items":{"description":"A named entry in `status.conditions`.","type":"object",
         "properties":{
         "type":{"description":"Name of the condition, such as `Ready`; one entry each.","type":"string"},
         "status":{"description":"Gardener also writes `Progressing`: not met yet, but within the time it may take.","type":"string","enum":["True","False","Unknown","Progressing"]},
         "lastTransitionTime":{"description":"Moves when `status` (for nodes also: `reason`) changes.","type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$","nullable":true},
         "lastUpdateTime":{"description":"When it was last written. Of Gardener and machine deployments.","type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$","nullable":true},
         "lastHeartbeatTime":{"description":"When it was last confirmed. Of nodes and machines.","type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$","nullable":true},
         "lastProbeTime":{"description":"When it was last probed. Pods only.","type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$","nullable":true},
         "reason":{"description":"Machine-readable reason in CamelCase.","type":"string","nullable":true},
         "message":{"description":"Human-readable description.","type":"string","nullable":true},
         "codes":{"description":"Kinds of errors, as Gardener classifies them.","type":"array",
         "items":{"type":"string"},"nullable":true},
         "observedGeneration":{"description":"The generation that was looked at.","type":"integer","nullable":true}},"required":["type","status"],"nullable":true},"nullable":true},
         "lastOperation":{"description":"The last operation.","type":"object",
         "properties":{
         "type":{"description":"`Create`, `Update`, `InPlaceUpdate`, `DrainNode`, `HealthCheck` or `Delete`.","type":"string","nullable":true},
         "state":{"description":"State of the operation.","type":"string","enum":["Processing","Failed","Successful"],"nullable":true},
         "description":{"description":"Human-readable description.","type":"string","nullable":true},
         "errorCode":{"description":"Error code from the provider driver.","type":"string","nullable":true},
         "lastUpdateTime":{"description":"When it last changed.","type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$","nullable":true}},"nullable":true},
         "failedMachines":{"description":"Machines that failed, and why.","type":"array",
         "items":{"description":"A machine that failed, as its set and deployment report it.","type":"object",
         "properties":{
         "name":{"description":"Name of the machine.","type":"string","nullable":true},
         "providerID":{"description":"The provider's id of the machine.","type":"string","nullable":true},
         "ownerRef":{"description":"Name of its set.","type":"string","nullable":true},
         "lastOperation":{"description":"What failed.","type":"object",
         "properties":{
         "type":{"description":"`Create`, `Update`, `InPlaceUpdate`, `DrainNode`, `HealthCheck` or `Delete`.","type":"string","nullable":true},
         "state":{"description":"State of the operation.","type":"string","enum":["Processing","Failed","Successful"],"nullable":true},
         "description":{"description":"Human-readable description.","type":"string","nullable":true},
         "errorCode":{"description":"Error code from the provider driver.","type":"string","nullable":true},
         "lastUpdateTime":{"description":"When it last changed.","type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$","nullable":true}},"nullable":true}},"nullable":true},"nullable":true}},"nullable":true}},"required":["spec"]}
      subresources:
        status: {}
