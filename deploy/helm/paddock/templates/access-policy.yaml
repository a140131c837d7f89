{{- /* A Secret, because a policy can hold password hashes. The pods have no checksum of it, because the servers reload the file. */}}
{{- with .Values.accessPolicy }}
{{- if not (regexMatch "(?im)^[\\s\\pZ]*end[\\s\\pZ]*(#.*)?$" .) }}
{{- fail "accessPolicy must be the text of a policy in UTF-8, with the last line \"end\". Pass a file with --set-file accessPolicy=FILE." }}
{{- end }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "paddock.name" $ }}-access-policy
  labels:
    {{- include "paddock.labels" $ | nindent 4 }}
data:
  access.policy: {{ b64enc . | quote }}
{{- end }}
