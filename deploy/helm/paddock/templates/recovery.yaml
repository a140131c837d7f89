{{- if not (kindIs "invalid" (.Values.recovery).pod) }}
{{- $name := include "paddock.name" . }}
{{- $pod := int .Values.recovery.pod }}
{{- $replicas := int .Values.replicas }}
{{- $step := .Values.recovery.step | default "preview" }}
{{- /* A rollback would run the job of an installation again. Unlike "helm install", "helm template" looks nothing up. */}}
{{- if or .Release.IsUpgrade (lookup "v1" "PersistentVolumeClaim" .Release.Namespace "") }}
{{- fail "recovery.pod must not become part of a release. Render the job with helm template --show-only templates/recovery.yaml." }}
{{- else if or (eq $replicas 1) .Values.storage.ephemeral }}
{{- fail "A recovery needs an ensemble with persistent volumes. For a single server, restore a backup." }}
{{- else if ge $pod $replicas }}
{{- fail (printf "recovery.pod is %d, but the pods have the ordinals 0 to %d." $pod (sub $replicas 1)) }}
{{- else if not .Values.stopped }}
{{- fail "A recovery needs stopped servers. Upgrade the release with stopped=true first." }}
{{- else if and (ne $step "inspect") (ne (include "paddock.voters" . | int) $replicas) }}
{{- fail (printf "After a recovery all %d servers vote. Run kubectl delete statefulset %s, which keeps the volumes, and upgrade the release with voters=null first." $replicas $name) }}
{{- end }}
{{- /* The members stay the same, because each pod writes its zoo.cfg from the environment. */}}
{{- $recover := list "paddock" "recover" "--voters" (untilStep 1 (add1 $replicas | int) 1 | join ",") }}
{{- $command := get (dict "inspect" (list "paddock" "inspect") "preview" $recover "apply" (append $recover "--apply")) $step -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-recovery
  labels:
    {{- include "paddock.labels" . | nindent 4 }}
spec:
  backoffLimit: 0
  activeDeadlineSeconds: {{ int .Values.backup.deadlineSeconds }}
  template:
    metadata:
      labels:
        # All jobs have this app label. The NetworkPolicy lets them ask a server that still runs.
        {{- merge (dict "app" (print $name "-backup")) (include "paddock.labels" . | fromYaml) .Values.podLabels | toYaml | nindent 8 }}
      {{- /* The job runs with a server's configuration, which an injector may complete because of a label or an annotation. */}}
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- include "paddock.pod" . | nindent 6 }}
      restartPolicy: Never
      # The entry point derives the server's ID from it.
      hostname: {{ $name }}-{{ $pod }}
      {{- with .Values.initContainers }}
      initContainers: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: recovery
          {{- include "paddock.container" . | nindent 10 }}
          args:
            {{- range concat $command (.Values.recovery.args | default list) }}
            - {{ kindIs "string" . | ternary . (toJson .) | include "paddock.literal" }}
            {{- end }}
          env:
            {{- with include "paddock.heapMb" . }}
            - {name: ZK_CLIENT_HEAP, value: {{ quote . }}}
            {{- end }}
            {{- include "paddock.serverEnv" . | nindent 12 }}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            {{- include "paddock.serverMounts" . | nindent 12 }}
      volumes:
        {{- range $volume, $_ := include "paddock.dataVolumes" . | fromYaml }}
        - {name: {{ $volume }}, persistentVolumeClaim: {claimName: {{ $volume }}-{{ $name }}-{{ $pod }}}}
        {{- end }}
        {{- include "paddock.serverVolumes" . | nindent 8 }}
{{- end }}
