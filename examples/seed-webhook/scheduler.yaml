apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
extenders:
  - urlPrefix: https://gardener-inplace-admission.gardener-inplace.svc/extender
    filterVerb: filter
    nodeCacheCapable: true
    enableHTTPS: true
    tlsConfig:
      caFile: /etc/kubernetes/extender-ca.crt
    ignorable: false
