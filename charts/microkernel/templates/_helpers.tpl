{{- define "microkernel.labels" -}}
app.kubernetes.io/name: microkernel
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
{{- end }}

{{- define "microkernel.selector" -}}
app.kubernetes.io/name: microkernel
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "microkernel.image" -}}
{{ .root.Values.image.repository }}/{{ .name }}:{{ .root.Values.image.tag | default .root.Chart.AppVersion }}
{{- end }}

{{- /* An address as it stands before a port. */ -}}
{{- define "microkernel.host" -}}
{{ if contains ":" . }}[{{ . }}]{{ else }}{{ . }}{{ end }}
{{- end }}

{{- /* Where the core listens: on IPv6 too if a member has such an address. */ -}}
{{- define "microkernel.listen" -}}
{{- $format := "0.0.0.0:%v" }}
{{- range .members }}{{ if contains ":" (join "," .addresses) }}{{ $format = "'[::]:%v'" }}{{ end }}{{ end }}
{{- printf $format .port }}
{{- end }}

{{- /* name=ID@host:port,host:port!witness */ -}}
{{- define "microkernel.member" -}}
{{- $port := .port -}}
{{- $addresses := list -}}
{{- range .member.addresses }}
{{- $addresses = append $addresses (printf "%s:%v" (include "microkernel.host" .) $port) }}
{{- end -}}
{{ .member.name }}={{ .member.id }}@{{ join "," $addresses }}{{ if .member.witness }}!witness{{ end }}
{{- end }}

{{- /* What every pod is: a part of its node, with the node's networks and processes. */ -}}
{{- define "microkernel.pod" -}}
hostNetwork: true
hostPID: true
priorityClassName: system-node-critical
automountServiceAccountToken: false
enableServiceLinks: false
{{- with .Values.image.pullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- /* Puts a pod on any node that has a core. */ -}}
{{- define "microkernel.besideCore" -}}
affinity:
  podAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels:
            {{- include "microkernel.selector" . | nindent 12 }}
            microkernel/part: core
{{- end }}
