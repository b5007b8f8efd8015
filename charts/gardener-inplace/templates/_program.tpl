{{/*
Node's options for a memory limit, as `programManifests` computes them. Empty without a limit in a
usual unit.
*/}}
{{- define "gardener-inplace.heap" -}}
{{- $limit := (.limits | default dict).memory | toString }}
{{- $unit := get (dict "Mi" 1 "Gi" 1024 "M" 0.95 "G" 950) (regexFind "[A-Za-z]*$" $limit) | default 0 }}
{{- $mebibytes := mulf (regexFind "^[0-9.]+" $limit | float64) $unit | int }}
{{- if ge $mebibytes 512 }}--max-old-space-size={{ div (mul $mebibytes 3) 4 }}
{{- else if $mebibytes }}--max-old-space-size={{ div (mul $mebibytes 3) 5 }} --max-semi-space-size=4
{{- end }}
{{- end }}

{{/*
The objects of the controller or the webhook, as `programManifests` of packages/kube-runtime has them. That function gives the reasons.
Takes root, name, container, config, the program's values as own, its default requests and, if they apply, toleratesCordon
and tlsSecret.
*/}}
{{- define "gardener-inplace.program" -}}
{{- $values := .root.Values }}
{{- $own := .own }}
{{- $defaults := dict "requests" .requests "limits" (dict "memory" "512Mi") }}
{{- $resources := include "gardener-inplace.resources" (dict "own" $own "key" "resources" "defaults" $defaults) | fromJson }}
{{- $configText := printf "%s\n" (toPrettyJson .config) }}
{{- $cordon := "node.kubernetes.io/unschedulable" }}
{{- $tolerations := list (dict "key" "node-role.kubernetes.io/control-plane" "operator" "Exists" "effect" "NoSchedule") }}
{{- if .toleratesCordon }}
{{- $tolerations = prepend $tolerations (dict "key" $cordon "operator" "Exists" "effect" "NoSchedule") }}
{{- end }}
{{- $tolerations = concat $tolerations ($own.tolerations | default list) }}
{{- /*
Cluster API's drain must skip a pod that can come back to the cordoned node, also if the user's
tolerations allow that.
*/}}
{{- $podLabels := deepCopy ($own.podLabels | default dict) }}
{{- range $tolerations }}
{{- if and (eq (.key | default $cordon) $cordon) (eq (.effect | default "NoSchedule") "NoSchedule") }}
{{- $podLabels = merge $podLabels (dict "cluster.x-k8s.io/drain" "skip") }}
{{- end }}
{{- end }}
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
  {{- include "gardener-inplace.metadata" (merge (pick $own "labels" "annotations") (pick . "root" "name")) | nindent 2 }}
spec:
  replicas: {{ dig "replicas" (ternary 1 2 (eq $values.hostNetwork true)) $own }}
  {{- if $values.hostNetwork }}
  strategy:
    type: RollingUpdate
    rollingUpdate: { maxSurge: 0, maxUnavailable: 1 }
  {{- end }}
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ .name }}
  template:
    metadata:
      labels:
        {{- include "gardener-inplace.labels" (dict "root" .root "name" .name "labels" $podLabels "isPod" true) | nindent 8 }}
      annotations: {{ merge (dict "inplace.gardener.cloud/config" (sha256sum $configText)) ($own.podAnnotations | default dict) | toJson }}
    spec:
      serviceAccountName: {{ .name }}
      {{- with $values.imagePullSecrets }}
      imagePullSecrets: {{ toJson . }}
      {{- end }}
      {{- include "gardener-inplace.fields" (dict "values" $own "keys" (list "nodeSelector" "affinity" "priorityClassName")) | indent 6 }}
      tolerations:
        {{- include "gardener-inplace.items" $tolerations | indent 8 }}
      {{- if $values.hostNetwork }}
      hostNetwork: true
      {{- end }}
      {{- if $values.apiServer }}
      dnsPolicy: Default
      {{- else if $values.hostNetwork }}
      dnsPolicy: ClusterFirstWithHostNet
      {{- end }}
      terminationGracePeriodSeconds: 40
      {{- if hasKey $own "topologySpreadConstraints" }}
      topologySpreadConstraints: {{ toJson $own.topologySpreadConstraints }}
      {{- else }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: {{ .name }}
      {{- end }}
      {{- if hasKey $own "podSecurityContext" }}
      securityContext: {{ toJson $own.podSecurityContext }}
      {{- else }}
      securityContext: { runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, seccompProfile: { type: RuntimeDefault } }
      {{- end }}
      containers:
        - name: {{ .container }}
          {{- include "gardener-inplace.image" .root | nindent 10 }}
          command: [{{ .name }}, --config, /etc/gardener-inplace/config.yaml]
          env:
            {{- if not (contains `"name":"NODE_OPTIONS"` (toJson $own.extraEnv)) }}
            - { name: NODE_OPTIONS, value: {{ include "gardener-inplace.heap" $resources | quote }} }
            {{- end }}
            {{- with $values.apiServer }}
            {{- $address := . | trimPrefix "https://" | trimSuffix "/" }}
            {{- $port := regexFind ":[0-9]+$" $address }}
            - { name: KUBERNETES_SERVICE_HOST, value: {{ $address | trimSuffix $port | trimAll "[]" | quote }} }
            - { name: KUBERNETES_SERVICE_PORT, value: {{ $port | trimPrefix ":" | default "443" | quote }} }
            {{- end }}
            {{- include "gardener-inplace.items" $own.extraEnv | indent 12 }}
          ports:
            - { name: probes, containerPort: {{ .config.probePort }} }
            {{- if .config.port }}
            - { name: https, containerPort: {{ .config.port }} }
            {{- end }}
          livenessProbe:
            httpGet: { path: /healthz, port: probes }
            periodSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: probes }
            periodSeconds: 5
          {{- if .config.port }}
          lifecycle:
            preStop:
              sleep: { seconds: 5 }
          {{- end }}
          resources: {{ toJson $resources }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: config, mountPath: /etc/gardener-inplace, readOnly: true }
            {{- if .tlsSecret }}
            - { name: tls, mountPath: /etc/gardener-inplace-tls, readOnly: true }
            {{- end }}
            {{- include "gardener-inplace.items" $own.extraVolumeMounts | indent 12 }}
      volumes:
        - name: config
          configMap: { name: {{ .name }} }
        {{- with .tlsSecret }}
        - name: tls
          secret: { secretName: {{ quote . }} }
        {{- end }}
        {{- include "gardener-inplace.items" $own.extraVolumes | indent 8 }}
{{- end }}
