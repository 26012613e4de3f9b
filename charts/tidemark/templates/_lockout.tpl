{{/* Fails if this render would lock out brokers that can connect now, or cannot know whether it would. */}}
{{- define "tidemark.requireClientsKept" -}}
{{- if include "tidemark.online" . -}}
  {{- if not .Values.lockOutClients -}}
    {{- include "tidemark.requireSameCredentials" . -}}
  {{- end -}}
  {{- include "tidemark.requireAnonymousClosed" . -}}
{{- else if and (include "tidemark.generatedSecrets" . | fromYaml) (not .Values.useExistingSecrets) -}}
  {{- fail `Helm cannot see the cluster, as in "helm template" and Argo CD, so it cannot check whether new certificates and accounts would lock out the brokers. Choose one of these:
  - Create the chart's Secrets once, and set useExistingSecrets=true. See "Argo CD and helm template" in docs/operating/kubernetes.md, which also covers a release that runs without TLS or accounts.
  - Name your own Secrets in tls.client.secretName, tls.raft.secretName, tls.http.secretName and accounts.secretName.
  - Run without TLS and accounts: set allowAnyoneToChangeOffsets=true.
For a preview of "helm install" or "helm upgrade", use --dry-run=server` -}}
{{- end -}}
{{- end }}

{{/* Not empty if a node's volume exists, which it also does after "helm uninstall". */}}
{{- define "tidemark.hasVolumes" -}}
{{- range $i := until (int .Values.replicas) -}}
  {{- if lookup "v1" "PersistentVolumeClaim" $.Release.Namespace (printf "data-%s-%d" (include "tidemark.fullname" $) $i) }}true{{ end -}}
{{- end -}}
{{- end }}

{{/* Takes a list of the root context and a Secret's name. Not empty if anonymous may change offsets in its accounts file. */}}
{{- define "tidemark.admitsAnonymous" -}}
{{- $file := lookup "v1" "Secret" (first .).Release.Namespace (last .) | dig "data" "accounts.conf" "" | b64dec -}}
{{ regexFind `(?m)^[ \t]*anonymous\.(brokers[ \t]*=[ \t]*[^\s#]+|[^=\s]*@[^=\s]*[ \t]*=[ \t]*(COMMIT|ADMIN))` $file | trim }}
{{- end }}

{{/* The nodes would not start with such a file. */}}
{{- define "tidemark.requireAnonymousClosed" -}}
{{- $secret := (include "tidemark.secrets" . | fromYaml).accounts -}}
{{- if and $secret (not .Values.allowAnyoneToChangeOffsets) (not (include "tidemark.requiresCertificate" .)) -}}
  {{- with include "tidemark.admitsAnonymous" (list . $secret) -}}
    {{- fail (printf `the line %s in the Secret %s lets any pod change offsets. Give all brokers and applications their accounts, and then remove that line; see "Close an open release" in docs/operating/kubernetes.md. Or stay open, with --set allowAnyoneToChangeOffsets=true` . $secret) -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{- define "tidemark.requireSameCredentials" -}}
{{- $name := include "tidemark.fullname" . -}}
{{- $namespace := .Release.Namespace -}}
{{- $secrets := include "tidemark.secrets" . | fromYaml -}}
{{- $generated := include "tidemark.generatedSecrets" . | fromYaml -}}
{{- /* While the volumes are being changed, the pods run without their StatefulSet. */ -}}
{{- $pod := lookup "apps/v1" "StatefulSet" $namespace $name | dig "spec" "template" "spec" (lookup "v1" "Pod" $namespace (print $name "-0")).spec -}}
{{- $mounted := dict -}}
{{- range ($pod | default dict).volumes -}}
  {{- $_ := set $mounted .name (dig "secret" "secretName" "" .) -}}
{{- end -}}
{{- $added := list -}}
{{- if or $pod (include "tidemark.hasVolumes" .) -}}
  {{- range $volume, $protection := dict "tls-client" "TLS on the client port" "tls-raft" "TLS on the Raft port" "accounts" "accounts" -}}
    {{- $old := get $mounted $volume -}}
    {{- $new := get $secrets $volume -}}
    {{- if hasKey $generated $volume -}}
      {{- $kept := or (lookup "v1" "Secret" $namespace $new) (lookup "v1" "Secret" $namespace (print $new "-ca")) -}}
      {{- if and $old (ne $old $new) -}}
        {{- fail (printf "the nodes use the Secret %s for %s, but the values no longer name it, so the chart would replace it and lock out the brokers. Set %s.secretName=%s" $old $protection (replace "-" "." $volume) $old) -}}
      {{- else if and $old (not $kept) -}}
        {{- fail (printf `the nodes use the Secret %s, which no longer exists, and a new one would lock out the brokers. Restore it, or see "Replace lost or stolen credentials" in docs/operating/kubernetes.md` $old) -}}
      {{- else if not (ternary $old $kept (not (empty $pod))) -}}
        {{- $added = append $added $protection -}}
        {{- if and (eq $volume "accounts") $kept (include "tidemark.preparing" $) (not (include "tidemark.admitsAnonymous" (list $ $new))) -}}
          {{- fail (printf `the Secret %s is left from an earlier revision, and would lock out brokers that have no account yet. Add the line anonymous.*@*=ADMIN to it; see "Change the accounts" in docs/operating/kubernetes.md` $new) -}}
        {{- end -}}
      {{- end -}}
    {{- else if and (not $new) (eq $old (include "tidemark.generatedName" (list $ $volume))) -}}
      {{- fail (printf `these values would turn off %s, which the brokers or nodes use now. To admit clients without credentials too, set allowAnyoneToChangeOffsets=true together with prepareToClose=true. After that rollout, add the line anonymous.*@*=ADMIN to the accounts file, if there is one; see "Change the accounts" in docs/operating/kubernetes.md. To turn it off anyway, set lockOutClients=true` $protection) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- if and $added (not (include "tidemark.preparing" .)) -}}
  {{- fail (printf `%s without %s. This chart turns that on by default, which would cut the brokers off. Nothing was changed. Run the command again with one of these:
  - To stay as you are, and let any pod that reaches an unprotected port change all offsets:
      --set allowAnyoneToChangeOffsets=true
  - To close the ports, follow "Close an open release" in docs/operating/kubernetes.md. Its first step keeps admitting the brokers:
      --set allowAnyoneToChangeOffsets=true,prepareToClose=true
%s` (ternary "the nodes run" "the nodes' volumes exist, but no generated Secret does, so the nodes probably ran" (not (empty $pod))) (join " and without " $added) (ternary "" `If you have lost the Secrets of a closed release instead, see "Replace lost or stolen credentials" on that page.` (not (empty $pod)))) -}}
{{- end -}}
{{- end }}
