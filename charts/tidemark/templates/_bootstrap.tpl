{{/*
Not empty if this render may bootstrap. That needs a first installation, and Helm must see that it is one: every sync of Argo CD
looks like an installation, and volumes that exist either have a cluster or have lost it.
*/}}
{{- define "tidemark.bootstraps" -}}
{{- if and .Values.bootstrap.enabled .Release.IsInstall (not .Values.maintenance) -}}
  {{- if and (include "tidemark.online" .) (not (include "tidemark.hasVolumes" .)) }}true{{ end -}}
{{- end -}}
{{- end }}

{{/* Fails if an earlier installation has left something behind, but not its volumes. */}}
{{- define "tidemark.requireFirstInstallation" -}}
{{- $left := "" -}}
{{- $record := printf "%s-upgraded" (include "tidemark.fullname" .) -}}
{{- if lookup "v1" "ConfigMap" .Release.Namespace $record -}}
  {{- $left = print "ConfigMap " $record -}}
{{- end -}}
{{- if not .Values.useExistingSecrets -}}
  {{- range include "tidemark.generatedSecrets" . | fromYaml -}}
    {{- if lookup "v1" "Secret" $.Release.Namespace . -}}
      {{- $left = print "Secret " . -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- if $left -}}
  {{- $kinds := ternary "configmap" "secret,configmap" (not (empty .Values.useExistingSecrets)) -}}
  {{- fail (printf "the %s is left from an earlier installation whose volumes are gone, and a bootstrap would replace that cluster with an empty one. To restore a backup, add --set bootstrap.enabled=false. To start without offsets, first delete what the chart has generated: kubectl delete %s --namespace %s --selector tidemark.io/generated-for=%s" $left $kinds .Release.Namespace .Release.Name) -}}
{{- end -}}
{{- end }}
