# The manual is docs/deploy/kubernetes.md.

# Build the image from deploy/container/Containerfile, push it, and name it here with its tag.
image: paddock
imagePullSecrets: []

# The name of the StatefulSet and the prefix of all other names. Default: RELEASE-paddock, or RELEASE if that contains "paddock".
fullnameOverride: ""

# The number of servers. Change it by one per upgrade. A single server runs standalone and cannot be scaled.
replicas: 3

# Keys of zoo.cfg. A change restarts the servers one at a time.
config:
  tickTime: 2000
  initLimit: 5
  syncLimit: 2
  autopurge.purgeInterval: 24

# At most two thirds of the memory limit.
heapMb: 680
resources:
  requests: {cpu: 500m, memory: 1Gi}
  limits: {memory: 1Gi}

# One JVM option per item, such as -Djute.maxbuffer=4194304.
jvmFlags: []

# Each server's volume. Kubernetes cannot change these values in an existing StatefulSet.
storage:
  size: 10Gi
  # Empty means the cluster's default class.
  className: ""

tls:
  # A Secret with tls.crt, tls.key and ca.crt. Setting it opens port 2281 for TLS clients.
  secretName: ""
  # Keeps port 2181 open for plaintext clients.
  plaintextClients: false
  # TLS between the servers: none, accept, prefer or require. A running ensemble must go through them in this order.
  quorum: require

# A ServiceMonitor needs the Prometheus Operator.
serviceMonitor:
  enabled: false
  interval: 15s
  # The labels by which your Prometheus selects ServiceMonitors.
  labels: {}

backup:
  # An existing PersistentVolumeClaim for the backups. Setting it creates the CronJob.
  claimName: ""
  schedule: "*/10 * * * *"
  # Takes no backups. Set it while a new ensemble waits for a restore from the same volume.
  suspend: false
  # The number of full backups to keep, with their increments.
  keep: 14
  # The ordinal of the pod whose data is copied.
  pod: 0
  deadlineSeconds: 3600
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 512Mi}

# Only for "helm template --show-only templates/restore.yaml".
restore:
  # The ordinal of the pod whose volume is restored.
  pod: null
  # Options of "zkBackup.sh restore", such as [--time, "2026-12-21T14:30:00Z"].
  args: []

# "preferred" spreads the servers over nodes where possible. "required" leaves a pod pending instead of sharing a node.
antiAffinity: preferred
antiAffinityTopologyKey: kubernetes.io/hostname

# The remaining values have the form of the Kubernetes fields of the same name.
nodeSelector: {}
nodeAffinity: {}
tolerations: []
topologySpreadConstraints: []
priorityClassName: ""
podLabels: {}
podAnnotations: {}
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  # Otherwise each mount changes every file, and zkBackup.sh takes that for replaced data.
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
