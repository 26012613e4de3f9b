{{- /*
Grafana's sidecar collects the dashboards of all releases in one directory, so each needs its own file name, uid and title.
The parentheses allow for "helm upgrade --reuse-values" from a chart without these values.
*/ -}}
{{- if (.Values.grafanaDashboard).enabled }}
{{- $job := include "tidemark.job" . }}
{{- $uid := printf "tidemark-%s" (sha256sum $job | trunc 12) }}
{{- $dashboard := .Files.Get "monitoring/grafana-dashboard.json" | mustFromJson }}
{{- $_ := set $dashboard "uid" $uid }}
{{- $_ := set $dashboard "title" (printf "Tidemark %s/%s" .Release.Namespace (include "tidemark.fullname" .)) }}
{{- $selected := dict "job" $job "namespace" .Release.Namespace }}
{{- range $variable := $dashboard.templating.list }}
  {{- with get $selected $variable.name }}
    {{- $_ := set $variable "current" (dict "text" . "value" .) }}
  {{- end }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "tidemark.fullname" . }}-dashboard
  namespace: {{ quote .Release.Namespace }}
  labels:
    {{- include "tidemark.labels" . | nindent 4 }}
    {{- merge (dict) (.Values.grafanaDashboard.labels | default dict) (dict "grafana_dashboard" "1") | toYaml | nindent 4 }}
  {{- with .Values.grafanaDashboard.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
data:
  {{ $uid }}.json: {{ toJson $dashboard | quote }}
{{- end }}
