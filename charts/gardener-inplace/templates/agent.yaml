{{- $name := "gardener-inplace-node-agent" }}
{{- $config := merge (deepCopy (.Values.agent.config | default dict)) (dict "kubeconfig" .Values.agent.kubeconfig "inPlacePools" true) }}
{{- $own := .Values.agent }}
{{- $requests := dict "cpu" "1m" "memory" "8Mi" }}
{{- /* Each term of the affinity also keeps the agent off Gardener's nodes. */}}
{{- $affinity := deepCopy ($own.affinity | default dict) }}
{{- $required := "requiredDuringSchedulingIgnoredDuringExecution" }}
{{- $terms := (get ($affinity.nodeAffinity | default dict) $required | default dict).nodeSelectorTerms | default (list dict) }}
{{- range $terms }}
{{- $_ := set . "matchExpressions" (append (.matchExpressions | default list) (dict "key" "worker.gardener.cloud/pool" "operator" "DoesNotExist")) }}
{{- end }}
{{- $affinity = mergeOverwrite $affinity (dict "nodeAffinity" (dict $required (dict "nodeSelectorTerms" $terms))) }}
{{- include "gardener-inplace.agentAccess" . }}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  {{- include "gardener-inplace.metadata" (merge (pick $own "labels" "annotations") (dict "root" . "name" $name)) | nindent 2 }}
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
        {{- include "gardener-inplace.labels" (dict "root" . "name" $name "labels" $own.podLabels "isPod" true) | nindent 8 }}
      {{- with $own.podAnnotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      automountServiceAccountToken: false
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets: {{ toJson . }}
      {{- end }}
      hostPID: true
      hostNetwork: true
      nodeSelector: {{ merge (dict "kubernetes.io/os" "linux") ($own.nodeSelector | default dict) | toJson }}
      affinity: {{ toJson $affinity }}
      tolerations: {{ $own.tolerations | default (list (dict "operator" "Exists")) | toJson }}
      {{- include "gardener-inplace.fields" (dict "values" $own "keys" (list "priorityClassName")) | indent 6 }}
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
            {{- include "gardener-inplace.items" $own.extraEnv | indent 12 }}
          resources: {{ include "gardener-inplace.resources" (dict "own" $own "key" "installerResources" "defaults" (dict "requests" $requests)) }}
          securityContext: { privileged: true, runAsUser: 0, runAsGroup: 0, readOnlyRootFilesystem: true }
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - { name: work, mountPath: /scratch }
            {{- include "gardener-inplace.items" $own.extraVolumeMounts | indent 12 }}
      containers:
        - name: idle
          {{- include "gardener-inplace.image" . | nindent 10 }}
          command: [sleep, infinity]
          resources: {{ include "gardener-inplace.resources" (dict "own" $own "key" "resources" "defaults" (dict "requests" $requests "limits" (dict "memory" "32Mi"))) }}
          securityContext:
            runAsNonRoot: true
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
            seccompProfile: { type: RuntimeDefault }
      volumes:
        - name: work
          emptyDir: {}
        {{- include "gardener-inplace.items" $own.extraVolumes | indent 8 }}
