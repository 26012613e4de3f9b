{{/* The fields that the nodes' pods and the bootstrap Job's pod share. */}}
{{- define "tidemark.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- with .Values.podSecurityContext }}
securityContext: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- end }}

{{- define "tidemark.container" -}}
image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
{{- end }}

{{/* The Secrets that the command line reads, by volume name. */}}
{{- define "tidemark.clientSecrets" -}}
tls-client: {{ quote .Values.tls.client.secretName }}
accounts: {{ quote .Values.accounts.secretName }}
{{- end }}

{{/* The Secrets that a node reads, by volume name. */}}
{{- define "tidemark.nodeSecrets" -}}
{{ include "tidemark.clientSecrets" . }}
tls-raft: {{ quote .Values.tls.raft.secretName }}
tls-http: {{ quote .Values.tls.http.secretName }}
{{- end }}

{{/* Takes one of the two lists above. Without subPath, so that a changed Secret reaches the running node. */}}
{{- define "tidemark.volumeMounts" -}}
- name: tmp
  mountPath: /tmp
{{- range $volume, $secret := fromYaml . }}
{{- if $secret }}
- name: {{ $volume }}
  mountPath: /run/tidemark/{{ $volume }}
  readOnly: true
{{- end }}
{{- end }}
{{- end }}

{{- define "tidemark.volumes" -}}
- name: tmp
  emptyDir: {}
{{- range $volume, $secret := fromYaml . }}
{{- if $secret }}
- name: {{ $volume }}
  secret:
    secretName: {{ quote $secret }}
    defaultMode: 0440
{{- end }}
{{- end }}
{{- end }}
