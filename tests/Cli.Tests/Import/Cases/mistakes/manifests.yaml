# From cluster.conf:3: <cluster name="mistakes" config_version="x">
# cluster.conf:3: name="mistakes": the name is a setting of each node's daemon (cluster: mistakes), here a note
#   only
# cluster.conf:2 says: Made up: well-formed, and wrong in many places.
apiVersion: microkernel/v1
kind: Cluster
metadata:
  name: cluster
  annotations:
    cluster-name: mistakes
    imported-from: cluster.conf:3
spec:
  gracePeriod: 22s # cman tolerated 22s: token and consensus
---
# From cluster.conf:7: <clusternode name="a" nodeid="1">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: a
  annotations:
    imported-from: cluster.conf:7
---
# From cluster.conf:12: <clusternode name="b" nodeid="1">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: b
  annotations:
    imported-from: cluster.conf:12
---
# From cluster.conf:15: <clusternode name="c" nodeid="zero">
apiVersion: microkernel/v1
kind: Node
metadata:
  name: c
  annotations:
    imported-from: cluster.conf:15
---
# From cluster.conf:20: <fencedevice name="d" agent="fence_apc">
# cluster.conf:20: <fencedevice>: another device is named d
apiVersion: microkernel/v1
kind: FenceDevice
metadata:
  name: d-2
  annotations:
    imported-from: cluster.conf:20
spec:
  agent: fence_apc
---
# From cluster.conf:29: <nfsclient name="n" target="*">
# cluster.conf:29: <nfsclient>: there is no path, here or around it
# cluster.conf:29: <nfsclient>: there is no fsid; 1795961905 is made from the path, the same on each node.
#   Clients that have it mounted must mount it again
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: "n"
  annotations:
    imported-from: cluster.conf:29
spec:
  agent: ocf:heartbeat:exportfs
  parameters:
    clientspec: "*"
    fsid: "1795961905"
  operations:
  - operation: Start
    timeout: 40s
  - operation: Stop
    timeout: 40s
---
# From cluster.conf:32: <ip address="10.0.0.1">
apiVersion: microkernel/v1
kind: Resource
metadata:
  name: ip-10.0.0.1
  annotations:
    imported-from: cluster.conf:32
spec:
  agent: ocf:heartbeat:IPaddr2
  parameters:
    ip: 10.0.0.1
---
# From cluster.conf:32: <service name="s" domain="nodom">
# cluster.conf:32: name="s": the name is invalid here, so it is now service-s
# cluster.conf:32: domain="nodom": there is no such failover domain; it may run anywhere, as in rgmanager
apiVersion: microkernel/v1
kind: Group
metadata:
  name: service-s
  annotations:
    imported-from: cluster.conf:32
spec:
  members:
  - ip-10.0.0.1
