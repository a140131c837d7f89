---
# Source: paddock/templates/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: "paddock"
  labels:
    app.kubernetes.io/name: paddock
    app.kubernetes.io/instance: "paddock"
spec:
  podSelector:
    matchLabels: {app: "paddock"}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 2888, protocol: TCP}, {port: 3888, protocol: TCP}, {port: 8080, protocol: TCP}]
      from:
        - podSelector:
            matchLabels: {app: "paddock"}
    - ports:
        - {port: 2181, protocol: TCP}
    - ports: [{port: 7000, protocol: TCP}]

---
# Source: paddock/templates/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: "paddock"
  labels:
    app.kubernetes.io/name: paddock
    app.kubernetes.io/instance: "paddock"
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: "paddock"}

---
# Source: paddock/templates/services.yaml
apiVersion: v1
kind: Service
metadata:
  name: "paddock"
  labels:
    app: "paddock"
    app.kubernetes.io/component: servers
    app.kubernetes.io/name: paddock
    app.kubernetes.io/instance: "paddock"
spec:
  # The servers must find each other before they are ready.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: "paddock"}
  ports:
    - {name: client, port: 2181}
    - {name: quorum, port: 2888}
    - {name: election, port: 3888}
    - {name: metrics, port: 7000}
---
# Source: paddock/templates/services.yaml
apiVersion: v1
kind: Service
metadata:
  name: "paddock-client"
  labels:
    app: "paddock"
    app.kubernetes.io/name: paddock
    app.kubernetes.io/instance: "paddock"
spec:
  type: ClusterIP
  selector: {app: "paddock"}
  ports:
    - {name: client, port: 2181}

---
# Source: paddock/templates/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: "paddock"
  labels:
    app: "paddock"
    app.kubernetes.io/name: paddock
    app.kubernetes.io/instance: "paddock"
  annotations:
    paddock/voters: "3"
spec:
  serviceName: "paddock"
  replicas: 3
  # No server is ready before a quorum runs. Updates still replace one pod at a time.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: "paddock"}
  template:
    metadata:
      labels:
        app: paddock
        app.kubernetes.io/instance: paddock
        app.kubernetes.io/name: paddock
      annotations:
        kubectl.kubernetes.io/default-container: paddock
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 60
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app: paddock
                topologyKey: kubernetes.io/hostname
      initContainers:
        # Cluster DNS may cache a pod's previous address for 30 s. If this pod were ready before that, a rolling update would stop
        # the next server while the others cannot reach this one.
        - name: wait-for-dns
          image: "paddock"
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          command:
            - bash
            - -c
            - |
              trap exit TERM
              until getent ahosts "$HOSTNAME.$SERVICE" | grep -q "^$POD_IP "; do
                ((SECONDS < 45)) || { echo "$HOSTNAME.$SERVICE does not resolve to $POD_IP. The server starts anyway."; break; }
                sleep 1
              done
          env:
            - {name: SERVICE, value: "paddock"}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 500m
              memory: 1Gi
      containers:
        - name: paddock
          image: "paddock"
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          env:
            - {name: ZOO_MY_ID, value: ordinal}
            - name: ZOO_SERVERS
              value: >-
                server.1=paddock-0.paddock:2888:3888;2181
                server.2=paddock-1.paddock:2888:3888;2181
                server.3=paddock-2.paddock:2888:3888;2181
            - {name: ZOO_DATA_LOG_DIR, value: /data}
            - {name: ZOO_AUTOPURGE_PURGEINTERVAL, value: "24"}
            - {name: ZOO_INIT_LIMIT, value: "5"}
            - {name: ZOO_SYNC_LIMIT, value: "2"}
            - {name: ZOO_TICK_TIME, value: "2000"}
            - {name: ZOO_CFG_EXTRA, value: "metricsPort=7000 quorumListenOnAllIPs=true"}
            # Empty servers start a new ensemble only when all are present. Two pods with new volumes then wait for the one that has data.
            - {name: SERVER_JVMFLAGS, value: "-Dpaddock.newEnsembleWaitMs=-1"}
          ports:
            - {name: client, containerPort: 2181}
            - {name: quorum, containerPort: 2888}
            - {name: election, containerPort: 3888}
            - {name: metrics, containerPort: 7000}
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 500m
              memory: 1Gi
          # /livez also passes while the data loads and without a quorum, because a restart helps with neither.
          startupProbe:
            httpGet: {path: /livez, port: metrics}
            failureThreshold: 60
            periodSeconds: 2
            timeoutSeconds: 2
          livenessProbe:
            httpGet: {path: /livez, port: metrics}
            failureThreshold: 6
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 5
            timeoutSeconds: 5
          lifecycle:
            # The client Service drops the pod meanwhile. On SIGTERM the server hands over its leadership and its clients.
            preStop:
              exec: {command: [sleep, "5"]}
          volumeMounts:
            - mountPath: /data
              name: data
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
          requests: {storage: "10Gi"}
