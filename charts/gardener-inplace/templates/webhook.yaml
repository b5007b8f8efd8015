{{- if .Values.webhook.enabled }}
{{- $name := "gardener-inplace-admission" }}
{{- $metadata := include "gardener-inplace.metadata" (dict "root" . "name" $name) }}
{{- $own := .Values.webhook }}
{{- $certManager := $own.certManager | default dict }}
{{- $tlsSecret := $own.tlsSecret }}
{{- if and $tlsSecret $certManager.enabled }}
{{- fail "webhook.tlsSecret and webhook.certManager.enabled each provide the certificate: set only one" }}
{{- end }}
{{- if and $certManager.issuerRef $certManager.enabled (not (get ($certManager.issuerRef | default dict) "name")) }}
{{- fail "webhook.certManager.issuerRef needs a name" }}
{{- end }}
{{- if ne (empty $tlsSecret) (empty $own.authority) }}
{{- fail "webhook.tlsSecret and webhook.authority belong together: set both, or neither for a certificate that is made in the cluster" }}
{{- end }}
{{- if $certManager.enabled }}
{{- $tlsSecret = printf "%s-certificate" $name }}
{{- if not $certManager.issuerRef }}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  {{- nindent 2 $metadata }}
spec:
  selfSigned: {}
{{- end }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  {{- nindent 2 $metadata }}
spec:
  secretName: {{ $tlsSecret }}
  dnsNames: [{{ printf "%s.%s.svc" $name .Release.Namespace | quote }}]
  issuerRef: {{ $certManager.issuerRef | default (dict "kind" "Issuer" "name" $name) | toJson }}
{{- end }}
{{- $config := dict "inPlacePools" true "controllerNamespace" .Release.Namespace "kubernetesVersion" .Capabilities.KubeVersion.Version "port" 9743 "probePort" 9782 }}
{{- if $tlsSecret }}
{{- $_ := merge $config (dict "certificateFile" "/etc/gardener-inplace-tls/tls.crt" "keyFile" "/etc/gardener-inplace-tls/tls.key") }}
{{ include "gardener-inplace.webhookAccess" . }}
{{- $injected := ternary (printf "%s/%s" .Release.Namespace $name) "" (eq $certManager.enabled true) }}
{{ include "gardener-inplace.webhookRegistration" (merge (dict "caBundle" (b64enc ($own.authority | default "")) "injected" $injected) (pick . "Release" "Chart" "Values")) }}
{{- else }}
{{- $_ := set $config "selfSigned" true }}
{{ include "gardener-inplace.selfSignedWebhook" . }}
{{- end }}
{{- $program := dict "root" . "name" $name "container" "webhook" "config" (mergeOverwrite $config ($own.config | default dict)) "own" $own "tlsSecret" $tlsSecret }}
{{ include "gardener-inplace.program" (set $program "requests" (dict "cpu" "10m" "memory" "96Mi")) }}
---
apiVersion: v1
kind: Service
metadata:
  {{- nindent 2 $metadata }}
spec:
  selector:
    app.kubernetes.io/name: {{ $name }}
  ports:
    - { name: https, port: 443, targetPort: https }
{{- end }}
