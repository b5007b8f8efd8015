{{- $name := "gardener-inplace-node-agent" }}
{{- $config := merge (deepCopy .Values.agent.config) (dict "kubeconfig" .Values.agent.kubeconfig "inPlacePools" true) }}
{{- include "gardener-inplace.agentAccess" . }}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  {{- include "gardener-inplace.metadata" (dict "root" . "name" $name) | nindent 2 }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ $name }}
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: { maxUnavailable: 10% }
  template:
    metadata:
      labels:
        app.kubernetes.io/name: {{ $name }}
    spec:
      automountServiceAccountToken: false
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets: {{ toJson . }}
      {{- end }}
      hostPID: true
      hostNetwork: true
      nodeSelector: {{ merge (dict "kubernetes.io/os" "linux") .Values.agent.nodeSelector | toJson }}
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions: [{ key: worker.gardener.cloud/pool, operator: DoesNotExist }]
      tolerations:
        - operator: Exists
      initContainers:
        - name: installer
          {{- include "gardener-inplace.image" . | nindent 10 }}
          command: [node, /app/install-agent.mjs, {{ ternary "uninstall" "install" .Values.agent.uninstall }}]
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef: { fieldPath: spec.nodeName }
            - name: AGENT_CONFIG
              value: {{ toJson $config | replace "$" "\\u0024" | quote }}
          resources:
            requests: { cpu: 1m, memory: 8Mi }
          securityContext: { privileged: true, runAsUser: 0, runAsGroup: 0, readOnlyRootFilesystem: true }
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - { name: work, mountPath: /scratch }
      containers:
        - name: idle
          {{- include "gardener-inplace.image" . | nindent 10 }}
          command: [sleep, infinity]
          resources:
            requests: { cpu: 1m, memory: 8Mi }
            limits: { memory: 32Mi }
          securityContext:
            runAsNonRoot: true
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
            seccompProfile: { type: RuntimeDefault }
      volumes:
        - name: work
          emptyDir: {}
