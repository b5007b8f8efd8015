{{- $about := dict "root" . "name" "gardener-inplace" }}
{{- $monitor := .Values.podMonitor | default dict }}
{{- if $monitor.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  {{- include "gardener-inplace.metadata" (merge (pick $monitor "labels" "annotations") $about) | nindent 2 }}
spec:
  # The alerts expect one job for each program, named after it.
  jobLabel: app.kubernetes.io/name
  selector:
    matchExpressions:
      - { key: app.kubernetes.io/name, operator: In, values: [gardener-inplace-controller, gardener-inplace-admission] }
  podMetricsEndpoints:
    - port: probes
      # The label node names the node that is updated, even if a relabeling gives the pod's own
      # node that name.
      honorLabels: true
      {{- include "gardener-inplace.fields" (dict "values" $monitor "keys" (list "interval" "relabelings" "metricRelabelings")) | indent 6 }}
{{- end }}
{{- $rule := .Values.prometheusRule | default dict }}
{{- if $rule.enabled }}
{{- $wanted := list "gardener-inplace" "gardener-inplace-controller" (ternary "gardener-inplace-admission" "" (eq .Values.webhook.enabled true)) }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "gardener-inplace.metadata" (merge (pick $rule "labels" "annotations") $about) | nindent 2 }}
spec:
  groups:
    {{- range (.Files.Get "files/alerts.generated.yaml" | fromYaml).groups }}
    {{- if has .name $wanted }}
    {{- range $alert := .rules }}
    {{- $_ := set $alert "labels" (mergeOverwrite $alert.labels ($rule.alertLabels | default dict)) }}
    {{- with $rule.runbookUrl }}
    {{- $_ := set $alert.annotations "runbook_url" (print . (regexFind "#.*" $alert.annotations.runbook_url)) }}
    {{- end }}
    {{- end }}
    {{- toYaml (list .) | nindent 4 }}
    {{- end }}
    {{- end }}
{{- end }}
{{- $dashboard := .Values.grafanaDashboard | default dict }}
{{- if $dashboard.enabled }}
{{- $labels := merge (deepCopy ($dashboard.labels | default dict)) (dict "grafana_dashboard" "1") }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "gardener-inplace.metadata" (merge (dict "name" "gardener-inplace-dashboard" "labels" $labels) (pick $dashboard "annotations" "namespace") $about) | nindent 2 }}
data:
  gardener-inplace.json: {{ .Files.Get "files/dashboard.generated.json" | fromJson | toJson | quote }}
{{- end }}
