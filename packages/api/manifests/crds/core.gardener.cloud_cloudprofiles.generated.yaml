# Generated from the types of packages/api by `npm run generate`. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: cloudprofiles.core.gardener.cloud
spec:
  group: core.gardener.cloud
  names:
    kind: CloudProfile
    listKind: CloudProfileList
    plural: cloudprofiles
    singular: cloudprofile
    shortNames:
      - cprofile
      - cpfl
  scope: Cluster
  versions:
    - name: v1beta1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {"type":"object","description":"What a landscape offers: Kubernetes versions, machine images, machine types.",
         "properties":{
         "apiVersion":{"type":"string"},
         "kind":{"type":"string"},
         "metadata":{"type":"object"},
         "spec":{"description":"What it offers.","type":"object",
         "properties":{
         "type":{"description":"Infrastructure provider, such as `metal`.","type":"string","nullable":true},
         "caBundle":{"description":"Certificates that every machine trusts, as PEM.","type":"string","nullable":true},
         "kubernetes":{"description":"Kubernetes versions on offer.","type":"object",
         "properties":{
         "versions":{"description":"In any order. Control planes and pools choose from them.","type":"array",
         "items":{"description":"A version that can be withdrawn.","type":"object",
         "properties":{
         "version":{"description":"Such as `1.31.4` for Kubernetes or `1592.2.0` for an image.","type":"string"},
         "classification":{"description":"Default: not classified, offered like `supported`.","type":"string","enum":["preview","supported","deprecated"],"nullable":true},
         "expirationDate":{"description":"From then on the version can't be chosen any more. Default never.","type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$","nullable":true},
         "lifecycle":{"description":"When which classification starts; replaces `classification` and `expirationDate` where the landscape uses it.","type":"array",
         "items":{"description":"One stage in the life of a version.","type":"object",
         "properties":{
         "classification":{"description":"`unavailable`, `preview`, `supported`, `deprecated` or `expired`.","type":"string"},
         "startTime":{"description":"When the stage begins; the next one ends it. Absent: it is the first stage.","type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$","nullable":true}},"required":["classification"],"nullable":true},"nullable":true}},"required":["version"],"nullable":true},"nullable":true}},"nullable":true},
         "machineImages":{"description":"Operating systems on offer.","type":"array",
         "items":{"description":"An operating system with its versions.","type":"object",
         "properties":{
         "name":{"description":"Name by which pools refer to it.","type":"string"},
         "updateStrategy":{"description":"How far automatic maintenance moves a pool; unrelated to a pool's `updateStrategy`. Default `major`.","type":"string","enum":["patch","minor","major"],"nullable":true},
         "versions":{"description":"In any order.","type":"array",
         "items":{"description":"One version of an operating system image.","type":"object",
         "properties":{
         "version":{"description":"Such as `1.31.4` for Kubernetes or `1592.2.0` for an image.","type":"string"},
         "classification":{"description":"Default: not classified, offered like `supported`.","type":"string","enum":["preview","supported","deprecated"],"nullable":true},
         "expirationDate":{"description":"From then on the version can't be chosen any more. Default never.","type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$","nullable":true},
         "lifecycle":{"description":"When which classification starts; replaces `classification` and `expirationDate` where the landscape uses it.","type":"array",
         "items":{"description":"One stage in the life of a version.","type":"object",
         "properties":{
         "classification":{"description":"`unavailable`, `preview`, `supported`, `deprecated` or `expired`.","type":"string"},
         "startTime":{"description":"When the stage begins; the next one ends it. Absent: it is the first stage.","type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$","nullable":true}},"required":["classification"],"nullable":true},"nullable":true},
         "architectures":{"description":"CPU architectures that the image exists for. Default `amd64`.","type":"array",
         "items":{"type":"string"},"nullable":true},
         "cri":{"description":"Container runtimes that the image has. Default `containerd` alone.","type":"array",
         "items":{"description":"How containers are run on a node.","type":"object",
         "properties":{
         "name":{"description":"`containerd`. A pool that is updated in place keeps it (V-SHOOT-08).","type":"string"},
         "containerRuntimes":{"description":"Additional runtimes such as gVisor; passed through.","type":"array",
         "items":{"x-kubernetes-preserve-unknown-fields":true},"nullable":true}},"required":["name"],"nullable":true},"nullable":true},
         "kubeletVersionConstraint":{"description":"Constraint on kubelet versions that run on this image, for example `>= 1.26`.","type":"string","nullable":true},
         "capabilityFlavors":{"description":"Sets of machine capabilities that the image supports, each a map such as `{ architecture: ['amd64'] }`.","type":"array",
         "items":{"x-kubernetes-preserve-unknown-fields":true},"nullable":true},
         "inPlaceUpdates":{"description":"Shipped spelling. Absent: not usable for pools that are updated in place.","type":"object",
         "properties":{
         "supported":{"description":"Pools that are updated in place may use the version only when this is true. Default false.","type":"boolean","nullable":true},
         "minVersionForUpdate":{"description":"Lowest current image version from which an existing pool may move to this one. Absent: only new pools may choose it. Compared as `comparisonResult(minimum, '<=', current)`: a current version of two parts satisfies every minimum of that minor.","type":"string","nullable":true},
         "minVersionForInPlaceUpdate":{"description":"Spelling of the minimum in a comment of GEP-0031; read, never written.","type":"string","nullable":true}},"nullable":true},
         "inPlaceUpdateConfig":{"description":"GEP-0031 spelling.","type":"object",
         "properties":{
         "supported":{"description":"Pools that are updated in place may use the version only when this is true. Default false.","type":"boolean","nullable":true},
         "minVersionForUpdate":{"description":"Lowest current image version from which an existing pool may move to this one. Absent: only new pools may choose it. Compared as `comparisonResult(minimum, '<=', current)`: a current version of two parts satisfies every minimum of that minor.","type":"string","nullable":true},
         "minVersionForInPlaceUpdate":{"description":"Spelling of the minimum in a comment of GEP-0031; read, never written.","type":"string","nullable":true}},"nullable":true}},"required":["version"],"nullable":true},"nullable":true}},"required":["name"],"nullable":true},"nullable":true},
         "machineTypes":{"description":"Machine types on offer.","type":"array",
         "items":{"description":"A kind of machine that the infrastructure has.","type":"object",
         "properties":{
         "name":{"description":"Name by which pools refer to it.","type":"string"},
         "cpu":{"description":"Cores.","anyOf":[{"type":"integer"},{"type":"string"}],"x-kubernetes-int-or-string":true,"pattern":"^[+-]?(\\d+(\\.\\d*)?|\\.\\d+)([eE][+-]?\\d+|[numkMGTPE]|[KMGTPE]i)?$","nullable":true},
         "gpu":{"description":"Number of devices.","anyOf":[{"type":"integer"},{"type":"string"}],"x-kubernetes-int-or-string":true,"pattern":"^[+-]?(\\d+(\\.\\d*)?|\\.\\d+)([eE][+-]?\\d+|[numkMGTPE]|[KMGTPE]i)?$","nullable":true},
         "memory":{"description":"Bytes.","anyOf":[{"type":"integer"},{"type":"string"}],"x-kubernetes-int-or-string":true,"pattern":"^[+-]?(\\d+(\\.\\d*)?|\\.\\d+)([eE][+-]?\\d+|[numkMGTPE]|[KMGTPE]i)?$","nullable":true},
         "usable":{"description":"Whether new pools may use it. Default true.","type":"boolean","nullable":true},
         "architecture":{"description":"CPU architecture, `amd64` or `arm64`. Default `amd64`.","type":"string","nullable":true},
         "storage":{"description":"Passed through.","x-kubernetes-preserve-unknown-fields":true},
         "capabilities":{"description":"Values by capability name, such as `{ architecture: ['amd64'] }`. A capability that is left out has all values of the profile.","x-kubernetes-preserve-unknown-fields":true},
         "machineControllerManager":{"description":"Settings that pools of this type start from; passed through.","x-kubernetes-preserve-unknown-fields":true}},"required":["name"],"nullable":true},"nullable":true},
         "regions":{"description":"Passed through.","type":"array",
         "items":{"x-kubernetes-preserve-unknown-fields":true},"nullable":true},
         "volumeTypes":{"description":"Passed through.","type":"array",
         "items":{"x-kubernetes-preserve-unknown-fields":true},"nullable":true},
         "seedSelector":{"description":"Seeds that Shoots of this profile may use.","type":"object",
         "properties":{
         "providerTypes":{"description":"Infrastructure providers of the seeds. Default: the profile's own.","type":"array",
         "items":{"type":"string"},"nullable":true},
         "matchLabels":{"description":"Labels that an object must have, with these values.","type":"object",
         "additionalProperties":{"type":"string"},"nullable":true},
         "matchExpressions":{"description":"Requirements that must all be met.","type":"array",
         "items":{"type":"object",
         "properties":{
         "key":{"description":"Key of the label.","type":"string"},
         "operator":{"description":"How the label is compared. `NotIn` and `DoesNotExist` match an absent label.","type":"string","enum":["In","NotIn","Exists","DoesNotExist"]},
         "values":{"description":"At least one value for `In` and `NotIn`. Other operators take none.","type":"array",
         "items":{"type":"string"},"nullable":true}},"required":["key","operator"]},"nullable":true}},"nullable":true},
         "providerConfig":{"description":"The provider extension's own section.","x-kubernetes-preserve-unknown-fields":true},
         "bastion":{"description":"Passed through.","x-kubernetes-preserve-unknown-fields":true},
         "limits":{"description":"Limits for each Shoot.","type":"object",
         "properties":{
         "maxNodesTotal":{"description":"Number of nodes over all pools. Default: no limit.","type":"integer","nullable":true}},"nullable":true},
         "machineCapabilities":{"description":"Capabilities by which machine types and images are matched, each as `{ name, values }`, preferred values first.","type":"array",
         "items":{"x-kubernetes-preserve-unknown-fields":true},"nullable":true},
         "controlPlane":{"description":"What Shoots may choose for their control planes.","type":"object",
         "properties":{
         "allowZonePinning":{"description":"Whether a Shoot may name the zones that its control plane runs in. Default false.","type":"boolean","nullable":true}},"nullable":true}},"nullable":true},
         "status":{"description":"The current stage of each version.","type":"object",
         "properties":{
         "kubernetes":{"description":"Stages of the Kubernetes versions.","type":"object",
         "properties":{
         "versions":{"description":"One entry per version.","type":"array",
         "items":{"description":"The stage that a version had when Gardener last looked at the profile.","type":"object",
         "properties":{
         "version":{"description":"A version listed in the spec.","type":"string"},
         "classification":{"description":"`unavailable`, `preview`, `supported`, `deprecated` or `expired`.","type":"string","nullable":true}},"required":["version"],"nullable":true},"nullable":true}},"nullable":true},
         "machineImages":{"description":"Stages of the image versions.","type":"array",
         "items":{"type":"object",
         "properties":{
         "name":{"description":"Name of the image.","type":"string"},
         "versions":{"description":"One entry per version.","type":"array",
         "items":{"description":"The stage that a version had when Gardener last looked at the profile.","type":"object",
         "properties":{
         "version":{"description":"A version listed in the spec.","type":"string"},
         "classification":{"description":"`unavailable`, `preview`, `supported`, `deprecated` or `expired`.","type":"string","nullable":true}},"required":["version"],"nullable":true},"nullable":true}},"required":["name"]},"nullable":true}},"nullable":true}}}
