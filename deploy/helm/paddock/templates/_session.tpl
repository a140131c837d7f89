{{- define "paddock.generatedSecretName" -}}
{{- include "paddock.name" . }}-generated-session-secret
{{- end }}

{{/*
The Secret from which the servers in the cluster read their session secret, or "-" if they have none. Empty if there are no servers.
The manual sometimes deletes the StatefulSet and leaves its pods, so those count too.
*/}}
{{- define "paddock.liveSessionSecret" -}}
{{- $name := include "paddock.name" . }}
{{- $pod := dig "spec" "template" dict (lookup "apps/v1" "StatefulSet" .Release.Namespace $name) }}
{{- range $ordinal := until (int .Values.replicas) }}
{{- if not $pod }}{{ $pod = lookup "v1" "Pod" $.Release.Namespace (print $name "-" $ordinal) }}{{ end }}
{{- end }}
{{- with $pod }}
{{- $secret := "-" }}
{{- range .spec.volumes }}
{{- if eq .name "session-secret" }}{{ $secret = dig "secret" "secretName" "-" . }}{{ end }}
{{- end }}
{{- $secret }}
{{- end }}
{{- end }}

{{/*
The Secret with the servers' session secret. Empty if they have none.

Only a new ensemble gets a generated secret, because one rolling update cannot introduce a secret without ending sessions. The list of
claims proves that lookup reaches a cluster. It is empty in "helm template", which would generate another secret each time.
*/}}
{{- define "paddock.sessionSecretName" -}}
{{- $generated := include "paddock.generatedSecretName" . }}
{{- if (.Values.sessionSecret).secretName }}
{{- .Values.sessionSecret.secretName }}
{{- else if include "paddock.liveSessionSecret" . }}
{{- if eq (include "paddock.liveSessionSecret" .) $generated }}{{ $generated }}{{ end }}
{{- else if contains "sessionSecretFile" (pick .Values "config" "jvmFlags" "extraEnv" | toJson) }}
{{- /* The values bring a secret in another way. */}}
{{- else if lookup "v1" "Secret" .Release.Namespace $generated }}
{{- $generated }}
{{- else if not .Values.storage.existingClaim }}
{{- with lookup "v1" "PersistentVolumeClaim" .Release.Namespace "" }}
{{- $isNew := true }}
{{- range .items }}
{{- if regexMatch (printf "^data(-log)?-%s-[0-9]+$" (include "paddock.name" $)) .metadata.name }}{{ $isNew = false }}{{ end }}
{{- end }}
{{- if $isNew }}{{ $generated }}{{ end }}
{{- end }}
{{- end }}
{{- end }}
