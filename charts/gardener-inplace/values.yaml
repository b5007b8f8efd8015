# image is commented out, because it may also be one string, and Helm cannot replace a map by a
# string.

# The container image, as one string or as a map with repository, tag, digest and pullPolicy.
# Required if you install the chart from a clone. Default: the image of the chart's release.
# image:
#   repository: registry.example/gardener-inplace
#   tag: '0.1.0'
#   digest: sha256:...
#   pullPolicy: IfNotPresent
# The pull policy, if the image is one string.
# imagePullPolicy: IfNotPresent
# For the condition of a parent chart. This chart does not read it.
# enabled: true

# Secrets for pulling the image, as in a pod: `[{ name: NAME }]`.
imagePullSecrets: []
# Labels of every object and pod.
commonLabels: {}
# Runs one controller and one webhook in their node's network, on the ports 9781, 9782 and 9743. For
# clusters without a pod network.
hostNetwork: false
# The address of the API server as `https://HOST:PORT`, for clusters without kube-proxy. Pods then
# use the node's DNS. Default: the Service `kubernetes`.
apiServer: ''

# The CustomResourceDefinition of InPlacePools.
crd:
  # Installs the CRD. Turn this off if something else manages the CRD. Helm never deletes the CRD,
  # because that would delete every pool.
  enabled: true

# The controller selects the next node, drains it, and uncordons it after the update.
controller:
  # Keys of the controller's configuration file: `logLevel` (debug, info, warn or error) and
  # `probePort`.
  config: {}
  # CPU and memory. The default fits 100 nodes. Request 192Mi for 1,000 nodes, and 384Mi for 5,000.
  # The Node.js heap follows the limit.
  resources:
    requests: { cpu: 100m, memory: 160Mi }
    limits: { memory: 512Mi }
  # Labels that a node must have to run the pods.
  nodeSelector: {}
  # Further tolerations. The pods always tolerate a cordon and the control plane's taint.
  tolerations: []
  # The affinity of the pods.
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
  # Where the container mounts the further volumes.
  extraVolumeMounts: []
  # Number of pods. Default: 2, or 1 with `hostNetwork`.
  # replicas: 2
  # How the pods are spread. Replaces the default, which prefers one pod on each node.
  # topologySpreadConstraints: []
  # The security context of the pods. Replaces the default, which runs as user 65532 with the
  # runtime's seccomp profile.
  # podSecurityContext: {}

# The admission webhook refuses an invalid InPlacePool when you apply it.
webhook:
  # Installs the webhook. Without the webhook, an invalid pool is stored, but the controller does
  # not roll it out.
  enabled: true
  # Keys of the webhook's configuration file: `logLevel`, `port` and `probePort`.
  config: {}
  # Takes the serving certificate from cert-manager. By default, each pod makes its own certificate.
  certManager:
    # Lets cert-manager issue the certificate.
    enabled: false
    # The name and kind of an issuer whose Secrets have a ca.crt. Default: a self-signed Issuer.
    issuerRef: {}
  # The name of a Secret with your own certificate, in place of cert-manager. Set `authority` too.
  tlsSecret: ''
  # The CA of the certificate in `tlsSecret`, in PEM.
  authority: ''
  # CPU and memory. Request 128Mi for 1,000 nodes or more.
  resources:
    requests: { cpu: 10m, memory: 96Mi }
    limits: { memory: 512Mi }
  # Labels that a node must have to run the pods.
  nodeSelector: {}
  # Further tolerations. The pods always tolerate the control plane's taint.
  tolerations: []
  # The affinity of the pods.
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
  # Where the container mounts the further volumes.
  extraVolumeMounts: []
  # Number of pods. Default: 2, or 1 with `hostNetwork`.
  # replicas: 2
  # How the pods are spread. Replaces the default, which prefers one pod on each node.
  # topologySpreadConstraints: []
  # The security context of the pods. Replaces the default, which runs as user 65532 with the
  # runtime's seccomp profile.
  # podSecurityContext: {}

# The node agent runs a pool's commands. A DaemonSet installs the agent on each host as a systemd
# unit.
agent:
  # The kubelet's kubeconfig on the host. With this default, those of k3s, RKE2, k0s and EKS are
  # found too.
  kubeconfig: /etc/kubernetes/kubelet.conf
  # Keys of the agent's configuration file: `logLevel`, `probePort`, `commandPrefix`, `systemctl`,
  # `timeouts.reboot` and `timeouts.poll`.
  config: {}
  # Removes the agent from its nodes. `helm uninstall` alone leaves the agent on the hosts.
  uninstall: false
  # CPU and memory of the container that idles after the installation. They do not limit the agent.
  resources:
    requests: { cpu: 1m, memory: 8Mi }
    limits: { memory: 32Mi }
  # CPU and memory of the init container that installs the agent.
  installerResources:
    requests: { cpu: 1m, memory: 8Mi }
  # Labels that a node must have to run the pods.
  nodeSelector: {}
  # With an empty list, the pods tolerate every taint. Set tolerations only to keep the agent off
  # some nodes.
  tolerations: []
  # The affinity of the pods. Nodes of Gardener's pools are always left out.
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
  # Environment variables of the installer. They do not reach the agent. To give the agent a proxy,
  # use a drop-in of its systemd unit.
  extraEnv: []
  # Further volumes of the pods.
  extraVolumes: []
  # Where the installer mounts the further volumes.
  extraVolumeMounts: []

# A PodMonitor lets the Prometheus Operator scrape the controller and the webhook.
podMonitor:
  # Creates the PodMonitor. Needs the Prometheus Operator's CRDs.
  enabled: false
  # Labels of the PodMonitor. kube-prometheus-stack reads only those with
  # `release: NAME_OF_ITS_RELEASE`.
  labels: {}
  # Annotations of the PodMonitor.
  annotations: {}
  # Time between scrapes, such as 30s. Default: that of Prometheus.
  interval: ''
  # Relabeling of the targets. Keep `job` and `namespace`. A label that differs between pods ends
  # alerts when the leader changes.
  relabelings: []
  # Relabeling of the samples.
  metricRelabelings: []

# The alerts, as a PrometheusRule.
prometheusRule:
  # Creates the PrometheusRule. Needs the Prometheus Operator's CRDs.
  enabled: false
  # Labels of the PrometheusRule, by which Prometheus selects it.
  labels: {}
  # Annotations of the PrometheusRule.
  annotations: {}
  # Labels of every alert, for routing, such as `team: platform`. A `severity` replaces the default,
  # `warning`.
  alertLabels: {}
  # The address of docs/monitor.md, for the alerts' runbook_url. Default: that of this release, or
  # in a clone the path in the repository.
  runbookUrl: ''

# The dashboard, as a ConfigMap for Grafana's sidecar.
grafanaDashboard:
  # Creates the ConfigMap. Needs a sidecar that reads such ConfigMaps, as kube-prometheus-stack has.
  enabled: false
  # The namespace of the ConfigMap, where the sidecar looks. It must exist. Default: that of the
  # release.
  namespace: ''
  # Labels of the ConfigMap, by which the sidecar finds it.
  labels: { grafana_dashboard: '1' }
  # Annotations of the ConfigMap, such as the one that names a folder.
  annotations: {}
