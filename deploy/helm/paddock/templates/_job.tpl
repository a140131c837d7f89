{{/*
The pod of a job that runs "paddock backup" on the volume of one server. Takes root, pod (the ordinal), args, resources, heapMb (may be empty),
and readOnly: true if the server is running, so that the job only reads the volume and must share the server's node.
*/}}
{{- define "paddock.jobPod" -}}
{{- $name := include "paddock.name" .root }}
{{- $values := .root.Values }}
{{- $flags := list }}
{{- with .heapMb }}{{ $flags = list (printf "-Xmx%dm" (int .)) }}{{ end }}
{{- range $values.jvmFlags }}
{{- if hasPrefix "-Djute." . }}{{ $flags = append $flags . }}{{ end }}
{{- end -}}
metadata:
  labels:
    # Not the servers' label, or the Services and the PodDisruptionBudget would count this pod.
    app: {{ $name }}-backup
    {{- include "paddock.labels" .root | nindent 4 }}
spec:
  {{- include "paddock.pod" .root | nindent 2 }}
  restartPolicy: Never
  {{- if .readOnly }}
  # Pods can share a ReadWriteOnce volume only on one node.
  affinity:
    podAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels: {statefulset.kubernetes.io/pod-name: {{ $name }}-{{ .pod }}}
  {{- end }}
  containers:
    - name: backup
      {{- include "paddock.container" .root | nindent 6 }}
      command:
        - paddock
        - backup
        {{- range .args }}
        - {{ toString . | include "paddock.literal" }}
        {{- end }}
      env:
        - {name: JVMFLAGS, value: {{ join " " $flags | include "paddock.literal" }}}
        {{- if $values.tls.secretName }}
        - {name: CLIENT_JVMFLAGS, value: {{ include "paddock.clientFlags" .root | quote }}}
        {{- end }}
      resources: {{- toYaml .resources | nindent 8 }}
      volumeMounts:
        {{- include "paddock.dataMounts" . | nindent 8 }}
        {{- if .readOnly }}
        # The job notes each successful backup here, for the server's metric backup_age_seconds.
        - {name: data, mountPath: /data/backup-status, subPath: {{ list $values.storage.subPath "backup-status" | compact | join "/" }}}
        {{- end }}
        - {name: backup, mountPath: /backup}
        - {name: conf, mountPath: /conf, readOnly: true}
        {{- include "paddock.volumeMounts" .root | nindent 8 }}
  volumes:
    {{- range $volume, $claim := include "paddock.dataVolumes" .root | fromYaml }}
    - name: {{ $volume }}
      persistentVolumeClaim: {claimName: {{ $claim.existingClaim | default (printf "%s-%s-%d" $volume $name $.pod) | quote }}}
    {{- end }}
    - name: backup
      persistentVolumeClaim: {claimName: {{ quote $values.backup.claimName }}}
    - name: conf
      configMap: {name: {{ $name }}-backup}
    {{- include "paddock.volumes" .root | nindent 4 }}
{{- end }}
