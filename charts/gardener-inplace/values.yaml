# README.md explains each value.
image: ''
imagePullPolicy: ''
imagePullSecrets: []
hostNetwork: false
apiServer: ''

controller:
  config: {}

webhook:
  enabled: true
  config: {}
  tlsSecret: ''
  authority: ''

agent:
  kubeconfig: /etc/kubernetes/kubelet.conf
  config: {}
  nodeSelector: {}
  uninstall: false
