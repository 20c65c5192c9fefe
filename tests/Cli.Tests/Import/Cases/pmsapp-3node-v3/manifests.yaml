# From cluster.conf:3: <cluster name="pmsappcluster" config_version="3">
# cluster.conf:3: name="pmsappcluster": the name is a setting of each node's daemon (cluster: pmsappcluster),
#   here a note only
# cluster.conf:2 says: Ward files, 3 nodes, step 3: fencing switched off.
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
# From cluster.conf:10: <clusternode name="pmsapp2" nodeid="2">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: pmsapp2
  annotations:
    imported-from: cluster.conf:10
---
# From cluster.conf:15: <clusternode name="pmsapp3" nodeid="3">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: pmsapp3
  annotations:
    imported-from: cluster.conf:15
---
# From cluster.conf:22: <fencedevice name="no_fence" agent="fence_disable">
# cluster.conf:22: agent="fence_disable": kept, but it answered well without doing anything, so data was at risk
#   whenever the networks failed. Nothing is recovered here without proof: put a real agent in its place
#   (--fence-agent fence_disable=NAME)
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: no_fence
  annotations:
    imported-from: cluster.conf:22
spec:
  agent: fence_disable
---
# From cluster.conf:7: <method name="fence_off">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: pmsapp1-1
  annotations:
    imported-from: cluster.conf:7
spec:
  node: pmsapp1
  level: 1
  devices:
  - device: no_fence
---
# From cluster.conf:12: <method name="fence_off">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: pmsapp2-1
  annotations:
    imported-from: cluster.conf:12
spec:
  node: pmsapp2
  level: 1
  devices:
  - device: no_fence
---
# From cluster.conf:17: <method name="fence_off">
apiVersion: microkernel/v1
kind: FencingLevel
metadata:
  name: pmsapp3-1
  annotations:
    imported-from: cluster.conf:17
spec:
  node: pmsapp3
  level: 1
  devices:
  - device: no_fence
---
# From cluster.conf:26: <ip address="192.168.0.20" monitor_link="on">
# cluster.conf:26: monitor_link="on": IPaddr2 sees whether the address is there, not whether the link is up; an
#   ocf:heartbeat:ethmonitor resource watches links
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: ip-192.168.0.20
  annotations:
    imported-from: cluster.conf:26
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters:
    ip: 192.168.0.20
  migrationThreshold: 1
  failureTimeout: 1m
---
# From cluster.conf:25: <service name="clusvc" autostart="1" exclusive="0" recovery="relocate">
# cluster.conf:25: recovery="relocate": migrationThreshold 1: each failure moves it; failureTimeout 1m: after
#   that the node that it failed on may run it again (rgmanager forgot at once)
apiVersion: microkernel/v1
kind: Group
metadata:
  name: clusvc
  annotations:
    imported-from: cluster.conf:25
spec:
  members:
  - ip-192.168.0.20
