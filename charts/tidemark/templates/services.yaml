# Gives each pod its name.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "tidemark.headless" . }}
  namespace: {{ quote .Release.Namespace }}
  labels:
    {{- include "tidemark.labels" . | nindent 4 }}
    app.kubernetes.io/component: headless
spec:
  clusterIP: None
  # Nodes must find each other before they can become ready.
  publishNotReadyAddresses: true
  selector: {{- include "tidemark.nodeLabels" . | nindent 4 }}
  ports:
    - {name: client, port: 10911, targetPort: client}
    - {name: raft, port: 10912, targetPort: raft}
    - {name: http, port: 10913, targetPort: http}
---
# Any ready node, for the web page and for tools that take one address.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "tidemark.fullname" . }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "tidemark.labels" . | nindent 4 }}
spec:
  selector: {{- include "tidemark.nodeLabels" . | nindent 4 }}
  ports:
    - {name: client, port: 10911, targetPort: client}
    - {name: http, port: 10913, targetPort: http}
