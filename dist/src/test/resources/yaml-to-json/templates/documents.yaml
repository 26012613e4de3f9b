{{- range regexSplit "(?m)^---$" .Values.text -1 }}
{{- with fromYaml . }}
---
{{ toJson . }}
{{- end }}
{{- end }}
