{{- $name := include "paddock.generatedSecretName" . }}
{{- $live := lookup "v1" "Secret" .Release.Namespace $name }}
{{- $text := dig "data" "session.secret" "" $live | b64dec }}
{{- $inUse := eq (include "paddock.liveSessionSecret" .) $name }}
{{- $own := (.Values.sessionSecret).secretName }}
{{- if $own }}
{{- $next := lookup "v1" "Secret" .Release.Namespace $own }}
{{- if and $inUse $next (not .Values.stopped) (not (contains (trim $text) (dig "data" "session.secret" "" $next | b64dec))) }}
{{- fail (printf "The Secret %s lacks the servers' current session secret, so all sessions would expire. Rotate with the secret in %s as OLD; see \"Session secret\" in docs/deploy/kubernetes.md." $own $name) }}
{{- end }}
{{- else if and $inUse (not $text) }}
{{- fail (printf "The servers' Secret %s is missing, and a new one would differ from that of the running servers. Create it again with the key session.secret, from /session/session.secret in a running pod." $name) }}
{{- end }}
{{- /* A replaced Secret stays in the release until the operator deletes it, so that "helm rollback" finds it there. */}}
{{- if or $text (eq (include "paddock.sessionSecretName" .) $name) -}}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels:
    {{- include "paddock.labels" . | nindent 4 }}
  annotations:
    # The volume claims outlive the release too.
    helm.sh/resource-policy: keep
data:
  session.secret: {{ $text | default (print (randAlphaNum 64) "\n") | b64enc | quote }}
{{- end }}
