# From openais.conf:6: totem {}
# openais.conf:1 says: Made up: two rings that are known by their networks alone, as of openais 0.80.
# openais.conf:10 says: The control room's switch.
# openais.conf:18 says: A cable from host to host; pasted in without indentation.
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    imported-from: openais.conf:6
spec:
  ringMode: Passive
  gracePeriod: 6s600ms # corosync tolerated 6s600ms: token and consensus
