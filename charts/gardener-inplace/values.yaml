# README.md explains each value.

# Default: the image of the same release. The chart in a clone has none, so it is required there.
# It is not written out, because it may also be one string, and Helm cannot replace a map by a string.
# image:
#   repository: registry.example/gardener-inplace
#   tag: '0.1.0'
#   digest: sha256:...
#   pullPolicy: IfNotPresent
imagePullSecrets: []
commonLabels: {}
hostNetwork: false
apiServer: ''

controller:
  config: {}
  resources:
    requests: { cpu: 100m, memory: 160Mi }
    limits: { memory: 512Mi }
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ''
  labels: {}
  annotations: {}
  podLabels: {}
  podAnnotations: {}
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []

webhook:
  enabled: true
  config: {}
  certManager:
    enabled: false
    issuerRef: {}
  tlsSecret: ''
  authority: ''
  resources:
    requests: { cpu: 10m, memory: 96Mi }
    limits: { memory: 512Mi }
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ''
  labels: {}
  annotations: {}
  podLabels: {}
  podAnnotations: {}
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []

agent:
  kubeconfig: /etc/kubernetes/kubelet.conf
  config: {}
  uninstall: false
  resources:
    requests: { cpu: 1m, memory: 8Mi }
    limits: { memory: 32Mi }
  installerResources:
    requests: { cpu: 1m, memory: 8Mi }
  nodeSelector: {}
  # Empty tolerates every taint. A list replaces that.
  tolerations: []
  affinity: {}
  priorityClassName: ''
  labels: {}
  annotations: {}
  podLabels: {}
  podAnnotations: {}
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []

podMonitor:
  enabled: false
  labels: {}
  interval: ''

prometheusRule:
  enabled: false
  labels: {}

grafanaDashboard:
  enabled: false
  labels: { grafana_dashboard: '1' }
  annotations: {}
