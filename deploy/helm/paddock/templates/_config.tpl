{{/*
The configuration reaches the entry point through the environment. It is thus part of the pod template: a change starts a rolling
update, and a container that restarts in an old pod keeps its old configuration. A mounted ConfigMap would change in all pods at once.
*/}}

{{/* A value of zoo.cfg as one word of ASCII, with the escapes of a Java properties file. */}}
{{- define "paddock.configValue" -}}
{{- if kindIs "string" . }}
{{- printf "%+q" . | trimPrefix "\"" | trimSuffix "\"" | replace "\\\"" "\"" | replace " " "\\u0020" }}
{{- else }}
{{- /* Helm would print 1000000 as 1e+06. */}}
{{- toJson . }}
{{- end }}
{{- end }}

{{/* The keys that the chart sets itself. */}}
{{- define "paddock.ownConfig" -}}
# A pod's name may not resolve yet when its server starts.
quorumListenOnAllIPs: true
metricsPort: 7000
{{- if .Values.accessPolicy }}
accessPolicyFile: /access/access.policy
{{- end }}
{{- if include "paddock.sessionSecretName" . }}
sessionSecretFile: /session/session.secret
{{- end }}
{{- with .Values.tls }}
{{- if .secretName }}
secureClientPort: 2281
{{- range $prefix := eq .quorum "none" | ternary (list "ssl") (list "ssl" "ssl.quorum") }}
{{ $prefix }}.keyStore.location: /tls
{{ $prefix }}.trustStore.location: /tls/ca.crt
{{ $prefix }}.trustStore.type: PEM
{{- end }}
sslQuorum: {{ has .quorum (list "prefer" "require") }}
portUnification: {{ has .quorum (list "accept" "prefer") }}
{{- end }}
{{- end }}
{{- if (.Values.sasl).secretName }}
{{- $clients := .Values.sasl.clients | default "accept" }}
{{- $quorum := .Values.sasl.quorum | default "none" }}
{{- if ne $clients "none" }}
authProvider.sasl: org.apache.zookeeper.server.auth.SASLAuthenticationProvider
{{- end }}
{{- if eq $clients "require" }}
sessionRequireClientSASLAuth: true
{{- end }}
{{- if ne $quorum "none" }}
quorum.auth.enableSasl: true
quorum.auth.learnerRequireSasl: {{ ne $quorum "accept" }}
quorum.auth.serverRequireSasl: {{ eq $quorum "require" }}
{{- end }}
{{- end }}
{{- /*
A server of weight 0 still acknowledges proposals, so a leader that has the previous configuration keeps its quorum during the
rolling update. An observer would not. Once no server counts it, its pod can go while another pod restarts.
*/}}
{{- $voters := include "paddock.voters" . | int }}
{{- $end := add1 .Values.replicas | int }}
{{- if lt $voters (int .Values.replicas) }}
group.1: {{ untilStep 1 $end 1 | join ":" | quote }}
{{- range $id := untilStep (add1 $voters | int) $end 1 }}
weight.{{ $id }}: 0
{{- end }}
{{- end }}
{{- end }}

{{- define "paddock.serverEnv" -}}
{{- $name := include "paddock.name" . }}
{{- $config := include "paddock.ownConfig" . | fromYaml }}
{{- range $key, $value := .Values.config }}
{{- if or (hasKey $config $key) (regexMatch "^(server\\..*|dataDir|dataLogDir|(client|secureClient|metrics)Port(Address)?)$" $key) }}
{{- fail (printf "config.%s cannot be set, because the chart decides it. Remove it from your values." $key) }}
{{- else if or (eq $key "dynamicConfigFile") (and (eq $key "reconfigEnabled") (eq (toString $value | lower) "true")) }}
{{- fail (printf "config.%s cannot be set, because a new pod would forget each reconfiguration. Change replicas instead." $key) }}
{{- else if not (kindIs "invalid" $value) }}
{{- $_ := set $config $key $value }}
{{- end }}
{{- end }}
{{- $saslFlags := list }}
{{- if (.Values.sasl).secretName }}{{ $saslFlags = list "-Djava.security.auth.login.config=/sasl/jaas.conf" }}{{ end -}}
- {name: ZOO_MY_ID, value: ordinal}
- name: ZOO_SERVERS
  value: >-
    {{- range $pod := until (int .Values.replicas) }}
    {{- $host := eq (int $.Values.replicas) 1 | ternary "localhost" (printf "%s-%d.%s" $name $pod (include "paddock.headlessName" $)) }}
    server.{{ add1 $pod }}={{ $host }}:2888:3888{{ if include "paddock.plaintext" $ }};2181{{ end }}
    {{- end }}
- {name: ZOO_DATA_LOG_DIR, value: {{ include "paddock.logDirectory" . }}}
{{- /* The entry point always writes these keys, so ZOO_CFG_EXTRA would repeat them. */}}
{{- range $key, $variable := dict
  "tickTime" "ZOO_TICK_TIME"
  "initLimit" "ZOO_INIT_LIMIT"
  "syncLimit" "ZOO_SYNC_LIMIT"
  "autopurge.snapRetainCount" "ZOO_AUTOPURGE_SNAPRETAINCOUNT"
  "autopurge.purgeInterval" "ZOO_AUTOPURGE_PURGEINTERVAL"
  "maxClientCnxns" "ZOO_MAX_CLIENT_CNXNS"
  "standaloneEnabled" "ZOO_STANDALONE_ENABLED"
  "admin.enableServer" "ZOO_ADMINSERVER_ENABLED" }}
{{- if hasKey $config $key }}
- {name: {{ $variable }}, value: {{ include "paddock.configValue" (get $config $key) | include "paddock.literal" }}}
{{- $_ := unset $config $key }}
{{- end }}
{{- end }}
{{- $lines := list }}
{{- range $key, $value := $config }}
{{- $lines = append $lines (print $key "=" (include "paddock.configValue" $value)) }}
{{- end }}
- {name: ZOO_CFG_EXTRA, value: {{ join " " $lines | include "paddock.literal" }}}
{{- with include "paddock.heapMb" . }}
- {name: ZK_SERVER_HEAP, value: {{ quote . }}}
{{- end }}
# Empty servers start a new ensemble only when all are present. Two pods with new volumes then wait for the one that has data.
- {name: SERVER_JVMFLAGS, value: {{ concat (list "-Dpaddock.newEnsembleWaitMs=-1") $saslFlags .Values.jvmFlags | join " " | include "paddock.literal" }}}
{{- $clientFlags := $saslFlags }}
{{- if .Values.tls.secretName }}{{ $clientFlags = prepend $clientFlags (include "paddock.clientFlags" .) }}{{ end }}
{{- with $clientFlags }}
- {name: CLIENT_JVMFLAGS, value: {{ join " " . | quote }}}
{{- end }}
{{- with .Values.extraEnv }}
{{ toYaml . }}
{{- end }}
{{- end }}
