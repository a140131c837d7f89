{{/*
The release "paddock" must keep the names, the selector and the host names of
deploy/kubernetes/paddock.yaml. Kubernetes cannot change them in an existing StatefulSet.

"helm upgrade --reuse-values" takes the defaults of the installed chart. So a value that values.schema.json does not require may be
missing, and the templates read it as (.Values.group).name.
*/}}
{{- define "paddock.name" -}}
{{- $release := .Release.Name }}
{{- $name := .Values.fullnameOverride | default (contains "paddock" $release | ternary $release (print $release "-paddock")) }}
{{- /* A CronJob's name has at most 52 characters, including "-backup". */}}
{{- if not (regexMatch "^[a-z]([-a-z0-9]{0,43}[a-z0-9])?$" $name) }}
{{- fail (printf "The name %q must start with a letter and have at most 45 lowercase letters, digits and hyphens. Choose another release name, or set fullnameOverride." $name) }}
{{- end }}
{{- $name }}
{{- end }}

{{- define "paddock.headlessName" -}}
{{- (.Values.service).headlessName | default (include "paddock.name" .) }}
{{- end }}

{{- define "paddock.clientName" -}}
{{- (.Values.service).name | default (print (include "paddock.name" .) "-client") }}
{{- end }}

{{/* Empty means the namespace's default account. */}}
{{- define "paddock.serviceAccountName" -}}
{{- with .Values.serviceAccount }}
{{- if .name }}{{ .name }}{{ else if .create }}{{ include "paddock.name" $ }}{{ end }}
{{- end }}
{{- end }}

{{- define "paddock.labels" -}}
app.kubernetes.io/name: paddock
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- with .Values.commonLabels }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "paddock.voters" -}}
{{- .Values.voters | default .Values.replicas | int }}
{{- end }}

{{/* A quantity of Kubernetes in whole MiB. */}}
{{- define "paddock.mebibytes" -}}
{{- $text := toJson . | trimAll "\"" }}
{{- $number := regexFind "^[0-9.]+([eE][-+]?[0-9]+)?" $text }}
{{- $units := dict "" 1 "m" 0.001 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "Ki" 0x400 "Mi" 0x100000 "Gi" 0x40000000 "Ti" 0x10000000000 "Pi" 0x4000000000000 }}
{{- divf (mulf $number (get $units (trimPrefix $number $text))) 0x100000 | int64 }}
{{- end }}

{{/* The memory limit of a server in MiB, or 0 if there is none. */}}
{{- define "paddock.limitMb" -}}
{{- include "paddock.mebibytes" (((.Values.resources).limits).memory | default 0) }}
{{- end }}

{{/* The initial heap that jvmFlags asks for, rounded up to MiB. Empty if there is none. */}}
{{- define "paddock.initialHeapMb" -}}
{{- $result := "" }}
{{- $units := dict "" 1 "k" 0x400 "m" 0x100000 "g" 0x40000000 }}
{{- range .Values.jvmFlags }}
{{- if regexMatch "^(-Xms|-XX:(Initial|Min)HeapSize=)[0-9]+[kKmMgG]?$" . }}
{{- $bytes := mulf (regexFind "[0-9]+" .) (get $units (regexFind "[kmg]$" (lower .))) }}
{{- $result = divf $bytes 0x100000 | ceil | int64 | max ($result | default 0) }}
{{- end }}
{{- end }}
{{- $result }}
{{- end }}

{{/* Empty if the container derives the heap from its memory limit. */}}
{{- define "paddock.heapMb" -}}
{{- if .Values.heapMb }}{{ int .Values.heapMb }}
{{- else if eq (include "paddock.limitMb" .) "0" }}{{ include "paddock.initialHeapMb" . | int | max 680 }}
{{- end }}
{{- end }}

{{/* A server's volumes by name, each with its path and either the size and class of its claim or an existingClaim. */}}
{{- define "paddock.dataVolumes" -}}
{{- $storage := .Values.storage }}
{{- $volumes := dict "data" (pick $storage "size" "className" "subPath" "existingClaim" | merge (dict "path" "/data")) }}
{{- if ($storage.log).size }}{{ $_ := set $volumes "data-log" (merge (dict "path" "/datalog") $storage.log) }}{{ end }}
{{- toYaml $volumes }}
{{- end }}

{{- define "paddock.logDirectory" -}}
{{- if (.Values.storage.log).size }}/datalog{{ else }}/data{{ end }}
{{- end }}

{{/* Takes root and readOnly. */}}
{{- define "paddock.dataMounts" -}}
{{- $mounts := list }}
{{- range $name, $volume := include "paddock.dataVolumes" .root | fromYaml }}
{{- $mount := dict "name" $name "mountPath" $volume.path }}
{{- with $volume.subPath }}{{ $_ := set $mount "subPath" . }}{{ end }}
{{- if $.readOnly }}{{ $_ := set $mount "readOnly" true }}{{ end }}
{{- $mounts = append $mounts $mount }}
{{- end }}
{{- toYaml $mounts }}
{{- end }}

{{/* Not empty if port 2181 is open. */}}
{{- define "paddock.plaintext" -}}
{{- if or (not .Values.tls.secretName) .Values.tls.plaintextClients }}true{{ end }}
{{- end }}

{{- define "paddock.clientPorts" -}}
{{- $ports := dict }}
{{- if include "paddock.plaintext" . }}{{ $_ := set $ports "client" 2181 }}{{ end }}
{{- if .Values.tls.secretName }}{{ $_ := set $ports "client-tls" 2281 }}{{ end }}
{{- toYaml $ports }}
{{- end }}

{{/* A YAML string for an env value or an argument. Kubernetes would expand $(NAME) and turn $$ into $. */}}
{{- define "paddock.literal" -}}
{{- replace "$" "$$" . | toJson }}
{{- end }}

{{/* The flags with which scripts in a pod connect to a server. */}}
{{- define "paddock.clientFlags" -}}
-Dzookeeper.ssl.keyStore.location=/tls -Dzookeeper.ssl.trustStore.location=/tls/ca.crt -Dzookeeper.ssl.trustStore.type=PEM
{{- if not .Values.tls.plaintextClients }} -Dzookeeper.client.secure=true{{ end }}
{{- end }}

{{/* The pod fields that the servers and the jobs share. */}}
{{- define "paddock.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
{{- with include "paddock.serviceAccountName" . }}
serviceAccountName: {{ quote . }}
{{- end }}
securityContext: {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- range $field := list "imagePullSecrets" "nodeSelector" "tolerations" "priorityClassName" }}
{{- with get $.Values $field }}
{{ dict $field . | toYaml }}
{{- end }}
{{- end }}
{{- end }}

{{- define "paddock.container" -}}
image: {{ .Values.image | quote }}
{{- with .Values.imagePullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* Takes path, defaults and values. The user's values win. */}}
{{- define "paddock.probe" -}}
httpGet: {path: {{ .path }}, port: metrics}
{{ mergeOverwrite .defaults (.values | default dict) | toYaml }}
{{- end }}

{{- define "paddock.volumes" -}}
- {name: logs, emptyDir: {}}
- {name: tmp, emptyDir: {}}
{{- with .Values.tls.secretName }}
- name: tls
  secret:
    secretName: {{ quote . }}
    defaultMode: 288 # 0440
    # A Secret that lacks one of these keys then keeps the pod from starting, with an event that names the key.
    items:
      - {key: tls.crt, path: tls.crt}
      - {key: tls.key, path: tls.key}
      - {key: ca.crt, path: ca.crt}
{{- end }}
{{- end }}

{{- define "paddock.volumeMounts" -}}
- {name: logs, mountPath: /logs}
- {name: tmp, mountPath: /tmp}
{{- if .Values.tls.secretName }}
- {name: tls, mountPath: /tls, readOnly: true}
{{- end }}
{{- end }}

{{/* The mounts of a server, and of the job that recovers it. */}}
{{- define "paddock.serverMounts" -}}
{{ include "paddock.dataMounts" (dict "root" . "readOnly" false) }}
- {name: conf, mountPath: /conf}
{{ include "paddock.volumeMounts" . }}
{{- if (.Values.sasl).secretName }}
- {name: sasl, mountPath: /sasl, readOnly: true}
{{- end }}
{{- if include "paddock.sessionSecretName" . }}
- {name: session-secret, mountPath: /session, readOnly: true}
{{- end }}
{{- if .Values.accessPolicy }}
# With a subPath, the file would never be updated.
- {name: access-policy, mountPath: /access, readOnly: true}
{{- end }}
{{- with .Values.extraVolumeMounts }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{/* The volumes of those mounts, except for the data. */}}
{{- define "paddock.serverVolumes" -}}
- {name: conf, emptyDir: {}}
{{ include "paddock.volumes" . }}
{{- with (.Values.sasl).secretName }}
- name: sasl
  secret:
    secretName: {{ quote . }}
    defaultMode: 288 # 0440
    items: [{key: jaas.conf, path: jaas.conf}]
{{- end }}
{{- with include "paddock.sessionSecretName" . }}
- name: session-secret
  secret:
    secretName: {{ quote . }}
    defaultMode: 288 # 0440
    items: [{key: session.secret, path: session.secret}]
{{- end }}
{{- if .Values.accessPolicy }}
- name: access-policy
  secret:
    secretName: {{ include "paddock.name" . }}-access-policy
    defaultMode: 288 # 0440
{{- end }}
{{- with .Values.extraVolumes }}
{{ toYaml . }}
{{- end }}
{{- end }}
