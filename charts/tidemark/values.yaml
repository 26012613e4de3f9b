# See docs/operating/kubernetes.md.

# For "condition: tidemark.enabled" in a parent chart. This chart does not read it.
enabled: true

image:
  # No image is published. Build the Dockerfile and push the image to your registry.
  repository: tidemark
  # The default is the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of Secrets.
  pullSecrets: []

# The number of nodes. Changing it later does not change the cluster's members.
replicas: 3
# The pods that a lower "replicas" may delete. List a pod only after "tidemark member remove".
removedMembers: []

# The name of the StatefulSet. It is part of each node's name and address, so it cannot change after installation.
fullnameOverride: ""
clusterDomain: cluster.local

bootstrap:
  # Whether the first "helm install" runs a Job that bootstraps the cluster. "helm upgrade", "helm template" and Argo CD
  # never do. Turn it off before a restore.
  enabled: true
  # For each of the Job's attempts.
  timeoutSeconds: 600

backup:
  # An existing PersistentVolumeClaim, on other storage than the nodes'. It turns on a CronJob that writes backups there.
  claimName: ""
  schedule: "0 * * * *"
  # How many backups to keep.
  keep: 48

# Keeps the pods and their volumes but runs no node, for "tidemark restore" and "tidemark recover".
maintenance: false

# Any other key of conf/tidemark.conf, such as "brokerName: broker-a". Pass a password through extraEnv instead.
settings: {}

# text or json, on standard output.
logFormat: text
# A size such as 2g, or a share of the memory limit. The default is the image's share.
heap: ""
javaOptions: ""
# Further variables of the nodes, as in a pod's "env".
extraEnv: []

resources:
  requests:
    cpu: "1"
    memory: 2Gi
  # No CPU limit: a throttled leader misses heartbeats.
  limits:
    memory: 2Gi

persistence:
  size: 10Gi
  # The default is the Kubernetes cluster's default class.
  storageClass: ""

# Generates no certificates or accounts, and lets the nodes start with open ports. Unless you name Secrets below, any pod
# can then change all offsets.
allowAnyoneToChangeOffsets: false
# With allowAnyoneToChangeOffsets, generates certificates and accounts but still admits clients that have none.
prepareToClose: false
# Mounts the generated Secrets but never creates one. For "helm template" and Argo CD, which cannot see whether they exist.
useExistingSecrets: false
# Skips the checks that the brokers can still connect after this installation or upgrade.
lockOutClients: false

# Each secretName replaces a port's generated certificate. The Secret has the keys tls.crt, tls.key (PKCS #8) and ca.crt.
tls:
  client:
    secretName: ""
    # Whether clients must present a certificate from ca.crt. Needs secretName. The chart then generates no accounts.
    requireCertificate: false
  raft:
    secretName: ""
  http:
    secretName: ""

accounts:
  # Replaces the generated accounts: a Secret with the keys accounts.conf and admin.secret, which is the secret key of
  # the account below.
  secretName: ""
  # An account with ADMIN on *@*, for the bootstrap Job and for "tidemark" in the pods.
  admin: ops

serviceMonitor:
  enabled: false
  interval: 15s
  labels: {}
  # Needed with accounts.secretName: a Secret with the keys username and password.
  basicAuthSecretName: ""

# The alerts of monitoring/alerts.yml, for this release only. Needs serviceMonitor.enabled.
prometheusRule:
  enabled: false
  labels: {}
  # Names of alerts to leave out, for example to replace one with a rule of your own.
  disabledAlerts: []

# monitoring/grafana-dashboard.json, as a ConfigMap for Grafana's sidecar.
grafanaDashboard:
  enabled: false
  # In addition to grafana_dashboard: "1".
  labels: {}
  annotations: {}

podDisruptionBudget:
  enabled: true

antiAffinity:
  # "required" never puts two nodes into one topology domain. Use "preferred" in a test cluster with few hosts.
  mode: required
  topologyKey: kubernetes.io/hostname

# Set to null where the platform assigns user IDs.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault

podLabels: {}
podAnnotations: {}
nodeSelector: {}
tolerations: []
topologySpreadConstraints: []
priorityClassName: ""
