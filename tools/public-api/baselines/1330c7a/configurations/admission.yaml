kubernetesVersion: 1.37.2
featureGates:
  InPlaceNodeUpdates: true
questions: [shoots, cloudprofiles, namespacedcloudprofiles, machinedeployments, declared-features]
