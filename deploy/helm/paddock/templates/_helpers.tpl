{{/*
The release "paddock" must keep the names, the selector and the host names that earlier releases of
deploy/kubernetes/paddock.yaml had. Kubernetes cannot change them in an existing StatefulSet.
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

{{- define "paddock.labels" -}}
app.kubernetes.io/name: paddock
app.kubernetes.io/instance: {{ .Release.Name | quote }}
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
securityContext: {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- range $field := list "imagePullSecrets" "nodeSelector" "tolerations" "priorityClassName" }}
{{- with get $.Values $field }}
{{ dict $field . | toYaml }}
{{- end }}
{{- end }}
{{- end }}

{{- define "paddock.container" -}}
image: {{ .Values.image | quote }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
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

{{/*
Refuses a change of replicas that a rolling update cannot make safely. "live" is the StatefulSet in the cluster; it is empty on
the first install and in "helm template".
*/}}
{{- define "paddock.checkScaling" -}}
{{- $old := dig "spec" "replicas" 0 .live | int }}
{{- $new := int .replicas }}
{{- if and $old (ne $old $new) }}
{{- if eq (min $old $new) 1 }}
{{- fail (printf "replicas cannot change from %d to %d, because a single server runs standalone. Install a second release, and move the znodes with the export and import commands of zkCli.sh." $old $new) }}
{{- else if gt (sub (max $old $new) (min $old $new)) 1 }}
{{- fail (printf "replicas cannot change from %d to %d at once, because the old and the new servers could form separate quorums. Change it by one per upgrade." $old $new) }}
{{- else if ne (dig "status" "currentRevision" "" .live) (dig "status" "updateRevision" "" .live) }}
{{- fail "replicas cannot change before the previous rolling update has finished. Wait for it with kubectl rollout status, or undo it with helm rollback." }}
{{- end }}
{{- end }}
{{- end }}

{{/* Refuses to replace the only client port of running servers. The Services would drop it at once, before any pod has the new one. */}}
{{- define "paddock.checkClientPorts" -}}
{{- if dig "spec" "replicas" 0 .live | int }}
{{- $new := include "paddock.clientPorts" .root | fromYaml }}
{{- $kept := false }}
{{- range .live.spec.template.spec.containers }}
{{- range .ports }}
{{- if hasKey $new (.name | default "") }}{{ $kept = true }}{{ end }}
{{- end }}
{{- end }}
{{- if not $kept }}
{{- fail "This upgrade would close the port that all clients use. Open both ports first with tls.plaintextClients, and change tls.quorum by one step per upgrade; see TLS in docs/deploy/kubernetes.md. To accept downtime instead, first stop all servers with kubectl scale." }}
{{- end }}
{{- end }}
{{- end }}
