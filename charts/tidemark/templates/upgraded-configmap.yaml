{{- /*
Records that the release has been installed, so that a second installation bootstraps no empty cluster. It also keeps the
bootstrap Job from running when a rollback to revision 1 creates it again. This is a hook, so that neither a rollback nor an
uninstallation changes it. It comes after the Job for the Secrets, whose failure leaves nothing that could be lost.
*/ -}}
{{- $name := printf "%s-upgraded" (include "tidemark.fullname" .) }}
{{- if or .Release.IsUpgrade (include "tidemark.online" .) }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "tidemark.keptLabels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: "9"
data:
  upgraded: {{ quote .Release.IsUpgrade }}
{{- end }}
