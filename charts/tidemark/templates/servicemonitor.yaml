{{- if .Values.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "tidemark.fullname" . }}
  namespace: {{ quote .Release.Namespace }}
  labels:
    {{- include "tidemark.labels" . | nindent 4 }}
    {{- with .Values.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "tidemark.instanceLabels" . | nindent 6 }}
      app.kubernetes.io/component: headless
  endpoints:
    - port: http
      path: /metrics
      interval: {{ .Values.serviceMonitor.interval }}
      {{- with .Values.tls.http.secretName }}
      scheme: https
      tlsConfig:
        # Prometheus connects to IP addresses. The pods share one certificate, so any pod's name verifies it.
        serverName: {{ include "tidemark.fullname" $ }}-0.{{ include "tidemark.domain" $ }}
        ca:
          secret: {name: {{ quote . }}, key: ca.crt}
      {{- end }}
      {{- if .Values.accounts.http }}
      {{- $secret := required "accounts.http needs serviceMonitor.basicAuthSecretName" .Values.serviceMonitor.basicAuthSecretName }}
      basicAuth:
        username: {name: {{ quote $secret }}, key: username}
        password: {name: {{ quote $secret }}, key: password}
      {{- end }}
      relabelings:
        # The alerts expect one job per cluster, with a name that starts with "tidemark".
        - action: replace
          targetLabel: job
          replacement: {{ include "tidemark.job" . }}
        # A pod keeps its name across restarts, but not its IP address.
        - action: replace
          targetLabel: instance
          sourceLabels: [__meta_kubernetes_pod_name]
{{- end }}
