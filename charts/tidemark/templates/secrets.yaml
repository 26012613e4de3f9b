{{- /*
Runs files/secrets.sh in a Job if a generated Secret is missing or outdated. Helm prints and stores what a template renders, so
no key may pass through here. The Secrets do not belong to the release, so no upgrade, rollback or uninstallation changes or
deletes them. "tidemark.requireClientsKept" decides whether they may be missing.
*/ -}}
{{- $generated := include "tidemark.generatedSecrets" . | fromYaml }}
{{- if and $generated (not .Values.useExistingSecrets) }}
{{- $name := include "tidemark.fullname" . }}
{{- $domain := include "tidemark.domain" . }}
{{- $client := get (include "tidemark.secrets" . | fromYaml) "tls-client" }}
{{- $steps := list }}
{{- /* The Secrets that the Job reads by volume name, and those that it may change. */}}
{{- $read := dict }}
{{- $changed := list }}

{{- range $purpose := list "tls-client" "tls-raft" }}
  {{- $secret := include "tidemark.generatedName" (list $ $purpose) }}
  {{- $found := lookup "v1" "Secret" $.Release.Namespace $secret }}
  {{- if and (has $secret (values $generated)) (or (not $found) (ne (dig "metadata" "annotations" "tidemark.io/domain" $domain $found) $domain)) }}
    {{- $steps = append $steps $purpose }}
    {{- $changed = append $changed $secret }}
    {{- $_ := set $read (print $purpose "-ca") (print $secret "-ca") }}
  {{- end }}
{{- end }}

{{- /* The Base64 data that each copy must have. "new" stands for data that the Job has yet to generate. */}}
{{- $copies := dict "broker" dict "monitor" dict }}
{{- if and (has "tls-client" $steps) (hasKey $generated "tls-client") }}
  {{- $ca := lookup "v1" "Secret" .Release.Namespace (print $client "-ca") | dig "data" "ca.crt" "new" }}
  {{- $_ := set $copies.broker "ca.crt" $ca }}
{{- else }}
  {{- with lookup "v1" "Secret" .Release.Namespace $client | dig "data" "ca.crt" "" }}
    {{- $_ := set $copies.broker "ca.crt" . }}
  {{- end }}
{{- end }}

{{- with $secret := $generated.accounts }}
  {{- $_ := set $read "accounts" $secret }}
  {{- with lookup "v1" "Secret" $.Release.Namespace $secret }}
    {{- $file := dig "data" "accounts.conf" "" . | b64dec }}
    {{- range $account, $key := dict "broker" "broker.secret" "monitor" "password" }}
      {{- with include "tidemark.secretKey" (list $file $account) }}
        {{- $_ := set (get $copies $account) $key (b64enc .) }}
      {{- end }}
    {{- end }}
  {{- else }}
    {{- if has $.Values.accounts.admin (list "anonymous" "backup" "broker" "monitor") }}
      {{- fail (printf "accounts.admin=%s is the name of an account with fewer rights; choose another name" $.Values.accounts.admin) }}
    {{- end }}
    {{- $steps = append $steps "accounts" }}
    {{- $_ := set $copies.broker "broker.secret" "new" }}
    {{- $_ := set $copies.monitor "password" "new" }}
  {{- end }}
{{- end }}

{{- /* A Secret that the operator made stays as it is. */}}
{{- range $account, $files := $copies }}
  {{- $secret := print $name "-" $account }}
  {{- $found := lookup "v1" "Secret" $.Release.Namespace $secret }}
  {{- $isCurrent := deepEqual (merge dict $files ($found.data | default dict)) $found.data }}
  {{- if and $files (not $isCurrent) (or (not $found) (dig "metadata" "labels" "tidemark.io/generated-for" "" $found)) }}
    {{- $steps = append $steps $account }}
    {{- $changed = append $changed $secret }}
  {{- end }}
{{- end }}

{{- if $steps }}
{{- $job := print $name "-secrets" }}
{{- range $weight, $kind := list "ServiceAccount" "Role" "RoleBinding" "Job" }}
---
apiVersion: {{ get (dict "ServiceAccount" "v1" "Job" "batch/v1") $kind | default "rbac.authorization.k8s.io/v1" }}
kind: {{ $kind }}
metadata:
  name: {{ $job }}
  namespace: {{ quote $.Release.Namespace }}
  labels: {{- include "tidemark.keptLabels" $ | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: {{ quote $weight }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- if eq $kind "Role" }}
rules:
  {{- /* Kubernetes cannot limit "create" to names. */}}
  - {apiGroups: [""], resources: [secrets], verbs: [create]}
  {{- with $changed }}
  - {apiGroups: [""], resources: [secrets], verbs: [patch], resourceNames: {{ toJson . }}}
  {{- end }}
{{- else if eq $kind "RoleBinding" }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $job }}}
subjects:
  - {kind: ServiceAccount, name: {{ $job }}, namespace: {{ quote $.Release.Namespace }}}
{{- end }}
{{- end }}
spec:
  backoffLimit: 3
  template:
    metadata:
      labels:
        {{- include "tidemark.instanceLabels" . | nindent 8 }}
        app.kubernetes.io/component: secrets
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- include "tidemark.pod" . | nindent 6 }}
      serviceAccountName: {{ $job }}
      restartPolicy: Never
      containers:
        - name: secrets
          {{- include "tidemark.container" . | nindent 10 }}
          workingDir: /run/tidemark
          command:
            - bash
            - -c
            {{- /* Kubernetes turns $$ into $, and leaves every other expansion to bash. */}}
            - {{ .Files.Get "files/secrets.sh" | replace "$" "$$" | toJson }}
            - secrets
          args: {{ toJson $steps }}
          env:
            - {name: NAME, value: {{ quote $name }}}
            - {name: RELEASE, value: {{ quote .Release.Name }}}
            - {name: NAMESPACE, value: {{ quote .Release.Namespace }}}
            - {name: DOMAIN, value: {{ quote $domain }}}
            - {name: HOSTS, value: {{ include "tidemark.serviceHosts" . | quote }}}
            - {name: ADMIN, value: {{ quote .Values.accounts.admin }}}
            - {name: ADMITS_ANONYMOUS, value: {{ include "tidemark.preparing" . | quote }}}
            - {name: BROKERS_TRUST_GENERATED_CA, value: {{ hasKey $generated "tls-client" | quote }}}
          resources:
            requests: {cpu: 100m, memory: 64Mi}
            limits: {memory: 64Mi}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            {{- range $volume := concat (list "api" "tls-client") (keys $read | sortAlpha) }}
            - {name: {{ $volume }}, mountPath: /run/tidemark/{{ $volume }}, readOnly: true}
            {{- end }}
      volumes:
        - {name: tmp, emptyDir: {medium: Memory}}
        - name: api
          projected:
            sources:
              - serviceAccountToken: {path: token, expirationSeconds: 600}
              - configMap: {name: kube-root-ca.crt}
        - name: tls-client
          secret: {secretName: {{ quote $client }}, optional: true, items: [{key: ca.crt, path: ca.crt}]}
        {{- range $volume, $secret := $read }}
        - name: {{ $volume }}
          secret: {secretName: {{ quote $secret }}, optional: true}
        {{- end }}
{{- end }}
{{- end }}
