kubernetesVersion: 1.36.2
featureGates:
  NodeDeclaredFeatures: true
kubeconfig: /etc/admission/kubeconfig
server: http://127.0.0.1:8080
port: 9444
probePort: 8082
certificateFile: /etc/admission/tls.crt
keyFile: /etc/admission/tls.key
vocabulary: gep
strict: true
logLevel: warn
---
kubernetesVersion: '1.35'
vocabulary: shipped
logLevel: debug
---
kubernetesVersion: v1.37.0
logLevel: info
---
kubernetesVersion: 1.36.2
logLevel: error
---
kubernetesVersion: 1.37.2
featureGates:
  InPlaceNodeUpdates: true
questions: [shoots, cloudprofiles, namespacedcloudprofiles, machinedeployments, declared-features]
---
kubernetesVersion: 1.37.2
inPlacePools: true
controllerNamespace: inplace
selfSigned: true
