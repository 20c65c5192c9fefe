# From openais.conf:2: totem {}
# openais.conf:1 says: Two rings, each a network of its own.
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    imported-from: openais.conf:2
spec:
  ringMode: Passive
