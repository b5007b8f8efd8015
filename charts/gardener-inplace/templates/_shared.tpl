{{/*
`helm upgrade --reuse-values` keeps the values.yaml of the installed chart, so every template must do without a value that an earlier
chart lacks.
*/}}

{{/*
The published chart has its image in annotations. The one in the repository has none, so the value
is required there.
*/}}
{{- define "gardener-inplace.image" -}}
{{- $repository := index .Chart.Annotations "inplace.gardener.cloud/image-repository" }}
{{- $image := .Values.image | default dict }}
{{- $policy := .Values.imagePullPolicy }}
{{- if kindIs "map" $image }}
{{- $policy = $image.pullPolicy | default $policy }}
{{- if not (or $image.repository $image.tag $image.digest) }}
{{- $image = dict "tag" .Chart.AppVersion "digest" (index .Chart.Annotations "inplace.gardener.cloud/image-digest") }}
{{- end }}
{{- $name := required "image.repository is required: build the Dockerfile, push the image, and set image.repository and image.tag" ($image.repository | default $repository) }}
{{- if kindIs "float64" $image.tag }}
{{- fail "image.tag was read as a number, which may have changed it: put it in quotes" }}
{{- end }}
{{- if or $image.tag (not $image.digest) }}
{{- $name = printf "%s:%v" $name ($image.tag | default .Chart.AppVersion) }}
{{- end }}
{{- $image = join "@" (compact (list $name $image.digest)) }}
{{- end -}}
image: {{ quote $image }}
{{- with $policy }}
imagePullPolicy: {{ . }}
{{- end }}
{{- end }}

{{/*
Takes root, name, isPod and the user's labels. The name is what selectors match, so it cannot be
replaced.
*/}}
{{- define "gardener-inplace.labels" -}}
{{- $chart := .root.Chart }}
{{- $standard := dict "app.kubernetes.io/instance" .root.Release.Name "app.kubernetes.io/managed-by" .root.Release.Service }}
{{- $_ := set $standard "app.kubernetes.io/part-of" "gardener-inplace" }}
{{- $_ = set $standard "app.kubernetes.io/component" (trimPrefix "gardener-inplace-" .name) }}
{{- $_ = set $standard "app.kubernetes.io/version" $chart.AppVersion }}
{{- /*
Flux can put the Git revision into the chart's version, and a pod must not restart for that.
*/}}
{{- if not .isPod }}
{{- $_ = set $standard "helm.sh/chart" (printf "gardener-inplace-%s" $chart.Version | replace "+" "_" | trunc 63 | trimSuffix "_") }}
{{- end }}
{{- toYaml (merge (dict "app.kubernetes.io/name" .name) (.labels | default dict) (.root.Values.commonLabels | default dict) $standard) }}
{{- end }}

{{/* Takes the same, and annotations. A namespace replaces that of the release. */}}
{{- define "gardener-inplace.metadata" -}}
name: {{ .name }}
namespace: {{ .namespace | default .root.Release.Namespace | quote }}
labels:
  {{- include "gardener-inplace.labels" . | nindent 2 }}
{{- with .annotations }}
annotations: {{ toJson . }}
{{- end }}
{{- end }}

{{/* One line for each key of `values` that is set. Takes values and keys. */}}
{{- define "gardener-inplace.fields" -}}
{{- range $key := .keys }}
{{- with get $.values $key }}
{{ $key }}: {{ toJson . }}
{{- end }}
{{- end }}
{{- end }}

{{- define "gardener-inplace.items" -}}
{{- range . }}
- {{ toJson . }}
{{- end }}
{{- end }}

{{/*
The resources under a key of a program's values. Takes own, key and the defaults, which Helm has not
merged if --reuse-values brings back stored values without resources and extraVolumeMounts.
*/}}
{{- define "gardener-inplace.resources" -}}
{{- $given := get .own .key | default dict }}
{{- toJson (ternary $given (merge (deepCopy $given) .defaults) (hasKey .own "extraVolumeMounts")) }}
{{- end }}
