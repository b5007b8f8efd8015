{{- define "gardener-inplace.image" -}}
image: {{ required "image is required: build the Dockerfile, push the image, and add --set image=IMAGE" .Values.image | quote }}
{{- with .Values.imagePullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
{{- end }}

{{- define "gardener-inplace.metadata" -}}
name: {{ .name }}
namespace: {{ .root.Release.Namespace | quote }}
labels:
  app.kubernetes.io/name: {{ .name }}
{{- end }}

{{/*
The objects of the controller or the webhook, as `programManifests` of packages/kube-runtime has them. That function gives the reasons.
Takes root, name, container, config and, for the webhook, tlsSecret.
*/}}
{{- define "gardener-inplace.program" -}}
{{- $values := .root.Values }}
{{- $configText := printf "%s\n" (toPrettyJson .config) }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "gardener-inplace.metadata" . | nindent 2 }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "gardener-inplace.metadata" . | nindent 2 }}
data:
  config.yaml: |
    {{- toPrettyJson .config | nindent 4 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "gardener-inplace.metadata" . | nindent 2 }}
spec:
  {{- if $values.hostNetwork }}
  replicas: 1
  strategy:
    type: RollingUpdate
    rollingUpdate: { maxSurge: 0, maxUnavailable: 1 }
  {{- else }}
  replicas: 2
  {{- end }}
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ .name }}
  template:
    metadata:
      labels:
        app.kubernetes.io/name: {{ .name }}
      annotations:
        inplace.gardener.cloud/config: {{ sha256sum $configText | quote }}
    spec:
      serviceAccountName: {{ .name }}
      {{- with $values.imagePullSecrets }}
      imagePullSecrets: {{ toJson . }}
      {{- end }}
      tolerations:
        - { key: node.kubernetes.io/unschedulable, operator: Exists, effect: NoSchedule }
        - { key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule }
      {{- if $values.hostNetwork }}
      hostNetwork: true
      {{- end }}
      {{- if $values.apiServer }}
      dnsPolicy: Default
      {{- else if $values.hostNetwork }}
      dnsPolicy: ClusterFirstWithHostNet
      {{- end }}
      terminationGracePeriodSeconds: 40
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: {{ .name }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: {{ .container }}
          {{- include "gardener-inplace.image" .root | nindent 10 }}
          command: [{{ .name }}, --config, /etc/gardener-inplace/config.yaml]
          env:
            - { name: NODE_OPTIONS, value: --max-old-space-size=384 }
            {{- with $values.apiServer }}
            {{- $address := . | trimPrefix "https://" | trimSuffix "/" }}
            {{- $port := regexFind ":[0-9]+$" $address }}
            - { name: KUBERNETES_SERVICE_HOST, value: {{ $address | trimSuffix $port | trimAll "[]" | quote }} }
            - { name: KUBERNETES_SERVICE_PORT, value: {{ $port | trimPrefix ":" | default "443" | quote }} }
            {{- end }}
          ports:
            - { name: probes, containerPort: {{ .config.probePort }} }
            {{- if .tlsSecret }}
            - { name: https, containerPort: {{ .config.port }} }
            {{- end }}
          livenessProbe:
            httpGet: { path: /healthz, port: probes }
            periodSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: probes }
            periodSeconds: 5
          {{- if .tlsSecret }}
          lifecycle:
            preStop:
              sleep: { seconds: 5 }
          {{- end }}
          resources:
            requests: { cpu: 100m, memory: 512Mi }
            limits: { memory: 512Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: config, mountPath: /etc/gardener-inplace, readOnly: true }
            {{- if .tlsSecret }}
            - { name: tls, mountPath: /etc/gardener-inplace-tls, readOnly: true }
            {{- end }}
      volumes:
        - name: config
          configMap: { name: {{ .name }} }
        {{- with .tlsSecret }}
        - name: tls
          secret: { secretName: {{ quote . }} }
        {{- end }}
{{- end }}
