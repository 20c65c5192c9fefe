# Stops the cluster before its pods end: the others would fence a node whose pods end first.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-stop
  labels: {{- include "microkernel.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-delete
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 0
  template:
    spec:
      {{- include "microkernel.pod" . | nindent 6 }}
      restartPolicy: Never
      # Beside any core: it uses that one's socket.
      {{- include "microkernel.besideCore" . | nindent 6 }}
      tolerations: [{ operator: Exists }]
      containers:
        - name: stop
          image: {{ include "microkernel.image" (dict "root" $ "name" "microkernel-core") }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [mkctl, cluster, stop, --wait, --server, "unix:///run/microkernel/core.sock"]
          securityContext: { capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: run, mountPath: /run/microkernel }
      volumes:
        - { name: run, hostPath: { path: {{ .Values.hostPaths.run }}, type: DirectoryOrCreate } }
