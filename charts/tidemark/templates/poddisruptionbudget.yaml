{{- if .Values.podDisruptionBudget.enabled }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "tidemark.fullname" . }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "tidemark.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "tidemark.nodeLabels" . | nindent 6 }}
{{- end }}
