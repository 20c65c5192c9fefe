{{- /* Pulls the images of an upgrade before any pod is replaced: a node whose core cannot start again is fenced. */ -}}
{{- $images := list "core" }}
{{- if .Values.journal.enabled }}{{ $images = append $images "journal" }}{{ end }}
{{- if .Values.notify.enabled }}{{ $images = append $images "notify" }}{{ end }}
{{- if (.Values.jobs).enabled }}{{ $images = append $images "jobs" }}{{ end }}
{{- range .Values.nodeGroups | default (dict "nodes" (dict "drivers" (list "heartbeat" "fencing" "ocf"))) }}
{{- range .drivers }}{{ $images = append $images (printf "driver-%s" .) }}{{ end }}
{{- end }}

{{- /* The nodes whose core is ready. `helm template` cannot ask for them, and pulls on any one. */ -}}
{{- $nodes := list }}
{{- range $pod := (lookup "v1" "Pod" .Release.Namespace "").items }}
{{- $labels := $pod.metadata.labels | default dict }}
{{- if and (eq (get $labels "app.kubernetes.io/instance") $.Release.Name) (eq (get $labels "microkernel/part") "core") }}
{{- range $pod.status.conditions }}
{{- if and (eq .type "Ready") (eq .status "True") }}{{ $nodes = append $nodes $pod.spec.nodeName }}{{ end }}
{{- end }}
{{- end }}
{{- end }}

{{- range $number, $node := $nodes | default (list "") }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $.Release.Name }}-pull-{{ $number }}
  labels: {{- include "microkernel.labels" $ | nindent 4 }}
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 0
  template:
    spec:
      {{- include "microkernel.pod" $ | nindent 6 }}
      restartPolicy: Never
      {{- if $node }}
      nodeName: {{ $node | quote }}
      {{- end }}
      tolerations: [{ operator: Exists }]
      containers:
        {{- range uniq $images }}
        - name: {{ . }}
          image: {{ include "microkernel.image" (dict "root" $ "name" (printf "microkernel-%s" .)) }}
          imagePullPolicy: {{ $.Values.image.pullPolicy }}
          command: [/bin/true]
          securityContext: { capabilities: { drop: [ALL] } }
        {{- end }}
{{- end }}
