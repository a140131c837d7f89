{{- if (.Values.networkPolicy).enabled }}
{{- include "paddock.checkOtherPolicies" . }}
{{- $name := include "paddock.name" . -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ quote $name }}
  labels:
    {{- include "paddock.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {app: {{ quote $name }}}
  policyTypes: [Ingress]
  ingress:
    {{- /* Commands in a server's pod, such as "paddock sessions", ask the AdminServers of the other servers. */}}
    - ports: [{port: 2888}, {port: 3888}, {port: 8080}]
      from:
        - podSelector:
            matchLabels: {app: {{ quote $name }}}
    - ports:
        {{- range include "paddock.clientPorts" . | fromYaml }}
        - port: {{ . }}
        {{- end }}
      {{- with .Values.networkPolicy.clientsFrom }}
      from:
        # The backup job, and scripts in a server's pod that query the other servers.
        - podSelector:
            matchExpressions: [{key: app, operator: In, values: [{{ quote $name }}, {{ $name }}-backup]}]
        {{- toYaml . | nindent 8 }}
      {{- end }}
    - ports: [{port: 7000}]
      {{- with .Values.networkPolicy.metricsFrom }}
      from: {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}
