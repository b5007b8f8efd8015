{{- $fixed := dict "namespace" .Release.Namespace "inPlacePools" true }}
{{- $config := merge $fixed .Values.controller.config (dict "probePort" 9781) }}
{{- include "gardener-inplace.controllerAccess" . }}
{{ include "gardener-inplace.program" (dict "root" . "name" "gardener-inplace-controller" "container" "controller" "config" $config) }}
