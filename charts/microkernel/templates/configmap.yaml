apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-core
  labels: {{- include "microkernel.labels" . | nindent 4 }}
data:
  microkerneld.yaml: |
    cluster: {{ .Values.clusterName }}
    listen: {{ include "microkernel.listen" (dict "members" .Values.members "port" .Values.api.port) }}
    metrics-listen: {{ include "microkernel.listen" (dict "members" .Values.members "port" .Values.monitoring.port) }}
    driver-dir: /run/microkernel/drivers
    insecure: {{ .Values.tls.insecure }}
    initial-cluster:
      {{- range .Values.members }}
      - {{ include "microkernel.member" (dict "member" . "port" $.Values.api.port) }}
      {{- end }}
    {{- with .Values.settings }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
