# An ensemble of three members that lose no more than one at a time:
#   kubectl apply -f deploy/kubernetes/paddock.yaml
# Clients connect to paddock-client:2181. Build the image first (deploy/container/Containerfile) and name it below.
apiVersion: v1
kind: Service
metadata:
  name: paddock
  labels: {app: paddock}
spec:
  # The members among themselves: also before they are ready, or none would ever be.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: paddock}
  ports:
    - {name: client, port: 2181}
    - {name: quorum, port: 2888}
    - {name: election, port: 3888}
---
apiVersion: v1
kind: Service
metadata:
  name: paddock-client
  labels: {app: paddock}
spec:
  selector: {app: paddock}
  ports:
    - {name: client, port: 2181}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: paddock
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: paddock}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: paddock
  labels: {app: paddock}
spec:
  serviceName: paddock
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: paddock}
  template:
    metadata:
      labels: {app: paddock}
    spec:
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        # Otherwise each start changes every file, and zkBackup.sh takes that for replaced data.
        fsGroupChangePolicy: OnRootMismatch
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: paddock}
      containers:
        - name: paddock
          image: paddock
          env:
            - {name: ZOO_MY_ID, value: ordinal}
            - name: ZOO_SERVERS
              value: >-
                server.1=paddock-0.paddock:2888:3888;2181
                server.2=paddock-1.paddock:2888:3888;2181
                server.3=paddock-2.paddock:2888:3888;2181
            # The client port above. The probes then need not read zoo.cfg.
            - {name: ZOO_PROBE_PORT, value: "2181"}
            - {name: ZOO_DATA_LOG_DIR, value: /data}
            - {name: ZOO_CFG_EXTRA, value: quorumListenOnAllIPs=true}
            - {name: ZOO_AUTOPURGE_PURGEINTERVAL, value: "24"}
            # Two thirds of the memory below.
            - {name: ZK_SERVER_HEAP, value: "680"}
          ports:
            - {name: client, containerPort: 2181}
            - {name: quorum, containerPort: 2888}
            - {name: election, containerPort: 3888}
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
          startupProbe:
            exec: {command: [/opt/paddock/deploy/container/probe.sh, alive]}
            periodSeconds: 2
            failureThreshold: 150 # Five minutes for a large database.
          livenessProbe:
            exec: {command: [/opt/paddock/deploy/container/probe.sh, alive]}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            exec: {command: [/opt/paddock/deploy/container/probe.sh, serving]}
            periodSeconds: 5
            timeoutSeconds: 5
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: conf, mountPath: /conf}
            - {name: logs, mountPath: /logs}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: conf, emptyDir: {}}
        - {name: logs, emptyDir: {}}
        - {name: tmp, emptyDir: {}}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
