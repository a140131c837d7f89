{{- if .Values.backup.claimName }}
{{- $name := include "paddock.name" . }}
{{- $backup := .Values.backup }}
{{- $pod := int $backup.pod }}
{{- if ge $pod (int .Values.replicas) }}
{{- fail (printf "backup.pod is %d, but the pods have the ordinals 0 to %d." $pod (sub .Values.replicas 1)) }}
{{- else if .Values.storage.ephemeral }}
{{- fail "backup.claimName needs persistent volumes, because the job reads a server's volume. Remove it or storage.ephemeral." }}
{{- end }}
{{- $host := printf "%s-%d.%s" $name $pod (include "paddock.headlessName" .) -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-backup
  labels:
    {{- include "paddock.labels" . | nindent 4 }}
data:
  # paddock backup reads the files from dataDir, and asks the server which transactions are committed.
  zoo.cfg: |
    dataDir=/data
    dataLogDir={{ include "paddock.logDirectory" . }}
    tickTime={{ .Values.config.tickTime | default 2000 | include "paddock.configValue" }}
    syncLimit={{ .Values.config.syncLimit | default 2 | include "paddock.configValue" }}
    server.{{ add1 $pod }}={{ $host }}:2888:3888
    {{- if include "paddock.plaintext" . }}
    clientPort=2181
    clientPortAddress={{ $host }}
    {{- else }}
    secureClientPort=2281
    secureClientPortAddress={{ $host }}
    {{- end }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}-backup
  labels:
    {{- include "paddock.labels" . | nindent 4 }}
spec:
  schedule: {{ quote $backup.schedule }}
  {{- /* Absent otherwise, so that an upgrade does not undo or conflict with "kubectl patch". */}}
  {{- if or $backup.suspend .Values.stopped }}
  suspend: true
  {{- end }}
  concurrencyPolicy: Forbid
  jobTemplate:
    metadata:
      labels:
        app: {{ $name }}-backup
        {{- include "paddock.labels" . | nindent 8 }}
    spec:
      backoffLimit: 2
      activeDeadlineSeconds: {{ int $backup.deadlineSeconds }}
      template:
        {{- $args := list "take" (print "/backup/" $name) "--keep" (int $backup.keep | toString) }}
        {{- include "paddock.jobPod" (dict "root" . "pod" $pod "args" $args "resources" $backup.resources "heapMb" 256 "readOnly" true) | nindent 8 }}
{{- end }}
