{{- /*
The nodes never bootstrap by themselves, so lost volumes cannot turn into an empty cluster. This is not a post-install
hook: with --wait, Helm runs hooks after the pods are ready, and the pods wait for this Job.
An upgrade cannot tell a cluster that never formed from one that was bootstrapped by hand and then lost its volumes, so it
leaves the decision to the operator; see NOTES.txt.
*/ -}}
{{- if include "tidemark.bootstraps" . }}
{{- include "tidemark.requireFirstInstallation" . }}
{{- $secrets := include "tidemark.clientSecrets" (list . "admin") }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "tidemark.fullname" . }}-bootstrap
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "tidemark.labels" . | nindent 4 }}
spec:
  backoffLimit: 3
  template:
    metadata:
      labels:
        {{- include "tidemark.instanceLabels" . | nindent 8 }}
        app.kubernetes.io/component: bootstrap
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- include "tidemark.pod" . | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: bootstrap
          {{- include "tidemark.container" . | nindent 10 }}
          command:
            - sh
            - -c
            - |
              if [ "$UPGRADED" = true ]; then
                echo 'A rollback created this Job again, so it does not bootstrap. If the nodes are empty, see docs/operating/kubernetes.md.'
              else
                exec tidemark cluster form --execute --timeout {{ int .Values.bootstrap.timeoutSeconds }}
              fi
          env:
            {{- include "tidemark.clientEnvironment" (list . "admin") | nindent 12 }}
            - name: UPGRADED
              valueFrom:
                configMapKeyRef: {name: {{ include "tidemark.fullname" . }}-upgraded, key: upgraded, optional: true}
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {memory: 256Mi}
          volumeMounts: {{- include "tidemark.volumeMounts" $secrets | nindent 12 }}
      volumes: {{- include "tidemark.volumes" $secrets | nindent 8 }}
{{- end }}
