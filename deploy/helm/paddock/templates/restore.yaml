{{- if not (kindIs "invalid" .Values.restore.pod) }}
{{- if .Release.IsUpgrade }}
{{- fail "restore.pod must not become part of a release. Render the job with helm template --show-only templates/restore.yaml." }}
{{- end }}
{{- $_ := required "restore.pod needs backup.claimName." .Values.backup.claimName }}
{{- /* The job's zoo.cfg names only one server, so the tool cannot find out whether the others still serve. */}}
{{- if not .Values.stopped }}
{{- fail "A restore needs stopped servers, because one restored server could erase the writes of the others. Upgrade the release with stopped=true first." }}
{{- end }}
{{- $name := include "paddock.name" . }}
{{- $pod := int .Values.restore.pod -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-restore-{{ $pod }}
  labels:
    {{- include "paddock.labels" . | nindent 4 }}
spec:
  backoffLimit: 0
  activeDeadlineSeconds: {{ int .Values.backup.deadlineSeconds }}
  template:
    {{- /* A restore loads the whole tree, so it gets the memory of a server. */}}
    {{- $args := concat (list "restore" (print "/backup/" $name)) .Values.restore.args }}
    {{- include "paddock.jobPod" (dict "root" . "pod" $pod "args" $args "resources" .Values.resources "heapMb" (include "paddock.heapMb" .) "readOnly" false) | nindent 4 }}
{{- end }}
