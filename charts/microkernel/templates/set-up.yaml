apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-set-up
  labels: {{- include "microkernel.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: post-install
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  template:
    spec:
      {{- include "microkernel.pod" . | nindent 6 }}
      restartPolicy: OnFailure
      # Beside any core: it uses that one's socket.
      {{- include "microkernel.besideCore" . | nindent 6 }}
      tolerations: [{ operator: Exists }]
      containers:
        - name: set-up
          image: {{ include "microkernel.image" (dict "root" $ "name" "microkernel-core") }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [/bin/sh, /chart/set-up]
          securityContext: { capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: chart, mountPath: /chart }
            - { name: run, mountPath: /run/microkernel }
      volumes:
        - { name: chart, configMap: { name: {{ .Release.Name }}-node } }
        - { name: run, hostPath: { path: {{ .Values.hostPaths.run }}, type: DirectoryOrCreate } }
