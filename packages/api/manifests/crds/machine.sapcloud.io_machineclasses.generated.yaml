# Generated from the types of packages/api by `npm run generate`. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: machineclasses.machine.sapcloud.io
spec:
  group: machine.sapcloud.io
  names:
    kind: MachineClass
    listKind: MachineClassList
    plural: machineclasses
    singular: machineclass
    shortNames:
      - mcc
  scope: Namespaced
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {"type":"object","description":"Provider settings for creating machines. Pointing a deployment to a new class starts an update.",
         "properties":{
         "apiVersion":{"type":"string"},
         "kind":{"type":"string"},
         "metadata":{"type":"object"},
         "provider":{"description":"Name of the provider driver.","type":"string","nullable":true},
         "providerSpec":{"description":"The provider driver's own section.","x-kubernetes-preserve-unknown-fields":true},
         "secretRef":{"description":"User data of new machines.","type":"object",
         "properties":{
         "name":{"description":"Name of the Secret.","type":"string"},
         "namespace":{"description":"Namespace of the Secret.","type":"string","nullable":true}},"required":["name"],"nullable":true},
         "credentialsSecretRef":{"description":"Credentials for the infrastructure.","type":"object",
         "properties":{
         "name":{"description":"Name of the Secret.","type":"string"},
         "namespace":{"description":"Namespace of the Secret.","type":"string","nullable":true}},"required":["name"],"nullable":true},
         "nodeTemplate":{"description":"What the autoscaler assumes of a node that does not exist yet.","type":"object",
         "properties":{
         "capacity":{"description":"Resources of a machine.","type":"object",
         "additionalProperties":{"anyOf":[{"type":"integer"},{"type":"string"}],"x-kubernetes-int-or-string":true},"nullable":true},
         "virtualCapacity":{"description":"Resources that are not backed by hardware.","type":"object",
         "additionalProperties":{"anyOf":[{"type":"integer"},{"type":"string"}],"x-kubernetes-int-or-string":true},"nullable":true},
         "instanceType":{"description":"The infrastructure's type of machine.","type":"string","nullable":true},
         "region":{"description":"Region of the machine.","type":"string","nullable":true},
         "zone":{"description":"Availability zone of the machine.","type":"string","nullable":true},
         "architecture":{"description":"CPU architecture.","type":"string","nullable":true}},"nullable":true}}}
