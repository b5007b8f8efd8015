kubernetesVersion: 1.37.2
inPlacePools: true
controllerNamespace: inplace
