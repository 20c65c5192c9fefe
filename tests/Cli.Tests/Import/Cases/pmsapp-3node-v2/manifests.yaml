# From cluster.conf:3: <cluster name="pmsappcluster" config_version="2">
# cluster.conf:3: name="pmsappcluster": the name is a setting of each node's daemon (cluster: pmsappcluster),
#   here a note only
# cluster.conf:2 says: Ward files, 3 nodes, step 2: an address that moves.
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    cluster-name: pmsappcluster
    imported-from: cluster.conf:3
---
# From cluster.conf:5: <clusternode name="pmsapp1" nodeid="1">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: pmsapp1
  annotations:
    imported-from: cluster.conf:5
---
# From cluster.conf:6: <clusternode name="pmsapp2" nodeid="2">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: pmsapp2
  annotations:
    imported-from: cluster.conf:6
---
# From cluster.conf:7: <clusternode name="pmsapp3" nodeid="3">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: pmsapp3
  annotations:
    imported-from: cluster.conf:7
---
# From cluster.conf:11: <ip address="192.168.0.20" monitor_link="on">
# cluster.conf:11: monitor_link="on": IPaddr2 sees whether the address is there, not whether the link is up; an
#   ocf:heartbeat:ethmonitor resource watches links
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: ip-192.168.0.20
  annotations:
    imported-from: cluster.conf:11
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters:
    ip: 192.168.0.20
  migrationThreshold: 1
  failureTimeout: 1m
---
# From cluster.conf:10: <service name="clusvc" autostart="1" exclusive="0" recovery="relocate">
# cluster.conf:10: recovery="relocate": migrationThreshold 1: each failure moves it; failureTimeout 1m: after
#   that the node that it failed on may run it again (rgmanager forgot at once)
apiVersion: microkernel/v1
kind: Group
metadata:
  name: clusvc
  annotations:
    imported-from: cluster.conf:10
spec:
  members:
  - ip-192.168.0.20
