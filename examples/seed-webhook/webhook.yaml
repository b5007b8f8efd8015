kubernetesVersion: 1.37.2
questions: [machinedeployments]
