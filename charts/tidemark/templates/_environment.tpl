{{/* The settings that the chart derives from its values, by their keys in conf/tidemark.conf. */}}
{{- define "tidemark.derivedSettings" -}}
nodeId: $(POD_NAME)
members: {{ include "tidemark.members" . }}
waitWhenEmpty: true
advertisedAddress: $(POD_NAME).{{ include "tidemark.domain" . }}:10911
listenPort: 10911
httpPort: 10913
storePathRootDir: /var/lib/tidemark/data
{{- if .Values.tls.client.secretName }}
tls.server.mode: {{ get .Values.settings "tls.server.mode" | default "enforcing" | quote }}
tls.server.certPath: /run/tidemark/tls-client/tls.crt
tls.server.keyPath: /run/tidemark/tls-client/tls.key
{{- end }}
{{- if .Values.tls.client.requireCertificate }}
{{- $_ := required "tls.client.requireCertificate needs tls.client.secretName" .Values.tls.client.secretName }}
tls.server.need.client.auth: require
tls.server.trustCertPath: /run/tidemark/tls-client/ca.crt
{{- end }}
{{- if .Values.tls.raft.secretName }}
tls.raft.enable: true
tls.raft.certPath: /run/tidemark/tls-raft/tls.crt
tls.raft.keyPath: /run/tidemark/tls-raft/tls.key
tls.raft.trustCertPath: /run/tidemark/tls-raft/ca.crt
{{- end }}
{{- if .Values.tls.http.secretName }}
tls.http.enable: true
tls.http.certPath: /run/tidemark/tls-http/tls.crt
tls.http.keyPath: /run/tidemark/tls-http/tls.key
{{- end }}
{{- if .Values.accounts.secretName }}
accountsPath: /run/tidemark/accounts/accounts.conf
{{- end }}
{{- if .Values.accounts.http }}
{{- $_ := required "accounts.http needs accounts.secretName" .Values.accounts.secretName }}
httpAuthentication: true
{{- end }}
{{- end }}

{{- define "tidemark.nodeEnvironment" -}}
{{- $settings := include "tidemark.derivedSettings" . | fromYaml -}}
{{- range $key, $value := .Values.settings -}}
{{- if and (hasKey $settings $key) (ne $key "tls.server.mode") -}}
{{- fail (printf "settings.%s is derived from the chart's other values; remove it" $key) -}}
{{- end -}}
{{- $_ := set $settings $key $value -}}
{{- end -}}
- name: POD_NAME
  valueFrom:
    fieldRef:
      fieldPath: metadata.name
{{- range $key, $value := $settings }}
- name: TIDEMARK_{{ regexReplaceAll "([a-z0-9])([A-Z])" $key "${1}_${2}" | replace "." "_" | upper }}
  {{- /* Helm reads numbers as floats, and would write 20000000 as 2e+07. */}}
  value: {{ ternary (int64 $value) $value (kindIs "float64" $value) | quote }}
{{- end }}
- name: TIDEMARK_LOGS
  value: {{ ternary "stdout-json" "stdout" (eq .Values.logFormat "json") }}
{{- with .Values.heap }}
- name: TIDEMARK_HEAP
  value: {{ quote . }}
{{- end }}
{{- with .Values.javaOptions }}
- name: TIDEMARK_JAVA_OPTS
  value: {{ quote . }}
{{- end }}
{{- end }}

{{/* Lets "tidemark" reach and administer the cluster without options. */}}
{{- define "tidemark.clientEnvironment" -}}
- name: TIDEMARK_SERVERS
  value: {{ include "tidemark.servers" . }}
{{- if .Values.tls.client.secretName }}
- name: TIDEMARK_TLS_CA
  value: /run/tidemark/tls-client/ca.crt
{{- end }}
{{- if .Values.tls.client.requireCertificate }}
- name: TIDEMARK_TLS_CERT
  value: /run/tidemark/tls-client/tls.crt
- name: TIDEMARK_TLS_KEY
  value: /run/tidemark/tls-client/tls.key
{{- end }}
{{- if .Values.accounts.secretName }}
- name: TIDEMARK_ACCESS_KEY
  value: {{ quote .Values.accounts.admin }}
- name: TIDEMARK_SECRET_KEY_FILE
  value: /run/tidemark/accounts/admin.secret
{{- end }}
{{- end }}
