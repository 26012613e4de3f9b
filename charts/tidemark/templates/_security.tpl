{{/* Takes a list of the root context and a purpose. Returns the name of a Secret that the chart generates. */}}
{{- define "tidemark.generatedName" -}}
{{ include "tidemark.fullname" (first .) }}-generated-{{ last . }}
{{- end }}

{{/* Not empty while an open release already accepts the generated credentials, but does not require them yet. */}}
{{- define "tidemark.preparing" -}}
{{ if and .Values.allowAnyoneToChangeOffsets .Values.prepareToClose }}true{{ end }}
{{- end }}

{{/* Not empty if the client port admits only clients with a certificate, which makes accounts optional. */}}
{{- define "tidemark.requiresCertificate" -}}
{{ if and .Values.tls.client.requireCertificate (has (get .Values.settings "tls.server.mode") (list "" "enforcing")) }}true{{ end }}
{{- end }}

{{/* The Secrets that the values name, by volume name. */}}
{{- define "tidemark.ownSecrets" -}}
tls-client: {{ quote .Values.tls.client.secretName }}
tls-raft: {{ quote .Values.tls.raft.secretName }}
tls-http: {{ quote .Values.tls.http.secretName }}
accounts: {{ quote .Values.accounts.secretName }}
{{- end }}

{{/* The generated Secrets that fill the gaps of the list above, by volume name. */}}
{{- define "tidemark.generatedSecrets" -}}
{{- $own := include "tidemark.ownSecrets" . | fromYaml -}}
{{- $purposes := dict -}}
{{- if or (not .Values.allowAnyoneToChangeOffsets) .Values.prepareToClose -}}
  {{- $purposes = dict "tls-client" "tls-client" "tls-raft" "tls-raft" -}}
  {{- if or $own.accounts (not (include "tidemark.requiresCertificate" .)) -}}
    {{- /* A login sends the secret key itself, so accounts need TLS for HTTP. */ -}}
    {{- $purposes = merge $purposes (dict "accounts" "accounts" "tls-http" "tls-client") -}}
  {{- end -}}
{{- end -}}
{{- range $volume, $purpose := $purposes }}
{{- if not (get $own $volume) }}
{{ $volume }}: {{ include "tidemark.generatedName" (list $ $purpose) }}
{{- end }}
{{- end }}
{{- end }}

{{/* The Secrets that a node reads, by volume name. The name is empty for a protection that is off. */}}
{{- define "tidemark.secrets" -}}
{{ merge (include "tidemark.generatedSecrets" . | fromYaml) (include "tidemark.ownSecrets" . | fromYaml) | toYaml }}
{{- end }}

{{/* Not empty if "lookup" reaches Kubernetes, which returns a list object even if the list has no items. */}}
{{- define "tidemark.online" -}}
{{ if lookup "apps/v1" "StatefulSet" .Release.Namespace "" }}true{{ end }}
{{- end }}

{{/* Takes a list of an accounts file's text and an account. Returns the account's secret key, if it has one. */}}
{{- define "tidemark.secretKey" -}}
{{- $line := regexFind (printf `(?m)^[ \t]*%s\.secretKey[ \t]*=[ \t]*\S+` (last .)) (first .) -}}
{{ regexReplaceAll `^[^=]*=[ \t]*` $line "" }}
{{- end }}
