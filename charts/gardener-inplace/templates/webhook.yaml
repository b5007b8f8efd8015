{{- if .Values.webhook.enabled }}
{{- $name := "gardener-inplace-admission" }}
{{- $namespace := .Release.Namespace }}
{{- $tlsSecret := .Values.webhook.tlsSecret }}
{{- $caBundle := b64enc .Values.webhook.authority }}
{{- if ne (empty $tlsSecret) (empty $caBundle) }}
{{- fail "webhook.tlsSecret and webhook.authority belong together: set both, or neither for a generated certificate" }}
{{- end }}
{{- if not $tlsSecret }}
{{- $tlsSecret = printf "%s-tls" $name }}
{{- /* An upgrade keeps the certificate. */}}
{{- $data := (lookup "v1" "Secret" $namespace $tlsSecret).data | default dict }}
{{- if not (hasKey $data "ca.crt") }}
{{- $host := printf "%s.%s.svc" $name $namespace }}
{{- $ca := genCA $name 3650 }}
{{- $certificate := genSignedCert $name nil (list $host) 3650 $ca }}
{{- $data = dict "ca.crt" (b64enc $ca.Cert) "tls.crt" (b64enc $certificate.Cert) "tls.key" (b64enc $certificate.Key) }}
{{- end }}
{{- $caBundle = get $data "ca.crt" }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $tlsSecret }}
  namespace: {{ quote $namespace }}
  labels:
    app.kubernetes.io/name: {{ $name }}
type: kubernetes.io/tls
data:
  {{- toYaml $data | nindent 2 }}
{{- end }}
{{- $fixed := dict "inPlacePools" true "kubernetesVersion" .Capabilities.KubeVersion.Version "port" 9743 "probePort" 9782 }}
{{- $fixed = merge $fixed (dict "certificateFile" "/etc/gardener-inplace-tls/tls.crt" "keyFile" "/etc/gardener-inplace-tls/tls.key") }}
{{- $config := mergeOverwrite $fixed .Values.webhook.config }}
{{ include "gardener-inplace.webhookAccess" . }}
{{ include "gardener-inplace.program" (dict "root" . "name" $name "container" "webhook" "config" $config "tlsSecret" $tlsSecret) }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "gardener-inplace.metadata" (dict "root" . "name" $name) | nindent 2 }}
spec:
  selector:
    app.kubernetes.io/name: {{ $name }}
  ports:
    - { name: https, port: 443, targetPort: https }
{{ include "gardener-inplace.webhookRegistration" (dict "Release" .Release "caBundle" $caBundle) }}
{{- end }}
