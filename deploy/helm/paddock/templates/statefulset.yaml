{{- $name := include "paddock.name" . }}
{{- $volumes := include "paddock.dataVolumes" . | fromYaml }}
{{- $claims := .Values.storage.ephemeral | default false | ternary dict (deepCopy $volumes) }}
{{- if .Values.storage.existingClaim }}{{ $_ := unset $claims "data" }}{{ end }}
{{- include "paddock.checkValues" . }}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- $change := dict "root" $ "live" . "claims" $claims }}
{{- include "paddock.checkScaling" $change }}
{{- include "paddock.checkClientPorts" $change }}
{{- include "paddock.checkStorage" $change }}
{{- else }}
{{- include "paddock.checkOrphans" . }}
{{- end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ quote $name }}
  labels:
    app: {{ quote $name }}
    {{- include "paddock.labels" . | nindent 4 }}
  annotations:
    paddock/voters: {{ include "paddock.voters" . | quote }}
spec:
  serviceName: {{ include "paddock.headlessName" . | quote }}
  replicas: {{ if .Values.stopped }}0{{ else }}{{ int .Values.replicas }}{{ end }}
  # No server is ready before a quorum runs. Updates still replace one pod at a time.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: {{ quote $name }}}
  template:
    metadata:
      labels:
        {{- merge (dict "app" $name) (include "paddock.labels" . | fromYaml) .Values.podLabels | toYaml | nindent 8 }}
      annotations:
        {{- merge (dict) (.Values.podAnnotations | default dict) (dict "kubectl.kubernetes.io/default-container" "paddock") | toYaml | nindent 8 }}
    spec:
      {{- include "paddock.pod" . | nindent 6 }}
      terminationGracePeriodSeconds: 60
      affinity:
        {{- with .Values.nodeAffinity }}
        nodeAffinity: {{- toYaml . | nindent 10 }}
        {{- end }}
        podAntiAffinity:
          {{- $term := dict "topologyKey" .Values.antiAffinityTopologyKey "labelSelector" (dict "matchLabels" (dict "app" $name)) }}
          {{- if eq .Values.antiAffinity "required" }}
          requiredDuringSchedulingIgnoredDuringExecution: {{- list $term | toYaml | nindent 12 }}
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm: {{- toYaml $term | nindent 16 }}
          {{- end }}
      {{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- if or (gt (int .Values.replicas) 1) .Values.initContainers }}
      initContainers:
        {{- if gt (int .Values.replicas) 1 }}
        # Cluster DNS may cache a pod's previous address for 30 s. If this pod were ready before that, a rolling update would stop
        # the next server while the others cannot reach this one.
        - name: wait-for-dns
          {{- include "paddock.container" . | nindent 10 }}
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
            - {name: SERVICE, value: {{ include "paddock.headlessName" . | quote }}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
          resources: {{- toYaml .Values.resources | nindent 12 }}
        {{- end }}
        {{- with .Values.initContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- end }}
      containers:
        - name: paddock
          {{- include "paddock.container" . | nindent 10 }}
          env:
            {{- include "paddock.serverEnv" . | nindent 12 }}
          ports:
            {{- range $port, $number := include "paddock.clientPorts" . | fromYaml }}
            - {name: {{ $port }}, containerPort: {{ $number }}}
            {{- end }}
            - {name: quorum, containerPort: 2888}
            - {name: election, containerPort: 3888}
            - {name: metrics, containerPort: 7000}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          # /livez also passes while the data loads and without a quorum, because a restart helps with neither.
          startupProbe:
            {{- $timing := dict "periodSeconds" 2 "timeoutSeconds" 2 "failureThreshold" 60 }}
            {{- include "paddock.probe" (dict "path" "/livez" "defaults" $timing "values" .Values.startupProbe) | nindent 12 }}
          livenessProbe:
            {{- $timing = dict "periodSeconds" 10 "timeoutSeconds" 5 "failureThreshold" 6 }}
            {{- include "paddock.probe" (dict "path" "/livez" "defaults" $timing "values" .Values.livenessProbe) | nindent 12 }}
          readinessProbe:
            {{- $timing = dict "periodSeconds" 5 "timeoutSeconds" 5 }}
            {{- include "paddock.probe" (dict "path" "/readyz" "defaults" $timing "values" .Values.readinessProbe) | nindent 12 }}
          lifecycle:
            # The client Service drops the pod meanwhile. On SIGTERM the server hands over its leadership and its clients.
            preStop:
              exec: {command: [sleep, "5"]}
          volumeMounts:
            {{- include "paddock.serverMounts" . | nindent 12 }}
      volumes:
        {{- range $volume, $claim := $volumes }}
        {{- if $claim.existingClaim }}
        - {name: {{ $volume }}, persistentVolumeClaim: {claimName: {{ quote $claim.existingClaim }}}}
        {{- else if $.Values.storage.ephemeral }}
        - {name: {{ $volume }}, emptyDir: {}}
        {{- end }}
        {{- end }}
        {{- include "paddock.serverVolumes" . | nindent 8 }}
  {{- with $claims }}
  volumeClaimTemplates:
    {{- range $volume, $claim := . }}
    - metadata:
        name: {{ $volume }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $claim.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ quote $claim.size }}}
    {{- end }}
  {{- end }}
