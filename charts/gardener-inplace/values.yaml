# Default: the image of the same release. The chart in a clone has none, so it is required there.
# It is not written out, because it may also be one string, and Helm cannot replace a map by a string.
# image:
#   repository: registry.example/gardener-inplace
#   tag: '0.1.0'
#   digest: sha256:...
#   pullPolicy: IfNotPresent
# The pull policy, if the image is one string.
# imagePullPolicy: IfNotPresent

# Secrets for pulling the image, as in a pod: [{ name: NAME }].
imagePullSecrets: []
# Labels of every object and pod.
commonLabels: {}
# Runs one controller and one webhook in their node's network, on the ports 9781, 9782 and 9743. For clusters without a pod network.
hostNetwork: false
# https://HOST:PORT, for clusters without kube-proxy. Pods then use the node's DNS. Default: the Service kubernetes.
apiServer: ''

# The CustomResourceDefinition of InPlacePools.
crd:
  # Turn it off if something else installs and upgrades the CRD. Helm never deletes it, because that would delete every pool.
  enabled: true

# Decides which node is next, drains it and gives it back.
controller:
  # logLevel (debug, info, warn or error) and probePort.
  config: {}
  # The requests fit 100 nodes. Request 192Mi for 1,000 nodes, and 384Mi for 5,000. Node's heap follows the limit.
  resources:
    requests: { cpu: 100m, memory: 160Mi }
    limits: { memory: 512Mi }
  # Labels that a node must have to run the pods.
  nodeSelector: {}
  # Added to the tolerations for a cordon and for the control plane.
  tolerations: []
  # As in a pod.
  affinity: {}
  # The PriorityClass of the pods.
  priorityClassName: ''
  # Labels of the Deployment.
  labels: {}
  # Annotations of the Deployment.
  annotations: {}
  # Labels of the pods.
  podLabels: {}
  # Annotations of the pods.
  podAnnotations: {}
  # Further environment variables, such as HTTPS_PROXY.
  extraEnv: []
  # Further volumes of the pods.
  extraVolumes: []
  # Where the container mounts them.
  extraVolumeMounts: []
  # Default: 2, or 1 with hostNetwork.
  # replicas: 2
  # Replaces the default, which prefers one pod on each node.
  # topologySpreadConstraints: []
  # Replaces the default, which runs as user 65532 with the runtime's seccomp profile.
  # podSecurityContext: {}

# Refuses an invalid InPlacePool when it is written.
webhook:
  # Without it, an invalid pool is stored, and the controller stops it.
  enabled: true
  # logLevel, port and probePort.
  config: {}
  # By default, each pod makes its own certificate.
  certManager:
    # Lets cert-manager issue the certificate.
    enabled: false
    # The name and kind of an issuer whose Secrets have a ca.crt. Default: a self-signed Issuer.
    issuerRef: {}
  # The name of a Secret with your own certificate, in place of cert-manager. It needs authority.
  tlsSecret: ''
  # The CA of that certificate, in PEM.
  authority: ''
  # Request 128Mi from 1,000 nodes on.
  resources:
    requests: { cpu: 10m, memory: 96Mi }
    limits: { memory: 512Mi }
  # Labels that a node must have to run the pods.
  nodeSelector: {}
  # Added to the tolerations for a cordon and for the control plane.
  tolerations: []
  # As in a pod.
  affinity: {}
  # The PriorityClass of the pods.
  priorityClassName: ''
  # Labels of the Deployment.
  labels: {}
  # Annotations of the Deployment.
  annotations: {}
  # Labels of the pods.
  podLabels: {}
  # Annotations of the pods.
  podAnnotations: {}
  # Further environment variables, such as HTTPS_PROXY.
  extraEnv: []
  # Further volumes of the pods.
  extraVolumes: []
  # Where the container mounts them.
  extraVolumeMounts: []
  # Default: 2, or 1 with hostNetwork.
  # replicas: 2
  # Replaces the default, which prefers one pod on each node.
  # topologySpreadConstraints: []
  # Replaces the default, which runs as user 65532 with the runtime's seccomp profile.
  # podSecurityContext: {}

# Runs a pool's commands. A DaemonSet installs it on each host as a systemd unit.
agent:
  # The kubelet's kubeconfig on the host. With this default, those of k3s, RKE2, k0s and EKS are found too.
  kubeconfig: /etc/kubernetes/kubelet.conf
  # logLevel, probePort, commandPrefix, systemctl, timeouts.reboot and timeouts.poll.
  config: {}
  # Removes the agent from its nodes. Nothing else does, not even helm uninstall.
  uninstall: false
  # Of the container that idles after the installation. They do not limit the agent.
  resources:
    requests: { cpu: 1m, memory: 8Mi }
    limits: { memory: 32Mi }
  # Of the init container that installs the agent.
  installerResources:
    requests: { cpu: 1m, memory: 8Mi }
  # Labels that a node must have to run the pods.
  nodeSelector: {}
  # Empty tolerates every taint. A list replaces that, so set it only to keep the agent off some nodes.
  tolerations: []
  # As in a pod. Nodes of Gardener's pools are always left out.
  affinity: {}
  # The PriorityClass of the pods.
  priorityClassName: ''
  # Labels of the DaemonSet.
  labels: {}
  # Annotations of the DaemonSet.
  annotations: {}
  # Labels of the pods.
  podLabels: {}
  # Annotations of the pods.
  podAnnotations: {}
  # Environment variables of the installer. They do not reach the agent.
  extraEnv: []
  # Further volumes of the pods.
  extraVolumes: []
  # Where the installer mounts them.
  extraVolumeMounts: []

# Lets the Prometheus Operator scrape the controller and the webhook.
podMonitor:
  # Needs the operator's CRDs.
  enabled: false
  # Labels of the PodMonitor. kube-prometheus-stack reads only those with release: NAME_OF_ITS_RELEASE.
  labels: {}
  # Annotations of the PodMonitor.
  annotations: {}
  # Time between scrapes, such as 30s. Default: that of Prometheus.
  interval: ''
  # Applied to the targets. Keep job and namespace. A label that differs between pods ends alerts when the leader changes.
  relabelings: []
  # Applied to the samples.
  metricRelabelings: []

# The alerts.
prometheusRule:
  # Needs the Prometheus Operator's CRDs.
  enabled: false
  # Labels of the PrometheusRule, by which Prometheus selects it.
  labels: {}
  # Annotations of the PrometheusRule.
  annotations: {}
  # Labels of every alert, for routing, such as team: platform. A severity replaces the default, warning.
  alertLabels: {}
  # The address of docs/monitor.md, for the alerts' runbook_url. Default: that of this release, or in a clone the path in the repository.
  runbookUrl: ''

# The dashboard, as a ConfigMap for Grafana's sidecar.
grafanaDashboard:
  # Needs a sidecar that reads such ConfigMaps, as kube-prometheus-stack has.
  enabled: false
  # Where the sidecar looks. The namespace must exist. Default: that of the release.
  namespace: ''
  # Labels of the ConfigMap, by which the sidecar finds it.
  labels: { grafana_dashboard: '1' }
  # Annotations of the ConfigMap, such as the one that names a folder.
  annotations: {}
