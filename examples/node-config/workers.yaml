apiVersion: extensions.gardener.cloud/v1alpha1
kind: OperatingSystemConfig
metadata:
  name: gardener-node-agent-workers # the name of the Secret
spec:
  files:
    - path: /opt/bin/hello
      permissions: 0755
      content:
        inline:
          data: |
            #!/bin/sh
            exec sleep infinity
    # Required: the agent compares this file to see whether a change needs a drain.
    - path: /var/lib/kubelet/config/kubelet
      content:
        inline:
          data: |
            apiVersion: kubelet.config.k8s.io/v1beta1
            kind: KubeletConfiguration
  units:
    - name: hello.service
      enable: true
      filePaths: [/opt/bin/hello] # a change of these files restarts the unit
      content: |
        [Service]
        ExecStart=/opt/bin/hello
  inPlaceUpdates:
    operatingSystemVersion: 1592.4.0 # compared with PRETTY_NAME and VERSION_ID in /etc/os-release
    kubelet: 1.36.2
status:
  inPlaceUpdates:
    osUpdate: # runs on a drained node that has another version
      command: /opt/bin/update-os
      args: [1592.4.0]
