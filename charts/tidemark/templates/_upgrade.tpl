{{/*
Fails if the values would delete the pods of members, which can cost the cluster its majority. Helm cannot ask Tidemark
for its members, so the operator lists the removed ones. "lookup" finds nothing in a plain "helm template".
*/}}
{{- define "tidemark.requireMembersKept" -}}
{{- $name := include "tidemark.fullname" . -}}
{{- $replicas := int .Values.replicas -}}
{{- $removed := .Values.removedMembers | default list -}}
{{- range $i := until $replicas -}}
  {{- if has (printf "%s-%d" $name $i) $removed -}}
    {{- fail (printf "removedMembers lists %s-%d, which replicas=%d keeps; take it off the list" $name $i $replicas) -}}
  {{- end -}}
{{- end -}}
{{- if .Release.IsUpgrade -}}
  {{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
  {{- $deleted := list -}}
  {{- range $i := untilStep $replicas (int (dig "spec" "replicas" 0 $running)) 1 -}}
    {{- $pod := printf "%s-%d" $name $i -}}
    {{- if not (has $pod $removed) -}}
      {{- $deleted = append $deleted $pod -}}
    {{- end -}}
  {{- end -}}
  {{- if $deleted -}}
    {{- fail (printf "replicas=%d would delete the pods %s. First run 'tidemark member remove POD --execute' for each, then list them in removedMembers; see docs/operating/kubernetes.md" $replicas (join ", " $deleted)) -}}
  {{- end -}}
  {{- if not $running -}}
    {{- $labels := include "tidemark.nodeLabels" . | fromYaml -}}
    {{- range (lookup "apps/v1" "StatefulSet" .Release.Namespace "").items -}}
      {{- if deepEqual (dig "spec" "selector" "matchLabels" dict .) $labels -}}
        {{- fail (printf "the name %s would delete the StatefulSet %s and all its pods; set fullnameOverride=%s" $name .metadata.name .metadata.name) -}}
      {{- end -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end }}
