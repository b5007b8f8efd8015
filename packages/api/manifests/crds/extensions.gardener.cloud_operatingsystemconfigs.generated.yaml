# Generated from the types of packages/api by `npm run generate`. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: operatingsystemconfigs.extensions.gardener.cloud
spec:
  group: extensions.gardener.cloud
  names:
    kind: OperatingSystemConfig
    listKind: OperatingSystemConfigList
    plural: operatingsystemconfigs
    singular: operatingsystemconfig
    shortNames:
      - osc
  scope: Namespaced
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {"type":"object","description":"What a node runs: files, units, and for in-place pools the versions it must reach.",
         "properties":{
         "apiVersion":{"type":"string"},
         "kind":{"type":"string"},
         "metadata":{"type":"object"},
         "spec":{"description":"Desired state.","type":"object",
         "properties":{
         "type":{"description":"The OS extension that is responsible; never changes.","type":"string","nullable":true},
         "purpose":{"description":"First boot, or every later change; never changes.","type":"string","enum":["provision","reconcile"],"nullable":true},
         "class":{"description":"Which of several extensions of a type is responsible.","type":"string","nullable":true},
         "providerConfig":{"description":"The OS extension's own section.","x-kubernetes-preserve-unknown-fields":true},
         "criConfig":{"description":"Container runtime of the node.","type":"object",
         "properties":{
         "name":{"description":"`containerd`; never changes.","type":"string"},
         "cgroupDriver":{"description":"`systemd` or `cgroupfs`.","type":"string","nullable":true},
         "containerd":{"description":"For purpose `reconcile` only.","type":"object",
         "properties":{
         "sandboxImage":{"description":"Image of the pause container.","type":"string"},
         "plugins":{"description":"Changes to the `plugins` section.","type":"array",
         "items":{"description":"A part of the section `plugins` in containerd's configuration.","type":"object",
         "properties":{
         "op":{"description":"`add` (default) or `remove`.","type":"string","nullable":true},
         "path":{"description":"Path of the table under `plugins`.","type":"array",
         "items":{"type":"string"}},
         "values":{"description":"Values to set. Default: an empty table.","x-kubernetes-preserve-unknown-fields":true}},"required":["path"],"nullable":true},"nullable":true},
         "registries":{"description":"Registry mirrors.","type":"array",
         "items":{"description":"Mirror settings for one registry.","type":"object",
         "properties":{
         "upstream":{"description":"Name of the registry in an image, such as `docker.io`.","type":"string"},
         "server":{"description":"URL of the registry itself, used if no mirror has the image.","type":"string","nullable":true},
         "hosts":{"description":"Mirrors, tried in this order.","type":"array",
         "items":{"description":"Where containerd looks for an image first.","type":"object",
         "properties":{
         "url":{"description":"URL of the mirror.","type":"string"},
         "capabilities":{"description":"Operations that the mirror supports: `pull`, `resolve`. Default both.","type":"array",
         "items":{"type":"string"},"nullable":true},
         "caCerts":{"description":"Paths of certificate authorities on the node that its certificate is checked against.","type":"array",
         "items":{"type":"string"},"nullable":true},
         "overridePath":{"description":"Whether `url` holds the path of the API already. Default false.","type":"boolean","nullable":true}},"required":["url"],"nullable":true},"nullable":true},
         "readinessProbe":{"description":"Whether the node waits until a host answers before it is used. Default false.","type":"boolean","nullable":true}},"required":["upstream"],"nullable":true},"nullable":true}},"required":["sandboxImage"],"nullable":true}},"required":["name"],"nullable":true},
         "units":{"description":"Systemd units of the control plane; the extension may add to them by name.","type":"array",
         "items":{"description":"A systemd unit.","type":"object",
         "properties":{
         "name":{"description":"For example `kubelet.service`.","type":"string"},
         "command":{"description":"The node agent only ever stops or restarts: `start` acts like `restart`.","type":"string","enum":["start","restart","stop"],"nullable":true},
         "enable":{"description":"Default true. False also stops the unit.","type":"boolean","nullable":true},
         "content":{"description":"Absent: the unit comes with the operating system.","type":"string","nullable":true},
         "dropIns":{"description":"Files beside the unit that change parts of it.","type":"array",
         "items":{"type":"object",
         "properties":{
         "name":{"description":"File name in the unit's `.d` folder.","type":"string"},
         "content":{"description":"The whole file.","type":"string"}},"required":["name","content"]},"nullable":true},
         "filePaths":{"description":"Files whose change restarts the unit.","type":"array",
         "items":{"type":"string"},"nullable":true}},"required":["name"],"nullable":true},"nullable":true},
         "files":{"description":"Files of the control plane.","type":"array",
         "items":{"description":"A file on the node.","type":"object",
         "properties":{
         "path":{"description":"Absolute path on the node.","type":"string"},
         "permissions":{"description":"File mode as a number, for example 0o644. Default 0o600.","type":"integer","nullable":true},
         "hostName":{"description":"Only the node of that host name gets the file.","type":"string","nullable":true},
         "content":{"description":"Exactly one of `inline`, `secretRef` and `imageRef`.","type":"object",
         "properties":{
         "inline":{"description":"The content itself.","type":"object",
         "properties":{
         "encoding":{"description":"`b64` for Base64. Default: as it is.","type":"string","enum":["","b64"],"nullable":true},
         "data":{"description":"The encoded content.","type":"string"}},"required":["data"],"nullable":true},
         "secretRef":{"description":"The content is in a Secret of the object's namespace; gardenlet puts it inline for node agents.","type":"object",
         "properties":{
         "name":{"description":"Name of the Secret.","type":"string"},
         "dataKey":{"description":"Key in its `data`.","type":"string"}},"required":["name","dataKey"],"nullable":true},
         "imageRef":{"description":"A file out of a container image; binaries arrive this way.","type":"object",
         "properties":{
         "image":{"description":"Repository of the image, with tag or digest.","type":"string"},
         "filePathInImage":{"description":"Absolute path in the image.","type":"string"}},"required":["image","filePathInImage"],"nullable":true},
         "transmitUnencoded":{"description":"Whether the OS extension leaves the content as it is on its way to the node. Default false.","type":"boolean","nullable":true}}}},"required":["path","content"],"nullable":true},"nullable":true},
         "inPlaceUpdates":{"description":"Shipped spelling of the versions that nodes must reach. Absent for pools that are not updated in place.","type":"object",
         "properties":{
         "operatingSystemVersion":{"description":"Desired OS version; may be empty. GEP-0031: `spec.osVersion`.","type":"string"},
         "kubelet":{"description":"Desired kubelet version including the patch. GEP-0031: `spec.kubeletVersion`.","type":"string"},
         "credentialsRotation":{"description":"GEP-0031: `spec.credentialsRotation`.","type":"object",
         "properties":{
         "certificateAuthorities":{"description":"Rotation of the cluster CAs: the node gets new client certificates.","type":"object",
         "properties":{
         "lastInitiationTime":{"description":"When the pool's rotation began. Null or absent: not known.","type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$","nullable":true}},"nullable":true},
         "serviceAccountKey":{"description":"The node gets new tokens.","type":"object",
         "properties":{
         "lastInitiationTime":{"description":"When the pool's rotation began. Null or absent: not known.","type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$","nullable":true}},"nullable":true}},"nullable":true}},"required":["operatingSystemVersion","kubelet"],"nullable":true},
         "osVersion":{"description":"GEP-0031 spelling of `inPlaceUpdates.operatingSystemVersion`.","type":"string","nullable":true},
         "kubeletVersion":{"description":"GEP-0031 spelling of `inPlaceUpdates.kubelet`.","type":"string","nullable":true},
         "credentialsRotation":{"description":"GEP-0031 spelling of `inPlaceUpdates.credentialsRotation`.","type":"object",
         "properties":{
         "certificateAuthorities":{"description":"Rotation of the cluster CAs: the node gets new client certificates.","type":"object",
         "properties":{
         "lastInitiationTime":{"description":"When the pool's rotation began. Null or absent: not known.","type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$","nullable":true}},"nullable":true},
         "serviceAccountKey":{"description":"The node gets new tokens.","type":"object",
         "properties":{
         "lastInitiationTime":{"description":"When the pool's rotation began. Null or absent: not known.","type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$","nullable":true}},"nullable":true}},"nullable":true}},"nullable":true},
         "status":{"description":"Status reported by the OS extension.","type":"object",
         "properties":{
         "inPlaceUpdates":{"description":"How nodes are updated in place, where the OS extension can.","type":"object",
         "properties":{
         "osUpdate":{"x-kubernetes-preserve-unknown-fields":true,"nullable":true,"description":"The program that updates the operating system. GEP-0031 shows a list of one."}},"nullable":true},
         "extensionUnits":{"description":"What the extension adds to the units.","type":"array",
         "items":{"description":"A systemd unit.","type":"object",
         "properties":{
         "name":{"description":"For example `kubelet.service`.","type":"string"},
         "command":{"description":"The node agent only ever stops or restarts: `start` acts like `restart`.","type":"string","enum":["start","restart","stop"],"nullable":true},
         "enable":{"description":"Default true. False also stops the unit.","type":"boolean","nullable":true},
         "content":{"description":"Absent: the unit comes with the operating system.","type":"string","nullable":true},
         "dropIns":{"description":"Files beside the unit that change parts of it.","type":"array",
         "items":{"type":"object",
         "properties":{
         "name":{"description":"File name in the unit's `.d` folder.","type":"string"},
         "content":{"description":"The whole file.","type":"string"}},"required":["name","content"]},"nullable":true},
         "filePaths":{"description":"Files whose change restarts the unit.","type":"array",
         "items":{"type":"string"},"nullable":true}},"required":["name"],"nullable":true},"nullable":true},
         "extensionFiles":{"description":"What the extension adds to the files.","type":"array",
         "items":{"description":"A file on the node.","type":"object",
         "properties":{
         "path":{"description":"Absolute path on the node.","type":"string"},
         "permissions":{"description":"File mode as a number, for example 0o644. Default 0o600.","type":"integer","nullable":true},
         "hostName":{"description":"Only the node of that host name gets the file.","type":"string","nullable":true},
         "content":{"description":"Exactly one of `inline`, `secretRef` and `imageRef`.","type":"object",
         "properties":{
         "inline":{"description":"The content itself.","type":"object",
         "properties":{
         "encoding":{"description":"`b64` for Base64. Default: as it is.","type":"string","enum":["","b64"],"nullable":true},
         "data":{"description":"The encoded content.","type":"string"}},"required":["data"],"nullable":true},
         "secretRef":{"description":"The content is in a Secret of the object's namespace; gardenlet puts it inline for node agents.","type":"object",
         "properties":{
         "name":{"description":"Name of the Secret.","type":"string"},
         "dataKey":{"description":"Key in its `data`.","type":"string"}},"required":["name","dataKey"],"nullable":true},
         "imageRef":{"description":"A file out of a container image; binaries arrive this way.","type":"object",
         "properties":{
         "image":{"description":"Repository of the image, with tag or digest.","type":"string"},
         "filePathInImage":{"description":"Absolute path in the image.","type":"string"}},"required":["image","filePathInImage"],"nullable":true},
         "transmitUnencoded":{"description":"Whether the OS extension leaves the content as it is on its way to the node. Default false.","type":"boolean","nullable":true}}}},"required":["path","content"],"nullable":true},"nullable":true},
         "cloudConfig":{"description":"The script for the first boot, for purpose `provision`.","type":"object",
         "properties":{
         "secretRef":{"description":"Secret that holds it.","type":"object",
         "properties":{
         "name":{"description":"Name of the Secret.","type":"string"},
         "namespace":{"description":"Namespace of the Secret.","type":"string","nullable":true}},"required":["name"],"nullable":true}},"required":["secretRef"],"nullable":true},
         "conditions":{"description":"Health of the extension.","type":"array",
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
         "lastOperation":{"description":"What the extension did last.","type":"object",
         "properties":{
         "type":{"description":"`Create`, `Reconcile`, `Delete`, `Migrate` or `Restore`.","type":"string"},
         "state":{"description":"`Processing`, `Succeeded`, `Error` (tried again), `Failed` (given up), `Pending` or `Aborted`.","type":"string"},
         "description":{"description":"Human-readable description.","type":"string","nullable":true},
         "lastUpdateTime":{"description":"When it last changed.","type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$","nullable":true},
         "progress":{"description":"Percent.","type":"integer","nullable":true}},"required":["type","state"],"x-kubernetes-preserve-unknown-fields":true,"nullable":true},
         "lastError":{"description":"Why it did not succeed.","type":"object",
         "properties":{
         "description":{"description":"Human-readable description.","type":"string"},
         "taskID":{"description":"Which step of the operation failed.","type":"string","nullable":true},
         "codes":{"description":"For example `ERR_INFRA_QUOTA_EXCEEDED`.","type":"array",
         "items":{"type":"string"},"nullable":true},
         "lastUpdateTime":{"description":"When it was reported last.","type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$","nullable":true}},"required":["description"],"x-kubernetes-preserve-unknown-fields":true,"nullable":true},
         "providerStatus":{"description":"Provider-specific status.","x-kubernetes-preserve-unknown-fields":true},
         "state":{"description":"State that the extension saves for a migration.","x-kubernetes-preserve-unknown-fields":true},
         "resources":{"description":"Objects that belong to the state.","type":"array",
         "items":{"x-kubernetes-preserve-unknown-fields":true},"nullable":true},
         "observedGeneration":{"description":"Generation that the extension saw last.","type":"integer","nullable":true}},"x-kubernetes-preserve-unknown-fields":true,"nullable":true}},"required":["spec"]}
      subresources:
        status: {}
