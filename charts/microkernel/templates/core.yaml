{{- /* Where there is a group without nodeSelector, or no group, the core runs on all nodes. */ -}}
{{- $terms := list }}{{ $tolerations := list }}{{ $everywhere := not .Values.nodeGroups }}
{{- range .Values.nodeGroups }}
{{- if .nodeSelector }}{{ $terms = append $terms .nodeSelector }}{{ else }}{{ $everywhere = true }}{{ end }}
{{- $tolerations = concat $tolerations (.tolerations | default list) }}
{{- end -}}
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "microkernel.labels" . | nindent 4 }}
spec:
  selector:
    matchLabels:
      {{- include "microkernel.selector" . | nindent 6 }}
      microkernel/part: core
  # One node after the other, and the next only when the last decides with the others again. That holds within one DaemonSet alone:
  # drivers are in others, and cost no vote.
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: { maxUnavailable: 1 }
  template:
    metadata:
      labels:
        {{- include "microkernel.labels" . | nindent 8 }}
        microkernel/part: core
      annotations:
        checksum/config: {{ include (print $.Template.BasePath "/configmap.yaml") . | sha256sum }}
    spec:
      {{- include "microkernel.pod" . | nindent 6 }}
      dnsPolicy: {{ .Values.dnsPolicy | default "ClusterFirstWithHostNet" }}
      # For files/node/pre-stop.
      terminationGracePeriodSeconds: 600
      {{- if not $everywhere }}
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              {{- range uniq $terms }}
              - matchExpressions:
                  {{- range $label, $value := . }}
                  - { key: {{ $label }}, operator: In, values: [{{ $value | quote }}] }
                  {{- end }}
              {{- end }}
      {{- end }}
      {{- with uniq $tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      initContainers:
        - name: prepare
          image: {{ include "microkernel.image" (dict "root" $ "name" "microkernel-core") }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [/bin/sh, /chart/prepare]
          # It gives units to the node's systemd.
          securityContext: { privileged: true }
          env:
            - name: NODE_NAME
              valueFrom: { fieldRef: { fieldPath: spec.nodeName } }
          volumeMounts:
            - { name: chart, mountPath: /chart }
            {{- if not .Values.tls.insecure }}
            - { name: secret, mountPath: /secret, readOnly: true }
            {{- end }}
            - { name: pki, mountPath: /etc/microkernel/pki }
            - { name: programs, mountPath: /programs }
            - { name: run, mountPath: /run/microkernel }
      containers:
        - name: core
          image: {{ include "microkernel.image" (dict "root" $ "name" "microkernel-core") }}
          imagePullPolicy: {{ $.Values.image.pullPolicy }}
          args: [--config, /etc/microkernel/microkerneld.yaml]
          # A busy host must not cost the quorum: the core goes before other programs.
          securityContext: { capabilities: { add: [IPC_LOCK, SYS_NICE] } }
          env:
            - name: MICROKERNEL_NODE
              valueFrom: { fieldRef: { fieldPath: spec.nodeName } }
          ports:
            - { name: api, containerPort: {{ $.Values.api.port }} }
            - { name: metrics, containerPort: {{ $.Values.monitoring.port }} }
          readinessProbe:
            httpGet: { path: /ready, port: metrics }
            timeoutSeconds: 5
          # It listens only when it has read its log.
          startupProbe:
            tcpSocket: { port: api }
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            tcpSocket: { port: api }
            timeoutSeconds: 5
            failureThreshold: 6
          lifecycle:
            preStop: { exec: { command: [/bin/bash, /chart/pre-stop, core] } }
          resources: {{- toYaml $.Values.resources.core | nindent 12 }}
          volumeMounts:
            - { name: chart, mountPath: /chart }
            - { name: config, mountPath: /etc/microkernel/microkerneld.yaml, subPath: microkerneld.yaml, readOnly: true }
            - { name: pki, mountPath: /etc/microkernel/pki }
            - { name: data, mountPath: /var/lib/microkernel }
            - { name: run, mountPath: /run/microkernel }
        {{- if $.Values.journal.enabled }}
        - name: journal
          image: {{ include "microkernel.image" (dict "root" $ "name" "microkernel-journal") }}
          imagePullPolicy: {{ $.Values.image.pullPolicy }}
          args: [--size-max, {{ $.Values.journal.sizeMax | quote }}]
          securityContext: { capabilities: { drop: [ALL] } }
          lifecycle:
            preStop: { exec: { command: [/bin/bash, /chart/pre-stop, sidecar] } }
          resources: {{- toYaml $.Values.resources.driver | nindent 12 }}
          volumeMounts:
            - { name: chart, mountPath: /chart }
            - { name: journal, mountPath: /var/lib/microkernel-journal }
            - { name: run, mountPath: /run/microkernel }
        {{- end }}
        {{- if $.Values.notify.enabled }}
        - name: notify
          image: {{ include "microkernel.image" (dict "root" $ "name" "microkernel-notify") }}
          imagePullPolicy: {{ $.Values.image.pullPolicy }}
          securityContext: { capabilities: { drop: [ALL] } }
          lifecycle:
            preStop: { exec: { command: [/bin/bash, /chart/pre-stop, sidecar] } }
          resources: {{- toYaml $.Values.resources.driver | nindent 12 }}
          volumeMounts:
            - { name: chart, mountPath: /chart }
            - { name: notify, mountPath: /var/lib/microkernel-notify }
            - { name: run, mountPath: /run/microkernel }
        {{- end }}
        {{- if ($.Values.jobs).enabled }}
        - name: jobs
          image: {{ include "microkernel.image" (dict "root" $ "name" "microkernel-jobs") }}
          imagePullPolicy: {{ $.Values.image.pullPolicy }}
          securityContext: { capabilities: { drop: [ALL] } }
          lifecycle:
            preStop: { exec: { command: [/bin/bash, /chart/pre-stop, sidecar] } }
          resources: {{- toYaml $.Values.resources.driver | nindent 12 }}
          volumeMounts:
            - { name: chart, mountPath: /chart }
            - { name: run, mountPath: /run/microkernel }
        {{- end }}
      volumes:
        - { name: chart, configMap: { name: {{ .Release.Name }}-node } }
        - { name: config, configMap: { name: {{ .Release.Name }}-core } }
        {{- if not .Values.tls.insecure }}
        - { name: secret, secret: { secretName: {{ .Values.tls.secretName }}, defaultMode: 0400 } }
        {{- end }}
        - { name: pki, hostPath: { path: {{ .Values.hostPaths.pki }}, type: DirectoryOrCreate } }
        - { name: data, hostPath: { path: {{ .Values.hostPaths.data }}, type: DirectoryOrCreate } }
        {{- if .Values.journal.enabled }}
        - { name: journal, hostPath: { path: {{ .Values.hostPaths.journal }}, type: DirectoryOrCreate } }
        {{- end }}
        {{- if .Values.notify.enabled }}
        - { name: notify, hostPath: { path: {{ .Values.hostPaths.notify }}, type: DirectoryOrCreate } }
        {{- end }}
        - { name: programs, hostPath: { path: {{ .Values.hostPaths.programs }}, type: DirectoryOrCreate } }
        - { name: run, hostPath: { path: {{ .Values.hostPaths.run }}, type: DirectoryOrCreate } }
