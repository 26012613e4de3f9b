{{- /* The parentheses allow for "helm upgrade --reuse-values" from a chart without these values. */ -}}
{{- if (.Values.prometheusRule).enabled }}
{{- if not .Values.serviceMonitor.enabled }}
{{- fail "prometheusRule.enabled needs serviceMonitor.enabled, because the rules select the ServiceMonitor's job" }}
{{- end }}
{{- $job := include "tidemark.job" . }}
{{- $disabled := .Values.prometheusRule.disabledAlerts | default list }}
{{- $unknown := $disabled }}
{{- $spec := .Files.Get "monitoring/alerts.yml" | fromYaml }}
{{- range $group := $spec.groups }}
  {{- $rules := list }}
  {{- range $rule := $group.rules }}
    {{- $alert := get $rule "alert" }}
    {{- if eq $alert "TidemarkClusterMissing" }}
      {{- $_ := set $rule "expr" (printf "absent(up{job=%q, namespace=%q})" $job $.Release.Namespace) }}
    {{- else }}
      {{- /* Keeps only this release's results, so that the rules of two releases do not repeat each other. */}}
      {{- $_ := set $rule "expr" (printf `(%s) and on (job) label_replace(vector(1), "job", %q, "", "")` $rule.expr $job) }}
    {{- end }}
    {{- if has $alert $disabled }}
      {{- $unknown = without $unknown $alert }}
    {{- else }}
      {{- $rules = append $rules $rule }}
    {{- end }}
  {{- end }}
  {{- $_ := set $group "rules" $rules }}
{{- end }}
{{- range $unknown }}
{{- fail (printf "prometheusRule.disabledAlerts lists %s, which is not an alert; see the chart's monitoring/alerts.yml" .) }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "tidemark.fullname" . }}
  namespace: {{ quote .Release.Namespace }}
  labels:
    {{- include "tidemark.labels" . | nindent 4 }}
    {{- with .Values.prometheusRule.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec: {{- toYaml $spec | nindent 2 }}
{{- end }}
