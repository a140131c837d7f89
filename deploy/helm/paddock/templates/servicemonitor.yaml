{{- if .Values.serviceMonitor.enabled }}
{{- $name := include "paddock.name" . -}}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ quote $name }}
  labels:
    {{- merge (dict) .Values.serviceMonitor.labels (include "paddock.labels" . | fromYaml) | toYaml | nindent 4 }}
spec:
  # Only the headless Service, so that each server is one target.
  selector:
    matchLabels:
      app: {{ quote $name }}
      app.kubernetes.io/component: servers
  endpoints:
    - port: metrics
      path: /metrics
      interval: {{ quote .Values.serviceMonitor.interval }}
      relabelings:
        # The alert rules recognize the servers by this label, even if none has ever answered.
        - {action: replace, replacement: {{ quote $name }}, targetLabel: paddock_ensemble}
        # A pod's address changes with each restart. Its name does not.
        - {action: replace, sourceLabels: [__meta_kubernetes_pod_name], targetLabel: instance}
{{- end }}
